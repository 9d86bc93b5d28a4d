/** Says which machine a contest could not survive losing, and what to do about it. */
import type { Risk } from "../../src/model/survival.ts";
import { printable, styled } from "./output.ts";

const REMEDIES: Readonly<Record<Risk["cause"], (other: string) => string>> = {
  alone: () => "add a second one with `dikast standby invite`, or print `dikast recovery-key` and keep a backup",
  "older-protocol": () => "keep a backup, which `dikast restore --continue` can continue",
  offline: (other) => `bring ${other} back online, or add a machine with \`dikast standby invite\``,
  syncing: (other) => `wait until ${other} has caught up`,
  majority: () => "sage_majority needs most of the sages, so keep a backup of each",
  guests: (other) => `no other machine serves the guests, so start ${other} with --guests`,
  relay: (other) => `some nodes connect only through it, so make ${other} reachable for them too`,
  address: (other) => `other networks can reach no other machine, so restart ${other} with --internet or --announce`,
  "guests-address": (other) =>
    `guests on other networks can reach no other host, so restart ${other} with --guests-url`,
};

export function survivalText(risk: Risk | null): string {
  if (risk === null) return "the contest survives the loss of any one machine";
  const { machine, cause, other } = risk;
  return styled(
    "yellow",
    printable(`the contest cannot do without ${machine ?? "this machine"}; ${REMEDIES[cause](other)}`),
  );
}
