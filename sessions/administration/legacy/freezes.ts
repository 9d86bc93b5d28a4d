/** Before protocol 5 the fold can lose or backdate the scheduled freeze. A sage prevents both with a `freeze`. */
import { isOverForAll } from "../../../protocol/contest/index.ts";
import { hiddenFrom, scheduledSince } from "../../../protocol/ledger/administration/hidden-from.ts";
import type { Action } from "../../../protocol/model/index.ts";
import type { Live, Machine } from "../../state.ts";
import { isCommandWaiting, signAdminCommand, submitRequest } from "../requests.ts";

/** Call this before sending `action`. An earlier end does not move a freeze that has begun. */
export function freezeBeforeShortening(m: Machine, { ledger, basis: { manifest } }: Live, action: Action): void {
  const { freeze, timeline } = ledger.administration;
  if (action.type !== "extend" || freeze.type !== "auto") return;
  const shortened = { ...timeline, durationMs: timeline.durationMs + action.byMs };
  if (hiddenFrom(ledger, m.now) === null && scheduledSince(manifest, shortened, m.now) !== null)
    submitRequest(m, signAdminCommand(m, { type: "freeze" }));
}

/**
 * Freezes on schedule after an early unfreeze. Returns whether it must be called again.
 * @param nextCallMs the freeze may begin this much early, so that it is never late
 */
export function freezeOnSchedule(m: Machine, { ledger, basis: { manifest } }: Live, nextCallMs: number): boolean {
  const { freeze, timeline, seats } = ledger.administration;
  if (freeze.type !== "off" || manifest.rules.freezeMs === null) return false;
  const wasEarly = scheduledSince(manifest, timeline, freeze.at) === null;
  if (!wasEarly || !seats.isHolder(m.self) || isOverForAll(timeline, m.now)) return false;
  const isDue = scheduledSince(manifest, timeline, m.now + nextCallMs) !== null;
  if (isDue && m.repair === null && !isCommandWaiting(m, "freeze"))
    submitRequest(m, signAdminCommand(m, { type: "freeze" }));
  return true;
}
