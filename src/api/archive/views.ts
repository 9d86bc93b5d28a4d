/** A training session in the shapes that a live node's page reads. */
import type { AdministrationView, NoticeView, QuestionView, Status } from "../../../sessions/index.ts";
import type { ProblemView } from "../views/index.ts";
import { TRAINEE, type Training } from "./training.ts";

export function statusOf(training: Training): Status {
  const { contest, isCompeting } = training;
  const unjudged = training.submissions.all().filter(({ result }) => result === null).length;
  return {
    node: TRAINEE,
    role: "participant",
    phase: isCompeting ? "running" : "ended",
    contest: contest.contest,
    name: contest.manifest.name,
    ...training.timeline(),
    paused: false,
    frozen: training.frozenFrom() !== null,
    final: !isCompeting && contest.log.finalized !== null,
    registered: contest.ledger.standings.teams.size,
    session: null,
    sessionEndsAt: null,
    cluster: null,
    clusters: 0,
    central: null,
    council: [],
    blocks: contest.blocks,
    head: contest.log.head.hash,
    pending: unjudged,
    judged: contest.kept.length,
    disputed: 0,
    outbox: unjudged,
    undelivered: 0,
    evaluating: Math.min(unjudged, 1),
    queued: Math.max(unjudged - 1, 0),
    isClusterLeader: false,
    isCentralLeader: false,
    clock: { offsetMs: 0, uncertaintyMs: null },
  };
}

export function contestStateOf(training: Training): AdministrationView {
  const { notices, questions } = clarificationsOf(training);
  const { finalized, unfinished } = training.contest.log;
  return {
    ...training.timeline(),
    paused: false,
    pausedFor: "",
    over: !training.isCompeting,
    frozenFrom: training.frozenFrom(),
    freeze: "auto",
    finalized: training.isCompeting ? null : finalized,
    unfinished,
    notices: notices.length,
    questions: questions.length,
    deadLetters: [],
    waiting: 0,
    disqualified: [],
    uncollected: 0,
    mayOrder: false,
  };
}

/** Announcements and public answers. In a virtual participation, each appears at its original contest time. */
export function clarificationsOf(training: Training): {
  readonly notices: readonly NoticeView[];
  readonly questions: readonly QuestionView[];
} {
  const { notices, questions } = training.contest.ledger.administration;
  return {
    notices: notices.flatMap((notice) => {
      const at = training.replayedTime(notice.at);
      return at === undefined ? [] : [{ ...notice, at }];
    }),
    questions: [...questions.values()].flatMap(({ id, asker, problem, answers: logged }) => {
      const answers = logged.flatMap(({ at: loggedAt, by, toAll, asked, content }) => {
        const at = training.replayedTime(loggedAt);
        return toAll && at !== undefined && content.type === "open"
          ? [{ at, by, toAll, asked, text: content.text }]
          : [];
      });
      const [first] = answers;
      return first === undefined ? [] : [{ id, asker, displayName: "", at: first.at, problem, text: null, answers }];
    }),
  };
}

export function problemsOf({ contest }: Training): readonly ProblemView[] {
  return contest.manifest.problems.map(({ id, label, name, balloon }) => {
    const isOpen = contest.problems.has(id) || contest.statements.has(id);
    const fault = isOpen ? null : "the organizer did not publish it in this archive";
    return {
      id,
      label,
      name,
      ...(balloon === undefined ? {} : { balloon }),
      state: isOpen ? "open" : "failed",
      chunksDone: 0,
      chunksTotal: 0,
      fault,
    };
  });
}
