import type { trainingTexts } from "../en/training.ts";
import type { Translation } from "../translated.ts";

export const training: Translation<typeof trainingTexts> = {
  title: (club) => `${club}：练习`,
  seen: "组织者可以看到你的练习情况和程序。",
  seenOnNode: "这台机器会立即评测，离线也可以。下次连接时，组织者的机器会收到你的程序并重新评测。",
  unavailable: "练习面向俱乐部成员，题目来自组织者的机器。你的第一轮比赛结束后，你就会成为成员。",
  search: "搜索",
  unsolvedOnly: "只看未通过",
  progress: (solved, count) => `已通过 ${solved} 题，共 ${count} 题`,
  none: "没有题目。题目来自已结束的比赛和组织者的练习题单。",
  from: "来源",
  states: { solved: "赛中通过", upsolved: "练习通过", waiting: "等待评测", tried: "尝试过" },
  previous: "上一页",
  next: "下一页",
  all: "全部题目",
  onTest: (test) => `（测试点 ${test}）`,
  partial: "（部分正确）",
  local: "组织者尚未评测",
};
