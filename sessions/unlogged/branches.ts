/**
 * A node that has left a branch shows its blocks to the sages and the council, who may never have seen them, and who
 * alone can save what is in them (protocol.md §5, "Unlogged facts").
 */
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { type Instant, later, type NodeId } from "../../protocol/model/index.ts";
import type { Fact } from "../../protocol/model/messages/merge.ts";
import { isBehindAcknowledged } from "../council/validate-block.ts";
import { forward, randomWait } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { sweepWithin } from "../submissions/rush.ts";
import type { DeliveryRule, FactStatus } from "./rule.ts";
import { UNLOGGED_TIMER, unloggedOf } from "./set.ts";
import type { DroppedBranch, UnloggedFact } from "./state.ts";
import { sendTransfers } from "../log/catch-up.ts";
import { isMissing, lackedFacts } from "../log/exchange.ts";

/** Blocks can also prove a lie or a freeze, so they are shown this many times even if no fact is missing. */
const OFFERS_MIN = 4;
/** After this many offers the sages are probably gone, and the interval grows once more. */
const FREQUENT_OFFERS = 16;
/** Thousands of members may hold one branch. They take turns, and the first merge relieves the others. */
const TURN_MS = 200;

export const BRANCH_RULE: DeliveryRule = { statusOf, offer, waitMs };

function statusOf(m: Machine, live: Live, { branch, attempts }: UnloggedFact): FactStatus {
  if (branch !== undefined && lacksFacts(live, branch, m)) return "due";
  if (branch !== undefined && isDoubted(live, branch) && attempts < FREQUENT_OFFERS) return "due";
  if (branch?.isBystander === true) return "settled";
  return attempts < OFFERS_MIN || isKeptOut(live) ? "due" : "settled";
}

export function holdsDroppedFacts(m: Machine, live: Live): boolean {
  return unloggedOf(m, "branch").some(({ branch }) => branch !== undefined && lacksFacts(live, branch, m));
}

function lacksFacts({ ledger }: Live, { awaited }: DroppedBranch, m: Machine): boolean {
  return awaited.some((fact) => isAwaited(ledger, fact) && !isFromUnseatedSage(m, ledger, fact));
}

/**
 * Suppose that the seat passes to Ann's machine on the dropped branch, while the organizer reclaims it on the other
 * one. The log can then never name her machine, so it will not take what she signed as a sage.
 */
function isFromUnseatedSage({ joining }: Machine, { administration: { seats } }: Ledger, fact: Fact): boolean {
  if (fact.type === "receipt" || fact.message.kind === START_KIND) return false;
  const { signer } = fact.message;
  if (seats.wasSage(signer) || joining.seats?.wasSage(signer) !== true) return false;
  return !joining.seats.chain.some((transfer) => seats.awaits(transfer));
}

/** A sage may decide not to believe the branch's times, and nothing in the log says that it has. */
export function isDoubted({ ledger }: Live, { awaited }: DroppedBranch): boolean {
  return lackedFacts(ledger, awaited).length > 0;
}

/** Whether the log still needs the fact, or an organizer's stamp for it. */
function isAwaited(ledger: Ledger, fact: Fact): boolean {
  if (fact.type === "receipt") {
    return !ledger.submissions.has(fact.submission) || ledger.facts.result.unstamped.has(fact.submission);
  }
  const { kind, signer } = fact.message;
  // The log may refuse these for good: a removed machine's facts, or a question under a login that was reset.
  if (kind === "question" || ledger.administration.seats.departureOf(signer)?.accepts !== undefined) return false;
  return isMissing(ledger, fact);
}

/** This node acknowledged a higher block on the dropped branch, and cannot vote until the log has passed it. */
export function isKeptOut(live: Live): boolean {
  return isBehindAcknowledged(live);
}

function offer(m: Machine, live: Live, { message, branch, attempts }: UnloggedFact): void {
  const { ledger, leader } = live;
  // A seat may have been transferred on the dropped branch, even to this node.
  const { seats } = ledger.administration;
  const sages = [...seats.holders(), ...(m.joining.seats?.holders() ?? [])];
  // Suppose that the sage handed over to Ann across the split, and then died. Only the dropped branch's nodes know of
  // that, and her machine ignores the branch until it knows too.
  for (const sage of sages) if (sage !== m.self && !seats.isHolder(sage)) sendTransfers(m, sage);
  const members: NodeId[] = [];
  // While no sage is online, the council attests the receipts' times.
  const isForCouncil = branch?.isBystander !== true && message.kind !== "dropped-log";
  if (isForCouncil && attempts < FREQUENT_OFFERS) members.push(...ledger.council);
  // Only the leader, which need not be on the council, can begin the higher term in which this node may vote again.
  if (leader !== null && isKeptOut(live)) members.push(leader.leader);
  for (const node of new Set([...sages, ...members.filter((member) => member !== m.self)])) forward(m, node, message);
}

function waitMs({ timing }: Machine, { attempts }: UnloggedFact): number {
  return timing.deadMs * 4 ** (attempts < FREQUENT_OFFERS ? Math.min(2, attempts - 1) : 3);
}

/** When this node's turn comes among all who may hold the same branch. */
export function turnAt(m: Machine, { ledger }: Live): Instant {
  return later(m.now, m.timing.deadMs + randomWait(m, TURN_MS * ledger.maps.members.size));
}

/** A sage is new or has come back, and should hear of the dropped branches before anyone finalizes. */
export function offerBranchesSoon(m: Machine, live: Live): void {
  for (const fact of unloggedOf(m, "branch")) {
    fact.attempts = Math.min(fact.attempts, 1);
    fact.retryAt = Math.min(fact.retryAt, turnAt(m, live)) as Instant;
    sweepWithin(m, m.requests, UNLOGGED_TIMER, Math.max(0, fact.retryAt - m.now));
  }
}
