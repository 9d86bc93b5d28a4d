/** The live endpoints: state, submissions, judgements, runs and clarifications. */
import { cellOf, elapsedMs, endOf, ownElapsedMs, runningPointsOf, withOvertime } from "../../protocol/contest/index.ts";
import type { Hash, Instant, Verdict } from "../../protocol/model/index.ts";
import { judged, type LedgerSubmission, type LedgerVerdict } from "../../protocol/ledger/submission.ts";
import { judgementTypeOf } from "./configuration.ts";
import { durationOf, hashIdOf, idOf, pointsOf, teamIdOf, timeOf, timeOrNull } from "./values.ts";
import { type ApiObject, type ContestView, freezeOf, isWithheld, type Knowledge, showsProblems } from "./view.ts";

/** All files of a submission in one archive. */
export const SOURCES_FILE = "files.zip";

/** An object with the time of its last change, which orders the feed. */
export interface Dated {
  readonly at: number;
  readonly data: ApiObject & { readonly id: string };
}

export function stateOf(view: ContestView): ApiObject {
  const { ledger, at } = view;
  const { timeline, finalized } = ledger.administration;
  const end = endOf(withOvertime(timeline));
  const freeze = freezeOf(view);
  return {
    started: at >= timeline.startsAt ? timeOf(timeline.startsAt) : null,
    frozen: timeOrNull(freeze?.from ?? null),
    ended: end !== null && at >= end ? timeOf(end) : null,
    thawed: timeOrNull(freeze?.thawed ?? null),
    finalized: timeOrNull(finalized?.at ?? null),
    end_of_updates: timeOrNull(endOfUpdates(view)),
  };
}

/** The specification requires this to be later than every other state, and the last change of all. */
function endOfUpdates(view: ContestView): number | null {
  const { finalized } = view.ledger.administration;
  const freeze = freezeOf(view);
  if (finalized === null || freeze?.thawed === null) return null;
  return Math.max(finalized.at, freeze?.thawed ?? 0) + 1;
}

/** The receipt's position in the log, which is the same on every node. */
export function submissionIdOf({ index }: LedgerSubmission): string {
  return String(index + 1);
}

/** Only organizers read sources. */
function filesOf({ ledger, role, knowledge }: ContestView, submission: LedgerSubmission): readonly ApiObject[] {
  if (role !== "admin" || knowledge?.hasSource(submission.id) !== true) return [];
  const href = `contests/${hashIdOf(ledger.basis.contest)}/submissions/${submissionIdOf(submission)}/files`;
  return [{ href, filename: SOURCES_FILE, mime: "application/zip" }];
}

export function submissionsOf(view: ContestView): readonly Dated[] {
  return view.submissions.map((submission) => ({ at: submission.at, data: submissionObjectOf(view, submission) }));
}

export function submissionObjectOf(view: ContestView, submission: LedgerSubmission): Dated["data"] {
  return {
    id: submissionIdOf(submission),
    language_id: submission.language,
    problem_id: idOf(submission.problem),
    team_id: teamIdOf(submission.submitter),
    time: timeOf(submission.at),
    contest_time: contestTimeOf(view, submission, submission.at),
    // The schemas require this property for C++ and Java.
    entry_point: null,
    files: filesOf(view, submission),
  };
}

/** With individual windows this counts from the team's own start, so that clients compute the same penalties. */
function contestTimeOf({ ledger }: ContestView, { submitter }: LedgerSubmission, at: Instant): string {
  return durationOf(ownElapsedMs(ledger.administration.timeline, submitter, at));
}

function judgementIdOf(submission: LedgerSubmission, attempt: number): string {
  return `${submissionIdOf(submission)}.${attempt}`;
}

/** Each submission's current judgement, finished or not, and in 2026-01 also those that it replaced. */
export function judgementsOf(view: ContestView): readonly Dated[] {
  const { submissions, hiddenFrom } = view;
  // 2023-06 cannot mark a judgement as replaced, so there it is deleted.
  const replaced = view.version === "2023-06" ? undefined : replacedVerdicts(view);
  return submissions.flatMap((submission) => {
    if (hiddenFrom !== null && submission.at >= hiddenFrom) return [];
    const earlier = [...(replaced?.get(submission.id) ?? [])].filter(
      ([attempt]) => attempt !== submission.verdict?.statement.attempt,
    );
    const { override: _override, finalFigures: _figures, ...certified } = submission;
    const ruling = rulingOf(view, submission);
    return [
      ...earlier.flatMap(([, verdict]) => judgementOf(view, { ...certified, verdict }, false)),
      ...(ruling !== undefined && replaced === undefined ? [] : judgementOf(view, certified, ruling === undefined)),
      ...(ruling === undefined ? [] : [ruledJudgementOf(view, submission, ruling)]),
    ];
  });
}

