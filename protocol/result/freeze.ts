/** When the scoreboard's freeze begins, and how commands change that. */
import { instantOf, isOverForAll, type Timeline } from "../contest/index.ts";
import type { Instant, Manifest } from "../model/index.ts";

/**
 * - auto: as the manifest says.
 * - on: from an instant, by command.
 * - off: a command lifted the freeze that began at `from`.
 */
export type Freeze =
  | { readonly type: "auto" }
  | { readonly type: "on"; readonly from: Instant }
  | { readonly type: "off"; readonly from: Instant; readonly at: Instant };

export interface FreezeState {
  freeze: Freeze;
  timeline: Timeline;
}

export function frozenSince(manifest: Manifest, { freeze, timeline }: FreezeState, at: number): Instant | null {
  if (freeze.type === "auto") return scheduledSince(manifest, timeline, at);
  return freeze.type === "on" ? freeze.from : null;
}

/** The start of the scheduled freeze, or null if there is none or it comes after `at`. */
export function scheduledSince({ rules: { freezeMs } }: Manifest, timeline: Timeline, at: number): Instant | null {
  const from = freezeMs === null ? null : instantOf(timeline, Math.max(0, timeline.durationMs - freezeMs));
  return from !== null && at >= from ? from : null;
}

/** Whether the freeze is the scheduled one. Only a manual freeze may be lifted before the end. */
export function isScheduled(manifest: Manifest, { freeze, timeline }: FreezeState): boolean {
  if (freeze.type !== "on") return freeze.type === "auto";
  return scheduledSince(manifest, timeline, freeze.from) !== null;
}

/** Before the end, an unfreeze lifts only what the schedule does not hide. */
export function afterUnfreeze(manifest: Manifest, state: FreezeState, at: Instant): Freeze {
  const hasSchedule = manifest.rules.freezeMs !== null;
  if (!hasSchedule || isOverForAll(state.timeline, at))
    return { type: "off", from: frozenSince(manifest, state, at) ?? at, at };
  return isScheduled(manifest, state) ? state.freeze : { type: "auto" };
}

/** A freeze that has begun stays in place. A future one moves with the end, but not into the past. */
export function afterExtension(manifest: Manifest, before: FreezeState, extended: Timeline, at: Instant): Freeze {
  if (before.freeze.type !== "auto") return before.freeze;
  const from = frozenSince(manifest, before, at);
  if (from !== null) return { type: "on", from };
  const isDue = scheduledSince(manifest, extended, at) !== null;
  return isDue ? { type: "on", from: at } : before.freeze;
}
