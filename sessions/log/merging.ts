/** A sage signs the facts of a losing branch, and gets them into the log (protocol.md §5, "Forks"). */
import type { LogHistory } from "../../protocol/ledger/forks.ts";
import { codec, decodeBody, type Hash, type Instant, type SignedMessage } from "../../protocol/model/index.ts";
import { type Fact, fact, FACTS_MAX, MERGE_BYTES_MAX, MERGE_KIND } from "../../protocol/model/messages/merge.ts";
import type { Live, Machine } from "../state.ts";
import { signed } from "../effects.ts";
import { hasFact } from "../../protocol/ledger/facts/state.ts";
import { decisionIn } from "../../protocol/result/reading.ts";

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

/** A merge takes a few round trips. After this long, the sage has probably gone. */
const MERGE_WAIT_MIN_MS = 10_000;
const MERGE_WAIT_DEAD_PERIODS = 4;

function mergeWaitMs(m: Machine): number {
  return Math.max(MERGE_WAIT_MIN_MS, MERGE_WAIT_DEAD_PERIODS * m.timing.deadMs);
}

/** This node has left a branch that a sage was on, so that sage is about to merge these submissions. */
export function expectMerge(m: Machine, { forks }: Live, submissions: Iterable<Hash>): void {
  forks.expected = { until: m.now + mergeWaitMs(m), submissions: new Set(submissions) };
}

/**
 * This sage believes the times of a losing branch. A council that only that branch had may have attested submissions
 * which never got a receipt there, and the log cannot verify that proof. For a short time, the sage therefore does.
 */
export function believeCouncils(m: Machine, { forks }: Live, councils: LogHistory["councils"]): void {
  forks.droppedCouncils = { until: m.now + mergeWaitMs(m), councils };
}

export function believedCouncils(m: Machine, { forks: { droppedCouncils } }: Live): LogHistory["councils"] {
  return droppedCouncils !== null && m.now < droppedCouncils.until ? droppedCouncils.councils : [];
}

/** Sent now, the submission would get a late time until the merge, and might be judged without its freeze. */
export function isBeingMerged(m: Machine, live: Live, submission: Hash): boolean {
  const { expected } = live.forks;
  if (live.ledger.facts !== null) return holdsFreeze(m, live);
  return expected !== null && m.now < expected.until && expected.submissions.has(submission);
}

/** Whether the log may still lack a freeze that this node has seen. */
export function awaitsMerge(m: Machine, { forks: { expected } }: Live): boolean {
  if (expected !== null && m.now < expected.until) return true;
  for (const { message } of m.requests.values()) if (message.kind === MERGE_KIND) return true;
  return false;
}

/** Whether this node has seen a freeze that the log lacks. A submission that it sent now might not be encrypted. */
function holdsFreeze({ requests }: Machine, { ledger }: Live): boolean {
  if (ledger.facts === null) return false;
  for (const [id, { message, clearance }] of requests) {
    const type =
      clearance?.type === "forced" && !hasFact(ledger.facts, id) ? decisionIn(message)?.action.type : undefined;
    if (type === "freeze" || type === "extend") return true;
  }
  return false;
}
