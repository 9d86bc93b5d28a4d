/**
 * Chooses the STUN server of a running contest, and offers a public one where it has none.
 *
 * A STUN server tells a machine its public address, so that machines behind routers can connect to each other.
 * `IF_STOPPED_TEXTS.stunLearns` is the sentence that says what such a server learns about them.
 */
import { Option } from "commander";
import { IF_STOPPED_TEXTS, PUBLIC_STUN } from "../../protocol/model/if-stopped.ts";
import type { StunView } from "../../src/api/operations/standbys.ts";
import { printable } from "./output.ts";

export function stunOption(): Option {
  return new Option(
    "--stun <server>",
    `let browsers and machines behind routers find each other: public (${PUBLIC_STUN}), HOST:PORT or none`,
  );
}

export function chosenStunText({ chosen }: StunView): string {
  if (chosen.length === 0) return "This contest uses no STUN server besides its own machines.";
  return `This contest uses the STUN server ${printable(chosen.join(" and "))}. ${IF_STOPPED_TEXTS.stunLearns}`;
}

/** The offer names a command and does not prompt, because scripts run these commands at terminals too. */
export function stunOfferText(command: string): string {
  return `${IF_STOPPED_TEXTS.stunOffer} ${IF_STOPPED_TEXTS.stunLearns}\nTo use it, run: dikast ${command} --stun public`;
}
