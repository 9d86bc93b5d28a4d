import type { connectionTexts } from "../en/connections.ts";
import type { Translation } from "../translated.ts";

export const connections: Translation<typeof connectionTexts> = {
  ownAddress: "Adresse dieses Rechners",
  title: "Deine Verbindungen",
  summary: (direct, relayed) => `${direct} direkt, ${relayed} über ein Relay`,
  direct: "Direkt",
  relayed: (relay) => `Über ${relay}`,
  dependents: (count) => `Rechner, die über diesen verbunden sind und ohne ihn die Verbindung verlieren: ${count}.`,
  trouble: (cause) => `Netzwerkproblem: ${cause}`,
  invite: (fact, remedy) => `Hinweis: ${fact}; ${remedy}.`,
};
