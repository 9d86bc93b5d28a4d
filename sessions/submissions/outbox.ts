/**
 * The outbox holds this node's submissions, and those of the guests that it hosts. Each is stored before it is sent,
 * resent to the central leader until the log has its receipt, and kept until the verdict (protocol.md §6.1).
 *
 * If the receipt is slow, the outbox asks for an attestation, or proof: a signed statement of when the submission
 * existed. One sage can give it, and so can a majority of the council. A header is a short message that reserves the
 * time of a long submission. A host's window limits how many of its guests' submissions are on their way at once. A
 * sweep is one pass over the outbox, and `line` is this node's uplink.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 */
import {
  codec,
  decodeMessage,
  encodeMessage,
  type Hash,
  type Instant,
  later,
  type NodeId,
  type refusal,
  type SignedMessage,
  STORED,
  type Submission,
  submission as submissionShape,
  SUBMISSION_BYTES_MAX,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { isOverFor } from "../../protocol/contest/index.ts";
import type { ParticipantCommand } from "../commands.ts";
import { BODY_KEY_PREFIX } from "../council/bodies.ts";
import { forward, notify, store } from "../effects.ts";
import { plannedStartOf } from "../lobby/ledger.ts";
import { sendHeader, sendHeldHeaders } from "./uploads.ts";
import type { Live, Machine } from "../state.ts";
import { OUTBOX_TIMER, outboxItem, type OutboxItem } from "./state.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import { beginDetail } from "./details.ts";
import { sealOwnSubmission } from "../secrecy/judging.ts";
import { isBeingMerged } from "../log/merging.ts";
import { RETRY_OVERLOADED_MS, validateSubmission } from "./admissible.ts";
import { holdBack, isAttested, previousSubmission, queueOf } from "./ordering.ts";
import { isStampPromised, provenTime, stampers } from "./attesting.ts";
import { noteFingerprint } from "./repeats.ts";
import { sweepWithin } from "./rush.ts";
import { advanceWindow, countVerdict, enterWindow, LAST_MOMENTS_MS, passesWindow } from "./window.ts";
import { signSubmission } from "../../protocol/model/submission-header.ts";
import { secondText } from "../../protocol/model/time.ts";
import { ATTEST_AFTER_MS, mayBeQueued, measureOpenWait, retryDelayMs, sweepIntervalMs } from "./retries.ts";
import {
  becomeAsked,
  becomeRefused,
  becomeSent,
  endRefusal,
  forgetCopy,
  inFlightUntil,
  refusalOf,
  unpark,
} from "./delivery.ts";
import { currentRole } from "../joining/mandate.ts";
import { type Failure, fail, validateNewSubmission } from "./preflight.ts";
import { openHeader } from "../../protocol/model/messages/evaluation.ts";

export { OUTBOX_TIMER };
export const OUTBOX_KEY_PREFIX = STORED.outbox;
const NONCE_BYTES = 16;
export type SubmitCommand = Extract<ParticipantCommand, { readonly type: "submit" }>;

/** Signs, stores and sends a submission. A command with the fingerprint of an earlier one returns that submission. */
export function submit(m: Machine, command: SubmitCommand): Hash | Failure {
  if (currentRole(m) !== "participant") return fail("not-a-participant", "only participants submit");
  const { fingerprint } = command;
  const earlier = fingerprint && m.outbox.fingerprints.get(fingerprint);
  if (earlier) return earlier.submission;
  if (m.live === null) return fail("not-joined", notStartedMessage(m));
  const failure = validateNewSubmission(m, m.live, command, m.self);
  if (failure !== undefined) return failure;

  const { problem, language, filename, source, companions = [] } = command;
  const plain = {
    problem,
    language,
    filename,
    source,
    companions,
    nonce: m.config.secretBytes(NONCE_BYTES),
    at: nextSigningTime(m),
  };
  const submitter = { signer: m.config.signer, contest: m.contest, manifest: m.live.basis.manifest };
  const previous = previousSubmission(m, m.live, problem);
  const { message, body } = signSubmission(submitter, sealOwnSubmission(m, plain), previous);
  const id = submissionIdOf(message);
  keepSubmission(m, id, message, body, fingerprint);
  return id;
}

/** The signed times give the outbox its order after a restart, so they increase even if the clock does not. */
function nextSigningTime({ outbox, self, now }: Machine): number {
  let at: number = now;
  for (const { submission } of outbox.of(self).values()) at = Math.max(at, submission.at + 1);
  return at;
}

/** Adds this node's or a guest's submission, which is resent until it is logged and kept until the verdict. */
export function keepSubmission(
  m: Machine,
  id: Hash,
  message: SignedMessage,
  submission: Submission,
  fingerprint?: Hash,
): void {
  m.outbox.set(id, outboxItem(message, submission, m.now));
  if (message.signer !== m.self) enterWindow(m, id);
  beginDetail(m, id, message.signer);
  const fingerprintWrites = fingerprint === undefined ? [] : noteFingerprint(m, fingerprint, id);
  store(m, { key: OUTBOX_KEY_PREFIX + id, value: encodeMessage(message) }, ...fingerprintWrites);
  deliver(m, message.signer);
}

/** The error for a command that needs the member list, with the time when it will work. */
export function notStartedMessage(m: Machine): string {
  const { manifest, now } = m;
  if (manifest === null) return "this node has not heard of the contest yet: `dikast doctor` says why";
  const startsAt = plannedStartOf(m);
  if (startsAt === null) return "the contest has not started: the organizer will start it";
  return startsAt > now
    ? `the contest has not started: it starts at ${secondText(startsAt)}`
    : "the contest should have started, but this node has not heard from the organizer's machine. Is it running? `dikast doctor` says more";
}

/** The outbox without guests' submissions. */
export function ownOutbox({ outbox, self }: Machine): readonly Hash[] {
  return [...outbox.of(self).keys()];
}

/** Whether a node that began to stop at `since` can still expect a receipt for a submission. */
export function awaitsReceipts(m: Machine, live: Live, since: Instant): boolean {
  const { outbox, now, timing } = m;
  const waiting = new Set<string>();
  const blocked = new Set<string>();
  for (const [id, item] of outbox) {
    if (live.ledger.submissions.has(id)) continue;
    const refusal = refusalOf(item);
    if (refusal === null || refusal === "not-leading") waiting.add(queueOf(item));
    else if (item.isAwaited && !isAttested(m, live, id, item)) blocked.add(queueOf(item));
  }
  // A refused submission holds back its successors unless it is attested, which happens promptly or not at all.
  return [...waiting].some((queue) => !blocked.has(queue) || now - since < timing.deadMs);
}

export function restoreOutboxItem(m: Machine, value: Uint8Array): void {
  const message = decodeMessage(value, SUBMISSION_BYTES_MAX + 1024);
  const body = message && codec.decode(submissionShape, message.body, SUBMISSION_BYTES_MAX);
  if (message === undefined || body === undefined) return;
  const id = submissionIdOf(message);
  m.outbox.set(id, { ...outboxItem(message, body, m.now), keptAt: null, retryAt: 0 as Instant });
  if (message.signer !== m.self) enterWindow(m, id);
  beginDetail(m, id, message.signer);
}

/**
 * Sends what has no receipt to the leader; the timer sends it again.
 * @param submitter the only one with something new. Behind a queue, the others wait for the timer.
 */
export function deliver(m: Machine, submitter?: NodeId): void {
  const { live, outbox } = m;
  if (live === null) return;

  // With a backlog, the whole outbox is swept only every `sweepMs`. Without one, that is 0.
  const sweepMs = sweepIntervalMs(m, live);
  const isPartial = sweepMs > 0 && submitter !== undefined;
  if (!isPartial) {
    outbox.timerAt = Number.POSITIVE_INFINITY;
    measureOpenWait(m, live, "own");
    advanceWindow(m, live);
  }

  outbox.mergingSince = isBeingMerged(m, live) ? (outbox.mergingSince ?? m.now) : null;
  let soonest = Number.POSITIVE_INFINITY;
  for (const author of isPartial ? [submitter] : outbox.submitters()) {
    // A submission waits for its author's earlier ones, so that the log keeps their order.
    const heldBack = holdBack(m, live, outbox.of(author));
    sendHeldHeaders(m, live, author, heldBack);
    for (const [id, item] of outbox.of(author)) {
      if (!isWaiting(live, id, item) || heldBack.has(item)) continue;
      const maySend = passesWindow(m, live, id, item);
      // A parked item has its proof and is not retried. Once it may be sent, the proof is checked at each try, because
      // the sage that signed it may be replaced.
      if (maySend) unpark(item);
      // A submission from the losing branch of a fork enters the log with the merge of that branch.
      if (outbox.mergingSince !== null) awaitMerge(m, live, id, item, m.now - outbox.mergingSince);
      if (item.retryAt <= m.now && item.attestation.status !== "parked") retry(m, live, id, item, maySend);

      soonest = Math.min(soonest, sweepMs > 0 ? sweepMs : item.retryAt - m.now);
    }
  }
  sweepWithin(m, outbox, OUTBOX_TIMER, Math.max(1, soonest));
}

/**
 * The leader and the council must not get a submission before the log has the branch's freeze, but its time cannot wait
 * for a log that has stalled. The sages have been shown the branch by then, and so they hold it back too.
 */
function awaitMerge(m: Machine, live: Live, id: Hash, item: OutboxItem, waitedMs: number): void {
  item.retryAt = later(m.now, m.timing.retryMinMs);
  const isDue = waitedMs >= ATTEST_AFTER_MS && m.now >= item.showAgainAt;
  if (!isDue || live.ledger.submissions.has(id) || isStampPromised(m, live, id)) return;
  item.showAgainAt = later(m.now, m.timing.deadMs);
  for (const sage of stampers(m, live)) forward(m, sage, item.message);
}

/**
 * Sends a submission to the nodes that need it now, and plans the next try. Unless `maySend`, it waits for its host's
 * window, and only seeks an attestation.
 */
function retry(m: Machine, live: Live, id: Hash, item: OutboxItem, maySend: boolean): void {
  // Does the submission's time still need a proof, and from whom?
  const wantsProof = needsAttestation(m, live, id, item);
  if (wantsProof) noteSilentSage(m, item);
  const asksCouncil = wantsProof && needsCouncil(m, live, id, item);
  const hasTime = live.ledger.submissions.has(id) || isStampPromised(m, live, id);

  const leader = live.leader?.leader;
  // An attestation can be due before the leader's next copy is.
  const queuedUntil = inFlightUntil(item, leader);
  const isDue = m.now >= queuedUntil;
  const asksLeader = maySend && isDue;
  const isProofOverdue = wantsProof && !mayBeQueued(m, m.now - item.since);
  if (maySend && !hasTime && (isDue || isProofOverdue)) sendHeader(m, live, item, isProofOverdue);

  // The leader gets it for the receipt, and the sages for a proof. The council gets it for a proof too, or so that it
  // can watch a leader that ignores it.
  const receivers = new Set<NodeId>(asksLeader && leader !== undefined ? [leader] : []);
  if (asksCouncil || (asksLeader && isIgnored(m, live, id, item)))
    for (const member of live.chain.committed.councils.flat()) receivers.add(member);
  const isUnasked = item.attestation.status === "unasked";
  if (wantsProof && (asksCouncil || isUnasked)) {
    for (const sage of stampers(m, live)) receivers.add(sage);
    if (isUnasked) becomeAsked(item, m.now);
  }
  for (const receiver of receivers) forward(m, receiver, item.message);

  // Plan the next try. Only a try that was due counts for the back-off.
  if (isDue) item.attempts += 1;
  item.retryAt = later(m.now, isDue ? retryDelayMs(m, item.attempts) : queuedUntil - m.now);
  if (asksLeader) becomeSent(item, { leader, sentAt: m.now, timeoutAt: item.retryAt });
  endWait(item);
  // However long the queue is, the submission's time must not wait for it.
  const attestAt = later(wantsProof && !asksCouncil ? m.now : item.since, ATTEST_AFTER_MS);
  if (m.now < attestAt && attestAt < item.retryAt) item.retryAt = attestAt;
}

/**
 * Forgets a "too fast" refusal once its wait is over. A leader that now ignores the submission must not be taken for
 * one that still refuses it.
 */
function endWait(item: OutboxItem): void {
  if (refusalOf(item) === "too-fast") endRefusal(item);
}

/** A submission has its receipt, so the next one may go. With a working leader, it needs no attestation yet. */
export function releaseAfterReceipt(m: Machine, id: Hash): void {
  const item = m.outbox.get(id);
  if (item !== undefined) resendOvertaken(m, item);
  if (item?.isAwaited !== true) return;
  const queue = queueOf(item);
  for (const next of m.outbox.of(item.message.signer).values())
    if (next.attempts === 0 && queueOf(next) === queue) next.since = m.now;
  deliverNext(m, id);
}

/** The leader works but lacks the predecessor, and judges nothing behind it. So that must not wait for its back-off. */
function resendOvertaken(m: Machine, { message, submission: { header } }: OutboxItem): void {
  const id = header && openHeader(header)?.previous;
  const previous = id && m.outbox.get(id);
  if (id === undefined || previous?.delivery.status !== "in-flight" || m.live?.ledger.submissions.has(id) !== false)
    return;
  forgetCopy(previous);
  previous.retryAt = m.now;
  deliver(m, message.signer);
}

/** Called when a submission may have got a proven time, which releases the one that is held back behind it. */
export function deliverNext(m: Machine, id: Hash): void {
  const item = m.outbox.get(id);
  if (item?.isAwaited !== true || m.live === null) return;
  if (sweepIntervalMs(m, m.live) > 0) deliver(m, item.message.signer);
  else sweepWithin(m, m.outbox, OUTBOX_TIMER, 0);
}

/** After a few failed attempts the whole council gets the submission, and then watches the leader (§9). */
function isIgnored(m: Machine, live: Live, id: Hash, { attempts, delivery }: OutboxItem): boolean {
  // A leader's own submission is in its own queue, and copies would only take the line from those ahead of it.
  if (live.leader?.leader === m.self) return false;
  return attempts >= PRESENT_ATTEMPTS && delivery.status !== "refused" && !live.ledger.submissions.has(id);
}

/** How long the sages have had the submission. They cannot answer while it waits for this node's own uplink. */
function shownForMs({ line, now }: Machine, { attestation, isAnnounced }: OutboxItem): number {
  const askedAt = attestation.status === "unasked" ? now : attestation.askedAt;
  // Its header holds the time meanwhile.
  return now - askedAt - (isAnnounced ? Math.min(line.backlogMs, QUEUED_MS_MAX) : 0);
}

/** Marks the sage as silent if it has answered nothing for a while. From then on the council is asked too. */
function noteSilentSage(m: Machine, item: OutboxItem): void {
  const { sage } = m.outbox;
  if (item.delivery.status === "refused" || shownForMs(m, item) < ATTEST_AFTER_MS) return;
  // A sage that is answering other requests has this one in its queue.
  sage.isSilent ||= m.now - sage.answeredAt >= ATTEST_AFTER_MS;
}

/**
 * Whether to ask the council for an attestation too. One sage's signature proves as much and costs less, so the council
 * is asked only if the sage is overdue or silent, or the team's time is about to end.
 */
function needsCouncil(m: Machine, live: Live, id: Hash, item: OutboxItem): boolean {
  if (!mayBeQueued(m, shownForMs(m, item))) return true;
  if (provenTime(m, live, id) !== undefined) return false;
  if (m.outbox.sage.isSilent) return true;
  const { timeline } = live.ledger.administration;
  const { signer } = item.message;
  return !isOverFor(timeline, signer, m.now) && isOverFor(timeline, signer, m.now + ATTEST_AFTER_MS + LAST_MOMENTS_MS);
}

/** The number of unanswered tries after which the whole council gets a submission. */
const PRESENT_ATTEMPTS = 3;
/** The longest wait in the uplink that is excused: a third of the shortest time for which a header counts. */
const QUEUED_MS_MAX = 5000;

/** True if the receipt is slow, the team's time is about to end, or this node is stopping. */
function needsAttestation(m: Machine, live: Live, id: Hash, item: OutboxItem): boolean {
  const { signer } = item.message;
  const { submissions, administration } = live.ledger;
  if (submissions.has(id) || refusalOf(item) === "too-fast") return false;
  // A sage's attestation outlasts every council.
  if (isStampPromised(m, live, id)) return false;
  if (m.stopping !== null) return true;
  const isLastMoment =
    !isOverFor(administration.timeline, signer, m.now) &&
    isOverFor(administration.timeline, signer, m.now + LAST_MOMENTS_MS);
  return isLastMoment || m.now - item.since >= ATTEST_AFTER_MS;
}

/** Whether to keep sending it. One that is logged but unassigned is resent a few times, in case the leader lost it. */
function isWaiting(live: Live, id: Hash, item: OutboxItem): boolean {
  const logged = live.ledger.submissions.get(id);
  if (logged === undefined) return true;
  return logged.phase === "accepted" && item.attempts < RE_PRESENT_ATTEMPTS_MAX;
}

const RE_PRESENT_ATTEMPTS_MAX = 12;

/** Resends to a new leader without waiting for the back-off. */
export function deliverAtOnce(m: Machine): void {
  for (const item of m.outbox.values()) {
    item.retryAt = m.now;
    forgetCopy(item);
    item.attempts = Math.min(item.attempts, 1);
  }
  deliver(m);
}

/** Removes a submission whose verdict is committed. */
export function settleOutbox(m: Machine, id: Hash): void {
  const item = m.outbox.get(id);
  if (item === undefined) return;
  m.outbox.delete(id);
  countVerdict(m);
  // The submitter keeps its own source, even if others have it.
  store(
    m,
    { key: BODY_KEY_PREFIX + id, value: encodeMessage(item.message) },
    { key: OUTBOX_KEY_PREFIX + id, value: undefined },
  );
}

export function onRefusal(m: Machine, live: Live, body: codec.ShapeOf<typeof refusal>, signer: NodeId): Validity {
  const item = m.outbox.get(body.submission);
  if (item === undefined || live.ledger.submissions.has(body.submission)) return ignore("not-mine");
  if (live.leader !== null && live.leader.leader !== signer) return ignore("not-leading");
  becomeRefused(item, body.code);
  notify(m, { type: "submission-refused", submission: body.submission, code: body.code, retryMs: body.retryMs });
  // Even a permanent refusal only slows the retries, because an honest leader may accept the submission later.
  item.retryAt = later(m.now, body.retryMs ?? m.timing.retryMaxMs);
  item.attempts = Math.max(1, item.attempts);
  if (!isStampPromised(m, live, body.submission)) doubtRefusal(m, live, item);
  return ACCEPT;
}

/**
 * A dishonest leader could say "wait for an hour". The submitter waits only while its own ledger gives a reason.
 * `ownRefusal` is undefined if that ledger would accept the submission, and its `retryMs` is null if it never will.
 */
function doubtRefusal(m: Machine, live: Live, item: OutboxItem): void {
  const ownRefusal = validateSubmission(m, live, item.submission, item.message.signer);
  if (ownRefusal?.retryMs !== null)
    item.retryAt = later(m.now, Math.min(item.retryAt - m.now, ownRefusal?.retryMs ?? RETRY_OVERLOADED_MS));
  if (refusalOf(item) === "too-fast" && ownRefusal === undefined) endRefusal(item);
}
