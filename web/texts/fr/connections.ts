import type { connectionTexts } from "../en/connections.ts";
import type { Translation } from "../translated.ts";

export const connections: Translation<typeof connectionTexts> = {
  ownAddress: "Adresse de cette machine",
  title: "Vos connexions",
  summary: (direct, relayed) => `Directes : ${direct} ; relayées : ${relayed}`,
  direct: "Directe",
  relayed: (relay) => `Relayée par ${relay}`,
  dependents: (count) => `Machines qui dépendent de celle-ci et seront coupées si elle s’arrête : ${count}.`,
  trouble: (cause) => `Problème de réseau : ${cause}`,
  invite: (fact, remedy) => `Remarque : ${fact} ; ${remedy}.`,
};
