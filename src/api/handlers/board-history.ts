/**
 * Everyone's submissions, from which a guest's page computes the scoreboard of an earlier time.
 *
 * In a large contest, all guests get one packed copy, which may be a minute old. `hiddenFrom` is when the scoreboard's
 * freeze began.
 */
import { monotonicTime } from "../../../system/clock/index.ts";
import { isClosed, seenBy, standingsChange, standingsView } from "../../../sessions/index.ts";
import { type Packed, packed } from "../../../protocol/contest/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Standings } from "../views/index.ts";
import type { ServiceNode } from "./node-info.ts";

/** With fewer teams and submissions than this, a fresh history takes a few milliseconds. */
const SHARED_FROM = 2_000;
const AGE_MS_MAX = 60_000;
/** A viewer who is in no team, and so sees only what is public. */
const STRANGER = "" as NodeId;

/** The latest shared copy for each ledger. */
const histories = new WeakMap<object, { readonly history: Packed<Standings>; readonly madeMs: number }>();

/** The copy that all guests of a large contest share. Undefined if this guest needs one of her own. */
export function sharedHistory(node: ServiceNode, sharedFrom = SHARED_FROM): Packed<Standings> | undefined {
  const state = seenBy(node.stateNow(), STRANGER);
  const ledger = state.live?.ledger;
  // Where each team has its own time, one that has not started may see nothing, so no copy suits everyone.
  if (ledger === undefined || isClosed(state)) return undefined;
  if (ledger.submissions.size + ledger.standings.teams.size < sharedFrom) return undefined;

  const cached = histories.get(ledger);
  // An older copy would show what a freeze has hidden since, or hide the final results.
  const hasSameFreeze = cached?.history.hiddenFrom === standingsChange(state, []).hiddenFrom;
  if (hasSameFreeze && monotonicTime() - cached.madeMs < AGE_MS_MAX) return cached.history;

  const standings = standingsView(state);
  if (standings === null) return undefined;
  const history = packed(standings);
  histories.set(ledger, { history, madeMs: monotonicTime() });
  return history;
}
