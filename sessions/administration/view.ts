/**
 * Builds the views of the contest's state, its clarifications and its rejudgings, for pages and commands. They only
 * read, and leave out what this node's user may not see, such as verdicts behind the scoreboard's freeze.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known. A rejudging runs
 * submissions again, and changes no verdict until it is applied.
 *
 * Practice is a submission after the team's end. The standings are the state from which a scoreboard is computed, and
 * an entry is what one submission contributes to them. The `readable…` functions decrypt the verdicts that this node
 * has keys for.
 */
import {
  type Board,
  boardOf,
  copyOfStandings,
  endOf,
  isOver,
  isPaused,
  type JudgedSubmission,
  ownTimeline,
  record,
} from "../../protocol/contest/index.ts";
import { isFreezeScheduled } from "../../protocol/ledger/administration/latest.ts";
import type { Instant, NodeId, Verdict } from "../../protocol/model/index.ts";
import { displayNameOf } from "../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { judged, type LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Live, Machine } from "../state.ts";
import type {
  AdministrationView,
  NoticeView,
  QuestionView,
  RejudgingPreview,
  RejudgingView,
  Standing,
} from "./commands.ts";
import { isHidden } from "../submissions/view.ts";
import { decisionsAbout } from "./own-decisions.ts";
import { disqualificationOf } from "./reasons.ts";
import { faulty } from "./faults.ts";
import { openLetter } from "./requests.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { readsAsOrganizer } from "./reading.ts";
import { hiddenFrom, unfinished } from "../../protocol/ledger/administration/orders.ts";
import { changedBy } from "../../protocol/ledger/administration/rejudging.ts";
import type { LoggedQuestion, Rejudging } from "../../protocol/ledger/administration/state.ts";
import { wasLoggedBeforeFinalizing } from "../../protocol/ledger/administration/caveats.ts";
import { timeToAccept } from "../../protocol/ledger/attestation.ts";
import { readableLedger, readableRejudging } from "../secrecy/readable.ts";
import { unheardResume } from "./unheard-resume.ts";
import { allowsExtraTime } from "../../protocol/ledger/administration/windows.ts";
import { mergeViews } from "../../protocol/ledger/merge-view.ts";
import { commandOutcomesOf } from "../unlogged/outcomes.ts";
import { cutOffOf } from "../guard/reach.ts";

/** The contest's state for this node's user. Its times are that user's own, including any extra time. */
export function administrationView(m: Machine, live: Live): AdministrationView {
  const { ledger } = live;
  const { administration } = ledger;
  const work = ledger.work.get(m.self);
  const ownTime = ownTimeline(administration.timeline, m.self);
  const decisions = m.config.role === "sage" && m.self === m.config.signer.id ? [] : decisionsAbout(m, ledger, m.self);
  return {
    startsAt: ownTime.startsAt,
    endsAt: endOf(ownTime),
    durationMs: ownTime.durationMs,
    paused: isPaused(administration.timeline, m.now),
    pausedFor: isPaused(administration.timeline, m.now) ? administration.pausedFor : "",
    over: isOver(ownTime, m.now),
    frozenFrom: hiddenFrom(ledger, m.now),
    freeze: isFreezeScheduled(ledger) ? "auto" : administration.freeze.type,
    finalized: administration.finalized,
    unfinished: unfinished(ledger, m.now),
    notices: administration.notices.length,
    questions: administration.questions.size,
    deadLetters: [...administration.deadLetters.values()]
      .filter((submission) => !isHidden(m, submission))
      .map((submission) => ({
        submission: submission.id,
        submitter: submission.submitter,
        displayName: nameOf(ledger, submission.submitter),
        problem: submission.problem,
        language: submission.language,
        receivedAt: submission.at,
        attempts: submission.assignments.length,
        reason: submission.noVerdictReason,
        practice: submission.practice,
      })),
    waiting: administration.waiting.size + administration.inWork.size,
    disqualified: [...administration.disqualified.keys()].map((node) => ({
      node,
      displayName: nameOf(ledger, node),
      reason: disqualificationOf(m, ledger, node) ?? "",
    })),
    ...(decisions.length > 0 && { decisions }),
    uncollected: live.uncollected.size,
    ...(readsAsOrganizer(m, ledger) ? organizerParts(m, live) : {}),
    // A browser's view is built from its host's state with another `self`, and must not show the host's commands.
    ...(m.self === m.config.signer.id ? commandOutcomesOf(m, live) : {}),
    ...(work === undefined ? {} : { work: { givenMs: work.givenMs, usedMs: work.usedMs } }),
    mayOrder: mayOrder(live.ledger, m.self),
  };
}

