import type { rulesTexts } from "../en/rules.ts";
import type { Translation } from "../translated.ts";

export const rules: Translation<typeof rulesTexts> = {
  icpc: "順位は正解数、次にペナルティで決まります。",
  penalty: (minutes) =>
    `正解した問題のペナルティは、正解までの分数に、それまでの誤答 1 回につき ${minutes} 分を加えたものです。`,
  compileCosts: "コンパイルエラーは誤答として数えられます。",
  compileFree: "コンパイルエラーにペナルティはありません。",
  ioi: "順位は合計得点で決まります。",
  bestSubmission: "各問題で最も良い提出が得点になります。",
  lastSubmission: "以前の提出のほうが良くても、各問題の最後の提出が得点になります。",
  lastCompiled: "以前の提出のほうが良くても、各問題でコンパイルできた最後の提出が得点になります。",
  feedback: {
    verdict: "判定は表示されますが、どの非公開テストで失敗したかは表示されません。",
    samples: "コンテスト中はサンプルのみ実行されます。結果は終了後に非公開テストで決まります。",
  },
  bestGroups: "小課題ごとに、すべての提出の中で最も良い結果が得点になります。",
  noFreeze: "順位表は凍結されません。",
  freeze: (minutes) => `順位表は終了の ${minutes} 分前に凍結されます。`,
  interval: (seconds) => `提出の間隔は ${seconds} 秒以上空けてください。`,
  language: "言語",
  compiler: "コンパイラとオプション",
  limits: "制限",
  time: "実行時間",
  memory: "メモリ",
  source: "コード長",
  submissions: "提出回数",
  unlimited: "無制限",
  judging: "ジャッジするマシン",
  levels: {
    solvers:
      "運営のマシンがジャッジします。dikast を実行している参加者 3 人が正解した問題は、正解者のマシンもジャッジします。他の参加者が読めるのは、その人が正解した問題のコードだけです。",
    organizers:
      "運営のマシンだけがジャッジします。コンテスト中、他の参加者はあなたのコードや非公開のテストケースを読めません。",
    open: "このコンテストに秘密はありません。他の参加者のマシンにあなたのコードと非公開のテストケースが届きます。それを見るのは不正行為です。",
  },
  rounded: "見えるのはサンプルの結果だけで、実行時間とメモリは制限の 10 分の 1 単位に切り上げられます。",
  finalTests: (labels) => `次の問題はプレテストでジャッジされ、終了後のシステムテストで結果が決まります：${labels}。`,
};
