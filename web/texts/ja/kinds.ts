import type { kindsTexts } from "../en/kinds.ts";
import type { Translation } from "../translated.ts";

export const kinds: Translation<typeof kindsTexts> = {
  answers: "解答ファイル",
  editor: "エディタ",
  intro: (example) =>
    `入力をダウンロードし、1 つ以上の解答ファイルまたはその zip をアップロードしてください。解答には ${example} のように入力と同じ名前を付けます。`,
  downloadAll: "すべての入力をダウンロード",
  choose: "ファイルまたは zip を選択",
  drop: "ここに解答をドロップ",
  input: "入力",
  answer: "解答",
  best: "自己ベスト",
  chooseFor: (test) => `テスト ${test} の解答を選択`,
  chooseOne: "ファイルを選択",
  remove: (test) => `テスト ${test} の解答を外す`,
  leftOut: (files) => `次のファイルはどのテストにも対応しないため除外されます：${files}`,
  unreadable: (file) =>
    `${file} を読み込めません。破損しているか、パスワードで保護されているか、特殊な方式で圧縮されている可能性があります。`,
  twice: (first, second, test) => `${first} と ${second} はどちらもテスト ${test} の解答です。`,
  tooLarge: (file, limit) => `${file} は上限の ${limit} を超えています。`,
  tooMuch: (limit) =>
    `解答が大きすぎて 1 回では提出できません。分けて提出してください。1 回の上限は圧縮後 ${limit} です。`,
  none: (example) =>
    `テストに対応するファイルがありません。解答には ${example} のように入力と同じ名前を付けてください。`,
  byTest: "テストごとの結果",
  average: "評価値は全テストの平均です。",
  ruleOutput: (labels) => `出力のみの問題：${labels}。プログラムの代わりに解答ファイルを提出します。`,
  ruleCombined: "出力のみの問題では、すべての提出のうちテストごとに最も良い解答が採用されます。",
  ruleAllAtOnce: "出力のみの問題では、1 回の提出ですべてのテストに正解する必要があります。",
  ruleMax: (labels) => `${labels}：各テストの配点は等しく、得点は配点 × 自分の評価値 ÷ 全員の最大値です。`,
  ruleMin: (labels) => `${labels}：各テストの配点は等しく、得点は配点 × 全員の最小値 ÷ 自分の評価値です。`,
  ruleLast:
    "最適化問題では、失敗したテストは 0 点です。プログラムを提出する場合、結果が悪くても、コンパイルできた最後の提出が採用されます。得点は他の参加者が改善すると変わりますが、凍結で隠された提出の影響は受けません。",
  ruleAverage: "テストを秘密に保つため、最終テストまでは評価値の平均だけを比較します。",
  rankTime: "順位は正解数、合計実行時間、ペナルティの順で決まります。",
  rankMemory: "順位は正解数、合計メモリ、ペナルティの順で決まります。",
  tieTime: "同点の場合は、完答した問題数、合計実行時間の順で決まります。",
  tieMemory: "同点の場合は、完答した問題数、合計メモリの順で決まります。",
  formulaTime:
    "解答の実行時間は、最も遅いテストの時間です。問題ごとに最も速い完答が採用され、それらを合計します。時間は実行した命令から計算されるため、どのマシンでも同じで、言語による割引はありません。",
  formulaMemory:
    "解答のメモリは、全テストでの最大値です。問題ごとに最も少ない完答が採用され、それらを合計します。値はどのマシンでも同じです。",
  improve: "正解した問題は、ペナルティなしで再提出して記録を更新できます。",
  exact: "完答の正確な値は公開され、丸められません。",
};
