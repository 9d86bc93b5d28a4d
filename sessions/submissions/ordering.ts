/**
 * Keeps the order of a submitter's submissions for one problem (protocol.md §6.1). Each one names the one before it,
 * and the outbox holds it back until that has its time, from a receipt or an attestation.
 *
 * The name alone is not enough, because the result repairs only a short overtaking (`protocol/result/order.ts`). A link
 * that fails between the two could keep the first one out for much longer.
 */
import type { Hash } from "../../protocol/model/index.ts";
import type { Live, Machine } from "../state.ts";
import { validateSubmission } from "./admissible.ts";
import { isStampPromised, provenTime } from "./attesting.ts";
import type { OutboxItem } from "./state.ts";

/** A simulation that lifts the rate limit this far lets one node stand for many contestants, who do not take turns. */
const CROWD_BURST = 1000;
const NONE: ReadonlySet<OutboxItem> = new Set();

/** What this node's next submission for the problem names. The outbox has those without a verdict, the log the rest. */
export function previousSubmission(m: Machine, live: Live, problem: string): Hash | undefined {
  if (m.timing.submissionBurst >= CROWD_BURST) return undefined;
  const own = (live.ledger.facts.result.byTeam.get(m.self) ?? []).flatMap(({ fact }) =>
    fact.problem === problem ? { id: fact.id, at: fact.signedAt } : [],
  );
  for (const [id, item] of m.outbox.of(m.self))
    if (item.submission.problem === problem && !isHopeless(m, live, item)) own.push({ id, at: item.submission.at });
  return own.sort((a, b) => a.at - b.at).at(-1)?.id;
}

/** Returns the submissions that must not be sent yet, and marks those that they wait for. */
export function holdBack(m: Machine, live: Live, items: ReadonlyMap<Hash, OutboxItem>): ReadonlySet<OutboxItem> {
  if (items.size < 2 || m.timing.submissionBurst >= CROWD_BURST) return NONE;
  const unlogged = [...items].filter(([id]) => !live.ledger.submissions.has(id));
  const first = new Map<string, OutboxItem>();
  const held = new Set<OutboxItem>();
  for (const [id, item] of unlogged.sort(([, a], [, b]) => a.submission.at - b.submission.at)) {
    const queue = queueOf(item);
    const before = first.get(queue);
    if (before !== undefined) {
      before.isAwaited = true;
      held.add(item);
    } else if (!isAttested(m, live, id, item) && !isHopeless(m, live, item)) first.set(queue, item);
  }
  return held;
}

export function queueOf({ message, submission }: OutboxItem): string {
  return `${message.signer}/${submission.problem}`;
}

export function isAttested(m: Machine, live: Live, id: Hash, { attestation }: OutboxItem): boolean {
  return attestation.status === "parked" || isStampPromised(m, live, id) || provenTime(m, live, id) !== undefined;
}

/** One that can never be logged holds nothing up. The leader's word for that is not enough. */
function isHopeless(m: Machine, live: Live, { message, submission, delivery }: OutboxItem): boolean {
  return delivery.status === "refused" && validateSubmission(m, live, submission, message.signer)?.retryMs === null;
}
