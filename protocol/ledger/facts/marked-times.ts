/** The times that no trusted machine has seen for itself, and the submissions whose outcomes rest on each. */
import type { Hash } from "../../model/index.ts";
import { hasAuthority } from "../../result/authority.ts";
import type { StartFact, TeamFact } from "../../result/facts.ts";
import type { Outcome } from "../../result/outcomes.ts";
import type { Result } from "../../result/result.ts";
import { type BelievedTime, believedTime, COUNCIL_LEAD_MS, notBeforeOwnTime } from "../../result/times.ts";

export interface MarkedTime extends Required<BelievedTime> {
  /** The latest time that a council has given the same fact. It would take over unless it were rejected too. */
  readonly until: number;
  readonly submissions: readonly Hash[];
}

/** Earliest first. */
export function markedTimes(result: Result): readonly MarkedTime[] {
  const { marked, outcomes, starts } = result;
  if (marked.size === 0) return [];
  const ofSubmissions = [...outcomes.values()].flatMap((outcome) => timesOfSubmission(result, outcome));
  const ofStarts = [...starts.values()].flat().flatMap((start) => timeOfStart(result, start));
  return [...ofSubmissions, ...ofStarts].sort((a, b) => a.at - b.at);
}

/** One that has taken its successor's time rests on that, and on its own being soon enough afterwards. */
function timesOfSubmission(result: Result, outcome: Outcome): readonly MarkedTime[] {
  const { fact, time, ownTime } = outcome;
  if ((time.stamp ?? ownTime?.stamp) === undefined || !mayCount(result, outcome)) return [];
  return [time, ownTime].flatMap((each) => ifMarked(result, fact, each, [fact.id]));
}

/** Whether it counts, or a rejection could make it count. A false time can also hide a wrong attempt. */
function mayCount({ marks }: Result, { fact, time, status }: Outcome): boolean {
  if (status === "dismissed") return false;
  if (status !== "practice" && status !== "too-many") return true;
  return marks.get(fact.id)?.some(({ at }) => at < time.at) === true;
}

/**
 * An earlier start costs its team time. Rejecting a council's time changes nothing if the team has signed the same one.
 * But a thief has the teams' keys, and can sign both a rival's start and its receipt.
 */
function timeOfStart(result: Result, start: StartFact): readonly MarkedTime[] {
  const time = result.marked.has(start.id) ? believedTime(result, start) : undefined;
  if (time === undefined) return [];
  if (time.source !== "locked-out" && time.at >= start.signedAt - COUNCIL_LEAD_MS) return [];
  const submissions = (result.byTeam.get(start.team) ?? []).map(({ fact }) => fact.id);
  return submissions.length === 0 ? [] : ifMarked(result, start, time, submissions);
}

function ifMarked(
  { marks, authority }: Result,
  fact: TeamFact,
  time: BelievedTime | undefined,
  submissions: readonly Hash[],
): readonly MarkedTime[] {
  if (time?.stamp === undefined) return [];
  const vouched = (marks.get(fact.id) ?? []).filter((mark) => mark.vouched && hasAuthority(authority, mark.stamp));
  const times = vouched.map(({ at, councilAt = at }) => Math.min(at, notBeforeOwnTime(fact, councilAt, at)));
  return [{ ...time, stamp: time.stamp, until: Math.max(time.at, ...times), submissions }];
}
