import type { connectionTexts } from "../en/connections.ts";
import type { Translation } from "../translated.ts";

export const connections: Translation<typeof connectionTexts> = {
  ownAddress: "Dirección de esta máquina",
  title: "Tus conexiones",
  summary: (direct, relayed) => `Directas: ${direct}; con intermediario: ${relayed}`,
  direct: "Directa",
  relayed: (relay) => `A través de ${relay}`,
  dependents: (count) =>
    count === 1
      ? "1 nodo depende de esta máquina y se desconectará si se detiene."
      : `${count} nodos dependen de esta máquina y se desconectarán si se detiene.`,
  trouble: (cause) => `Problema de red: ${cause}`,
  invite: (fact, remedy) => `Nota: ${fact}; ${remedy}.`,
};
