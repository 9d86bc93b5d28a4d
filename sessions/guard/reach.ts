/** Which machines an organizer's machine can reach, and how the guard names those that it cannot. */
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import { displayNameOf } from "../../protocol/ledger/clusters/history.ts";
import type { ReasonToWait, GuardedStep } from "../../protocol/model/doubts.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import type { AdministrationView } from "../administration/commands.ts";
import { isHeardWithin } from "../liveness/dead-nodes.ts";
import type { Live, Machine } from "../state.ts";
import { expectedMembers, mayHaveLostMostMembers } from "./gaps.ts";
import { isInOwnLog } from "./reports.ts";

/** A sage greets the council and the other sages every few seconds. */
export const HEARD_WITHIN_MS = 20_000;

export function latelyMs({ timing }: Machine): number {
  return Math.max(HEARD_WITHIN_MS, timing.deadMs, timing.recoveryMs / 8);
}

export function machineDoubt({ ledger }: Live, type: "silent" | "ahead" | "removed", node: NodeId): ReasonToWait {
  return { type, node, name: displayNameOf(ledger.maps, node) ?? `node ${node.slice(-6)}` };
}

/**
 * A submission that arrives after the final tests or the unfreezing still counts. Only a command, such as an extension,
 * can make those two premature, so they do not wait for contestants who have gone home.
 */
export function needsAllSubmissions(step: GuardedStep): boolean {
  return step === "finalize" || step === "publish-keys";
}

/**
 * Undefined unless this node is an organizer's and most members are out of its reach.
 * @param since is when the guard began to ask, if it has.
 */
export function cutOffOf(m: Machine, since?: number): AdministrationView["cutOff"] {
  if (m.live === null || !mayOrder(m.live.ledger, m.self)) return undefined;
  const members = expectedMembers(m.live.ledger);
  const reachable = members.filter(reachabilityOf(m, m.live, since)).length;
  return 2 * reachable < members.length ? { reachable, members: members.length } : undefined;
}

function reachabilityOf(m: Machine, live: Live, since: number | undefined): (member: NodeId) => boolean {
  const { ledger, chain } = live;
  const isHeard = (node: NodeId): boolean => isHeardWithin(m, node, since === undefined ? latelyMs(m) : m.now - since);
  const { councils } = chain.committed;
  if (!majorityOfEach(councils, new Set(councils.flat().filter(isHeard)))) return isHeard;
  // While the council answers, the log says who is present.
  if (since === undefined || !mayHaveLostMostMembers(ledger)) return (node) => !ledger.attendance.absent.has(node);
  // An answer is not enough, because the link may have just come back, and the member still follows the other council.
  return (node) => {
    const report = m.guard.reports.get(node);
    if (report === undefined || report.askedAt < since) return node === m.self;
    return isInOwnLog(live, report.head) && report.unlogged !== "commands";
  };
}
