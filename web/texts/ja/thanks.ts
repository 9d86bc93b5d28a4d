import type { thanksTexts } from "../en/thanks.ts";
import type { Translation } from "../translated.ts";

export const thanks: Translation<typeof thanksTexts> = {
  more: "コンテストの統計と結果の検証方法を載せた、プロジェクター用のページです。",
  open: "閉会ページを開く",
  title: "ありがとうございました！",
  lead: (contest) => `${contest} は参加者自身のマシンでジャッジされました。`,
  teams: () => "チーム",
  submissions: () => "件の提出",
  solved: () => "問の正解",
  machines: () => "台のジャッジ",
  check: "結果を検証する",
  checkMore: "アーカイブがあれば、誰でもオフラインでコンテストを監査できます：",
  winner: "優勝",
  moreWinners: (count) => `ほかに ${count} 人が同率 1 位です。`,
  print: "印刷",
  back: "戻る",
};
