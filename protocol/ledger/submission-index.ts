/** Lists submissions without scanning the log. The index is built on first use, so only nodes with readers have one. */
import type { NodeId } from "../model/index.ts";
import type { Ledger, LedgerSubmission } from "./state.ts";

interface Index {
  /** A map's iterator also yields later additions, provided that it never runs past the end. */
  readonly unread: Iterator<LedgerSubmission>;
  readonly all: LedgerSubmission[];
  readonly bySubmitter: Map<NodeId, LedgerSubmission[]>;
}

const indexes = new WeakMap<Ledger["submissions"], Index>();

/** In log order. A null `submitter` means everyone's. */
export function submissionsBy({ submissions }: Ledger, submitter: NodeId | null): readonly LedgerSubmission[] {
  const index: Index = indexes.get(submissions) ?? { unread: submissions.values(), all: [], bySubmitter: new Map() };
  indexes.set(submissions, index);
  const { unread, all, bySubmitter } = index;
  while (all.length < submissions.size) {
    const next = unread.next().value as LedgerSubmission;
    all.push(next);
    const own = bySubmitter.get(next.submitter);
    if (own === undefined) bySubmitter.set(next.submitter, [next]);
    else own.push(next);
  }
  return submitter === null ? all : (bySubmitter.get(submitter) ?? []);
}
