import type { quitTexts } from "../en/quit.ts";
import type { Translation } from "../translated.ts";

export const quit: Translation<typeof quitTexts> = {
  title: "退出 dikast？",
  warning: "这台电脑将断开与所有比赛的连接，通过它参赛的访客也会断线。比赛计时不会停止。你的比赛和提交都已保存。",
  cancel: "继续运行",
  confirm: "退出",
  stopped: "dikast 已停止",
  stoppedMore: "可以关闭此标签页。如需继续，请重新启动 dikast。",
};