interface Ruling {
  readonly name: string;
  readonly at: Instant;
  readonly verdict: Verdict;
}

/**
 * What the scoreboard counts instead of the verdict in the log. That is the jury's override, or a finalized verdict
 * which the log has lost or changed after a split.
 */
function rulingOf({ ledger }: ContestView, submission: LedgerSubmission): Ruling | undefined {
  const { override, finalFigures } = submission;
  if (override === undefined && finalFigures === undefined) return undefined;
  const { verdict, scoreMicros } = judged(submission);
  if (verdict === undefined) return undefined;
  if (override !== undefined) return { name: `jury-${override.id.slice(0, 8)}`, at: override.at, verdict };
  const logged = submission.verdict?.statement;
  if (logged?.verdict === verdict && logged.scoreMicros === scoreMicros) return undefined;
  const at = Math.max(submission.at, ledger.administration.finalized?.at ?? 0) as Instant;
  return { name: "final", at, verdict };
}

/** A ruling is a judgement of its own, which replaces the judges' as a rejudging would. */
function ruledJudgementOf(view: ContestView, submission: LedgerSubmission, { name, at, verdict }: Ruling): Dated {
  const [time, contestTime] = [timeOf(at), contestTimeOf(view, submission, at)];
  const data = {
    id: `${submissionIdOf(submission)}.${name}`,
    submission_id: submissionIdOf(submission),
    start_time: time,
    start_contest_time: contestTime,
    judgement_type_id: judgementTypeOf(verdict),
    end_time: time,
    end_contest_time: contestTime,
    ...(view.ledger.basis.manifest.rules.type === "ioi" ? { score: scoreOf(view, submission) } : {}),
    ...(view.version === "2023-06" ? {} : { current: true }),
  };
  return { at, data };
}

/** The verdicts that a rejudging or a dispute has replaced, by submission and attempt. */
function replacedVerdicts({ ledger }: ContestView): ReadonlyMap<Hash, ReadonlyMap<number, LedgerVerdict>> {
  const applied = [...ledger.administration.rejudgings.values()].filter(({ status }) => status === "applied");
  const overturned = ledger.disputes.heard.filter(({ outcome }) => outcome === "overturned");
  const replaced = new Map<Hash, Map<number, LedgerVerdict>>();
  for (const verdict of [
    ...applied.flatMap(({ before }) => [...before.values()]),
    ...overturned.map(({ before }) => before),
  ]) {
    const { submission, attempt } = verdict.statement;
    replaced.set(submission, (replaced.get(submission) ?? new Map<number, LedgerVerdict>()).set(attempt, verdict));
  }
  return replaced;
}

function judgementOf(view: ContestView, submission: LedgerSubmission, current: boolean): readonly Dated[] {
  const { ledger, version, knowledge } = view;
  const { verdict, assignments, phase } = submission;
  const attempt = verdict?.statement.attempt ?? assignments.length;
  const began = assignments[attempt - 1]?.at;
  if (began === undefined || (verdict === null && phase !== "assigned")) return [];
  const contestTime = (at: Instant): string => contestTimeOf(view, submission, at);
  const start = {
    id: judgementIdOf(submission, attempt),
    submission_id: submissionIdOf(submission),
    start_time: timeOf(began),
    start_contest_time: contestTime(began),
  };
  if (verdict === null) {
    return [{ at: began, data: { ...start, judgement_type_id: null, end_time: null, end_contest_time: null } }];
  }
  const data = {
    ...start,
    judgement_type_id: judgementTypeOf(verdict.statement.verdict),
    end_time: timeOf(verdict.at),
    end_contest_time: contestTime(verdict.at),
    ...timeOfRun(knowledge, "max_run_time", verdict.statement.costMax),
    ...(ledger.basis.manifest.rules.type === "ioi" ? { score: scoreOf(view, submission, current) } : {}),
    ...(version === "2023-06" ? {} : { current }),
  };
  return [{ at: verdict.at, data }];
}

