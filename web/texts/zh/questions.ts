import type { questionTexts } from "../en/questions.ts";
import type { Translation } from "../translated.ts";

export const questions: Translation<typeof questionTexts> = {
  list: "答疑和公告，最新的在前",
  none: "暂无答疑",
  noneMore: "主办方的公告和回复将显示在这里。",
  yours: "你的问题",
  toSubmission: "查看提交",
  waiting: "尚未回复",
  ask: "向主办方提问",
  private: "只有主办方连同回复一起公开时，其他人才能看到你的问题。",
  sending: "发送中",
  sent: "问题已发送给主办方。",
  queued: "问题已保存，将在连接恢复后发送。",
  away: "问题未能发送。内容已保存，请在连接恢复后重试。",
  closed: "比赛已结束。",
};
