/** What a round's operations need of its club's practice (`src/classroom/practice/`). */
import type { Hash, Language, NodeId, SourceFile } from "../../../protocol/model/index.ts";
import type { PracticeAttempt, PracticeList, ProblemPage } from "../views/index.ts";

interface Submitted extends SourceFile {
  readonly problem: string;
  readonly language: Language;
  readonly companions: readonly SourceFile[];
  readonly idempotencyKey?: string | undefined;
}

/** `guest` is the calling browser, or null for the node's owner. All but `list` refuse someone who is no member. */
export interface ClubPractice {
  readonly list: (
    guest: NodeId | null,
    query: { readonly search: string; readonly isUnsolvedOnly: boolean; readonly offset: number },
  ) => Promise<PracticeList | null>;
  readonly page: (guest: NodeId | null, problem: string) => Promise<ProblemPage>;
  /** Newest first. */
  readonly attempts: (guest: NodeId | null, problem: string) => Promise<readonly PracticeAttempt[]>;
  /** Resolves once it is on the disk. */
  readonly submit: (guest: NodeId | null, request: Submitted) => Promise<Hash>;
  /** A picture or an attachment. The page's `folder` has a secret in its name. */
  readonly file: (
    folder: string,
    path: string,
  ) => Promise<{ readonly path: string; readonly bytes: Uint8Array } | undefined>;
}
