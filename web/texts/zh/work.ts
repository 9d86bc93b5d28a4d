import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
  codeKept: "你的代码已保留。",
  openDraft: (language) => `打开你的 ${language} 草稿`,
  useTemplate: (language) => `从 ${language} 模板开始`,
  otherDevice: "此程序也在另一台设备上修改过。",
  loadOther: "载入该版本",
  keepMine: "保留当前版本",
  passed: "通过",
  notSubmitted: "此程序尚未提交。",
  submitNow: "立即提交",
  endsSoon: "时间快到了。",
  unsubmitted: "你还有未提交的代码：",
  signOutAnyway: "仍要退出登录吗？",
  unreadComments: (count) => `未读评语：${count}`,
  punctuation: (line) => `第 ${line} 行有弯引号或长破折号，不能用于代码。`,
  invisible: (line) => `第 ${line} 行有不可见字符或特殊空格。`,
  fixAll: (count) => `全部修正（${count}）`,
};
