import type { printingTexts } from "../en/printing.ts";
import type { Translation } from "../translated.ts";

export const printing: Translation<typeof printingTexts> = {
  title: "打印",
  more: "主办方会打印并送给你。",
  what: "打印内容",
  text: "要打印的文本",
  submission: (problem, time) => `题目 ${problem} 的提交，${time}`,
  tooLong: (count, limit) => `文本有 ${count} 个字符，上限为 ${limit}。请分段打印，或打印一份提交。`,
  send: "申请打印",
  sent: "打印申请已发送。",
  waiting: "等待中",
  printed: "已打印",
};
