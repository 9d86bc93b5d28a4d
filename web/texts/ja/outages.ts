import type { outageTexts } from "../en/outages.ts";
import type { Translation } from "../translated.ts";

export const outages: Translation<typeof outageTexts> = {
  damaged: "このマシンのデータの一部が破損していました。",
  repairing: "このマシンは失われたデータを復旧中です。完了するまで、提出や結果の一部が表示されないことがあります。",
  damagedKept: (folder) => `破損したファイルは ${folder} に保管されています。`,
  acceptLoss: "失われたデータなしで続行",
  acceptLossMore:
    "稼働中のどのマシンにもない提出と結果は無効になります。可能なら、先に他のマシンを起動するかバックアップを使ってください。",
  close: "了解",
  ownDelayed: (claimed, received) =>
    `${claimed} に提出しましたが、その時刻を確認できなかったため ${received} として扱われます。運営は早いほうの時刻を認めることができます。`,
  ownWork: (given, used) =>
    `あなたのマシンは ${given} のジャッジを提供し、あなたの提出は ${used} を使いました。混雑時は、使った分以上を提供した人が優先されます。得点には影響しません。`,
  given: "提供した処理量",
  used: "使用した処理量",
};
