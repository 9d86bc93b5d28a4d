/** The one guard for steps that no merge can undo (protocol.md §10, "The guard"). */
import { isOverForAll } from "../../protocol/contest/index.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { majorityOf, majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import { displayNameOf } from "../../protocol/ledger/clusters/history.ts";
import { undecidedIn } from "../../protocol/ledger/merge/state.ts";
import type { Doubt, GuardedStep } from "../../protocol/model/doubts.ts";
import { type NodeId, supports } from "../../protocol/model/index.ts";
import type { AdministrationView } from "../administration/commands.ts";
import { isHeardWithin } from "../liveness/dead-nodes.ts";
import type { Live, Machine } from "../state.ts";
import {
  expectedMembers,
  hasAllReceipts,
  mayHaveLostMostMembers,
  missingCouncil,
  openArrival,
  openRemovals,
  type UnheardCouncil,
} from "./gaps.ts";
import { isInOwnLog, isMerging, otherOrganizers } from "./reports.ts";
import { hasSignedOff } from "./signing-off.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";

/** A sage greets the council and the other sages every few seconds. */
const HEARD_WITHIN_MS = 20_000;

/** Why this machine must not take the step on its own. Only answers to what it has asked since `since` count. */
export function doubtsAbout(m: Machine, live: Live, step: GuardedStep, since: number): readonly Doubt[] {
  // Final results prevail over any extension, and finalizing has already settled any doubt about silent machines.
  if (step === "unfreeze" && isSettled(live.ledger)) return isMerging(m, live) ? [{ type: "merging" }] : [];
  const doubts = otherOrganizers(m).flatMap((node) => doubtAboutMachine(m, live, node, step, since) ?? []);
  if (isMerging(m, live)) doubts.push({ type: "merging" });
  doubts.push(...removalDoubts(m, live));
  // From protocol 7 on a later finalization can include any submission, so only an extension can do harm.
  if (!needsAllSubmissions(step) || live.ledger.facts !== null) return [...doubts, ...ownDoubts(m, live, undefined)];
  const cutOff = cutOffOf(m, since);
  return [...doubts, ...councilDoubts(m, live, cutOff, m.now - since), ...ownDoubts(m, live, cutOff)];
}

/** Whether the contest is final, and the guard has had its say on that. */
export function isSettled({ administration: { finalized }, facts }: Ledger): boolean {
  return finalized !== null && (facts === null || finalized.cleared === true);
}

/** What is known without asking, for a warning in advance. */
export function standingDoubts(m: Machine, live: Live): readonly Doubt[] {
  const isGreeting = supports(live.basis.manifest, "fallback") && m.now > live.basis.startsAt + HEARD_WITHIN_MS;
  const isSilent = (node: NodeId): boolean => !isHeardWithin(m, node, latelyMs(m)) && !hasSignedOff(m, live, node);
  const silent = isGreeting ? otherOrganizers(m).filter(isSilent) : [];
  // A new standby gets its confirmation from the main machine within seconds, which is no reason for a warning.
  const isJoining = silent.length === 0 && openArrival(m)?.type === "standby";
  const cutOff = live.ledger.facts === null ? cutOffOf(m) : undefined;
  const own = ownDoubts(m, live, cutOff).filter(({ type }) => !(isJoining && type === "restored"));
  // The organizer knows of a removal or an outage, and needs the reminder only after the end.
  const isOver = isOverForAll(live.ledger.administration.timeline, m.now);
  const rooms =
    isOver && live.ledger.facts === null ? [...removalDoubts(m, live), ...councilDoubts(m, live, cutOff)] : [];
  return [...silent.map((node) => machineDoubt(live, "silent", node)), ...rooms, ...own];
}

/** A removed machine may have run a room of its own. Its submissions count, and an extension can be confirmed. */
function removalDoubts(m: Machine, live: Live): readonly Doubt[] {
  // From protocol 7 on its extensions do not count, and its submissions can be included later.
  if (isSettled(live.ledger) || live.ledger.facts !== null) return [];
  return openRemovals(m).map(({ node }) => machineDoubt(live, "removed", node));
}

/** An unheard council may have given receipts that this log lacks. */
function councilDoubts(
  m: Machine,
  live: Live,
  cutOff: AdministrationView["cutOff"],
  withinMs = Number.POSITIVE_INFINITY,
): readonly Doubt[] {
  if (isSettled(live.ledger)) return [];
  // The question about most members covers their council.
  if (cutOff !== undefined) return [];
  const council = missingCouncil(live) ?? silentCouncil(m, live, withinMs);
  return council === undefined ? [] : [{ type: "council", ...council }];
}

/** Otherwise a queued `finalize` would be logged by the very takeover that replaces this council. */
function silentCouncil(m: Machine, { ledger, chain }: Live, withinMs: number): UnheardCouncil | undefined {
  const { council, administration } = ledger;
  if (hasAllReceipts(ledger, chain.committed.at)) return undefined;
  const count = council.filter(
    (node) => !administration.seats.wasSage(node) && !isHeardWithin(m, node, withinMs),
  ).length;
  return count >= majorityOf(council.length) ? { count, at: chain.committed.at } : undefined;
}

/**
 * A submission that arrives after the final tests or the unfreezing still counts. Only a command, such as an extension,
 * can make those two premature, so they do not wait for contestants who have gone home.
 */
function needsAllSubmissions(step: GuardedStep): boolean {
  return step === "finalize" || step === "publish-keys";
}

function doubtAboutMachine(m: Machine, live: Live, node: NodeId, step: GuardedStep, since: number): Doubt | undefined {
  const report = m.guard.reports.get(node);
  // It may be running another room, or the organizer may have extended the contest there.
  if (report === undefined || report.askedAt < since || report.askedAt > m.now)
    return hasSignedOff(m, live, node) ? undefined : machineDoubt(live, "silent", node);
  // The link has just come back, and one of the two has yet to catch up or to switch branches.
  if (!isInOwnLog(live, report.head)) return machineDoubt(live, "ahead", node);
  // It has switched to this log, but what it accepted meanwhile is not merged yet.
  if (report.unlogged === "commands") return machineDoubt(live, "ahead", node);
  if (report.unlogged === "submissions" && needsAllSubmissions(step)) return machineDoubt(live, "ahead", node);
  // It runs from an old copy of its data, so this machine has not heard what the original did later.
  if (report.copiedAt !== undefined && !isSettled(live.ledger)) return { type: "copied", at: report.copiedAt };
  return undefined;
}

function machineDoubt({ ledger }: Live, type: "silent" | "ahead" | "removed", node: NodeId): Doubt {
  return { type, node, name: displayNameOf(ledger.maps, node) ?? `node ${node.slice(-6)}` };
}

function ownDoubts(m: Machine, { ledger }: Live, cutOff: AdministrationView["cutOff"]): readonly Doubt[] {
  const doubts: Doubt[] = [];
  // None of these can change final results.
  if (!isSettled(ledger)) {
    const arrival = openArrival(m);
    if (arrival !== undefined) doubts.push({ type: "restored", at: arrival.at });
    if (m.guard.copiedAt !== null) doubts.push({ type: "copied", at: m.guard.copiedAt });
    const count = ledger.administration.merges.flatMap(undecidedIn).length;
    if (count > 0) doubts.push({ type: "held", count });
  }
  if (cutOff !== undefined) doubts.push({ type: "members", ...cutOff });
  return doubts;
}

function latelyMs({ timing }: Machine): number {
  return Math.max(HEARD_WITHIN_MS, timing.deadMs, timing.recoveryMs / 8);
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
