import type { questionTexts } from "../en/questions.ts";
import type { Translation } from "../translated.ts";

export const questions: Translation<typeof questionTexts> = {
  list: "質問とお知らせ（新しい順）",
  none: "まだ質問はありません",
  noneMore: "運営からのお知らせと回答がここに表示されます。",
  yours: "あなたの質問",
  toSubmission: "提出を開く",
  waiting: "未回答",
  ask: "運営に質問する",
  private: "運営が回答とともに公開しない限り、質問は他の参加者には見えません。",
  sending: "送信中",
  sent: "質問を運営に送信しました。",
  queued: "質問は保存されました。接続が戻ると送信されます。",
  away: "質問を送信できませんでした。内容は保存されています。接続が戻ったらやり直してください。",
  closed: "コンテストは終了しました。",
};
