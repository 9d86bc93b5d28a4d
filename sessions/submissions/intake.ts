/**
 * The central leader receives a submission. It refuses it with a reason, or queues a receipt: the log entry that
 * records the submission and its time (protocol.md §6.2).
 *
 * If the receipt has to wait, a council member or a sage attests the submission: it signs when it had it, so that the
 * delay costs the team nothing. A guest's submissions come through a host. `m` is this node's whole state, and `live`
 * is the part that exists once the member list is known. `signer` wrote the message, and `from` delivered it.
 */
import {
  type Hash,
  type NodeId,
  type Refusal,
  type SignedMessage,
  type Submission,
  submissionIdOf,
  unreachable,
} from "../../protocol/model/index.ts";
import { submissionIn } from "../../protocol/result/reading.ts";
import { addToBatch } from "../batching/lists.ts";
import { forward, send, store } from "../effects.ts";
import { keepBodies } from "../council/bodies.ts";
import { watchPresented } from "../council/censorship.ts";
import { enqueue, enqueueOnce } from "../council/leading.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, type Validity } from "../routing.ts";
import { hasRoomOverall, takeToken } from "./rate.ts";
import { isOvertakenByPause, RETRY_OVERLOADED_MS, validateSubmission, waitsForLog } from "./admissible.ts";
import { attest, attestedEntry, hasStamp, overtakesPractice } from "./attesting.ts";
import { ATTEST_AFTER_MS, mayBeQueued } from "./retries.ts";
import { completeUpload } from "./uploads.ts";

type Intake =
  | { readonly type: "new" | "logged" }
  | { readonly type: "queued"; readonly isStuck: boolean }
  | { readonly type: "refused"; readonly code: Refusal; readonly retryMs: number | null }
  /** `code` is the refusal that this node would give if it led. */
  | { readonly type: "not-leading"; readonly code: Refusal | undefined };

export function onSubmission(
  m: Machine,
  live: Live,
  body: Submission,
  signer: NodeId,
  from: NodeId,
  message: SignedMessage,
): Validity {
  const id = submissionIdOf(message);
  // The answer to a guest goes back to the node that delivered the submission. One that is addressed to the guest would
  // reach only its current hosts, and miss a former host or another of its team's nodes.
  const sender = live.ledger.maps.guests.has(signer) ? from : undefined;
  const intake = admit(m, live, id, body, signer);
  if (mustWait(m, live, intake, signer) || isOvertakenByPause(m, live, body, signer)) attest(m, live, message, sender);

  switch (intake.type) {
    case "new": {
      // A long submission may have sent a header ahead, which can give it an earlier time.
      const at = completeUpload(m, live, body.header && submissionIn(body.header));
      enqueueOnce(m, live, id, { type: "receipt", id, message, submission: body, at });
      break;
    }
    case "queued":
      break;
    case "logged":
      keepIfMissing(m, live, id, message);
      // `bearings` names the leader and the end of the log, from which the submitter can fetch its receipt.
      if (hasMissedReceipt(live, isEarlyCopy(m, live, id))) addToBatch(m, sender ?? signer, "bearings", id);
      break;
    case "refused":
      refuse(m, sender ?? signer, id, intake.code, intake.retryMs);
      break;
    case "not-leading":
      watchPresented(m, live, signer, message, intake.code !== undefined);
      // An attestor delivers it later if need be, and the submitter's retries find out who leads.
      if (!isEarlyCopy(m, live, id)) redirect(m, live, id, from, message);
      break;
    default:
      unreachable(intake);
  }
  return ACCEPT;
}

