/** Texts about this machine's connections. */
import { humanLanguage } from "../texts/index.ts";

const en = {
  title: "Your connections",
  summary: (direct: number, relayed: number) => `${direct} direct, ${relayed} relayed`,
  direct: "Direct",
  relayed: (relay: string) => `Relayed by ${relay}`,
  dependents: (count: number) =>
    `${count === 1 ? "1 node depends" : `${count} nodes depend`} on this machine and will be cut off if it stops.`,
  trouble: (cause: string) => `Network problem: ${cause}`,
  invite: (fact: string, remedy: string) => `Note: ${fact}; ${remedy}.`,
};

const es: typeof en = {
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

export function connectionWords(): typeof en {
  return humanLanguage.value === "es" ? es : en;
}
