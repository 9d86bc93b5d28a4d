/**
 * Keeps a submission's time through an outage (protocol.md §6.2). A sage or council member that is shown a submission
 * without a receipt signs the time, stores both, and delivers them itself: the submitter may leave, and cannot take an
 * attested submission back.
 *
 * That signature is an attestation, and its signer an attestor. One sage's attestation is a proof of the time, and so
 * are those of a majority of the council. To offer is to send what this node holds to the central leader. A stamp is a
 * sage's lasting record of the time.
 *
 * `seats` says who the sages are. A cut-off council is one that was replaced during an outage, and kept attesting on
 * its side of the split. A sweep is one pass over all that this node holds. A host's window limits how many guests'
 * submissions are on their way at once.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 */
import { isOverFor } from "../../protocol/contest/index.ts";
import { keepsVouching } from "../../protocol/ledger/administration/authority.ts";
import { attestedTime, recentCouncils } from "../../protocol/ledger/attestation.ts";
import {
  type Attestation,
  ATTESTATIONS_MAX,
  decodeBody,
  encodeBody,
  type EntryOf,
  type Hash,
  type Instant,
  later,
  type NodeId,
  type SignedMessage,
  signingDigest,
  STORED,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { treeOf } from "../../protocol/model/batch-signature.ts";
import { isTimeSuspect } from "../clock/doubt.ts";
import type { Arrival } from "../batching/items.ts";
import { addToBatch } from "../batching/lists.ts";
import { forward, isBusy, notify, store } from "../effects.ts";
import { signRoot } from "../evaluation/signing.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import type { Attested } from "./state.ts";
import { isPracticeFull, validateSubmission } from "./admissible.ts";
import { believedCouncils, isBeingMerged } from "../log/merging.ts";
import { type CouncilProof, cutOffProof, cutOffTime, earliestProof, wasOnCutOffCouncil } from "./cut-off-council.ts";
import { logShowsRush, sweepWithin } from "./rush.ts";
import { completeUpload } from "./uploads.ts";
import { holdMsMax } from "./window.ts";
import { takesAttestedTime } from "../../protocol/ledger/facts/entries.ts";
import { submissionIn } from "../../protocol/result/reading.ts";
import { bookToStamp, stampArrival, vouchFor } from "../stamps/stamping.ts";
import { isBeingStamped } from "../stamps/state.ts";
import { measureOpenWait, queueWaitMs, retryDelayMs, sweepIntervalMs } from "./retries.ts";
import { park, unpark } from "./delivery.ts";

export const ATTESTED_TIMER = "attested";
const KIND = "attestation";

/** Bounds on what one node holds: in all, in bytes of source, and for each submitter. */
const HELD_MAX = 100_000;
const HELD_BYTES_MAX = 128 * 1024 * 1024;
const HELD_PER_SUBMITTER_MAX = 64;
/** A council member's attestation alone proves nothing, so it is offered only a few times after the receipt. */
const OFFERS_MAX = 4;
/** After how many expected waits an attestor steps in. The council comes last, or each member would send a copy. */
const FIRST_OFFER_WAITS = { sage: 3, council: 12 };
/** How long a submission is offered although the leader would refuse it now. */
const CARRIED_MS = 300_000;
/** A larger submission is probably late because the links are full, and a copy from each member would add to that. */
const SHOWN_BYTES_MAX = 256 * 1024;

/** Whether the log accepts this node's attestations. */
export function isAttestor({ ledger, chain }: Live, node: NodeId): boolean {
  if (keepsVouching(ledger, node)) return true;
  return ledger.administration.seats.isHolder(node) || chain.committed.councils.flat().includes(node);
}

/**
 * The organizer's machines whose word on a time counts. That does not depend on the log, which may
 * not have a new standby yet, or may be written by a leader that ignores a removal.
 */
export function stampers({ joining }: Machine, { ledger }: Live): readonly NodeId[] {
  return (joining.seats ?? ledger.administration.seats).holders();
}

/** Whether a sage has attested the submission. The log may not know that sage yet, but its stamp is sure to follow. */
export function isStampPromised(m: Machine, live: Live, id: Hash): boolean {
  const attestations = live.attested.get(id)?.attestations;
  return attestations !== undefined && stampers(m, live).some((node) => attestations.has(node));
}

/** A sage that has handed over must not promise a time any more, because no one would believe it. */
export function mayAttest(m: Machine, live: Live): boolean {
  const isReplaced = m.joining.seats?.departureOf(m.self)?.isReplaced === true;
  const hasHandedOver = m.joining.seats?.wasSage(m.self) === true && !isReplaced && !stampers(m, live).includes(m.self);
  if (hasHandedOver)
    // A submitter that has not heard of the hand-over would take a council member's word for a sage's.
    return (
      !live.ledger.administration.seats.isHolder(m.self) &&
      live.ledger.maps.members.has(m.self) &&
      live.chain.committed.councils.flat().includes(m.self)
    );
  return isAttestor(live, m.self) || stampers(m, live).includes(m.self);
}

/** Attests a valid submission that is not in the log. The attestation goes to `sender`, or else to the submitter. */
export function attest(m: Machine, live: Live, message: SignedMessage, sender?: NodeId): void {
  const id = submissionIdOf(message);
  if (!mayAttest(m, live) || live.ledger.submissions.has(id) || isTimeSuspect(m)) return;
  const held = live.attested.get(id);
  if (held?.submission == null && !hasRoom(live, message)) return;

  // A long submission may have sent a header ahead, which can give it an earlier time.
  const header = decodeBody("submission", message.body)?.header;
  const fact = header && submissionIn(header);
  const at = completeUpload(m, live, fact);
  if (fact !== undefined) stampArrival(m, live, fact, at);

  const arrival = { message, at, to: sender ?? message.signer };
  const earlier = held?.attestations.get(m.self);
  if (earlier !== undefined) return give(m, live, arrival, earlier);
  if (!isBusy(m)) return signAttestations(m, live, [arrival]);
  // A busy node would send it only at the end of its cycle anyway. Until then it counts against the bounds.
  merge(m, live, id, [message]);
  addToBatch(m, m.self, "attestation", arrival);
}

/** One signature covers all of them, and each can still be verified alone. */
export function signAttestations(m: Machine, live: Live, arrivals: readonly Arrival[]): void {
  const bodies = arrivals.map(({ message, at }) => encodeBody(KIND, { submission: submissionIdOf(message), at }));
  const tree = treeOf(bodies.map((body) => signingDigest(KIND, m.contest, body)));
  const signature = signRoot(m, tree);
  for (const [leaf, arrival] of arrivals.entries()) {
    const body = bodies[leaf] as Uint8Array;
    const earlier = live.attested.get(submissionIdOf(arrival.message))?.attestations.get(m.self);
    give(
      m,
      live,
      arrival,
      earlier ?? { kind: KIND, signer: m.self, body, signature: tree.signatureOf(leaf, signature) },
    );
  }
}

/** Stores the attestation with its submission, and then sends it. */
function give(m: Machine, live: Live, { message, to }: Arrival, attestation: SignedMessage): void {
  const id = submissionIdOf(message);
  const held = live.attested.get(id);
  if (held?.submission == null || !held.attestations.has(m.self)) hold(m, live, id, [attestation, message]);
  forward(m, to, attestation);
}

function hasRoom({ attested }: Live, { signer, body }: SignedMessage): boolean {
  return (
    attested.submissions < HELD_MAX / 2 &&
    attested.bytes + body.length <= HELD_BYTES_MAX &&
    attested.of(signer).size < HELD_PER_SUBMITTER_MAX
  );
}

/** Stores attestations of one submission, and perhaps the submission itself, and starts delivering them. */
export function hold(m: Machine, live: Live, id: Hash, messages: readonly SignedMessage[]): void {
  const held = merge(m, live, id, messages);
  const kept = [...held.attestations.values(), ...(held.submission === null ? [] : [held.submission])];
  store(m, { key: STORED.attested + id, value: encodeBody("submissions", { messages: kept }) });
  sweepWithin(m, live.attested, ATTESTED_TIMER, sweepIntervalMs(m, live));
}

/** Adds the messages to what this node holds in memory. Of each signer it keeps the earliest attestation. */
function merge(m: Machine, live: Live, id: Hash, messages: readonly SignedMessage[]): Attested {
  const { attested } = live;
  let held = attested.get(id);
  if (held === undefined) {
    if (attested.size >= HELD_MAX) dropSpare(m, attested);
    const retryAt = firstOfferAt(m, live, id);
    held = { submission: null, attestations: new Map(), since: m.now, retryAt, attempts: 0, offers: 0 };
  }
  for (const message of messages) {
    if (message.kind === "submission") {
      held.submission = message;
      continue;
    }
    const previous = held.attestations.get(message.signer);
    const isWorthKeeping =
      previous === undefined ? held.attestations.size < ATTESTATIONS_MAX : timeOf(message) < timeOf(previous);
    if (isWorthKeeping) {
      held.attestations.set(message.signer, message);
    }
  }
  attested.set(id, held);
  return held;
}

/** Makes room by dropping the oldest entry that has attestations but no submission. */
function dropSpare(m: Machine, attested: Live["attested"]): void {
  for (const [id, { submission }] of attested) if (submission === null) return drop(m, attested, id);
}

export function timeOf({ body }: SignedMessage): number {
  return decodeBody("attestation", body)?.at ?? Number.POSITIVE_INFINITY;
}

function drop(m: Machine, attested: Live["attested"], id: Hash): void {
  attested.delete(id);
  store(m, { key: STORED.attested + id, value: undefined });
}

export function restoreAttested(m: Machine, live: Live, key: string, value: Uint8Array): void {
  if (!key.startsWith(STORED.attested)) return;
  merge(m, live, key.slice(STORED.attested.length) as Hash, decodeBody("submissions", value)?.messages ?? []);
}

/** Keeps an attestation: at the submitter or its host, at another attestor, or at the leader, which then logs it. */
export function onAttestation(m: Machine, live: Live, { submission }: Attestation, message: SignedMessage): Validity {
  const { ledger, leading } = live;
  const { signer } = message;
  const councils = [...recentCouncils(ledger, m.now), ...believedCouncils(m, live)];
  const wasOnCouncil = councils.some(({ council }) => council.includes(signer));
  const isEntitled =
    isAttestor(live, signer) ||
    stampers(m, live).includes(signer) ||
    ledger.administration.seats.wasSage(signer) ||
    wasOnCouncil ||
    wasOnCutOffCouncil(m, live, signer);
  if (!isEntitled) return ignore("not-an-attestor");

  const item = m.outbox.get(submission);
  if (item === undefined && live.attested.get(submission)?.submission == null) {
    // Without the submission, only the leader and a sage have a use for it, and they do not store it.
    const isSage = ledger.administration.seats.isHolder(m.self);
    const hasUseForIt = leading !== null || (isSage && wasOnCutOffCouncil(m, live, signer));
    if (!hasUseForIt) return ignore("not-mine");
    merge(m, live, submission, [message]);
    adoptDroppedProof(m, live, submission);
    sweepWithin(m, live.attested, ATTESTED_TIMER, m.timing.retryMinMs);
    return ACCEPT;
  }

  // With a sage's answer, a submission that waits for its host's window is parked: it needs no retries until its turn.
  const previous = live.attested.get(submission)?.attestations.get(signer);
  if (item !== undefined && ledger.administration.seats.isHolder(signer)) {
    m.outbox.sage = { answeredAt: m.now, isSilent: false };
    if (m.outbox.window.waiting.has(submission)) park(item, m.now);
    else unpark(item);
  }
  if (previous !== undefined && timeOf(previous) <= timeOf(message)) return ACCEPT;

  // The user and the other attestors are told only of the attestation that completes the proof.
  const provenBefore = provenTime(m, live, submission);
  hold(m, live, submission, [message]);
  adoptDroppedProof(m, live, submission);
  const at = provenTime(m, live, submission);
  if (item === undefined || provenBefore !== undefined || at === undefined) return ACCEPT;
  // The submitter already knows a better time if the receipt is earlier.
  if (at < (ledger.submissions.get(submission)?.at ?? Infinity))
    notify(m, { type: "submission-attested", submission, at });

  // Sharing takes twenty messages, so it waits until the first offer is due.
  const held = live.attested.get(submission) as Attested;
  if (held.attempts > 0 || held.retryAt <= m.now) shareProof(m, live, held);
  return ACCEPT;
}

/** A sage turns the proof of a cut-off or a losing branch's council into its own, which the log can verify. */
function adoptDroppedProof(m: Machine, live: Live, id: Hash): void {
  const cutOffCouncilProof = live.ledger.administration.seats.isHolder(m.self) ? cutOffProof(m, live, id) : undefined;
  if (cutOffCouncilProof !== undefined) vouchForCouncil(m, live, id, cutOffCouncilProof, false);
  const losingBranchProof = earliestProof(m, live, id, believedCouncils(m, live));
  if (losingBranchProof !== undefined) vouchForCouncil(m, live, id, losingBranchProof, true);
}

function vouchForCouncil(m: Machine, live: Live, id: Hash, { at, council }: CouncilProof, isDropped: boolean): void {
  const { ledger } = live;
  const held = live.attested.get(id)?.submission;
  const header = held ? decodeBody("submission", held.body)?.header : undefined;
  const fact = ledger.facts.result.teamFacts.get(id) ?? (header && submissionIn(header));
  if (fact === undefined || bookToStamp(m, live) === undefined) return;
  vouchFor(m, live, fact, [{ at, council: council.council, isOpen: false, isDropped }]);
}

/** Whether a sage or a council is known to have taken the submission. */
export function hasStamp(m: Machine, live: Live, id: Hash): boolean {
  const { facts } = live.ledger;
  return facts.result.marks.has(id) || isBeingStamped(m.stamping, id) || provenTime(m, live, id) !== undefined;
}

/** Whether the log would take an attestation that gives this time to the submission. */
function takesTime({ ledger }: Live, id: Hash, at: number): boolean {
  return takesAttestedTime(ledger.facts, id, at);
}

/**
 * A sage's attestation is a proof on its own. A council's is complete only at the submitter, which may leave, so each
 * signer gets all of it.
 */
function shareProof(m: Machine, { ledger }: Live, { attestations }: Attested): void {
  const signers = [...attestations.keys()];
  if (signers.some((signer) => ledger.administration.seats.isHolder(signer))) return;
  for (const to of signers) {
    for (const message of attestations.values()) if (to !== m.self && to !== message.signer) forward(m, to, message);
  }
}

/** The time that the attestations at this node prove. */
export function provenTime(m: Pick<Machine, "now">, { attested, ledger }: Live, id: Hash): Instant | undefined {
  const held = attested.get(id);
  return held && (attestedTime(ledger, id, held.attestations.values(), m.now) as Instant | undefined);
}

/** Whether a full practice queue would keep the submission out, were it not for its attested time. */
export function overtakesPractice(m: Machine, live: Live, id: Hash, submitter: NodeId): boolean {
  const { timeline } = live.ledger.administration;
  if (!isPracticeFull(live) || !isOverFor(timeline, submitter, m.now)) return false;
  return !isOverFor(timeline, submitter, provenTime(m, live, id) ?? m.now);
}

/**
 * The entry that moves a submission from `loggedAt` to its attested time, if that is earlier. Even a millisecond
 * counts, because the submitter's next submission may have been attested in between.
 */
export function attestedEntry(live: Live, id: Hash, loggedAt: number, now: Instant): EntryOf<"attested"> | undefined {
  const at = provenTime({ now }, live, id);
  if (at === undefined || at >= loggedAt) return undefined;
  if (!takesTime(live, id, at)) return undefined;
  return { type: "attested", messages: [...(live.attested.get(id)?.attestations.values() ?? [])] };
}

/** Sends what is due to the leader, and forgets what the log has. `atOnce`: there is a new leader. */
export function deliverAttested(m: Machine, live: Live, atOnce = false): void {
  live.attested.timerAt = Number.POSITIVE_INFINITY;
  measureOpenWait(m, live, "attested");
  const sweepMs = sweepIntervalMs(m, live);
  let soonest = Number.POSITIVE_INFINITY;
  for (const [id, held] of live.attested) {
    // A receipt, a new logged time or a new leader can change when the next offer is due.
    const loggedAt = live.ledger.submissions.get(id)?.at;
    const hasLoggedTimeChanged = loggedAt !== held.loggedAt;
    // If the logged time changes before this node's first offer, another attestor has delivered the proof.
    const isRetimed = hasLoggedTimeChanged && loggedAt !== undefined && held.loggedAt !== undefined;
    if (isRetimed && held.attempts === 0) held.offers = OFFERS_MAX;
    held.loggedAt = loggedAt;
    if (atOnce) held.attempts = 0;
    if (atOnce || (hasLoggedTimeChanged && held.attempts === 0)) held.retryAt = firstOfferAt(m, live, id);

    const isDue = held.retryAt <= m.now && (loggedAt !== undefined || !isLeftToHost(m, live, id, held));
    // `isDone` decodes the submission, which is too costly for a whole backlog in each sweep.
    const isWorthChecking = isDue || hasLoggedTimeChanged || sweepMs === 0;
    if (isWorthChecking && isDone(m, live, id, held)) {
      drop(m, live.attested, id);
      continue;
    }

    // A submission from the losing branch of a fork enters the log with the merge of that branch.
    if (isBeingMerged(m, live)) held.retryAt = later(m.now, m.timing.retryMinMs);
    else if (isDue) offer(m, live, id, held);
    soonest = Math.min(soonest, sweepMs > 0 ? sweepMs : held.retryAt - m.now);
  }
  sweepWithin(m, live.attested, ATTESTED_TIMER, Math.max(1, soonest));
}

/**
 * When to make the first offer. It waits, because the submitter's own copy is most likely in the leader's queue, and
 * its receipt will make the attestations needless.
 */
function firstOfferAt(m: Machine, live: Live, id: Hash): Instant {
  const { submissions, administration } = live.ledger;
  const isSage = administration.seats.isHolder(m.self);
  if (submissions.has(id) && (isSage || provenTime(m, live, id) !== undefined)) return m.now;
  const waitMs = FIRST_OFFER_WAITS[isSage ? "sage" : "council"] * queueWaitMs(m);
  return later(m.now, Math.min(m.timing.retryMaxMs, waitMs));
}

/** A guest's submission is probably waiting for its host's window, which an attestor must not bypass. */
function isLeftToHost(m: Machine, live: Live, id: Hash, { submission, since }: Attested): boolean {
  if (m.outbox.window.waiting.has(id)) return true;
  if (submission === null || !live.ledger.maps.guests.has(submission.signer)) return false;
  return logShowsRush(m, live) && m.now - since < holdMsMax(m);
}

/**
 * Sends the attestations to the leader, with the submission unless it is logged. `attempts` counts every offer, for the
 * back-off. `offers` counts only those without a submission, of which there are few.
 */
function offer(m: Machine, live: Live, id: Hash, held: Attested): void {
  const isLogged = live.ledger.submissions.has(id);
  // Later attestations rarely add to a proof, and every node would have to verify them, so only a repetition has them.
  const until = (held.attempts === 0 ? provenTime(m, live, id) : undefined) ?? Number.POSITIVE_INFINITY;
  const proof = [...held.attestations.values()].filter((message) => timeOf(message) <= until);
  const messages = [...proof, ...(isLogged || held.submission === null ? [] : [held.submission])];
  if (live.leader !== null) for (const message of messages) forward(m, live.leader.leader, message);
  if (!isLogged && m.outbox.has(id) && provenTime(m, live, id) !== undefined) shareProof(m, live, held);
  // A submitter may reach the council and no sage. A council's time is believed only if a sage learns of it soon.
  if (!isLogged && held.attempts === 1) showToSages(m, live, held);
  offerToSages(m, live, id, held);

  held.attempts += 1;
  if (isLogged || held.submission === null) held.offers += 1;
  held.retryAt = later(m.now, retryDelayMs(m, held.attempts));
}

function showToSages(m: Machine, { ledger }: Live, { submission }: Attested): void {
  if (submission === null || submission.body.length > SHOWN_BYTES_MAX) return;
  for (const sage of ledger.administration.seats.holders()) if (sage !== m.self) forward(m, sage, submission);
}

/** The leader can do nothing with the proof of a council that was cut off for long, so the sages get it instead. */
function offerToSages(m: Machine, live: Live, id: Hash, { attestations }: Attested): void {
  if (cutOffTime(m, live, id) === undefined) return;
  const { seats } = live.ledger.administration;
  if (seats.isHolder(m.self)) return adoptDroppedProof(m, live, id);
  for (const sage of seats.holders()) for (const message of attestations.values()) forward(m, sage, message);
}

/** Whether there is nothing left to deliver: the log has the best time, or will never take the submission. */
function isDone(m: Machine, live: Live, id: Hash, held: Attested): boolean {
  const logged = live.ledger.submissions.get(id);
  if (logged === undefined) {
    const { submission } = held;
    if (submission === null) return !m.outbox.has(id) && live.ledger.administration.finalized !== null;
    const body = decodeBody("submission", submission.body);
    if (body === undefined) return true;
    const refusal = validateSubmission(m, live, body, submission.signer, { isStamped: hasStamp(m, live, id) });
    if (mayBeCarried(m, held)) return false;
    // A late admission may have been dropped in the same fork as the receipt, and is then logged again.
    if (refusal?.code === "not-in-roster") return live.ledger.administration.finalized !== null;
    const isRefusedForGood = refusal?.retryMs === null;
    return isRefusedForGood;
  }

  const cutOffAt = cutOffTime(m, live, id);
  if (cutOffAt !== undefined && takesTime(live, id, cutOffAt)) return false;
  // A proof is offered for as long as the log can take it, because the leader may be out of reach for any time.
  if (provenTime(m, live, id) !== undefined) return attestedEntry(live, id, logged.at, m.now) === undefined;
  const earliest = Math.min(...[...held.attestations.values()].map(timeOf));
  return earliest >= logged.at || held.offers >= OFFERS_MAX;
}

/**
 * Whether to keep offering a submission that would be refused now. After a fork, its stamp, its team's admission or its
 * team's start may still be on their way from the other branch.
 */
export function mayBeCarried({ now }: Machine, { since }: Attested): boolean {
  return now - since < CARRIED_MS;
}

/** The submissions that this node holds and that an honest leader would accept now. */
export function awaitingReceipt(m: Machine, live: Live): readonly Attested[] {
  return [...live.attested].flatMap(([id, held]) => {
    const { submission } = held;
    if (submission === null || live.ledger.submissions.has(id)) return [];
    const body = decodeBody("submission", submission.body);
    if (body === undefined) return [];
    const isPunctual = overtakesPractice(m, live, id, submission.signer);
    const refusal = validateSubmission(m, live, body, submission.signer, {
      isPunctual,
      isStamped: hasStamp(m, live, id),
    });
    return refusal === undefined ? [held] : [];
  });
}

/** Whether this node can prove that a logged submission was made earlier than the log says. */
export function holdsEarlierTime(m: Machine, live: Live): boolean {
  return [...live.attested.keys()].some(
    (id) => attestedEntry(live, id, live.ledger.submissions.get(id)?.at ?? 0, m.now) !== undefined,
  );
}
