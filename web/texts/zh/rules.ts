import type { rulesTexts } from "../en/rules.ts";
import type { Translation } from "../translated.ts";

export const rules: Translation<typeof rulesTexts> = {
  icpc: "先按通过题数排名，再按罚时排名。",
  penalty: (minutes) => `每道通过题的罚时为通过时的分钟数，加上此前每次错误提交的 ${minutes} 分钟。`,
  compileCosts: "编译错误计为一次错误提交。",
  compileFree: "编译错误不计罚时。",
  ioi: "按总分排名。",
  bestSubmission: "每道题取最好的一次提交。",
  lastSubmission: "每道题以最后一次提交为准，即使之前的提交更好。",
  lastCompiled: "每道题以最后一次编译通过的提交为准，即使之前的提交更好。",
  feedback: {
    verdict: "你能看到评测结果，但看不到未通过的是哪个隐藏测试点。",
    samples: "比赛期间只运行样例，结束后以隐藏测试点的结果为准。",
  },
  bestGroups: "每个子任务取所有提交中的最高分。",
  noFreeze: "本场比赛不封榜。",
  freeze: (minutes) => `结束前 ${minutes} 分钟封榜。`,
  interval: (seconds) => `两次提交之间须间隔 ${seconds} 秒。`,
  language: "语言",
  compiler: "编译器和选项",
  limits: "限制",
  time: "时间",
  memory: "内存",
  source: "代码长度",
  submissions: "提交次数",
  unlimited: "不限",
  judging: "由谁评测",
  levels: {
    solvers:
      "由主办方的机器评测。当三名运行 dikast 的选手通过某题后，已通过该题的选手的机器也会参与评测。其他选手只能读到他们已通过的题目的代码。",
    organizers: "只有主办方的机器评测。比赛期间，其他选手无法读取你的代码或隐藏的测试数据。",
    open: "这场比赛不保密：其他选手的机器会收到你的代码和隐藏的测试数据。查看它们属于作弊。",
  },
  rounded: "你只能看到样例的结果，时间和内存按限制的十分之一向上取整。",
  finalTests: (labels) => `以下题目先用预测试评测，赛后由系统测试决定：${labels}。`,
};
