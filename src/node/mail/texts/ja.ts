import type { MailTexts } from "./en.ts";

export const ja: Partial<MailTexts> = {
  greeting: (name) => `${name} さん`,
  loginSubject: (contest) => `${contest} のログイン情報`,
  login: (contest) => `${contest} のログイン情報です。他の人には教えないでください。`,
  username: "ユーザー名",
  password: "パスワード",
  loginLink: "このリンクからログインできます:",
  resultSubject: (contest) => `${contest} の結果`,
  result: (contest) => `${contest} の順位表が確定しました。`,
  rank: "順位",
  rankIn: (division) => `${division} での順位`,
  unofficial: "オープン参加のため、順位はありません。",
  solved: "正解数",
  penalty: "ペナルティ",
  points: "得点",
  resultLink: "順位表の全体:",
  declineLink: "お知らせの配信を停止するには:",
  declineQuestion: (contest) => `${contest} のお知らせの配信を停止しますか？`,
  decline: "配信を停止",
  declined: "今後お知らせは届きません。ログイン情報と結果は引き続き送信されます。",
  registerSubject: (contest) => `${contest} のメールアドレス確認`,
  registerLink: (contest) => `${contest} に登録するには、このリンクを開いて名前を入力してください:`,
  registerTerms: (hours) =>
    `リンクは1回限り、${hours} 時間有効です。お心当たりがない場合は、このメールを無視してください。アカウントは作成されません。`,
  resetSubject: (contest) => `${contest} のパスワード再設定`,
  resetLink: (name, contest) =>
    `このアドレスは ${contest} の ${name} さんのものです。新しいパスワードを受け取るには、このリンクを開いてください:`,
  otherAccounts: (count) => `このアドレスの残り ${count} 件のアカウントについては、主催者にお問い合わせください。`,
  resetTerms: (hours) =>
    `リンクは1回限り、${hours} 時間有効です。お心当たりがない場合は、このメールを無視してください。パスワードは変更されません。`,
};
