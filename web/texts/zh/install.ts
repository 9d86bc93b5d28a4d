import type { installTexts } from "../en/install.ts";
import type { Translation } from "../translated.ts";

export const install: Translation<typeof installTexts> = {
  title: "在这台电脑上安装 dikast",
  lead: "参赛不需要安装。安装后，你可以在自己的电脑上运行程序，并协助评测。",
  script: "在 macOS 或 Linux 上，也可以在终端中运行：",
  kinds: {
    "windows-x64.zip": "Windows 便携版",
    "linux-x64.deb": "Debian 或 Ubuntu",
    "linux-arm64.deb": "Debian 或 Ubuntu, ARM",
  },
};
