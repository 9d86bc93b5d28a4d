import type { outageTexts } from "../en/outages.ts";
import type { Translation } from "../translated.ts";

export const outages: Translation<typeof outageTexts> = {
  damaged: "这台机器上的部分数据曾损坏。",
  repairing: "这台机器正在恢复丢失的数据。完成之前，部分提交和结果可能缺失。",
  damagedKept: (folder) => `损坏的文件保存在 ${folder}。`,
  acceptLoss: "放弃缺失的数据并继续",
  acceptLossMore: "所有运行中的机器都没有的提交和结果将不计入。如有可能，请先启动其他机器或使用备份。",
  close: "知道了",
  ownDelayed: (claimed, received) =>
    `你在 ${claimed} 提交，但无人能确认该时间，因此按 ${received} 计算。主办方可以认可较早的时间。`,
  ownWork: (given, used) =>
    `你的机器贡献了 ${given} 的评测时间，你的提交使用了 ${used}。负载高时，贡献不少于使用的选手优先评测。不影响得分。`,
  given: "贡献的工作量",
  used: "使用的工作量",
};
