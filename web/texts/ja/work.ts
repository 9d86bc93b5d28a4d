import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
  codeKept: "コードはそのまま残っています。",
  openDraft: (language) => `${language} の下書きを開く`,
  useTemplate: (language) => `${language} のテンプレートから始める`,
  otherDevice: "このプログラムは別の端末でも変更されています。",
  loadOther: "そのバージョンを読み込む",
  keepMine: "このままにする",
  passed: "合格",
  notSubmitted: "このプログラムはまだ提出されていません。",
  submitNow: "今すぐ提出",
  endsSoon: "まもなく終了します。",
  unsubmitted: "未提出のコードがあります：",
  signOutAnyway: "このままログアウトしますか？",
  unreadComments: (count) => `未読のコメント：${count}`,
  punctuation: (line) => `${line} 行目に、コードでは使えない引用符またはダッシュがあります。`,
  invisible: (line) => `${line} 行目に、見えない文字または特殊な空白があります。`,
  fixAll: (count) => `すべて修正（${count}）`,
};
