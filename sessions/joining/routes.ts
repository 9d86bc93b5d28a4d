/**
 * Handles the messages with which a node learns of its contest (protocol.md §2). Most come from a sage, an organizer's
 * machine: the manifest (the contest's signed rules), this node's admission or rejection, the member list (spelled
 * `roster`), the problems' keys, and the reveals, which are the sages' shares of each session's random number.
 *
 * A route first screens a message, before its signature is verified, and then handles it. One that is self-certifying
 * is authenticated by its content. `m` is this node's whole state, and `live` is the part that exists once the member
 * list is known.
 *
 * A screen returns undefined to let a message through. An admission is a sage's signed acceptance of a registration. A
 * seat is a sage's authority: `authorities` messages move it to another machine, and a reclaim takes it back.
 */
import {
  type Admission,
  admission,
  AUTHORITIES_KIND,
  codec,
  encodeMessage,
  MANIFEST_KIND,
  type MemberListCertificate,
  type MessageKind,
  type NodeId,
  REGISTER_BYTES_MAX,
  type Rejection,
  type SignedMessage,
  verifyMessage,
  welcome,
} from "../../protocol/model/index.ts";
import { watchRequest } from "../council/ignored.ts";
import { revealFits } from "../../protocol/ledger/clusters/beacon.ts";
import { notify, store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, ignore, reject, type Route, route, type Validity } from "../routing.ts";
import { announceRevisions, notifyKeys } from "./keys.ts";
import { onNameRejected, onOldAdmission, wantsOtherName } from "./renaming.ts";
import { isUnauthorizedStart } from "../../protocol/ledger/certificates/member-list.ts";
import { isClosed } from "../administration/windows.ts";
import { answerContestRequest, requestFromPeer } from "./requests.ts";
import {
  ADMISSION_KEY,
  SIGNED_ADMISSION_KEY,
  PROBLEM_KEYS_KEY,
  continueJoining,
  isRegistered,
  isSage,
  wasRemoved,
  learnAuthorities,
  learnManifest,
  learnMemberList,
  signedKeys,
} from "./joining.ts";

/** The maximum number of stored future reveals: a few sessions for all sages. */
const REVEALS_MAX = 256;

/** A sage's reply to a registration. It has the manifest and this node's admission. */
function onWelcome(m: Machine, body: codec.ShapeOf<typeof welcome>, signer: NodeId): Validity {
  if (!learnManifest(m, body.manifest)) return reject("wrong-manifest");
  if (!isSage(m, signer)) return reject("not-a-sage");
  m.joining.resendTo.delete(signer);
  for (const { peer, addresses } of body.peers) m.effects.push({ type: "remember-peer", peer, addresses });
  m.registered = Math.max(m.registered, body.registered);

  const admitted = admissionIn(m, body.admission);
  if (admitted === undefined) return reject("bad-admission");
  // Only a newer admission replaces the one that this node has.
  if (m.admission !== null && m.admission.at >= admitted.at) {
    onOldAdmission(m, admitted);
    return ACCEPT;
  }

  m.admission = admitted;
  m.joining.admission = body.admission;
  m.joining.attempt = 0;
  store(m, { key: ADMISSION_KEY, value: codec.encode(admission, admitted) });
  store(m, { key: SIGNED_ADMISSION_KEY, value: encodeMessage(body.admission) });
  notify(m, { type: "registered", by: signer, name: m.manifest?.name ?? "", registered: body.registered });
  continueJoining(m);
  return ACCEPT;
}

/** The admission in the message, if a sage has signed it for this node. */
function admissionIn(m: Machine, message: SignedMessage): Admission | undefined {
  if (message.kind !== "admission" || !isSage(m, message.signer)) return undefined;
  const value = codec.decode(admission, message.body, REGISTER_BYTES_MAX);
  if (value?.node !== m.self) return undefined;
  return verifyMessage(m.config.verifier, m.contest, message) ? value : undefined;
}

function onMemberList(m: Machine, body: MemberListCertificate, signer: NodeId): Validity {
  if (m.manifest === null) return ignore("no-manifest-yet");
  const { seats } = m.joining;
  // Machines that the organizer has removed cannot start the contest, unless a current sage passes their list on.
  if (seats?.isHolder(signer) === false && isUnauthorizedStart(m.manifest, seats, body)) return ignore("not-a-sage");
  return learnMemberList(m, body, false) ? ACCEPT : reject("bad-roster");
}

/**
 * Whether a rejection can apply to this node. A registered one can still be banned until the member list is signed, or
 * be refused a new name.
 */
function mayBeRejected(m: Machine, code: Rejection): boolean {
  return !isRegistered(m) || (code === "banned" && m.live === null) || wantsOtherName(m);
}

function forgetAdmission(m: Machine): void {
  if (m.admission === null) return;
  m.admission = null;
  m.joining.admission = null;
  for (const key of [ADMISSION_KEY, SIGNED_ADMISSION_KEY]) store(m, { key, value: undefined });
}

