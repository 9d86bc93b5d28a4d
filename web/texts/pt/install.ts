import type { installTexts } from "../en/install.ts";
import type { Translation } from "../translated.ts";

export const install: Translation<typeof installTexts> = {
  title: "Instalar o dikast neste computador",
  lead: "Você não precisa dele para participar. Com ele, pode executar programas no seu computador e ajudar a julgar.",
  script: "No macOS ou no Linux, você também pode executar isto em um terminal:",
  kinds: {
    "windows-x64.zip": "Windows, portátil",
    "linux-x64.deb": "Debian ou Ubuntu",
    "linux-arm64.deb": "Debian ou Ubuntu, ARM",
  },
};
