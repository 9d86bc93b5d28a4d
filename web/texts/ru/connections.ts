import type { connectionTexts } from "../en/connections.ts";
import type { Translation } from "../translated.ts";

export const connections: Translation<typeof connectionTexts> = {
  ownAddress: "Адрес этого компьютера",
  title: "Ваши соединения",
  summary: (direct, relayed) => `Прямых: ${direct}, через посредника: ${relayed}`,
  direct: "Прямое",
  relayed: (relay) => `Через ${relay}`,
  dependents: (count) => `Узлов, которые потеряют связь, если этот компьютер остановится: ${count}.`,
  trouble: (cause) => `Проблема с сетью: ${cause}`,
  invite: (fact, remedy) => `Примечание: ${fact}; ${remedy}.`,
};
