import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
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
