/** What the log says about trusted judges, solvers and published keys (docs/guides/secrecy.md). */
import type { Hash, Instant, NodeId } from "../../model/index.ts";

export interface NamedJudge {
  readonly name: string;
  /** False once the organizer has removed it or locked it out. Its invite does not bring it back. */
  readonly trusted: boolean;
}

/** A trusted judge signed a full score for this submission. */
export interface Solve {
  readonly submission: Hash;
  readonly at: Instant;
  /** It was overridden or overturned. */
  readonly isRevoked?: true;
}

export interface SecrecyBook {
  /** Machines that orders have named. Sages are trusted judges without an order. */
  readonly judges: Map<NodeId, NamedJudge>;
  /** Those of them that have left. They are still trusted, so they can come back while no sage is online. */
  readonly away: Set<NodeId>;
  /** Those that lost their trust with the recovery key. They take no place, and can return with the new invite. */
  readonly lockedOut: Set<NodeId>;
  /** By problem and member, in the order of the log. */
  readonly solves: Map<string, Map<NodeId, Solve>>;
  /** The index of each problem's current source key, unless it is the first. */
  readonly sourceKeys: Map<string, number>;
  /** Submissions of the freeze whose result key is not in the log yet. */
  readonly sealed: Set<Hash>;
  /** Rejudgings that run final tests. */
  readonly finalRuns: Set<Hash>;
  /** Keys of final tests that everyone runs, by their hash. */
  readonly publicKeys: Map<Hash, Uint8Array>;
  /** By problem. Empty until the keys are published after `finalize`. */
  readonly rootKeys: Map<string, Uint8Array>;
}

export function newSecrecyBook(): SecrecyBook {
  return {
    judges: new Map(),
    away: new Set(),
    lockedOut: new Set(),
    solves: new Map(),
    sourceKeys: new Map(),
    sealed: new Set(),
    finalRuns: new Set(),
    publicKeys: new Map(),
    rootKeys: new Map(),
  };
}

export function copyOfSecrecyBook(book: SecrecyBook): SecrecyBook {
  return {
    judges: new Map(book.judges),
    away: new Set(book.away),
    lockedOut: new Set(book.lockedOut),
    solves: new Map([...book.solves].map(([problem, solves]) => [problem, new Map(solves)])),
    sourceKeys: new Map(book.sourceKeys),
    sealed: new Set(book.sealed),
    finalRuns: new Set(book.finalRuns),
    publicKeys: new Map(book.publicKeys),
    rootKeys: new Map(book.rootKeys),
  };
}

export type SecrecyCommandError =
  | "no-secrets"
  | "wrong-key"
  | "contestant"
  | "unknown-judge"
  | "still-frozen"
  | "not-final"
  | "published"
  | "open-tests"
  | "final-tests-begun"
  | "final-tests-due";
