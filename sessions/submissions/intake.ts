/** The central leader receives submissions: refuses with a reason, or logs a receipt (protocol.md §6.2). */
import {
  type Hash,
  type NodeId,
  type Refusal,
  rule,
  type SignedMessage,
  type Submission,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { nodeOf } from "../../protocol/ledger/clusters/mandates.ts";
import { forward, send, store } from "../effects.ts";
import { keepBodies } from "../council/bodies.ts";
import { watchPresented } from "../council/censorship.ts";
import { enqueue, enqueueOnce } from "../council/leading.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, type Validity } from "../routing.ts";
import { hasRoomOverall, takeToken } from "./rate.ts";
import { isOvertakenByPause, RETRY_OVERLOADED_MS, validateSubmission } from "./admissible.ts";
import { attest, attestedEntry, hasStamp, overtakesPractice } from "./attesting.ts";
import { isRush } from "./rush.ts";

export function onSubmission(
  m: Machine,
  live: Live,
  body: Submission,
  signer: NodeId,
  from: NodeId,
  message: SignedMessage,
): Validity {
  const id = submissionIdOf(message);
  const { leading } = live;
  const inRush = isRush(m, live);
  const isForGuest = inRush && live.ledger.maps.guests.has(signer);
  const sender = isForGuest || missesReplies(m, live, signer, from) ? from : undefined;
  if (isOvertakenByPause(m, live, body, signer)) attest(m, live, message, sender);
  if (leading === null) {
    const refusal = validateSubmission(m, live, body, signer, { isStamped: hasStamp(m, live, id) });
    watchPresented(m, live, signer, message, refusal !== undefined);
    if (refusal === undefined || refusal.code === "overloaded") attest(m, live, message, sender);
    // An attestor delivers it later if need be, and the submitter's reminders find out who leads.
    if (!inRush || !(live.attested.has(id) || live.ledger.submissions.has(id))) redirect(m, live, id, from, message);
    return ACCEPT;
  }
  const known = live.ledger.submissions.get(id);
  if (known !== undefined) {
    // A leader that took over without the body gets it back from its submitter.
    if (!live.bodies.has(id) && known.phase !== "settled" && known.phase !== "dead-letter")
      store(m, ...keepBodies(m, live, [message]));
    if (hasMissedReceipt(live, inRush))
      send(m, sender ?? signer, "bearings", { central: live.leader, cluster: null, head: live.chain.committed.head });
    return ACCEPT;
  }
  if (leading.queued.has(id)) {
    // Its block may be stuck for want of a majority.
    if (m.now - (leading.inFlight?.since ?? m.now) > m.timing.appendRetryMs || leading.status !== "active")
      attest(m, live, message, sender);
    return ACCEPT;
  }
  const circumstances = { isPunctual: overtakesPractice(m, live, id, signer), isStamped: hasStamp(m, live, id) };
  const refusal = validateSubmission(m, live, body, signer, circumstances);
  // A sage that leads may be the only node that can attest.
  const isSage = live.ledger.administration.seats.isHolder(m.self);
  if (refusal !== undefined) {
    if (refusal.code === "overloaded" && isSage) attest(m, live, message, sender);
    if (!isForGuest) refuse(m, signer, id, refusal.code, refusal.retryMs);
    if (sender !== undefined) refuse(m, sender, id, refusal.code, refusal.retryMs);
    return ACCEPT;
  }
  if (!hasRoomOverall(leading.overall, m.now)) {
    if (isSage) attest(m, live, message, sender);
    refuse(m, sender ?? signer, id, "overloaded", RETRY_OVERLOADED_MS);
    return ACCEPT;
  }
  const waitMs = takeToken(leading.buckets, m.timing, signer, m.now);
  if (waitMs !== undefined) {
    refuse(m, signer, id, "too-fast", Math.min(3_600_000, waitMs));
    return ACCEPT;
  }
  leading.overall.tokens -= 1;
  enqueueOnce(m, live, id, { type: "receipt", id, message, submission: body, at: m.now });
  return ACCEPT;
}

/** Messages to a team reach the hosts and the node that has its mandate, but not its other nodes or a former host. */
function missesReplies(m: Machine, { ledger }: Live, submitter: NodeId, node: NodeId): boolean {
  const isHost = node === m.self ? m.guests.pages.length > 0 : m.guests.hosts.has(node);
  return ledger.maps.guests.has(submitter) && !isHost && node !== nodeOf(ledger, submitter);
}

/**
 * A former leader forwards only what comes straight from the submitter. Otherwise two nodes that each take the other
 * for the leader would bounce it forever. Every node replies with who leads.
 */
function redirect(m: Machine, live: Live, id: Hash, from: NodeId, message: SignedMessage): void {
  const { signer } = message;
  const isFirstHand = from === signer;
  if (isFirstHand && live.leader !== null && live.leader.leader !== m.self) forward(m, live.leader.leader, message);
  send(m, signer, "bearings", { central: live.leader, cluster: null, head: live.chain.committed.head });
  if (live.leader === null) refuse(m, signer, id, "not-leading", RETRY_OVERLOADED_MS);
}

function refuse(m: Machine, to: NodeId, submission: Hash, code: Refusal, retryMs: number | null): void {
  send(m, to, "refusal", { submission, code, retryMs });
}

/** At the leader: an attestation has come for a submission that has its receipt already. */
export function logAttestations(m: Machine, live: Live, id: Hash): void {
  const logged = live.ledger.submissions.get(id);
  if (logged !== undefined && attestedEntry(live, id, logged.at, m.now) !== undefined)
    enqueue(m, live, { type: "attested", id });
}

/** Why a submitter sends a logged submission again. In a rush, the copy has more likely been waiting in a queue. */
export const hasMissedReceipt = rule((_live: Live, inRush: boolean): boolean => {
  return !inRush;
});
