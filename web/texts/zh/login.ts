import type { loginTexts } from "../en/login.ts";
import type { Translation } from "../translated.ts";

export const login: Translation<typeof loginTexts> = {
  lead: "请使用卡片上的账号登录。",
  username: "用户名",
  password: "密码",
  signIn: "登录",
  signingIn: "正在登录…",
  without: "不用账号加入",
  reset: "主办方已重置你的账号，请用新密码登录。你的提交记录仍然保留。",
  drafts: {
    saved: "草稿已保存，在任何设备上登录后都能看到。",
    waiting: "最新的修改只保存在此浏览器中。连上主机后会自动发送，即使你已退出登录。",
    refused: "主机没有接受部分内容，它们只保存在此浏览器中。可能是内容太大。",
  },
  conflict: "这个程序也在另一台设备上被修改过。另一个版本在历史版本中（运行旁边的时钟）。",
  undelivered: "有些提交尚未送达。请保持此页面打开：连接恢复后会自动送达，即使你已退出登录。",
  signedOut: "你已退出登录",
  signedOutMore:
    "无法连接比赛。你的内容已安全保存在这台电脑上，下一个人无法打开。请保持此页面打开，连接恢复后会自动发送。",
  notYou: "不是你？",
  blocked: "此浏览器阻止了网站数据",
  blockedMore: (site) =>
    `页面需要它来保持登录并保存你的内容。请在设置中允许 ${site} 的 Cookie 和网站数据，或换一个浏览器。`,
  eviction: "只有此浏览器保存着你的密钥，一周不访问就可能被删除。",
  dates: {
    upcoming: (time) => `开始：${time}`,
    running: (time) => `截止：${time}`,
    finished: (time) => `已结束：${time}`,
  },
  solved: (share) => `已解决 ${share}`,
  wrong: "用户名或密码错误。",
  other: (name, username) => `你当前以 ${name} 的身份登录。要改用 ${username} 登录吗？`,
};
