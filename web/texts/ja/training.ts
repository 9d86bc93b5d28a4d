import type { trainingTexts } from "../en/training.ts";
import type { Translation } from "../translated.ts";

export const training: Translation<typeof trainingTexts> = {
  title: (club) => `${club}：練習`,
  seen: "主催者は、あなたの練習の状況とプログラムを見ることができます。",
  seenOnNode:
    "このマシンはオフラインでもすぐにジャッジします。次に接続したとき、主催者のマシンがプログラムを受け取り、もう一度ジャッジします。",
  unavailable:
    "練習はクラブのメンバー向けで、問題は主催者のマシンから届きます。最初のラウンドが終わるとメンバーになります。",
  search: "検索",
  unsolvedOnly: "未正解のみ",
  progress: (solved, count) => `${count} 問中 ${solved} 問正解`,
  none: "問題がありません。終了したラウンドと主催者の練習リストの問題がここに表示されます。",
  from: "出典",
  states: { solved: "ラウンドで正解", upsolved: "練習で正解", waiting: "ジャッジ待ち", tried: "提出済み" },
  previous: "前へ",
  next: "次へ",
  all: "すべての問題",
  onTest: (test) => `（テスト ${test}）`,
  partial: "（部分点）",
  local: "主催者は未ジャッジ",
};