/** Decides what becomes of a submission. A new one is counted against the rate limits. */
function admit(m: Machine, live: Live, id: Hash, body: Submission, submitter: NodeId): Intake {
  const { leading } = live;
  const isStamped = hasStamp(m, live, id);
  if (leading === null)
    return { type: "not-leading", code: validateSubmission(m, live, body, submitter, { isStamped })?.code };
  if (live.ledger.submissions.has(id)) return { type: "logged" };
  if (leading.queued.has(id)) {
    const lacksMajority = m.now - (leading.inFlight?.since ?? m.now) > m.timing.appendRetryMs;
    return { type: "queued", isStuck: lacksMajority || leading.status !== "active" };
  }

  // A new submission must pass the contest's rules, the overall rate limit, and its submitter's rate limit.
  const isPunctual = overtakesPractice(m, live, id, submitter);
  const refusal = validateSubmission(m, live, body, submitter, { isPunctual, isStamped });
  if (refusal !== undefined) return { type: "refused", code: refusal.code, retryMs: refusal.retryMs };
  if (!hasRoomOverall(leading.overall, m.now))
    return { type: "refused", code: "overloaded", retryMs: RETRY_OVERLOADED_MS };
  const waitMs = takeToken(leading.buckets, m.timing, submitter, m.now);
  if (waitMs !== undefined) return { type: "refused", code: "too-fast", retryMs: Math.min(3_600_000, waitMs) };
  leading.overall.tokens -= 1;
  return { type: "new" };
}

/** Whether a valid submission gets no receipt from this node now, so that an attestation has to keep its time. */
function mustWait(m: Machine, { ledger, leading }: Live, intake: Intake, submitter: NodeId): boolean {
  if (intake.type === "not-leading") return intake.code === undefined || waitsForLog(m, intake.code, submitter);
  if (intake.type === "queued") return intake.isStuck;
  // A sage that leads may be the only node that can attest.
  if (!ledger.administration.seats.isHolder(m.self)) return false;
  // Its log has stalled. If it waited for a second copy, each submission would delay the team's next one by a retry.
  if (intake.type === "new") return m.now - (leading?.inFlight?.since ?? m.now) > ATTEST_AFTER_MS;
  return intake.type === "refused" && waitsForLog(m, intake.code, submitter);
}

/** A leader that took over without the source gets it back from its submitter. */
function keepIfMissing(m: Machine, live: Live, id: Hash, message: SignedMessage): void {
  const phase = live.ledger.submissions.get(id)?.phase;
  if (live.bodies.has(id) || phase === "settled" || phase === "dead-letter") return;
  store(m, ...keepBodies(m, live, [message]));
}

/** Whether the submission is logged or attested, and its submitter may not have heard of that yet. */
function isEarlyCopy(m: Machine, { ledger, attested }: Live, id: Hash): boolean {
  const since = ledger.submissions.get(id)?.loggedAt ?? attested.get(id)?.since;
  return since !== undefined && mayBeQueued(m, m.now - since);
}

/**
 * A former leader forwards only what comes straight from the submitter. Otherwise two nodes that each take the other
 * for the leader would bounce it forever. Every node replies with who leads.
 */
function redirect(m: Machine, live: Live, id: Hash, from: NodeId, message: SignedMessage): void {
  const { signer } = message;
  const isFirstHand = from === signer;
  if (isFirstHand && live.leader !== null && live.leader.leader !== m.self) forward(m, live.leader.leader, message);
  addToBatch(m, live.ledger.maps.guests.has(signer) ? from : signer, "bearings", id);
  if (live.leader === null) refuse(m, signer, id, "not-leading", RETRY_OVERLOADED_MS);
}

function refuse(m: Machine, to: NodeId, submission: Hash, code: Refusal, retryMs: number | null): void {
  send(m, to, "refusal", { submission, code, retryMs });
}

/** At the leader: logs an attestation that arrived after the receipt, and proves an earlier time. */
export function logAttestations(m: Machine, live: Live, id: Hash): void {
  const logged = live.ledger.submissions.get(id);
  if (logged !== undefined && attestedEntry(live, id, logged.at, m.now) !== undefined)
    enqueue(m, live, { type: "attested", id });
}

/**
 * Whether a copy of a logged submission means that its submitter has missed the receipt. An early copy was more likely
 * sent while the receipt was on its way.
 */
export function hasMissedReceipt(_live: Live, isEarly: boolean): boolean {
  return !isEarly;
}
