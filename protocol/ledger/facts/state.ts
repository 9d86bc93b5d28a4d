/** The facts that the log of a protocol 7 contest has carried, and what follows from them. */
import type { Hash, Instant, NodeId, TeamEntry } from "../../model/index.ts";
import type { ResultBasis } from "../../result/facts.ts";
import type { FinalSet } from "../../result/finalization.ts";
import { copyOfResult, type Result, resultOf } from "../../result/result.ts";
import type { StampHeader } from "../../result/times.ts";
import type { LoggedAdminCommand } from "../administration/commands.ts";

interface ShownEntry {
  readonly block: number;
  readonly entry: TeamEntry | undefined;
  /** The team's name until then. An entry overwrites the one under which a late joiner was admitted. */
  readonly nameBefore: string | undefined;
}

/** See `gaps.ts`. */
export interface Gap {
  readonly missing: Hash;
  readonly problem: string;
  /** The time of the block that named it. */
  readonly at: number;
}

export interface FactBook {
  /** The result of all facts. After a finalization, the ledger shows `final` instead. */
  readonly result: Result;
  /** The finalization in force, and the block that completed it. */
  final: (FinalSet & { readonly block: number }) | null;
  /** The submissions that another finalization would treat differently. */
  readonly late: Set<Hash>;
  /** When each decision was logged. */
  readonly loggedAt: Map<Hash, Instant>;
  /** The block that has each start. */
  readonly startBlocks: Map<Hash, number>;
  /** The decisions that the ledger has acted on. */
  readonly inEffect: Set<Hash>;
  /** Answers that were logged before their question or submission, by its id. */
  readonly earlyAnswers: Map<Hash, readonly LoggedAdminCommand[]>;
  /** For each of the organizer's machines, until when it has followed this log and has named what it had missed. */
  readonly inTouch: Map<NodeId, { readonly until: number; readonly stamp: StampHeader }>;
  /** Each team's entries as they came into force or lost it. Only the comparison of the results reads this. */
  readonly shownEntries: Map<NodeId, readonly ShownEntry[]>;
  /** For each team, the predecessors that the log lacked when its latest submissions named them. */
  readonly gaps: Map<NodeId, readonly Gap[]>;
  /** The submissions that have `lacksSource`. */
  readonly missingSources: Set<Hash>;
  /** How many stamps and decisions had no authority when they were logged. */
  ignored: number;
}

export function newFactBook({ manifest, startsAt }: ResultBasis, rulebook: Result["rulebook"]): FactBook {
  return {
    result: { ...resultOf({ manifest, startsAt }, []), rulebook },
    final: null,
    late: new Set(),
    loggedAt: new Map(),
    startBlocks: new Map(),
    inEffect: new Set(),
    earlyAnswers: new Map(),
    inTouch: new Map(),
    shownEntries: new Map(),
    gaps: new Map(),
    missingSources: new Set(),
    ignored: 0,
  };
}

export function copyOfFactBook(book: FactBook): FactBook {
  return {
    ...book,
    result: copyOfResult(book.result),
    late: new Set(book.late),
    loggedAt: new Map(book.loggedAt),
    startBlocks: new Map(book.startBlocks),
    inEffect: new Set(book.inEffect),
    earlyAnswers: new Map(book.earlyAnswers),
    inTouch: new Map(book.inTouch),
    shownEntries: new Map(book.shownEntries),
    gaps: new Map(book.gaps),
    missingSources: new Set(book.missingSources),
  };
}

/** Whether the log has this submission, start, stamp, decision or part of a finalization. */
export function hasFact({ result }: FactBook, id: Hash): boolean {
  return result.teamFacts.has(id) || result.authority.links.has(id) || result.findings.has(id);
}

/** The earliest time that any logged stamp gives the fact, whether it is believed or not. */
export function earliestStamp({ result }: FactBook, id: Hash): number {
  const marks = result.marks.get(id) ?? [];
  const councilStamps = result.councilStamps.get(id) ?? [];
  return Math.min(...marks.map(({ at, councilAt = at }) => councilAt), ...councilStamps.map(({ at }) => at));
}
