import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `正在下载 ${language}：${done} / ${total}`,
  sameRandom: "为保证结果一致，这里每次运行的随机数都相同。如需不同的数，请用自选的数调用 random.seed。",
  noWindows: "这里的程序不能打开窗口，因此无法使用 turtle、tkinter 和 pygame。程序可以读取和输出文本。",
  meanwhile: "在此期间，代码由主机运行。",
  here: "代码在此浏览器中运行。",
  cannotFinish: (reason) => `此浏览器无法精确完成这次运行（${reason}），且主机不可用。这并不说明你的代码有问题。`,
  tooDeep: "递归过深",
};
