import type { connectionTexts } from "../en/connections.ts";
import type { Translation } from "../translated.ts";

export const connections: Translation<typeof connectionTexts> = {
  ownAddress: "本机地址",
  title: "你的连接",
  summary: (direct, relayed) => `直连 ${direct} 个，中继 ${relayed} 个`,
  direct: "直连",
  relayed: (relay) => `经 ${relay} 中继`,
  dependents: (count) => `有 ${count} 个节点依赖这台机器，它停止后这些节点将断开连接。`,
  trouble: (cause) => `网络故障：${cause}`,
  invite: (fact, remedy) => `注意：${fact}；${remedy}。`,
};
