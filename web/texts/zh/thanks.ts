import type { thanksTexts } from "../en/thanks.ts";
import type { Translation } from "../translated.ts";

export const thanks: Translation<typeof thanksTexts> = {
  more: "用于投影的页面，包含比赛统计和验证结果的方法。",
  open: "打开闭幕页面",
  title: "谢谢！",
  lead: (contest) => `${contest} 由选手自己的机器评测。`,
  teams: () => "支队伍",
  submissions: () => "次提交",
  solved: () => "题通过",
  machines: () => "台评测机",
  check: "验证结果",
  checkMore: "任何持有归档的人都可以离线审核比赛：",
  winner: "第一名",
  moreWinners: (count) => `另有 ${count} 位并列第一。`,
  print: "打印",
  back: "返回",
};
