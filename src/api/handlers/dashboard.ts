/**
 * Builds the dashboard's views: the latest submissions, the leading teams and each problem's statistics.
 *
 * The ledger is the contest's state as the log gives it, and is missing until the member list is known. The timeline
 * has the start, the pauses and each team's own time. `hiddenFrom` is when the scoreboard's freeze began.
 */
import { logOf, rankingOf, standingsChange } from "../../../sessions/index.ts";
import { elapsedMs, type JudgedSubmission, leadersOf, ownTimelineAt } from "../../../protocol/contest/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { submissionsBy } from "../../../protocol/ledger/submission-index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { type ActivityView, bucketsOf, type ProblemStatistics } from "../views/index.ts";
import { nameOf } from "./jury.ts";
import type { ServiceNode } from "./node-info.ts";

const LATEST_SHOWN = 8;
const LEADERS_SHOWN = 5;
/** The number of periods into which a problem's chart divides the contest. */
const BUCKETS = 30;

/** With `isFull`, an organizer sees the leading teams behind the freeze. */
export function activityAt(node: ServiceNode, isFull: boolean): ActivityView {
  const state = node.stateNow();
  const ledger = state.live?.ledger;
  if (ledger === undefined) return { latest: [], hiddenFrom: null, waitingSince: null, leaders: null };

  const { timeline } = ledger.administration;
  const { submissions, hiddenFrom } = standingsChange(state, latestIn(ledger));
  const latest = submissions.map((submission) => ({
    ...submission,
    displayName: nameOf(node, submission.submitter),
    elapsedMs: elapsedMs(ownTimelineAt(timeline, submission.submitter, submission.at), submission.at),
  }));
  const ranking = rankingOf(state, isFull);
  return {
    latest,
    hiddenFrom,
    waitingSince: waitingSince(ledger),
    leaders: ranking && leadersOf(ranking, LEADERS_SHOWN),
  };
}

/** The ids of the latest submissions that count, newest first. */
function latestIn(ledger: Ledger): readonly Hash[] {
  const submissions = submissionsBy(ledger, null);
  const latest: Hash[] = [];
  for (let place = submissions.length - 1; place >= 0 && latest.length < LATEST_SHOWN; place -= 1) {
    const submission = submissions[place];
    if (submission?.practice === false && !submission.dismissed) latest.push(submission.id);
  }
  return latest;
}

/** The time of the oldest submission that counts and still has no result, or null. */
function waitingSince({ pending }: Ledger): number | null {
  let since: number | null = null;
  for (const { at, verdict, practice, override } of pending.values())
    if (verdict === null && override === undefined && !practice) since = Math.min(since ?? at, at);
  return since;
}

export function statisticsAt(node: ServiceNode): readonly ProblemStatistics[] {
  const ledger = logOf(node.state)?.ledger;
  if (ledger === undefined) return [];
  const { rules, submissions } = ledger.standings;
  const byProblem = new Map(rules.problems.map(({ id }) => [id, [] as JudgedSubmission[]]));
  for (const teamSubmissions of submissions.values())
    for (const submission of teamSubmissions) byProblem.get(submission.problem)?.push(submission);

  const { timeline } = ledger.administration;
  return [...byProblem].map(([problem, attempts]) => {
    const accepted = attempts.filter(({ verdict }) => verdict === "AC");
    // The earliest accepted submission. Of two at the same time, the one that was logged first wins.
    const first = accepted.reduce((a, b) => (a && (a.at - b.at || a.index - b.index) < 0 ? a : b), accepted[0]);
    return {
      problem,
      buckets: bucketsOf(attempts, (at) => elapsedMs(timeline, at), timeline.durationMs, BUCKETS),
      submissions: attempts.length,
      tried: teamsAmong(attempts),
      solved: teamsAmong(accepted),
      first:
        first === undefined
          ? null
          : { displayName: nameOf(node, first.submitter), elapsedMs: elapsedMs(timeline, first.at) },
    };
  });
}

/** Counts the distinct teams. Each team's submissions are adjacent in the list, so it counts the changes of team. */
function teamsAmong(attempts: readonly JudgedSubmission[]): number {
  return attempts.filter(({ submitter }, place) => submitter !== attempts[place - 1]?.submitter).length;
}
