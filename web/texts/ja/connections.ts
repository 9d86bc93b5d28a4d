import type { connectionTexts } from "../en/connections.ts";
import type { Translation } from "../translated.ts";

export const connections: Translation<typeof connectionTexts> = {
  ownAddress: "このマシンのアドレス",
  title: "接続",
  summary: (direct, relayed) => `直接 ${direct} 件、中継 ${relayed} 件`,
  direct: "直接",
  relayed: (relay) => `${relay} が中継`,
  dependents: (count) => `${count} 台のノードがこのマシンを経由しており、停止すると切断されます。`,
  trouble: (cause) => `ネットワークの問題：${cause}`,
  invite: (fact, remedy) => `注意：${fact}。${remedy}。`,
};
