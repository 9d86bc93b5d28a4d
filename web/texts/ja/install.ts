import type { installTexts } from "../en/install.ts";
import type { Translation } from "../translated.ts";

export const install: Translation<typeof installTexts> = {
  title: "このコンピューターに dikast をインストール",
  lead: "参加に必須ではありません。インストールすると、自分のコンピューターでプログラムを実行したり、ジャッジを手伝ったりできます。",
  script: "macOS や Linux では、代わりにターミナルで次を実行できます：",
  kinds: {
    "windows-x64.zip": "Windows ポータブル版",
    "linux-x64.deb": "Debian または Ubuntu",
    "linux-arm64.deb": "Debian または Ubuntu, ARM",
  },
};
