/** Everything about the results that an organizer should know before and after finalizing, as plain data. */
import type { FinalizationSummary } from "../../protocol/contest/index.ts";
import { displayNameOf, teamOf } from "../../protocol/ledger/clusters/history.ts";
import { lateDecisions } from "../../protocol/ledger/facts/finalizing.ts";
import { summaryOf } from "../../protocol/ledger/facts/notes.ts";
import { distantStamps, finalizationsOf, outagesOf } from "../../protocol/ledger/facts/reports.ts";
import type { FactBook } from "../../protocol/ledger/facts/state.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { type Hash, hashOfText, type NodeId } from "../../protocol/model/index.ts";
import { outageKey } from "../../protocol/result/facts.ts";
import { COUNCIL_LEAD_MS } from "../../protocol/result/times.ts";
import { resultOfFacts } from "../../protocol/ledger/views.ts";
import { type AdminCommandView, decisionView, heldCommandsOf } from "../organizing-view.ts";
import type { Machine } from "../state.ts";
import { canBeRepeated, openConflicts } from "./conflicts.ts";
import { unheardMembers } from "./roll-call.ts";

export interface ReviewedSubmission {
  readonly submission: Hash;
  readonly displayName: string;
  readonly problem: string;
  /** The time that counts, or would count after another finalization. */
  readonly at: number;
}

/** A list whose `total` may be more than the `items` that are shown. */
export interface Listed<Item> {
  readonly total: number;
  readonly items: readonly Item[];
}

/** A period of one of the organizer's machines. `id` is for people to type. */
interface MachinePeriod {
  readonly id: string;
  readonly machine: NodeId;
  readonly from: number;
  readonly until: number;
}

export interface OutageView extends MachinePeriod {
  readonly isRejected: boolean;
  /** It lists the receipts of a machine that has lost its authority. */
  readonly lockedOut?: true;
  /** Those whose times rest on the council's stamps from this outage, or on that machine. */
  readonly submissions: Listed<ReviewedSubmission>;
}

/** The machine's stamps disagree with the council's. Its clock was wrong, or else the council lied. */
export interface ClockDisagreement extends MachinePeriod {
  /** Adding this to the machine's stamps would give the council's times. It is the median. */
  readonly byMs: number;
  readonly submissions: Listed<ReviewedSubmission>;
}

export interface ResultsReview {
  /** The contestants' nodes that have not been heard since before the end. */
  readonly unheard: Listed<{ readonly node: NodeId; readonly displayName: string }>;
  /** What only another finalization can include. */
  readonly late: {
    readonly submissions: Listed<ReviewedSubmission & { readonly change: "added" | "removed" | "moved" }>;
    readonly decisions: readonly AdminCommandView[];
  };
  /** The outages on which a time rests, and the rejected ones. */
  readonly outages: readonly OutageView[];
  readonly disagreements: readonly ClockDisagreement[];
  readonly corrections: readonly (MachinePeriod & { readonly byMs: number })[];
  readonly conflicts: readonly {
    readonly inForce: AdminCommandView;
    readonly overruled: readonly (AdminCommandView & { readonly canConfirm: boolean })[];
  }[];
  /** The ignored decisions of removed machines. */
  readonly held: readonly AdminCommandView[];
  readonly finalizations: readonly FinalizationSummary[];
}

const LISTED_MAX = 200;

function listed<Source, Item>(all: readonly Source[], itemOf: (each: Source) => Item): Listed<Item> {
  return { total: all.length, items: all.slice(0, LISTED_MAX).map(itemOf) };
}

/** Null before the start, and for a stored log without facts. */
export function reviewOf(m: Machine): ResultsReview | null {
  const { live } = m;
  if (live === null || resultOfFacts(live.ledger) === undefined) return null;
  const { ledger } = live;
  const book = ledger.facts;
  const submissionOf = (id: Hash): ReviewedSubmission => reviewed(ledger, book, id);
  const outages = outagesOf(ledger).filter(({ submissions, isRejected }) => isRejected || submissions.length > 0);
  return {
    unheard: listed(unheardMembers(m, live), (node) => ({
      node,
      displayName: displayNameOf(ledger.maps, teamOf(ledger.maps, node)) ?? node,
    })),
    late: {
      submissions: listed([...book.late], (id) => ({ ...submissionOf(id), change: changeOf(book, id) })),
      decisions: lateDecisions(book)
        .slice(0, LISTED_MAX)
        .map((each) => decisionView(m, ledger, each)),
    },
    outages: outages.map(({ machine, from, until, isRejected, lockedOut, submissions }) => ({
      ...periodOf("outage", machine, from, until),
      isRejected,
      ...(lockedOut && { lockedOut }),
      submissions: listed(submissions, submissionOf),
    })),
    disagreements: disagreementsOf(ledger, book),
    corrections: book.result.decided.clockCorrections
      .filter(({ byMs }) => byMs !== 0)
      .map(({ machine, from, until, byMs }) => ({ ...periodOf("clock", machine, from, until), byMs })),
    conflicts: openConflicts(ledger).map(({ inForce, overruled }) => ({
      inForce: decisionView(m, ledger, inForce),
      overruled: overruled.map((each) => ({
        ...decisionView(m, ledger, each),
        canConfirm: canBeRepeated(each.action),
      })),
    })),
    held: heldCommandsOf(m),
    finalizations: finalizationsOf(ledger).map(summaryOf),
  };
}

function periodOf(kind: "outage" | "clock", machine: NodeId, from: number, until: number): MachinePeriod {
  return { id: hashOfText(`${kind}/${outageKey(machine, from)}`).slice(0, 8), machine, from, until };
}

function reviewed({ submissions, maps }: Ledger, { result }: FactBook, id: Hash): ReviewedSubmission {
  const logged = submissions.get(id);
  const displayName = (logged && displayNameOf(maps, logged.submitter)) ?? "";
  const at = result.outcomes.get(id)?.at ?? logged?.at ?? 0;
  return { submission: id, displayName, problem: logged?.problem ?? "", at };
}

function changeOf({ final, result }: FactBook, id: Hash): "added" | "removed" | "moved" {
  if (final?.submissions.has(id) !== true) return "added";
  return result.outcomes.get(id)?.status === "counts" ? "moved" : "removed";
}

/** A correction applies to the times as the machine signed them, so those are compared here. */
function disagreementsOf(ledger: Ledger, book: FactBook): readonly ClockDisagreement[] {
  const distant = distantStamps(ledger).map(({ submission, machine, stampedAt, councilAt }) => {
    const at = book.result.marks.get(submission)?.find(({ stamp }) => stamp.by === machine)?.at ?? stampedAt;
    return { submission, machine, at, byMs: councilAt - at };
  });
  // If the council followed the wrong clock, they differ only because the organizer has corrected it.
  const unexplained = distant.filter(({ byMs }) => Math.abs(byMs) > COUNCIL_LEAD_MS);
  return [...Map.groupBy(unexplained, ({ machine }) => machine)].map(([machine, signed]) => {
    const times = signed.map(({ at }) => at).sort((a, b) => a - b);
    const offsets = signed.map(({ byMs }) => byMs).sort((a, b) => a - b);
    return {
      ...periodOf("clock", machine, times[0] ?? 0, times.at(-1) ?? 0),
      byMs: offsets[offsets.length >> 1] ?? 0,
      submissions: listed(signed, ({ submission }) => reviewed(ledger, book, submission)),
    };
  });
}