/** The fields that only organizers see. */
export function organizerParts(m: Machine, live: Live): Partial<AdministrationView> {
  const cutOff = cutOffOf(m);
  const unheard = unheardResume(m, live);
  const merges = mergeViews(live.ledger, (fault, at) => faulty(live.ledger, fault, at).reason);
  return {
    delayed: delayedOf(live.ledger),
    refuses: {
      // These flags tell the page what not to offer. The contest cannot be extended once its final tests have begun.
      extensions: live.ledger.secrecy.finalRuns.size > 0,
      extraTime: !allowsExtraTime(live.ledger),
    },
    ...(cutOff === undefined ? {} : { cutOff }),
    ...(unheard === undefined ? {} : { unheardResume: unheard }),
    ...(merges.length > 0 && { merges }),
  };
}

/** The organizers' public announcements. */
export function noticesOf(live: Pick<Live, "ledger">): readonly NoticeView[] {
  return live.ledger.administration.notices;
}

/** The questions that this node can read at least part of: its own and those answered publicly. A sage can read all. */
export function questionsOf(
  m: Machine,
  live: Pick<Live, "ledger">,
  logged: Iterable<LoggedQuestion> = live.ledger.administration.questions.values(),
): readonly QuestionView[] {
  return [...logged]
    .map((question) => questionView(m, live, question))
    .filter(({ text, answers }) => text !== null || answers.some((answer) => answer.toAll));
}

function questionView(m: Machine, { ledger }: Pick<Live, "ledger">, question: LoggedQuestion): QuestionView {
  const { id, asker, at, problem, content } = question;
  // An organizer's comment on a submission is stored as an answer, under the submission's id.
  const isComment = ledger.submissions.has(id);
  const subject = asker === m.self || readsAsOrganizer(m, ledger) ? `Comment on submission ${id.slice(0, 8)}` : null;
  return {
    id,
    asker,
    displayName: nameOf(ledger, asker),
    at,
    problem,
    text: isComment ? subject : openLetter(m, content),
    ...(isComment ? { isComment } : {}),
    answers: question.answers.map((answer) => ({
      at: answer.at,
      by: answer.by,
      toAll: answer.toAll,
      asked: answer.asked,
      text: openLetter(m, answer.content),
    })),
  };
}

export function rejudgingView(m: Machine, rejudging: Rejudging): RejudgingView {
  const { id, at, by, selection, reason, status, submissions, results } = rejudging;
  const changed = changedBy(readableRejudging(m, rejudging)).filter(
    ({ submission }) => !isHidden(m, submission),
  ).length;
  return { id, at, by, selection, reason, status, submissions: submissions.length, judged: results.size, changed };
}

/**
 * What applying the rejudging would change. Viewers who are affected by the freeze see neither the verdicts nor the
 * rows that it hides.
 */
export function previewOf(m: Machine, live: Live, logged: Rejudging): RejudgingPreview {
  const ledger = readableLedger(m, live);
  const rejudging = readableRejudging(m, logged);
  const frozenFrom = readsAsOrganizer(m, ledger) ? null : hiddenFrom(ledger, m.now);
  const visible = changedBy(rejudging).filter(({ submission }) => !isHidden(m, submission));
  const changes = visible.map(({ submission, before, after }) => ({
    submission: submission.id,
    submitter: submission.submitter,
    displayName: nameOf(ledger, submission.submitter),
    problem: submission.problem,
    language: submission.language,
    before: before.statement.verdict,
    after: after.statement.verdict,
    beforeScoreMicros: before.statement.scoreMicros,
    afterScoreMicros: after.statement.scoreMicros,
  }));
  return {
    ...rejudgingView(m, rejudging),
    changes,
    verdicts: verdictsOf(m, rejudging),
    failed: [...rejudging.results].filter(([, verdict]) => verdict === null).map(([id]) => id),
    rows: movedRows(ledger, rejudging, frozenFrom),
  };
}

