/**
 * Joining a contest (protocol.md §2): the node registers until it is admitted, and then polls until it has the member
 * list. It stores what it learns. `routes.ts` handles the replies.
 *
 * The manifest lists the sages' seats. A transfer moves a seat to another machine, and a reclaim takes it back. The
 * member list is spelled `roster` in messages. A node whose owner signs in as a team registers with that team's proof,
 * and claims its mandate.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 *
 * An admission is a sage's signed acceptance of a registration. In the code, a transfer's message is called an
 * `authority`, and `seats.chain` lists all of them.
 */
import {
  admission,
  authorities,
  AUTHORITIES_BYTES_MAX,
  type Authority,
  authority,
  AUTHORITY_BYTES_MAX,
  codec,
  decodeMessage,
  DISPLAY_NAME_CHARACTERS_MAX,
  encodeMessage,
  EPOCH_SERIALS,
  type Manifest,
  manifest as manifestShape,
  MANIFEST_BYTES_MAX,
  MANIFEST_KIND,
  MEMBER_LIST_BYTES_MAX,
  memberListCertificate,
  type MemberListCertificate,
  type NodeId,
  openManifest,
  REGISTER_BYTES_MAX,
  REMOVAL_KIND,
  Seats,
  type SignedMessage,
  STORED,
} from "../../protocol/model/index.ts";
import { takesPart } from "../../protocol/ledger/clusters/history.ts";
import { backOff, forward, emit, notify, randomWait, send, setTimer, signed, store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { admissionToRenew, mayComeLate, showAdmission } from "./late-joiner.ts";
import { claimMandate, currentRole, teamProofOf } from "./mandate.ts";
import { newLive } from "./new-contest.ts";
import { onReclaimed, scheduleAdmissionResend, renewMemberList, showAgain } from "./reclaim.ts";
import { wantsOtherName } from "./renaming.ts";
import { encodeCertificate, openMemberList, parseMemberList } from "../../protocol/ledger/certificates/member-list.ts";
import { dropPlannedApprovals } from "../secrecy/lock-out.ts";
import { requestContest } from "./requests.ts";
import type { TeamProof } from "../../protocol/model/messages/mandates.ts";

export const JOIN_TIMER = "join";
const MANIFEST_KEY = STORED.manifest;
export const ADMISSION_KEY = STORED.admission;
/** The admission again, as the message that the sage signed. */
export const SIGNED_ADMISSION_KEY = STORED.signedAdmission;
const MEMBER_LIST_KEY = STORED.roster;
const WITHDRAWAL_KEY = STORED.withdrawal;
const AUTHORITIES_KEY = STORED.seats;
export const PROBLEM_KEYS_KEY = STORED.problemKeys;
const MEMBER_LIST_POLL_MS = 3000;
/** A sage that has answered nothing for this long, after `UNANSWERED_ATTEMPTS` requests, may be hanging. */
const SAGE_SILENCE_MS = 4 * MEMBER_LIST_POLL_MS;
const UNANSWERED_ATTEMPTS = 6;
/** After a reclaim, thousands of nodes may have to resend their admissions. They spread them over this time. */
const RESEND_SPREAD_MS = 3000;

/** Requests whatever is still missing: the admission, the member list, or a late joiner's log entry. */
export function continueJoining(m: Machine): void {
  const proof = teamProofOf(m);
  if (m.live !== null) {
    if (proof === null) return registerLate(m, m.live);
    claimMandate(m, m.live, proof);
    // The mandate can become free, or be lost, at any time.
    setTimer(m, JOIN_TIMER, Math.min(MEMBER_LIST_POLL_MS, m.timing.deadMs));
    return;
  }
  // The sages would take any further message for this node's return.
  if (m.stopping !== null) return;

  // Each attempt asks the next sage.
  const sages = sagesOf(m).filter((sage) => sage !== m.self);
  const sage = sages[m.joining.attempt % Math.max(1, sages.length)];
  m.joining.attempt += 1;
  if (sage !== undefined) askSage(m, sage, proof);
  askPeerIfNeeded(m, sages);

  // A node that is waiting for the start polls often, because it may have missed the member list's gossip.
  const waitMs = backOff(m, m.joining.attempt);
  const waitsForStart = m.admission !== null || (skipsRegistration(m) && m.manifest !== null);
  setTimer(m, JOIN_TIMER, waitsForStart ? Math.min(waitMs, MEMBER_LIST_POLL_MS) : waitMs);
}

/** Sends the sage this node's withdrawal or registration, if one is due, and asks for the member list. */
function askSage(m: Machine, sage: NodeId, proof: TeamProof | null): void {
  const { withdrawal } = m.joining;
  // A node registers if it lacks an admission for its team, or for itself under the name that it wants. Otherwise it
  // shows its admission to the sages that may have lost it, and registers with them to get their answer.
  if (withdrawal !== null) forward(m, sage, withdrawal);
  else if (proof !== null && m.admission?.team !== proof.team) sendRegistration(m, sage);
  else if (!skipsRegistration(m) && (m.admission === null || wantsOtherName(m))) sendRegistration(m, sage);
  else for (const otherSage of showAgain(m)) sendRegistration(m, otherSage);

  // A rejected node may still follow as an observer.
  const wantsMemberList =
    skipsRegistration(m) || proof !== null || m.admission !== null || m.joining.rejectedBy.size > 0;
  if (wantsMemberList) requestContest(m, sage);
}

/**
 * Asks an ordinary peer for the contest too. The sages that this node knows may be gone, and every sage that is left
 * may have missed the start.
 */
function askPeerIfNeeded(m: Machine, sages: readonly NodeId[]): void {
  const peers = [...m.peers].flatMap(([id, { connected }]) => (connected && !sages.includes(id) ? [id] : []));
  const peer = peers[m.joining.attempt % Math.max(1, peers.length)];
  if (peer === undefined) return;

  const isCutOff = !sages.some((sage) => m.peers.get(sage)?.connected === true);
  // A sage that hangs keeps its connections open.
  const isUnanswered =
    m.joining.attempt > UNANSWERED_ATTEMPTS &&
    sages.every((sage) => m.now - (m.peers.get(sage)?.heardAt ?? 0) > SAGE_SILENCE_MS);
  const asksPeers = isCutOff || isUnanswered || isSage(m, m.self);
  const hasTriedEverySage = m.joining.attempt > sages.length + 1;
  if (asksPeers && (m.manifest !== null || hasTriedEverySage)) requestContest(m, peer);
}

/** Registers after the start, and keeps trying until the log names this node. */
function registerLate(m: Machine, live: Live): void {
  if (skipsRegistration(m) || takesPart(live.ledger.maps, m.self)) return;

  // An admission only has to reach the log. If its sage was lost before that, another sage renews it.
  const isAdmitted = showAdmission(m, live);
  const expired = admissionToRenew(m, live);
  if (!isAdmitted && expired === undefined && !mayComeLate(live, m.now)) return;

  m.joining.attempt += 1;
  if (!isAdmitted) {
    const sages = sagesOf(m);
    const sage = sages[m.joining.attempt % Math.max(1, sages.length)];
    if (sage !== undefined && expired !== undefined) send(m, sage, "admissions", { messages: [expired] });
    if (sage !== undefined) sendRegistration(m, sage);
  }
  setTimer(m, JOIN_TIMER, Math.min(backOff(m, m.joining.attempt), MEMBER_LIST_POLL_MS));
}

/** Whether this node takes part, according to the member list, the log or a sage's admission. */
export function isRegistered(m: Machine): boolean {
  if (m.live !== null) return takesPart(m.live.ledger.maps, m.self);
  return m.admission !== null && m.joining.withdrawal === null;
}

/** Observers and sages follow the contest without registering, and so does a node that has withdrawn. */
function skipsRegistration(m: Machine): boolean {
  const role = currentRole(m);
  // A node that was admitted for a team must not register under its own name after it has signed out.
  return role === "observer" || role === "sage" || m.joining.withdrawal !== null || m.admission?.team !== undefined;
}

/** Leaves before the contest begins; false when this node is not registered or the member list is signed. */
export function withdraw(m: Machine): boolean {
  if (m.live !== null || m.admission === null || m.config.role === "sage") return false;
  const message = signed(m, REMOVAL_KIND, { node: m.self, at: m.now, reason: "withdrawn by its owner" });
  m.joining.withdrawal = message;
  m.joining.attempt = 0;
  store(m, { key: WITHDRAWAL_KEY, value: encodeMessage(message) });
  for (const sage of sagesOf(m)) if (sage !== m.self) forward(m, sage, message);
  continueJoining(m);
  return true;
}

/** The sages to ask. Before the manifest is known, they are those of the invite. */
export function sagesOf(m: Machine): readonly NodeId[] {
  const { seats } = m.joining;
  if (seats === null) return m.config.sages;
  // The invite may name a seat holder that this node has not learned of yet.
  return [...seats.holders(), ...m.config.sages.filter((sage) => !seats.wasSage(sage))];
}

/** Whether what a node signed as a sage counts. */
export function isSage(m: Machine, node: NodeId): boolean {
  return m.joining.seats?.wasSage(node) ?? m.config.sages.includes(node);
}

/** Whether the organizer has taken this machine's authority away. */
export function wasRemoved(m: Machine, sage: NodeId): boolean {
  return m.joining.seats?.wasRemoved(sage) === true;
}

/** Handles seat transfers, received or restored, and stores the valid ones. Returns whether any was new. */
export function learnAuthorities(m: Machine, messages: readonly SignedMessage[]): boolean {
  const { seats } = m.joining;
  if (seats === null) return false;
  const knownTransfers = seats.chain.length;
  let reclaim: Authority | undefined;
  for (const message of messages) {
    const transfer = codec.decode(authority, message.body, AUTHORITY_BYTES_MAX);
    const from = transfer && seats.holderOf(transfer.seat);
    if (transfer === undefined || from === undefined || !seats.apply(message, m.config.verifier, m.contest)) continue;

    // A reclaim begins a new epoch of serial numbers.
    const isReclaim = transfer.standby === undefined && transfer.serial % EPOCH_SERIALS === 0;
    if (isReclaim) reclaim = transfer;
    // After a takeover with the recovery key, the approvals of judges that this node had planned are dropped.
    if (transfer.recoveryKey !== undefined) dropPlannedApprovals(m);
    // The sage may be lost before it has told its new standby who is registered.
    if (transfer.standby === true && m.admission !== null && transfer.to !== m.self)
      m.joining.resendTo.add(transfer.to);
    if (transfer.to !== m.self)
      m.effects.push({ type: "remember-peer", peer: transfer.to, addresses: transfer.addresses });
    notify(m, {
      type: "authority-passed",
      seat: transfer.seat,
      from,
      to: transfer.to,
      ...(transfer.standby === undefined ? {} : { standby: transfer.standby }),
    });
  }

  if (seats.chain.length === knownTransfers) return false;
  if (reclaim !== undefined && onReclaimed(m, reclaim)) setTimer(m, JOIN_TIMER, randomWait(m, RESEND_SPREAD_MS));
  store(m, { key: AUTHORITIES_KEY, value: codec.encode(authorities, { messages: seats.chain }) });
  emit(m, { type: "seat-passed" });
  return true;
}

function sendRegistration(m: Machine, sage: NodeId): void {
  const { config } = m;
  const team = teamProofOf(m);
  if (team === null && skipsRegistration(m)) return;
  send(m, sage, "register", {
    ...(team === null ? {} : { team }),
    at: m.now,
    displayName: config.displayName.slice(0, DISPLAY_NAME_CHARACTERS_MAX),
    role: config.role === "juror" ? "juror" : "participant",
    capabilities: config.capabilities,
    region: config.region,
    addresses: config.addresses,
    token: config.token,
    ...(config.isUnofficial === true && { unofficial: true }),
    ...(config.division ? { division: config.division } : {}),
  });
}

/** Checks and stores the manifest. Returns whether it is known now. */
export function learnManifest(m: Machine, message: SignedMessage): boolean {
  if (m.manifest !== null) return true;
  const opened = openManifest(m.config.verifier, m.contest, message);
  if (opened === undefined) return false;
  adoptManifest(m, opened, message);
  store(m, { key: MANIFEST_KEY, value: codec.encode(signedManifest, message) });
  emit(m, { type: "manifest-known" });
  notify(m, { type: "contest-known", name: opened.name });
  return true;
}

function adoptManifest(m: Machine, manifest: Manifest, message: SignedMessage): void {
  m.manifest = manifest;
  m.manifestMessage = message;
  m.joining.seats = new Seats(manifest);
}

/** The stored form of the manifest's message. */
const signedManifest = codec.struct({
  kind: codec.literal(MANIFEST_KIND),
  signer: codec.nodeId,
  body: codec.bytes(MANIFEST_BYTES_MAX),
  signature: codec.bytes(64, 64),
}) as codec.Shape<SignedMessage>;

/** Returns whether the member list is known now. A `trusted` one comes from this node's own store or configuration. */
export function learnMemberList(m: Machine, certificate: MemberListCertificate, trusted: boolean): boolean {
  if (m.live !== null) {
    // After a reclaim, the same list can come with new signatures, which replace the old ones.
    if (!trusted && renewMemberList(m, certificate)) storeMemberList(m, certificate);
    return true;
  }
  if (m.manifest === null) return false;
  const opened = trusted
    ? parseMemberList(certificate.roster)
    : openMemberList(m.config.verifier, m.contest, m.manifest, m.joining.seats ?? new Seats(m.manifest), certificate);
  if (opened === undefined || opened.epoch !== 0) return false;

  m.rosterCertificate = certificate;
  m.live = newLive(m, m.manifest, certificate, opened);
  storeMemberList(m, certificate);
  emit(m, { type: "roster-known" });
  return true;
}

function storeMemberList(m: Machine, certificate: MemberListCertificate): void {
  store(m, { key: MEMBER_LIST_KEY, value: encodeCertificate(certificate) });
}

/** For a store that may have lost these records. */
export function storeContestAgain(m: Machine): void {
  if (m.manifestMessage !== null)
    store(m, { key: MANIFEST_KEY, value: codec.encode(signedManifest, m.manifestMessage) });
  if (m.rosterCertificate !== null) storeMemberList(m, m.rosterCertificate);
}

/** Restores what {@link learnManifest} and the others stored. */
export function restoreJoining(m: Machine, key: string, value: Uint8Array): void {
  switch (key) {
    case MANIFEST_KEY: {
      const message = codec.decode(signedManifest, value, MANIFEST_BYTES_MAX + 1024);
      const body = message && codec.decode(manifestShape, message.body, MANIFEST_BYTES_MAX);
      if (message !== undefined && body !== undefined) {
        adoptManifest(m, body, message);
      }
      return;
    }
    case WITHDRAWAL_KEY:
      m.joining.withdrawal = decodeMessage(value, REGISTER_BYTES_MAX) ?? null;
      return;
    case STORED.signedIn:
      m.joining.hasSignedIn = true;
      return;
    case AUTHORITIES_KEY:
      learnAuthorities(m, codec.decode(authorities, value, AUTHORITIES_BYTES_MAX)?.messages ?? []);
      scheduleAdmissionResend(m);
      return;
    case SIGNED_ADMISSION_KEY:
      m.joining.admission = decodeMessage(value, REGISTER_BYTES_MAX) ?? null;
      scheduleAdmissionResend(m);
      return;
    case ADMISSION_KEY:
      m.admission = codec.decode(admission, value, REGISTER_BYTES_MAX) ?? null;
      return;
    case MEMBER_LIST_KEY: {
      const certificate = codec.decode(memberListCertificate, value, MEMBER_LIST_BYTES_MAX);
      if (certificate !== undefined) learnMemberList(m, certificate, true);
      return;
    }
    case PROBLEM_KEYS_KEY:
      m.problemKeys = codec.decode(signedKeys, value, 64 * 1024) ?? null;
  }
}

/** The stored form of the message with the keys that decrypt the problems. */
export const signedKeys = codec.struct({
  kind: codec.literal("problem-keys"),
  signer: codec.nodeId,
  body: codec.bytes(32 * 1024),
  signature: codec.bytes(64, 64),
}) as codec.Shape<SignedMessage>;

/** The owner has signed in as a team, or out. */
export function setTeam(m: Machine, proof: TeamProof | null, agreement?: Machine["joining"]["teamAgreement"]): void {
  if (proof !== null && m.joining.hasSignedIn !== true) {
    m.joining.hasSignedIn = true;
    store(m, { key: STORED.signedIn, value: Uint8Array.of(1) });
  }
  m.joining.teamProof = proof;
  m.joining.teamAgreement = agreement;
  m.joining.attempt = 0;
  continueJoining(m);
}

/** A sage may come back with an older store, so it is shown this node's admission again. */
export function onDisconnectedBeforeStart(m: Machine, peer: NodeId): void {
  if (m.admission !== null && sagesOf(m).includes(peer)) m.joining.resendTo.add(peer);
}