/** A problem that was replaced before the start can be opened only with its first key. */
function onKeysKnown(m: Machine, live: Live): void {
  announceRevisions(m, live);
}

export const JOINING_ROUTES = {
  welcome: route("welcome", { handle: onWelcome }),
  rejected: route("rejected", {
    screen: (m, body) => (body.node === m.self && mayBeRejected(m, body.code) ? undefined : ignore("not-for-me")),
    handle(m, body, signer) {
      if (!isSage(m, signer)) return reject("not-a-sage");
      // A node stops when it is refused or banned, so a removed sage must not be able to say that.
      if (wasRemoved(m, signer)) return ignore("not-a-sage");
      m.joining.resendTo.delete(signer);
      if (onNameRejected(m, body.code, body.reason)) return ACCEPT;
      if (body.code === "banned") forgetAdmission(m);
      m.joining.rejectedBy.add(signer);
      const { code, reason, maySignIn } = body;
      if (maySignIn === true) m.joining.awaitsLogin = true;
      notify(m, { type: "registration-rejected", by: signer, code, reason, ...(maySignIn && { maySignIn }) });
      return ACCEPT;
    },
  }),
  [AUTHORITIES_KIND]: route(AUTHORITIES_KIND, {
    selfCertifying: true,
    handle(m, body) {
      if (m.manifest === null) return ignore("no-manifest-yet");
      if (!learnAuthorities(m, body.messages)) return ignore("known");
      // Another sage may answer if the last one did not.
      if (m.live === null && m.admission === null) continueJoining(m);
      return ACCEPT;
    },
  }),
  roster: route("roster", {
    // A node that has the member list needs another copy only after a reclaim, which may have signed it again.
    screen: (m) => (m.live === null || m.joining.seats?.lastReclaimed != null ? undefined : ignore("known")),
    handle: onMemberList,
  }),
  "contest-request": route("contest-request", {
    handle(m, { nonce }, _signer, from) {
      answerContestRequest(m, from, nonce);
      return ACCEPT;
    },
  }),
  "contest-status": route("contest-status", {
    handle(m, { hasMemberList }, signer, from) {
      if (!isSage(m, signer)) return ignore("not-a-sage");
      // It has no date, so another node could repeat it to make a lost sage look alive.
      if (from !== signer) return ignore("not-for-me");
      if (hasMemberList && m.live === null) requestFromPeer(m);
      return ACCEPT;
    },
  }),
  [MANIFEST_KIND]: route(MANIFEST_KIND, {
    // The organizer signs it without a contest id, because its hash is that id.
    selfCertifying: true,
    screen: (m) => (m.manifest === null ? undefined : ignore("known")),
    handle: (m, _body, _signer, _from, message) => (learnManifest(m, message) ? ACCEPT : reject("wrong-manifest")),
  }),
  "problem-keys": route("problem-keys", {
    screen: (m) => (m.problemKeys === null ? undefined : ignore("known")),
    handle(m, body, signer, _from, message) {
      if (m.manifest === null) return ignore("no-manifest-yet");
      if (!isSage(m, signer)) return reject("not-a-sage");
      // With individual windows (`windowMs`), a team may have the keys only once its own time has begun.
      // Leaked keys are neither used nor passed on. A new sage may have its own before the log names it.
      const isWithheld = m.manifest.windowMs !== undefined && (m.live === null || isClosed(m));
      if (isWithheld && signer !== m.self) return ignore("not-entitled");
      m.problemKeys = message;
      store(m, { key: PROBLEM_KEYS_KEY, value: codec.encode(signedKeys, message) });
      notifyKeys(m, body);
      if (m.live !== null) onKeysKnown(m, m.live);
      return ACCEPT;
    },
  }),
  reveal: route("reveal", {
    screen: (m, body) => (m.live?.reveals.has(`${body.session}/${body.sage}`) ? ignore("known") : undefined),
    handle(m, body, signer, _from, message) {
      // The manifest has the tip of each sage's hash chain, and a reveal is the link for one session.
      const tip = m.manifest?.beacon.find((commitment) => commitment.sage === body.sage)?.tip;
      if (m.live === null) return ignore("no-roster-yet");
      if (tip === undefined || !isSage(m, signer)) return reject("not-a-sage");

      // Only the reveals of the next two sessions are kept.
      const current = m.live.sessions[0]?.session ?? -1;
      if (body.session <= current || body.session > current + 2) return ignore("not-now");
      if (!revealFits(tip, body.session, body.preimage)) return reject("bad-reveal");
      if (m.live.reveals.size >= REVEALS_MAX) m.live.reveals.clear();
      m.live.reveals.set(`${body.session}/${body.sage}`, body);
      // A council member checks that the leader logs the reveal.
      watchRequest(m, m.live, message);
      return ACCEPT;
    },
  }),
} satisfies Partial<Record<MessageKind, Route>>;
