/** Where a node finds the sages, and how well it and the others reach each other. */
import { currentTime } from "../../../system/clock/index.ts";
import type { ParticipantState } from "../../../sessions/index.ts";
import type { Connectivity, Libp2pNetwork } from "../network/index.ts";
import { troubleInContest, troubleOfOnlySage } from "../network/connectivity.ts";
import { inviteAddresses } from "../organizer/addresses.ts";
import type { Organizing } from "./organizing.ts";
import { type NodeMachine } from "../../../sessions/core/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import { shutOutWarning } from "../readers/index.ts";
import { type Check, inviteCheck, reachCheck } from "../readiness/index.ts";
import type { NodeOptions } from "./options.ts";
import type { Settings } from "../config/index.ts";

export interface ConnectedNode extends Pick<Libp2pNetwork, "id" | "addresses" | "reach" | "connectivity"> {
  readonly settings: Settings;
  readonly state: ParticipantState;
  readonly organized: OrganizedContest | undefined;
  readonly organizing: Organizing;
  sages(): NodeOptions["sages"];
}

export function currentSages(node: ConnectedNode, machine: NodeMachine): NodeOptions["sages"] {
  const seats = machine.seats();
  return (seats?.holders() ?? []).map((id) => {
    const told = seats?.addressesOf(id) ?? [];
    // The manifest does not have the addresses of a sage that has moved.
    const moved = id === node.id ? node.organized?.addresses : undefined;
    const own = moved ?? (id === node.id && told.length === 0 ? node.addresses() : told);
    return { id, addresses: inviteAddresses(own, id === node.id ? node.addresses() : []) };
  });
}

export function rememberSages(node: ConnectedNode, machine: NodeMachine, network: Libp2pNetwork): void {
  for (const { id, addresses } of node.sages()) if (id !== node.id) network.remember(id, addresses, true);
  // A machine that this one has replaced must learn of that if it returns.
  const seats = node.organized?.authorities === undefined ? null : machine.seats();
  for (const id of seats?.formerHolders() ?? []) network.remember(id, seats?.addressesOf(id) ?? [], true);
}

/** @param copy the warning that a copy of this node is running, which matters more than any other trouble */
export function connectivityOf(node: ConnectedNode, network: Connectivity, copy: string | undefined): Connectivity {
  const warning = copy ?? shutOutWarning(node.state, currentTime());
  if (warning !== undefined) return { ...network, trouble: warning };
  const [first, second] = node.organizing.organizers();
  if (first === node.id && second === undefined) return { ...network, trouble: troubleOfOnlySage(network.trouble) };
  if (node.state.live === null) return network;
  return { ...network, trouble: troubleInContest(network.trouble, node.organized !== undefined) };
}

/** Whether others can reach this node. For a sage that depends on the addresses in its invite. */
export function reachabilityOf(node: ConnectedNode): Check {
  const own = node.sages().find(({ id }) => id === node.id);
  if (own === undefined) return reachCheck(node.reach(), false);
  const network = node.connectivity();
  const check = inviteCheck(own.addresses, network, node.settings.internet === "on" || network.portMapping !== null);
  // The invite also has the other sages' addresses.
  const isPartial = node.sages().length > 1 && isAboutInvite(check);
  return isPartial ? { ...check, text: `this machine's part of ${check.text}` } : check;
}

/** A check is printed and sent as a sentence, and has no field for its subject. */
function isAboutInvite({ text }: Check): boolean {
  return text.startsWith("the invite");
}
