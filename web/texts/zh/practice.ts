import type { practiceTexts } from "../en/practice.ts";
import type { Translation } from "../translated.ts";

export const practice: Translation<typeof practiceTexts> = {
  title: "练习",
  intro: "这是已归档的比赛。你的提交在本机评测，无需网络。",
  virtual: "虚拟参赛",
  virtualMore: (duration) => `你有 ${duration} 的时间。真实队伍按当时的时间出现在排行榜上，你也在其中。`,
  name: "你在排行榜上的名字",
  start: "开始虚拟参赛",
  startAgain: "重新开始",
  running: "虚拟参赛进行中。结束前不显示测试数据、代码和题解。",
  finished: "虚拟参赛已结束。排行榜显示了你在真实队伍中的名次。",
  end: "立即结束",
  endQuestion: "结束虚拟参赛？",
  endMore: "之后的提交算作练习，且无法继续本次参赛。",
  upsolve: "补题",
  upsolveMore: "不限时做题。未通过的测试点会显示输入和标准答案。",
  solve: "做题",
  solutions: "代码",
  editorial: "题解",
  noEditorial: "主办方没有发布这道题的题解。",
  noSolutions: "主办方没有发布这道题的代码。",
  author: "作者",
  reference: "标准程序",
  expected: "标准答案",
  loadingTest: "正在重新运行该测试点…",
  truncated: "较长的内容只显示开头。",
};
