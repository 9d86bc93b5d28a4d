import type { loginTexts } from "../en/login.ts";
import type { Translation } from "../translated.ts";

export const login: Translation<typeof loginTexts> = {
  lead: "カードのログイン情報でログインしてください。",
  username: "ユーザー名",
  password: "パスワード",
  signIn: "ログイン",
  signingIn: "ログイン中…",
  without: "ログイン情報なしで参加",
  reset: "運営がログイン情報をリセットしました。新しいパスワードでログインしてください。提出は残っています。",
  drafts: {
    saved: "下書きは保存済みです。ログインしたどの端末でも使えます。",
    waiting: "最新の変更はこのブラウザにのみ保存されています。ホストに接続できしだい、ログアウト後でも送信されます。",
    refused:
      "ホストが受け付けなかったため、一部の内容はこのブラウザにのみ保存されています。大きすぎる可能性があります。",
  },
  conflict: "このプログラムは別の端末でも変更されました。もう一方は以前のバージョン（実行の横の時計）にあります。",
  undelivered: "未送信の提出があります。このページを開いたままにすると、ログアウト後でも接続が戻りしだい送信されます。",
  signedOut: "ログアウトしました",
  signedOutMore:
    "コンテストに接続できません。作業内容はこのコンピュータに保存されており、次の人は開けません。このページを開いたままにすると、接続が戻りしだい送信されます。",
  notYou: "別の人ですか？",
  blocked: "このブラウザはサイトデータをブロックしています",
  blockedMore: (site) =>
    `ログイン状態と作業内容の保存に必要です。設定で ${site} の Cookie とサイトデータを許可するか、別のブラウザを使ってください。`,
  eviction: "あなたの鍵はこのブラウザにしかなく、1 週間アクセスしないと削除されることがあります。",
  dates: {
    upcoming: (time) => `開始: ${time}`,
    running: (time) => `期限: ${time}`,
    finished: (time) => `終了: ${time}`,
  },
  solved: (share) => `${share} 問正解`,
  wrong: "ユーザー名かパスワードが違います。",
  other: (name, username) => `${name} としてログインしています。${username} としてログインし直しますか？`,
};
