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
  refused: {
    device: "该账号已绑定到另一台设备。",
    address: "无法从当前网络登录。",
    host: "本比赛只能通过主办方的地址参加。",
    ask: "如需在此继续，请向主办方出示此代码：",
  },
  byName: {
    looking: "正在连接比赛",
    lead: "输入名字即可加入，无需账号或安装。",
    name: "你在排行榜上的名字",
    token: "参赛码",
    tokenMore: "请向主办方索取，或扫描其二维码。",
    enter: "加入",
    closed: "报名已截止。如果你之前加入过，请使用同一设备、你的密钥或账号。",
    entering: "正在加入…",
    elsewhere: "我已在其他设备上加入",
    elsewhereMore:
      "在那台设备上点击顶部的名字或人像图标，选择“使用其他设备”，再用本设备扫描二维码。也可以加载已保存的密钥文件。",
    keyMore:
      "此浏览器中的密钥代表你的身份，任何持有它的人都能以你的身份操作。如果设备是公用的或不可靠，请保存一份副本。",
    toDevice: "使用其他设备",
    scan: "请用另一台设备扫描此码，不要给他人看。",
    code: "密钥的二维码",
    saveKey: "保存密钥",
    openKey: "加载密钥…",
    otherKey: "此链接会让你以另一位选手的身份登录。当前密钥如未保存将会丢失。是否继续？",
  },
  host: {
    ended: "你已不在这场比赛中。",
    noHostMore: "你的代码和提交已保存在此浏览器中，页面会自动重连。",
    switched: (host) => `主机没有响应，已切换到 ${host}。`,
    switchedMore: "没有丢失任何内容。",
    move: "从新主机重新加载",
    moved: (host) => `${host} 没有响应。你和你的全部内容已转移到这里。`,
    continueUnencrypted: (host) => `前往 ${host} 继续（未加密）`,
  },
  newAddress: {
    open: "输入新地址",
    label: "组织者提供的新地址",
    connect: "连接",
    failed: "无法通过该地址访问这场比赛。",
  },
  erase: {
    confirm: "退出并清除",
    nodeWarning: "这将清除此浏览器中的草稿和设置。dikast 会继续运行并保留自己的副本。运行 dikast web 可再次登录。",
    guestWarning: "这将清除此浏览器中的密钥和草稿。请先保存密钥，否则无法再用这个名字登录。",
  },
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
  remarks: { late: "迟交", excused: "免交" },
  solved: (share) => `已解决 ${share}`,
  wrong: "用户名或密码错误。",
  other: (name, username) => `你当前以 ${name} 的身份登录。要改用 ${username} 登录吗？`,
};
