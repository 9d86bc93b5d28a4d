/**
 * Before protocol 7 a finalization cannot be repeated, so the guard also waits for submissions that it may lack
 * (docs/internals/older-contests.md, "Finalizing").
 */
import type { ReasonToWait, GuardedStep } from "../../../protocol/model/doubts.ts";
import type { AdministrationView } from "../../administration/commands.ts";
import type { Live, Machine } from "../../state.ts";
import { openRemovals } from "../gaps.ts";
import { machineDoubt, cutOffOf, needsAllSubmissions } from "../reach.ts";
import { replacedCouncil, silentCouncil, type UnheardCouncil } from "../unheard-council.ts";
import { isOverForAll } from "../../../protocol/contest/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { supports } from "../../../protocol/model/index.ts";
import { undecidedIn } from "../../../protocol/ledger/legacy/merge/state.ts";

/** `own` are the reasons that this machine has in every version. */
export function withOlderDoubts(
  m: Machine,
  live: Live,
  step: GuardedStep,
  since: number,
  own: readonly ReasonToWait[],
): readonly ReasonToWait[] {
  const doubts = [...removalDoubts(m, live)];
  if (!needsAllSubmissions(step)) return [...doubts, ...own, ...heldDoubts(live)];
  const cutOff = cutOffOf(m, since);
  doubts.push(...councilDoubts(m, live, cutOff, m.now - since));
  return [...doubts, ...own, ...heldDoubts(live), ...memberDoubts(cutOff)];
}

/** The same without asking, for a warning in advance. */
export function withOlderWarnings(m: Machine, live: Live, own: readonly ReasonToWait[]): readonly ReasonToWait[] {
  const cutOff = cutOffOf(m);
  // The organizer knows of a removal or an outage, and needs the reminder only after the end.
  const isOver = isOverForAll(live.ledger.administration.timeline, m.now);
  const rooms = isOver ? [...removalDoubts(m, live), ...councilDoubts(m, live, cutOff)] : [];
  return [...rooms, ...own, ...heldDoubts(live), ...memberDoubts(cutOff)];
}

function isFinalized({ ledger }: Live): boolean {
  return ledger.administration.finalized !== null;
}

function heldDoubts(live: Live): readonly ReasonToWait[] {
  const count = isFinalized(live) ? 0 : live.ledger.administration.merges.flatMap(undecidedIn).length;
  return count > 0 ? [{ type: "held", count }] : [];
}

function memberDoubts(cutOff: AdministrationView["cutOff"]): readonly ReasonToWait[] {
  return cutOff === undefined ? [] : [{ type: "members", ...cutOff }];
}

/** A removed machine may have run a room of its own. Its submissions count, and an extension can be confirmed. */
function removalDoubts(m: Machine, live: Live): readonly ReasonToWait[] {
  if (isFinalized(live)) return [];
  return openRemovals(m).map(({ node }) => machineDoubt(live, "removed", node));
}

/** An unheard council may have given receipts that this log lacks. */
function councilDoubts(
  m: Machine,
  live: Live,
  cutOff: AdministrationView["cutOff"],
  withinMs = Number.POSITIVE_INFINITY,
): readonly ReasonToWait[] {
  if (isFinalized(live)) return [];
  // The question about most members covers their council.
  if (cutOff !== undefined) return [];
  const council = missingCouncil(live) ?? presentCouncil(m, live, withinMs);
  return council === undefined ? [] : [{ type: "council", ...council }];
}

/** Otherwise a queued `finalize` would be logged by the very takeover that replaces this council. */
function presentCouncil(m: Machine, live: Live, withinMs: number): UnheardCouncil | undefined {
  return hasAllReceipts(live.ledger, live.chain.committed.at) ? undefined : silentCouncil(m, live, withinMs);
}

/** After a rush at the end, the last receipts are logged within this time. */
const LAST_RECEIPTS_MS = 30_000;

/** A council that kept this log until well after the end has no receipts that count. Its members have gone home. */
function hasAllReceipts({ administration }: Ledger, lastBlockAt: number): boolean {
  return isOverForAll(administration.timeline, lastBlockAt - LAST_RECEIPTS_MS);
}

function missingCouncil({ ledger, basis }: Live): UnheardCouncil | undefined {
  if (!supports(basis.manifest, "forkRepair")) return undefined;
  return replacedCouncil(ledger, ({ index }) => hasAllReceipts(ledger, ledger.history.times[index - 1] ?? 0));
}