/** Virtual seconds, to the thousandth. */
function timeOfRun(knowledge: Knowledge | undefined, name: "max_run_time" | "run_time", cost: number): ApiObject {
  const { costPerVirtualMs = null } = knowledge ?? {};
  return costPerVirtualMs === null ? {} : { [name]: Math.round(cost / costPerVirtualMs) / 1000 };
}

/** The results of single tests, if this node knows them. */
export function runsOf(view: ContestView): readonly Dated[] {
  const { submissions, hiddenFrom, knowledge } = view;
  if (knowledge === undefined) return [];
  return submissions.flatMap((submission) => {
    const { id, verdict, at } = submission;
    if (verdict === null || (hiddenFrom !== null && at >= hiddenFrom)) return [];
    // 2023-06 has deleted the judgement that these runs belong to.
    if (view.version === "2023-06" && rulingOf(view, submission) !== undefined) return [];
    const judgement = judgementIdOf(submission, verdict.statement.attempt);
    return (knowledge.testsOf(id) ?? []).map((test, index) => ({
      at: verdict.at,
      data: {
        id: `${judgement}.${index + 1}`,
        judgement_id: judgement,
        ordinal: index + 1,
        judgement_type_id: judgementTypeOf(test.verdict),
        time: timeOf(verdict.at),
        contest_time: contestTimeOf(view, submission, verdict.at),
        ...timeOfRun(knowledge, "run_time", test.cost),
      },
    }));
  });
}

const runningPoints = new WeakMap<ContestView, ReadonlyMap<string, number>>();

/** The points of each submission's team in its problem after it, wherever submissions add up. */
function runningPointsIn(view: ContestView): ReadonlyMap<string, number> {
  const known = runningPoints.get(view);
  if (known !== undefined) return known;
  const { rules, submissions } = view.ledger.standings;
  const points = new Map<string, number>();
  for (const made of submissions.values()) {
    const byProblem = Map.groupBy(made, ({ problem }) => problem);
    for (const problem of rules.problems)
      for (const [id, micros] of runningPointsOf(rules, problem, byProblem.get(problem.id) ?? []))
        points.set(id, micros);
  }
  runningPoints.set(view, points);
  return points;
}

/**
 * Clients take a team's best score in each problem. Where subtasks or tests add up over several submissions, the
 * judgement in force therefore has the points that the team has with it, and not those that it would earn alone.
 */
function scoreOf(view: ContestView, submission: LedgerSubmission, isCurrent = true): number {
  const { rules } = view.ledger.standings;
  const problem = rules.problems.find(({ id }) => id === submission.problem);
  if (problem === undefined) return 0;
  const together = isCurrent ? runningPointsIn(view).get(submission.id) : undefined;
  // Relative points change with every other team's result, so such a judgement has the average value instead.
  return pointsOf(together ?? cellOf(rules, problem, [judged(submission)], null).pointsMicros);
}

/** Announcements and public answers. Questions and private answers are encrypted in the log. */
export function clarificationsOf(view: ContestView): readonly Dated[] {
  const { ledger, version } = view;
  // They may give the problems away to someone who takes the exam later.
  if (view.role === "public" && ledger.basis.manifest.registration.exam === true) return [];
  const end = endOfUpdates(view) ?? Infinity;
  const { notices, questions, timeline } = ledger.administration;
  const published = [
    ...notices,
    ...[...questions.values()].flatMap(({ problem, answers }) =>
      answers.flatMap(({ id, at, toAll, asked, content }) =>
        toAll && content.type === "open" ? [{ id, at, problem, text: withQuestion(asked, content.text) }] : [],
      ),
    ),
  ];
  return published
    .filter(({ at }) => at < end && !isWithheld(view))
    .map(({ id, at, problem, text }) => ({
      at,
      data: {
        id: hashIdOf(id),
        from_team_id: null,
        ...(version === "2023-06" ? { to_team_id: null } : { to_team_ids: null, to_group_ids: null }),
        reply_to_id: null,
        problem_id: problem === null || !showsProblems(view) ? null : idOf(problem),
        text,
        time: timeOf(at),
        contest_time: durationOf(elapsedMs(timeline, at)),
      },
    }));
}

/** The question is quoted in the answer. It is not an object of its own, because its team stays anonymous. */
function withQuestion(asked: string | null, answer: string): string {
  return asked === null ? answer : `${asked.replaceAll(/^/gm, "> ")}\n\n${answer}`;
}
