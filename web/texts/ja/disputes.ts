import type { disputeTexts } from "../en/disputes.ts";
import type { Translation } from "../translated.ts";

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "ここではこの結果に異議を申し立てられません。おかしいと思ったら運営に質問してください。",
  open: "異議申し立て",
  title: "この結果に異議を申し立てる",
  more: "主催者のマシン、または無作為に選ばれた他のマシンが提出をリジャッジします。",
  left: (count) => `異議申し立てはあと ${count} 回できます。`,
  reason: "理由",
  send: "異議を送信",
  sent: "異議を送信しました。提出はリジャッジされます。",
  confirmation: {
    unconfirmed: "主催者のマシンではまだ確認されていません。",
    confirmed: "主催者のマシンで確認済みです。",
    corrected: "主催者のマシンがこの提出をリジャッジし、結果を訂正しました。",
  },
  states: {
    waiting: "異議：審査待ち",
    hearing: "異議：リジャッジ中",
    upheld: "異議：結果は変わりませんでした",
    overturned: "異議：結果が変わりました",
    undecided: "異議：結論が出ませんでした",
  },
};
