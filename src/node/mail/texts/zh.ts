import type { MailTexts } from "./en.ts";

export const zh: Partial<MailTexts> = {
  greeting: (name) => `${name}，你好：`,
  loginSubject: (contest) => `${contest} 的登录信息`,
  login: (contest) => `这是你在 ${contest} 的登录信息，请勿告诉他人。`,
  username: "用户名",
  password: "密码",
  loginLink: "打开此链接即可登录：",
  resultSubject: (contest) => `你在 ${contest} 的成绩`,
  result: (contest) => `${contest} 的排行榜已最终确定。`,
  rank: "排名",
  rankIn: (division) => `在 ${division} 的排名`,
  unofficial: "你是非正式参赛，因此没有排名。",
  solved: "通过题数",
  penalty: "罚时",
  points: "得分",
  resultLink: "完整排行榜：",
  declineLink: "如不想再收到公告：",
  declineQuestion: (contest) => `要退订 ${contest} 的公告吗？`,
  decline: "退订",
  declined: "你将不再收到公告。登录信息和成绩仍会发送。",
};
