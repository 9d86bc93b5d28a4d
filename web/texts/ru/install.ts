import type { installTexts } from "../en/install.ts";
import type { Translation } from "../translated.ts";

export const install: Translation<typeof installTexts> = {
  title: "Установить dikast на этот компьютер",
  lead: "Для участия это не нужно. С ним можно запускать программы на своём компьютере и помогать с тестированием.",
  script: "В macOS или Linux можно вместо этого выполнить в терминале:",
  kinds: {
    "windows-x64.zip": "Windows, без установки",
    "linux-x64.deb": "Debian или Ubuntu",
    "linux-arm64.deb": "Debian или Ubuntu, ARM",
  },
};
