/** In protocols 4 to 6, a sage signs the facts of a losing branch, and gets them into the log as a merge. */
import { codec, decodeBody, type Hash, type Instant, type SignedMessage } from "../../../protocol/model/index.ts";
import { type Fact, fact, FACTS_MAX, MERGE_BYTES_MAX, MERGE_KIND } from "../../../protocol/model/messages/merge.ts";
import type { Live, Machine } from "../../state.ts";
import { signed } from "../../effects.ts";
import { mergeWaitMs } from "../merging.ts";

/** Room for the fields beside the facts. */
const FRAME_BYTES = 256;

export function signMerge(
  m: Machine,
  fork: number,
  facts: readonly Fact[],
  frozenFrom: Instant | null,
): readonly SignedMessage[] {
  const parts: Fact[][] = [[]];
  let bytes = FRAME_BYTES;
  for (const each of facts) {
    const { length } = codec.encode(fact, each);
    if (bytes + length > MERGE_BYTES_MAX || parts.at(-1)?.length === FACTS_MAX) {
      parts.push([]);
      bytes = FRAME_BYTES;
    }
    parts.at(-1)?.push(each);
    bytes += length;
  }
  return parts.map((part, index) => signed(m, MERGE_KIND, { fork, at: m.now, part: index, frozenFrom, facts: part }));
}

/**
 * The part that this sage must get logged next. It sends one at a time, so that no leader can change their order.
 * Undefined if it has nothing to merge.
 */
export function nextMergePart({ requests }: Machine): Hash | undefined {
  let next: { readonly id: Hash; readonly at: number; readonly part: number } | undefined;
  for (const [id, { message }] of requests) {
    const body = message.kind === MERGE_KIND ? decodeBody(MERGE_KIND, message.body) : undefined;
    if (body !== undefined && (next === undefined || (body.at - next.at || body.part - next.part) < 0))
      next = { id, at: body.at, part: body.part };
  }
  return next?.id;
}

/** This node has left a branch that a sage was on, so that sage is about to merge these submissions. */
export function expectMerge(m: Machine, { forks }: Live, submissions: Iterable<Hash>): void {
  forks.expected = { until: m.now + mergeWaitMs(m), submissions: new Set(submissions) };
}

/** Whether the log may still lack a freeze that this node has seen. */
export function awaitsMerge(m: Machine, { forks: { expected } }: Live): boolean {
  if (expected !== null && m.now < expected.until) return true;
  for (const { message } of m.requests.values()) if (message.kind === MERGE_KIND) return true;
  return false;
}

/** Stops waiting for a merge once the log has all of its submissions. */
export function noteMerged({ forks, ledger }: Live): void {
  if (forks.expected === null) return;
  if ([...forks.expected.submissions].every((id) => ledger.submissions.has(id))) forks.expected = null;
}
