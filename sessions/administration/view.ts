/** Views of the contest's administration, for people and tools. */
import {
  type Board,
  boardOf,
  endOf,
  isOver,
  isPaused,
  newStandings,
  ownTimeline,
  record,
} from "../../protocol/contest/index.ts";
import { isFreezeScheduled } from "../../protocol/ledger/administration/latest.ts";
import { type Instant, type NodeId, rule, type Verdict } from "../../protocol/model/index.ts";
import { displayNameOf } from "../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { judged } from "../../protocol/ledger/submission.ts";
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
import { openLetter } from "./requests.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { readsAsOrganizer } from "./reading.ts";
import { hiddenFrom, teamsOf, unfinished } from "../../protocol/ledger/administration/orders.ts";
import { changedBy } from "../../protocol/ledger/administration/rejudging.ts";
import type { LoggedQuestion, Rejudging } from "../../protocol/ledger/administration/state.ts";
import { timeToAccept } from "../../protocol/ledger/attestation.ts";
import { readableLedger, readableRejudging } from "../secrecy/readable.ts";
import { unheardResume } from "./unheard-resume.ts";
import { allowsExtraTime } from "../../protocol/ledger/administration/windows.ts";
import { commandOutcomesOf } from "../unlogged/outcomes.ts";
import { cutOffOf } from "../guard/reach.ts";

export function administrationView(m: Machine, live: Live): AdministrationView {
  const { ledger } = live;
  const { administration } = ledger;
  const work = ledger.work.get(m.self);
  const own = ownTimeline(administration.timeline, m.self);
  return {
    startsAt: own.startsAt,
    endsAt: endOf(own),
    durationMs: own.durationMs,
    paused: isPaused(administration.timeline, m.now),
    pausedFor: isPaused(administration.timeline, m.now) ? administration.pausedFor : "",
    over: isOver(own, m.now),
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
    disqualified: [...administration.disqualified].map(([node, reason]) => ({
      node,
      displayName: nameOf(ledger, node),
      reason,
    })),
    uncollected: live.uncollected.size,
    ...(readsAsOrganizer(m, ledger) ? organizerParts(m, live) : {}),
    // A guest's view borrows the state of its host.
    ...(m.self === m.config.signer.id ? commandOutcomesOf(m, live) : {}),
    ...(work === undefined ? {} : { work: { givenMs: work.givenMs, usedMs: work.usedMs } }),
    mayOrder: mayOrder(live.ledger, m.self),
  };
}

export const organizerParts = rule((m: Machine, live: Live): Partial<AdministrationView> => {
  const cutOff = cutOffOf(m);
  const unheard = unheardResume(m, live);
  return {
    delayed: delayedOf(live.ledger),
    refuses: {
      extensions: live.ledger.secrecy.finalRuns.size > 0,
      extraTime: !allowsExtraTime(live.ledger),
      withdrawals: false,
      lateRejudging: false,
    },
    ...(cutOff === undefined ? {} : { cutOff }),
    ...(unheard === undefined ? {} : { unheardResume: unheard }),
  };
});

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

/** Viewers affected by the freeze see neither the verdicts nor the rows that it hides. */
export function previewOf(m: Machine, live: Live, logged: Rejudging): RejudgingPreview {
  const ledger = readableLedger(m, live);
  const rejudging = readableRejudging(m, logged);
  const from = readsAsOrganizer(m, ledger) ? null : hiddenFrom(ledger, m.now);
  const seen = changedBy(rejudging).filter(({ submission }) => !isHidden(m, submission));
  const changes = seen.map(({ submission, before, after }) => ({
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
    rows: changedRows(boardWith(ledger, rejudging, "before", from), boardWith(ledger, rejudging, "after", from)),
  };
}

function verdictsOf(m: Machine, { submissions, before, results }: Rejudging): RejudgingPreview["verdicts"] {
  const found = new Map<string, { before: Verdict; after: Verdict; submissions: number }>();
  for (const submission of submissions) {
    const old = before.get(submission.id)?.statement.verdict;
    const now = results.get(submission.id)?.statement.verdict;
    if (old === undefined || now === undefined || isHidden(m, submission)) continue;
    const group = found.get(`${old} ${now}`) ?? { before: old, after: now, submissions: 0 };
    group.submissions += 1;
    found.set(`${old} ${now}`, group);
  }
  return [...found.values()];
}

/** The unfrozen scoreboard as it would be with this rejudging's verdicts. */
function boardWith(ledger: Ledger, rejudging: Rejudging, which: "before" | "after", from: Instant | null): Board {
  const standings = newStandings(ledger.standings.rules, teamsOf(ledger));
  for (const submission of ledger.submissions.values()) {
    if (submission.practice || submission.dismissed) continue;
    const verdict =
      (which === "after" ? rejudging.results.get(submission.id) : undefined) ??
      rejudging.before.get(submission.id) ??
      submission.verdict;
    record(standings, judged({ ...submission, verdict }));
  }
  return boardOf(standings, from);
}

function changedRows(before: Board, after: Board): RejudgingPreview["rows"] {
  const rowsBefore = new Map(before.rows.map((row) => [row.team, row]));
  return after.rows.flatMap((row) => {
    const old = rowsBefore.get(row.team);
    const one = old === undefined ? null : standingOf(old);
    const two = standingOf(row);
    if (JSON.stringify(one) === JSON.stringify(two)) return [];
    return [{ team: row.team, displayName: row.displayName, before: one, after: two }];
  });
}

function standingOf({ rank, solved, penaltyMinutes, pointsMicros }: Board["rows"][number]): Standing {
  return { rank, solved, penaltyMinutes, pointsMicros };
}

function nameOf(ledger: Ledger, node: NodeId): string {
  return displayNameOf(ledger.maps, node) ?? "";
}

function delayedOf(ledger: Ledger): NonNullable<AdministrationView["delayed"]> {
  return [...ledger.administration.claims].flatMap((id) => {
    const logged = ledger.submissions.get(id);
    const claimedAt = logged && timeToAccept(ledger, logged);
    if (logged === undefined || claimedAt === undefined) return [];
    const { submitter, problem, at, practice } = logged;
    return [{ submission: id, displayName: nameOf(ledger, submitter), problem, claimedAt, receivedAt: at, practice }];
  });
}
