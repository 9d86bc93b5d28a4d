/**
 * An independent copy of a ledger. Immutable values (verdicts, certificates, commands) are shared, and whatever a later
 * block may change is copied. A test continues the fold on both and compares them.
 */
import type { Heard } from "../../protocol/ledger/disputes/state.ts";
import type { Division } from "../../protocol/ledger/scheduling/scheduler.ts";
import type { Ledger, LedgerChange } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission, LedgerVerdict } from "../../protocol/ledger/submission.ts";
import { copyOfFactBook } from "../../protocol/ledger/facts/state.ts";
import { Seats } from "../../protocol/model/index.ts";
import { copyOfSecrecyBook } from "../../protocol/ledger/secrecy/state.ts";

/** Returns the same copy each time for the same object. */
function copying<T extends object>(copy: (original: T) => T): (original: T) => T {
  const copies = new Map<T, T>();
  return (original) => {
    let made = copies.get(original);
    if (made === undefined) copies.set(original, (made = copy(original)));
    return made;
  };
}

function mapped<K, V>(map: ReadonlyMap<K, V>, copy: (value: V) => V): Map<K, V> {
  const copies = new Map<K, V>();
  for (const [key, value] of map) copies.set(key, copy(value));
  return copies;
}

/** The search trees are rebuilt when a task needs them. */
function copyOfDivision<T extends Division>(division: T): T {
  return { ...division, clusters: division.clusters.map((cluster) => ({ ...cluster })), byLanguage: new Map() };
}

export interface LedgerCopy {
  readonly ledger: Ledger;
  /** Translates a block's changes to refer to the copy. */
  readonly changesOf: (changes: readonly LedgerChange[]) => readonly LedgerChange[];
}

export function copyOfLedger(ledger: Ledger): LedgerCopy {
  const submissionOf = copying<LedgerSubmission>((submission) => ({ ...submission }));
  const questionOf = copying<Ledger["administration"]["questions"] extends Map<unknown, infer Q> ? Q : never>(
    (question) => ({ ...question, answers: [...question.answers] }),
  );
  const hearingOf = copying<Ledger["disputes"]["open"] extends Map<unknown, infer H> ? H : never>((hearing) => ({
    ...hearing,
    submission: submissionOf(hearing.submission),
    dissents: new Map(hearing.dissents),
  }));
  const { maps, scheduler, standings, limits, administration, disputes, quarantine, attendance, history } = ledger;
  const copy: Ledger = {
    ...ledger,
    leaders: new Map(ledger.leaders),
    maps: {
      ...maps,
      guests: new Map(maps.guests),
      anchors: maps.anchors.map((anchor) => ({ ...anchor, reached: { ...anchor.reached } })),
    },
    excluded: new Set(ledger.excluded),
    attendance: {
      ...attendance,
      absent: new Map(attendance.absent),
      returned: new Map(attendance.returned),
      departed: new Map(attendance.departed),
      barred: new Set(attendance.barred),
      mandates: new Map(attendance.mandates),
    },
    work: new Map(ledger.work),
    history: {
      previous: [...history.previous],
      times: [...history.times],
      councils: [...history.councils],
      recoveries: [...history.recoveries],
      replacements: [...history.replacements],
      electors: [...history.electors],
      returns: [...history.returns],
      commands: [...history.commands],
    },
    submissions: mapped(ledger.submissions, submissionOf),
    pending: mapped(ledger.pending, submissionOf),
    scheduler: {
      ...copyOfDivision(scheduler),
      solvers: mapped(scheduler.solvers, copyOfDivision),
      solverLoads: new Map(scheduler.solverLoads),
      expected: new Map(scheduler.expected),
      assigned: new Map(scheduler.assigned),
    },
    standings: {
      ...standings,
      teams: new Map(standings.teams),
      submissions: new Map(standings.submissions),
      shown: undefined,
    },
    verdicts: [...ledger.verdicts],
    lastReceipts: new Map(ledger.lastReceipts),
    limits: { ...limits, counts: new Map(limits.counts), lastAt: new Map(limits.lastAt) },
    administration: {
      ...administration,
      seats: seatsOf(ledger),
      requests: new Set(administration.requests),
      notices: [...administration.notices],
      orders: [...administration.orders],
      questions: mapped(administration.questions, questionOf),
      rejudgings: mapped(administration.rejudgings, (rejudging) => ({
        ...rejudging,
        submissions: rejudging.submissions.map(submissionOf),
        results: new Map(rejudging.results),
      })),
      deadLetters: mapped(administration.deadLetters, submissionOf),
      disqualified: new Map(administration.disqualified),
      teams: new Map(administration.teams),
      revisions: new Map(administration.revisions),
      waiting: mapped(administration.waiting, submissionOf),
      inWork: new Set(administration.inWork),
      toRetry: new Set(administration.toRetry),
      claims: new Set(administration.claims),
    },
    facts: copyOfFactBook(ledger.facts),
    disputes: {
      open: mapped(disputes.open, hearingOf),
      heard: [...disputes.heard],
      decided: decisionsOf(ledger),
      unchecked: new Set([...disputes.unchecked].map(submissionOf)),
      lost: new Map(disputes.lost),
      provisional: new Map(disputes.provisional),
    },
    secrecy: copyOfSecrecyBook(ledger.secrecy),
    quarantine: {
      faults: mapped(quarantine.faults, (faults) => new Set(faults)),
      suspended: new Map(quarantine.suspended),
      trials: mapped(quarantine.trials, (trials) => new Set(trials)),
    },
  };
  const changeOf = (change: LedgerChange): LedgerChange => {
    if (change.type === "attested") return change;
    if ("submission" in change) return { ...change, submission: submissionOf(change.submission) };
    if ("hearing" in change) return { ...change, hearing: hearingOf(change.hearing) };
    return change.type === "asked" ? { ...change, question: questionOf(change.question) } : change;
  };
  return { ledger: copy, changesOf: (changes) => changes.map(changeOf) };
}

/** The transfers were verified when they were first applied. */
function seatsOf({ basis, administration }: Ledger): Seats {
  const seats = new Seats(basis.manifest);
  for (const message of administration.seats.chain) seats.apply(message, { verify: () => true }, basis.contest);
  return seats;
}

/** A disputed verdict is the earlier one, the panel's, or the current one. */
function decisionsOf({ disputes, submissions }: Ledger): WeakMap<LedgerVerdict, Heard> {
  const decided = new WeakMap<LedgerVerdict, Heard>();
  for (const { before, after, submission } of disputes.heard) {
    for (const verdict of [before, after, submissions.get(submission)?.verdict ?? null]) {
      const heard = verdict === null ? undefined : disputes.decided.get(verdict);
      if (verdict !== null && heard !== undefined) decided.set(verdict, heard);
    }
  }
  return decided;
}
