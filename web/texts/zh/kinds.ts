import type { kindsTexts } from "../en/kinds.ts";
import type { Translation } from "../translated.ts";

export const kinds: Translation<typeof kindsTexts> = {
  answers: "答案",
  editor: "编辑器",
  intro: (example) =>
    `下载输入文件，然后上传一个或多个答案，或包含答案的 zip。请按输入文件命名每个答案，例如 ${example}。`,
  downloadAll: "下载全部输入",
  choose: "选择文件或 zip",
  drop: "将答案拖放到这里",
  input: "输入",
  answer: "答案",
  best: "你的最好成绩",
  chooseFor: (test) => `选择测试点 ${test} 的答案`,
  chooseOne: "选择文件",
  remove: (test) => `移除测试点 ${test} 的答案`,
  leftOut: (files) => `以下文件不对应任何测试点，已被忽略：${files}`,
  unreadable: (file) => `无法读取 ${file}。它可能已损坏、受密码保护或使用了不常见的压缩方式。`,
  twice: (first, second, test) => `${first} 和 ${second} 都是测试点 ${test} 的答案。`,
  tooLarge: (file, limit) => `${file} 超过了 ${limit} 的限制。`,
  tooMuch: (limit) => `答案太大，无法一次提交。请分几次提交；每次压缩后不超过 ${limit}。`,
  none: (example) => `没有文件对应测试点。请按输入文件命名每个答案，例如 ${example}。`,
  byTest: "各测试点结果",
  average: "目标值是所有测试点的平均值。",
  ruleOutput: (labels) => `提交答案题：${labels}。你提交的是答案文件，而不是程序。`,
  ruleCombined: "在提交答案题中，每个测试点取你所有提交中最好的答案。",
  ruleAllAtOnce: "在提交答案题中，必须在一次提交中答对所有测试点。",
  ruleMax: (labels) => `${labels}：每个测试点的分值相同，得分为分值 × 你的目标值 ÷ 所有人中的最大值。`,
  ruleMin: (labels) => `${labels}：每个测试点的分值相同，得分为分值 × 所有人中的最小值 ÷ 你的目标值。`,
  ruleLast:
    "在优化题中，未通过的测试点不得分。若提交的是程序，以最后一份通过编译的为准，即使它更差。其他人进步时你的得分会变化，但封榜隐藏的提交不会影响它。",
  ruleAverage: "在最终测试之前，只比较目标值的平均数，以保证测试数据不泄露。",
  rankTime: "按解题数排名，其次按总运行时间，再次按罚时。",
  rankMemory: "按解题数排名，其次按总内存，再次按罚时。",
  tieTime: "并列时先比较完全解决的题目数，再比较总运行时间。",
  tieMemory: "并列时先比较完全解决的题目数，再比较总内存。",
  formulaTime:
    "一份解答的运行时间是其最慢测试点的时间。每道题取你最快的满分解答，再将这些时间相加。时间由执行的指令计算，因此在每台机器上都相同，任何语言都没有折扣。",
  formulaMemory:
    "一份解答的内存是其在所有测试点中的峰值。每道题取你内存最少的满分解答，再将这些数值相加。它们在每台机器上都相同。",
  improve: "已解决的题目可以再次提交以改进成绩，不计罚时。",
  exact: "满分解答的精确数值是公开的，不会取整。",
};
