import type { installTexts } from "../en/install.ts";
import type { Translation } from "../translated.ts";

export const install: Translation<typeof installTexts> = {
  title: "Installer dikast sur cet ordinateur",
  lead: "Ce n’est pas nécessaire pour participer. Vous pourrez exécuter des programmes sur votre ordinateur et aider à l’évaluation.",
  script: "Sous macOS ou Linux, vous pouvez aussi lancer ceci dans un terminal :",
  kinds: {
    "windows-x64.zip": "Windows, version portable",
    "linux-x64.deb": "Debian ou Ubuntu",
    "linux-arm64.deb": "Debian ou Ubuntu, ARM",
  },
};
