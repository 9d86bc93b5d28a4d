/**
 * Whose time a sage takes while its clock is being checked (liveness.md, "Clocks"). Once the clock is confirmed, no
 * message moves it.
 */
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";
import { agree, type ClockCheck, freshOf, largestGroup, readingsOf, type SageSample, STEP_MS } from "./state.ts";

/** Sages that started within this time of each other have equally good clocks. */
const STEADIER_MS = 30_000;

export interface ClockDecision {
  readonly offsetMs: number;
  /** A provisional time is used until there is a better one. */
  readonly basis: "confirmed" | "outvoted" | "provisional";
}

export function otherSages({ joining, self }: Machine): readonly NodeId[] {
  return joining.seats?.holders().filter((sage) => sage !== self) ?? [];
}

/** `isOverdue`: the machines that have not answered are not worth waiting for. */
export function decideTime(m: Machine, check: ClockCheck, isOverdue: boolean): ClockDecision | undefined {
  const { clock } = m;
  const reports = freshOf(clock, clock.reports);
  const confirmed = reports.find(([, { steadierMs }]) => steadierMs === null);
  if (confirmed !== undefined) return { offsetMs: confirmed[1].offsetMs, basis: "confirmed" };
  if (check.isOutvoted) return agree(clock.targetMs, 0) ? { offsetMs: 0, basis: "confirmed" } : undefined;

  const voters = new Set([...check.timeSources, ...otherSages(m)]);
  const readings = readingsOf(clock).filter(([node]) => voters.has(node));
  const isComplete = isOverdue || readings.length === voters.size;
  const majority = majorityOf(voters.size + 1);
  const ownMs = check.confirmedMs ?? 0;
  const others = readings.filter(([, offsetMs]) => !agree(offsetMs, ownMs));
  const ours = 1 + readings.length - others.length;
  const { nodes, offsetMs } = largestGroup(others);
  if (ours > 1 && (ours >= majority || (isComplete && ours > nodes.length)) && !isBeforeOwnBlocks(m, ownMs))
    return { offsetMs: ownMs, basis: "confirmed" };
  const isOutvoted = nodes.length >= majority || (isComplete && nodes.length > ours && isCouncilMajority(m, nodes));
  if (isOutvoted && isPossible(m, check, offsetMs))
    return { offsetMs, basis: agree(offsetMs, 0) ? "confirmed" : "outvoted" };
  if (isOutvoted && check.confirmedMs !== null && !isBeforeOwnBlocks(m, offsetMs))
    return { offsetMs: ownMs, basis: "confirmed" };
  if (!isComplete) return undefined;

  // The laptop is dead, the standby has restarted an hour ahead, and too few machines are left to outvote it. Time that
  // is lost by following them can be made up, but blocks that are dated too late stay in the log.
  const isAloneAhead = ours === 1 && nodes.length > 1 && offsetMs < ownMs;
  if (isAloneAhead && isPossible(m, check, offsetMs) && !isBeforeLog(m, offsetMs))
    return { offsetMs, basis: "provisional" };
  const better = reports.find(([sage, report]) => isBetter(m, sage, report));
  if (better !== undefined) return { offsetMs: better[1].offsetMs, basis: "provisional" };
  const loggedMs = lastSageBlockMs(m);
  return {
    offsetMs: clock.targetMs < loggedMs - STEP_MS && reports.length === 0 ? loggedMs : clock.targetMs,
    basis: "provisional",
  };
}

function isCouncilMajority({ live }: Machine, nodes: readonly NodeId[]): boolean {
  const council = live?.ledger.council ?? [];
  return council.filter((member) => nodes.includes(member)).length >= majorityOf(council.length);
}

/**
 * After a gap, members can only say how much of it was real. Stalling a sage therefore gains them no more than that.
 */
function isPossible(m: Machine, { confirmedMs, earliestMs }: ClockCheck, offsetMs: number): boolean {
  const isWithinGap = confirmedMs === null || (offsetMs >= earliestMs - STEP_MS && offsetMs <= confirmedMs + STEP_MS);
  return isWithinGap && !isBeforeOwnBlocks(m, offsetMs);
}

/** The log's time never runs backwards. Blocks after a takeover are an exception, because they may yet be dropped. */
export function isBeforeLog({ live, clock }: Machine, offsetMs: number): boolean {
  if (live === null) return false;
  const limit = clock.localMs + offsetMs + 2 * STEP_MS;
  return live.chain.committed.at > limit && (live.ledger.history.recoveries.at(-1)?.at ?? 0) <= limit;
}

/** Only a council of sages vouches for the time of its blocks. One of contestants could date them as it likes. */
function isDatedBySages({ live }: Machine): boolean {
  return (
    live !== null &&
    live.ledger.term >= 0 &&
    live.ledger.council.every((node) => live.ledger.administration.seats.wasSage(node))
  );
}

function isBeforeOwnBlocks(m: Machine, offsetMs: number): boolean {
  return isDatedBySages(m) && isBeforeLog(m, offsetMs);
}

/** The offset at which it would now be the time of the last block, if a sage dated that block. */
function lastSageBlockMs(m: Machine): number {
  return (isDatedBySages(m) ? (m.live?.chain.committed.at ?? 0) : 0) - m.clock.localMs;
}

/** Breaks a tie between two sages. Both come to the same answer, so that they can work together. */
function isBetter(m: Machine, sage: NodeId, { offsetMs, steadierMs }: SageSample): boolean {
  const { clock, live, joining } = m;
  if (agree(offsetMs, clock.targetMs) || steadierMs === null) return false;
  const isEarlier = offsetMs < clock.targetMs;
  const earlierAt = clock.localMs + Math.min(offsetMs, clock.targetMs);
  if (earlierAt < (live?.chain.committed.at ?? 0) - STEP_MS) return !isEarlier;
  if (Math.abs(steadierMs) > STEADIER_MS) return steadierMs > 0;
  // Time that is lost by following the earlier clock can be made up. Blocks that are dated too late stay in the log.
  if (live !== null) return isEarlier;
  const holders = joining.seats?.holders() ?? [];
  return holders.indexOf(sage) < holders.indexOf(m.self);
}
