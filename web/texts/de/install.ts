import type { installTexts } from "../en/install.ts";
import type { Translation } from "../translated.ts";

export const install: Translation<typeof installTexts> = {
  title: "dikast auf diesem Computer installieren",
  lead: "Zum Mitmachen brauchst du es nicht. Damit kannst du Programme auf deinem eigenen Computer ausführen und beim Bewerten helfen.",
  script: "Unter macOS oder Linux kannst du stattdessen dies im Terminal ausführen:",
  kinds: {
    "windows-x64.zip": "Windows, portabel",
    "linux-x64.deb": "Debian oder Ubuntu",
    "linux-arm64.deb": "Debian oder Ubuntu, ARM",
  },
};