/** Counts the rejudged submissions by their old and new verdict. */
function verdictsOf(m: Machine, { submissions, before, results }: Rejudging): RejudgingPreview["verdicts"] {
  const groups = new Map<string, { before: Verdict; after: Verdict; submissions: number }>();
  for (const submission of submissions) {
    const oldVerdict = before.get(submission.id)?.statement.verdict;
    const newVerdict = results.get(submission.id)?.statement.verdict;
    if (oldVerdict === undefined || newVerdict === undefined || isHidden(m, submission)) continue;
    const group = groups.get(`${oldVerdict} ${newVerdict}`) ?? {
      before: oldVerdict,
      after: newVerdict,
      submissions: 0,
    };
    group.submissions += 1;
    groups.set(`${oldVerdict} ${newVerdict}`, group);
  }
  return [...groups.values()];
}

/** Compares the scoreboards before and after this rejudging. Both hide the submissions from `frozenFrom` on. */
function movedRows(ledger: Ledger, rejudging: Rejudging, frozenFrom: Instant | null): RejudgingPreview["rows"] {
  const entries = changedEntries(ledger, rejudging);
  if (entries.length === 0) return [];

  // The rejudging may have been applied already, so a copy of the standings is first put back to the old verdicts.
  const standings = copyOfStandings(ledger.standings, frozenFrom);
  for (const { current, before } of entries) if (!isSameEntry(current, before)) record(standings, before);
  const boardBefore = boardOf(standings, frozenFrom);
  for (const { before, after } of entries) if (!isSameEntry(before, after)) record(standings, after);
  return changedRows(boardBefore, boardOf(standings, frozenFrom));
}

type Entries = Readonly<Record<"current" | "before" | "after", JudgedSubmission>>;

/** The rejudged submissions that do not count the same now, before the rejudging and after it. */
function changedEntries(ledger: Ledger, rejudging: Rejudging): readonly Entries[] {
  const entries: Entries[] = [];
  for (const id of new Set([...rejudging.before.keys(), ...rejudging.results.keys()])) {
    const submission = ledger.submissions.get(id);
    if (submission === undefined || submission.practice || submission.dismissed) continue;
    const current = judged(submission);
    const entryWith = (verdict: LedgerSubmission["verdict"]): JudgedSubmission =>
      verdict === submission.verdict ? current : judged({ ...submission, verdict });
    // A submission without a new result keeps its old verdict.
    const oldVerdict = rejudging.before.get(id) ?? submission.verdict;
    const [before, after] = [entryWith(oldVerdict), entryWith(rejudging.results.get(id) ?? oldVerdict)];
    if (!isSameEntry(current, before) || !isSameEntry(before, after)) entries.push({ current, before, after });
  }
  return entries;
}

function isSameEntry(a: JudgedSubmission, b: JudgedSubmission): boolean {
  return a === b || (a.verdict === b.verdict && JSON.stringify(a) === JSON.stringify(b));
}

/** The teams whose rank or score differs between the two scoreboards. */
function changedRows(before: Board, after: Board): RejudgingPreview["rows"] {
  const rowsBefore = new Map(before.rows.map((row) => [row.team, row]));
  return after.rows.flatMap((row) => {
    const oldRow = rowsBefore.get(row.team);
    if (oldRow === row) return [];
    const oldStanding = oldRow === undefined ? null : standingOf(oldRow);
    const newStanding = standingOf(row);
    if (JSON.stringify(oldStanding) === JSON.stringify(newStanding)) return [];
    return [{ team: row.team, displayName: row.displayName, before: oldStanding, after: newStanding }];
  });
}

function standingOf({ rank, solved, penaltyMinutes, pointsMicros }: Board["rows"][number]): Standing {
  return { rank, solved, penaltyMinutes, pointsMicros };
}

function nameOf(ledger: Ledger, node: NodeId): string {
  return displayNameOf(ledger.maps, node) ?? "";
}

/** The submissions that claim an earlier time than the log gives them. */
function delayedOf(ledger: Ledger): NonNullable<AdministrationView["delayed"]> {
  return [...ledger.administration.claims].flatMap((id) => {
    const logged = ledger.submissions.get(id);
    const claimedAt = logged && timeToAccept(ledger, logged);
    if (logged === undefined || claimedAt === undefined) return [];
    const { submitter, problem, at, practice } = logged;
    const claim = {
      submission: id,
      displayName: nameOf(ledger, submitter),
      problem,
      claimedAt,
      receivedAt: at,
      practice,
    };
    return [wasLoggedBeforeFinalizing(ledger, logged) ? { ...claim, wasPassedOver: true as const } : claim];
  });
}
