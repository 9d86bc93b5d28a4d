import type { disputeTexts } from "../en/disputes.ts";
import type { Translation } from "../translated.ts";

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "ここではこの結果に異議を申し立てられません。おかしいと思ったら運営に質問してください。",
  open: "異議申し立て",
  title: "この結果に異議を申し立てる",
  more: "無作為に選ばれた他のマシンが提出をリジャッジします。その結果が最終結果になります。",
  left: (count) => `異議申し立てはあと ${count} 回できます。`,
  reason: "理由",
  send: "異議を送信",
  sent: "異議を送信しました。提出はリジャッジされます。",
  states: {
    waiting: "異議：審査待ち",
    hearing: "異議：リジャッジ中",
    upheld: "異議：結果は変わりませんでした",
    overturned: "異議：結果が変わりました",
    undecided: "異議：結論が出ませんでした",
  },
};
