/** The latest submissions, the leaders and each problem's statistics. */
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
const BUCKETS = 30;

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

function latestIn(ledger: Ledger): readonly Hash[] {
  const all = submissionsBy(ledger, null);
  const latest: Hash[] = [];
  for (let place = all.length - 1; place >= 0 && latest.length < LATEST_SHOWN; place -= 1) {
    const submission = all[place];
    if (submission?.practice === false && !submission.dismissed) latest.push(submission.id);
  }
  return latest;
}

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
  for (const made of submissions.values())
    for (const submission of made) byProblem.get(submission.problem)?.push(submission);

  const { timeline } = ledger.administration;
  return [...byProblem].map(([problem, made]) => {
    const accepted = made.filter(({ verdict }) => verdict === "AC");
    const first = accepted.reduce((a, b) => (a && (a.at - b.at || a.index - b.index) < 0 ? a : b), accepted[0]);
    return {
      problem,
      buckets: bucketsOf(made, (at) => elapsedMs(timeline, at), timeline.durationMs, BUCKETS),
      submissions: made.length,
      tried: teamsAmong(made),
      solved: teamsAmong(accepted),
      first:
        first === undefined
          ? null
          : { displayName: nameOf(node, first.submitter), elapsedMs: elapsedMs(timeline, first.at) },
    };
  });
}

/** Each team's submissions stand together. */
function teamsAmong(made: readonly JudgedSubmission[]): number {
  return made.filter(({ submitter }, place) => submitter !== made[place - 1]?.submitter).length;
}
