import type { quitTexts } from "../en/quit.ts";
import type { Translation } from "../translated.ts";

export const quit: Translation<typeof quitTexts> = {
  title: "dikast を終了しますか？",
  warning:
    "このコンピューターはすべてのコンテストから切断され、接続中のゲストも切断されます。コンテストの時間は止まりません。コンテストと提出は保存されています。",
  cancel: "実行を続ける",
  confirm: "終了",
  stopped: "dikast は停止しました",
  stoppedMore: "このタブは閉じてかまいません。続けるには dikast をもう一度起動してください。",
};
