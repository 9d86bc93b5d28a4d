/**
 * The contest's own limits (manifest: `submissionsMax` of a problem, `submissionIntervalMs`): how often one participant
 * may submit. Folded from the log, so that no leader makes exceptions; practice knows no limits.
 */
import type { Instant, Manifest, NodeId } from "../../model/index.ts";

export interface Limits {
  /** The problems that have a submission limit. Others are not counted. */
  readonly limited: ReadonlySet<string>;
  /** Counted receipts by submitter and problem. A dismissed JE does not count. */
  readonly counts: Map<string, number>;
  /** The time of each submitter's last receipt that counts. */
  readonly lastAt: Map<NodeId, Instant>;
}

export function newLimits({ problems }: Pick<Manifest, "problems">): Limits {
  const limited = new Set(problems.flatMap(({ id, submissionsMax }) => (submissionsMax === null ? [] : [id])));
  return { limited, counts: new Map(), lastAt: new Map() };
}

interface Submitted {
  readonly submitter: NodeId;
  readonly problem: string;
  readonly at: number;
}

export type LimitError =
  | { readonly code: "too-many"; readonly waitMs: null }
  | { readonly code: "too-fast"; readonly waitMs: number };

/** Returns undefined if the submission is within the limits. */
export function limitFault(
  limits: Limits,
  { problems, rules }: Pick<Manifest, "problems" | "rules">,
  { submitter, problem, at }: Submitted,
): LimitError | undefined {
  const most = problems.find((each) => each.id === problem)?.submissionsMax ?? null;
  if (most !== null && countOf(limits, submitter, problem) >= most) return { code: "too-many", waitMs: null };
  const waitMs = (limits.lastAt.get(submitter) ?? Number.NEGATIVE_INFINITY) + rules.submissionIntervalMs - at;
  return waitMs > 0 ? { code: "too-fast", waitMs } : undefined;
}

export function countOf({ counts }: Limits, submitter: NodeId, problem: string): number {
  return counts.get(keyOf(submitter, problem)) ?? 0;
}

/** @returns a function that undoes it, for a leader that is only planning a block. */
export function countReceipt(limits: Limits, { submitter, problem, at }: Submitted): () => void {
  const before = limits.lastAt.get(submitter);
  if (limits.limited.has(problem))
    limits.counts.set(keyOf(submitter, problem), countOf(limits, submitter, problem) + 1);
  limits.lastAt.set(submitter, Math.max(before ?? 0, at) as Instant);
  return () => {
    giveBack(limits, submitter, problem);
    if (before === undefined) limits.lastAt.delete(submitter);
    else limits.lastAt.set(submitter, before);
  };
}

export function giveBack(limits: Limits, submitter: NodeId, problem: string): void {
  if (!limits.limited.has(problem)) return;
  limits.counts.set(keyOf(submitter, problem), Math.max(0, countOf(limits, submitter, problem) - 1));
}

function keyOf(submitter: NodeId, problem: string): string {
  return `${submitter}/${problem}`;
}
