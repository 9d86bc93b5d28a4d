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
};
