/** Virtual participation: a finished contest's submissions, moved to a new start time. */
import type { Instant } from "../model/index.ts";
import type { JudgedSubmission, ScoringRules } from "./rules.ts";
import { ownElapsedMs, withoutOwnTimes } from "./windows.ts";

export interface Replay {
  /** The contest's rules with the new start and without pauses. */
  readonly rules: ScoringRules;
  /** In the order of their times. */
  readonly submissions: readonly JudgedSubmission[];
  readonly endsAt: Instant;
}

/** Every submission keeps its contest time, so the real teams get their original penalties. */
export function replayFrom(
  original: ScoringRules,
  submissions: readonly JudgedSubmission[],
  startsAt: Instant,
): Replay {
  const { windowMs = original.durationMs, ...shared } = withoutOwnTimes(original);
  const durationMs = Math.min(windowMs, original.durationMs);
  return {
    rules: { ...shared, startsAt, durationMs, pauses: [] },
    submissions: submissions
      .map((each) => ({
        ...each,
        at: (startsAt + ownElapsedMs(original, each.submitter, each.at)) as Instant,
      }))
      .toSorted((a, b) => a.at - b.at || a.index - b.index),
    endsAt: (startsAt + durationMs) as Instant,
  };
}

/** The start of the freeze while it is in force. A replay unfreezes when it ends. */
export function replayFrozenFrom({ rules, endsAt }: Replay, now: number): Instant | null {
  if (rules.freezeMs === null || now >= endsAt || now < endsAt - rules.freezeMs) return null;
  return (endsAt - rules.freezeMs) as Instant;
}

/** The real teams' submissions as a contestant saw them at this moment: none from the future, and no frozen verdict. */
export function replayedAt(replay: Replay, now: number): readonly JudgedSubmission[] {
  const frozenFrom = replayFrozenFrom(replay, now) ?? Number.POSITIVE_INFINITY;
  return replay.submissions
    .filter(({ at }) => at <= now)
    .map((each) => {
      const { id, submitter, problem, at, index } = each;
      return at < frozenFrom ? each : { id, submitter, problem, at, index };
    });
}
