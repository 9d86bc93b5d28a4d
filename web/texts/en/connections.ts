/** This machine's connections. */
import { translated } from "../translated.ts";

export const connectionTexts = translated("connections", {
  ownAddress: "This machine's address",
  title: "Your connections",
  summary: (direct: number, relayed: number) => `${direct} direct, ${relayed} relayed`,
  direct: "Direct",
  relayed: (relay: string) => `Relayed by ${relay}`,
  dependents: (count: number) =>
    `${count === 1 ? "1 node depends" : `${count} nodes depend`} on this machine and will be cut off if it stops.`,
  trouble: (cause: string) => `Network problem: ${cause}`,
  invite: (fact: string, remedy: string) => `Note: ${fact}; ${remedy}.`,
});
