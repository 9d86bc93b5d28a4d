import type { disputeTexts } from "../en/disputes.ts";
import type { Translation } from "../translated.ts";

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "这里不能对该结果申诉。如有疑问，请询问主办方。",
  open: "申诉",
  title: "对该结果申诉",
  more: "主办方的机器或随机选出的其他机器将重测你的提交。",
  left: (count) => `你还可以申诉 ${count} 次。`,
  reason: "理由",
  send: "发送申诉",
  sent: "申诉已发送，你的提交将被重测。",
  confirmation: {
    unconfirmed: "尚未经主办方的机器确认。",
    confirmed: "已由主办方的机器确认。",
    corrected: "主办方的机器重测了此提交并更正了结果。",
  },
  states: {
    waiting: "申诉中：等待复核组",
    hearing: "申诉中：正在重测",
    upheld: "申诉结果：维持原判",
    overturned: "申诉结果：已改判",
    undecided: "申诉结果：复核组未能裁定",
  },
};
