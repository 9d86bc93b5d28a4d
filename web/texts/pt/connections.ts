import type { connectionTexts } from "../en/connections.ts";
import type { Translation } from "../translated.ts";

export const connections: Translation<typeof connectionTexts> = {
  ownAddress: "Endereço desta máquina",
  title: "Suas conexões",
  summary: (direct, relayed) => `Diretas: ${direct}; retransmitidas: ${relayed}`,
  direct: "Direta",
  relayed: (relay) => `Retransmitida por ${relay}`,
  dependents: (count) => `Máquinas que dependem desta e perdem a conexão se ela parar: ${count}.`,
  trouble: (cause) => `Problema de rede: ${cause}`,
  invite: (fact, remedy) => `Observação: ${fact}; ${remedy}.`,
};
