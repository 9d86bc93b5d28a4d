import type { practiceTexts } from "../en/practice.ts";
import type { Translation } from "../translated.ts";

export const practice: Translation<typeof practiceTexts> = {
  title: "練習",
  intro: "アーカイブされたコンテストです。提出はネットワークなしでこのマシン上でジャッジされます。",
  virtual: "バーチャル参加",
  virtualMore: (duration) =>
    `競技時間は ${duration} です。実際のチームが当時の時刻どおりに順位表に現れ、あなたもその中に並びます。`,
  name: "順位表に表示する名前",
  start: "バーチャル参加を開始",
  startAgain: "もう一度始める",
  running: "バーチャル参加中です。終わるまでテストケース、解答、解説は表示されません。",
  finished: "バーチャル参加は終了しました。順位表で実際のチームの中での順位を確認できます。",
  end: "今すぐ終了",
  endQuestion: "バーチャル参加を終了しますか？",
  endMore: "以降の提出は練習になります。再開はできません。",
  upsolve: "復習",
  upsolveMore: "時間を気にせず解けます。失敗したテストケースでは入力と正解が表示されます。",
  solve: "解く",
  solutions: "解答",
  editorial: "解説",
  noEditorial: "この問題の解説は公開されていません。",
  noSolutions: "この問題の解答は公開されていません。",
  unreachable: "解説と想定解は主催者のコンピューターにありますが、接続できません。",
  omitted: (count) => `これより遅い解答 ${count} 件は表示していません。`,
  author: "提出者",
  reference: "想定解",
  expected: "正解の出力",
  loadingTest: "このテストを再実行中…",
  truncated: "長いテキストは先頭だけを表示しています。",
};
