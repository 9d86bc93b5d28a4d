import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `正在下载 ${language}：${done} / ${total}`,
  meanwhile: "在此期间，代码由主机运行。",
  here: "代码在此浏览器中运行。",
  cannotFinish: (reason) => `此浏览器无法精确完成这次运行（${reason}），且主机不可用。这并不说明你的代码有问题。`,
  tooDeep: "递归过深",
};
