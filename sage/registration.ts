/** Registration: a signed request in, an admission or a rejection with a reason out; idempotent (protocol.md §2). */
import {
  ADDRESSES_MAX,
  type Admission,
  admission,
  ADMISSION_KIND,
  ADMISSIONS_GOSSIPED_MAX,
  AUTHORITIES_KIND,
  codec,
  encodeMessage,
  type Hash,
  hashOf,
  lookAlikeKeys,
  MEMBERS_MAX,
  type NodeId,
  type Register,
  REGISTER_BYTES_MAX,
  type Rejection,
  type Removal,
  removal,
  REMOVAL_KIND,
  rule,
  type SignedMessage,
  STORED,
} from "../protocol/model/index.ts";
import { needsConfirmedAddress } from "../protocol/model/account.ts";
import { mayContinue } from "../protocol/model/judge-profile.ts";
import { isValidTeamProof, type TeamProof } from "../protocol/model/messages/mandates.ts";
import type { Missing } from "../protocol/model/messages/contest-request.ts";
import { divisionFault, withChosenDivision } from "./divisions.ts";
import { takeListCopy } from "./list-allowance.ts";
import { expiryOf } from "./expiring-token.ts";
import {
  type Admitted,
  everybodyOf,
  forward,
  isAuthentic,
  isSage,
  jitter,
  type Origin,
  othersOf,
  presentOf,
  type Sage,
  send,
  signed,
  store,
} from "./state.ts";
import { statementKeyOf } from "../protocol/model/secrecy.ts";
import { withholdsStatements } from "../protocol/model/messages/manifest.ts";
import { secondText } from "../protocol/model/time.ts";

export const ADMISSION_KEY_PREFIX = STORED.sageAdmission;
export const REMOVAL_KEY_PREFIX = STORED.sageRemoval;
/** A clock further off would make receipts and sessions meaningless. */
const CLOCK_SKEW_MS_MAX = 60_000;
/** Enough for a first few neighbours, who name more. */
const PEERS_IN_WELCOME = 8;

/**
 * The log draws only nodes that were admitted with the manifest's profile. In a contest that an earlier release
 * started, a node that runs the same version as this sage is therefore admitted with that profile.
 */
function withContestProfile(s: Sage, request: Register): Register {
  const { judge } = s.config;
  const { judgeProfile } = s.manifest;
  if (judge?.hash !== request.capabilities.judgeProfile || !mayContinue(s.manifest, judge)) return request;
  return { ...request, capabilities: { ...request.capabilities, judgeProfile } };
}

export function onRegister(s: Sage, sent: Register, node: NodeId): void {
  const known = s.admitted.get(node);
  const request = withChosenDivision(s.divisionChoices, withContestProfile(s, sent), known?.admission);
  s.heardAt.set(node, s.now);
  if (!isSage(s)) {
    // Another node holds this seat now. The newcomer is told which, and asks there.
    forward(s, node, s.config.manifest);
    sendAuthorities(s, node);
    return;
  }
  if (request.addresses.length > 0) s.addresses.set(node, request.addresses.slice(0, ADDRESSES_MAX));
  if (request.team !== undefined) return registerForTeam(s, request, request.team, node);
  if (known !== undefined && !s.removed.has(node) && isSettled(s, known, request)) {
    greet(s, node, known);
    return;
  }
  const refusal = refusalOf(s, request, node);
  if (refusal !== undefined) {
    send(s, node, "rejected", { node, ...refusal });
    s.effects.push({ type: "notify", notice: { type: "rejected", node, ...refusal } });
    return;
  }
  const { displayName, role, capabilities, region, unofficial } = request;
  admit(s, {
    node,
    at: admissionTime(s, known),
    displayName,
    role,
    capabilities,
    region,
    ...(unofficial && { unofficial }),
  });
}

/**
 * A lost laptop admitted this node, which reaches the successor only now, perhaps after the end. It registered in time,
 * so the new admission has the earliest date that the log accepts and that replaces the old one.
 */
export const admissionTime = rule((s: Sage, known: Admitted | undefined): number => {
  if (known === undefined || s.roster === null) return s.now;
  return Math.min(s.now, Math.max(s.roster.startsAt, known.admission.at + 1));
});

function admit(s: Sage, value: Admission): void {
  const message = signed(s, ADMISSION_KIND, value);
  merge(s, message, "own");
  for (const sage of othersOf(s)) send(s, sage, "admissions", { messages: [message] });
  const admitted = s.admitted.get(value.node);
  if (admitted !== undefined) greet(s, value.node, admitted);
}

/**
 * The first node of a team gets its mandate on the member list, whatever the registration policy. Other nodes, and
 * those that come after registration has closed, get no answer: they follow the contest and claim the mandate in the
 * log.
 */
export const registerForTeam = rule(
  (s: Sage, { capabilities, region }: Register, proof: TeamProof, node: NodeId): void => {
    const { team } = proof;
    const known = s.admitted.get(node);
    if (known?.admission.team === team) return greet(s, node, known);
    const enrolled = s.admitted.get(team)?.admission;
    if (enrolled?.role !== "guest" || enrolled.region !== ENROLLED || s.removed.has(team) || s.removed.has(node))
      return;
    // A reset before the start gives the team a new key, and its node signs in again.
    const isFree = known === undefined || (known.admission.team !== undefined && s.removed.has(known.admission.team));
    if (!isFree || s.teamNodes.has(team) || s.seats.wasSage(node)) return;
    if (s.closed || s.admitted.size >= MEMBERS_MAX || s.space.isFull) return;
    if (!isValidTeamProof(s.config.verifier, s.contest, node, proof)) return;
    admit(s, { node, at: s.now, displayName: enrolled.displayName, role: "participant", capabilities, region, team });
  },
);

function isUnchanged(known: Admission, request: Register): boolean {
  return (
    known.displayName === request.displayName &&
    known.role === request.role &&
    known.unofficial === request.unofficial &&
    known.region === request.region &&
    known.capabilities.slots === request.capabilities.slots &&
    known.capabilities.judgeProfile === request.capabilities.judgeProfile &&
    known.capabilities.languages.join() === request.capabilities.languages.join()
  );
}

/** True if the request needs no new admission. */
function isSettled(s: Sage, { admission: known, message }: Admitted, request: Register): boolean {
  // Only an organizer can rename a team of the roster.
  if (known.role === "guest" && known.region === ENROLLED) return true;
  if (!s.closed) return isUnchanged(known, request) && divisionFault(s.divisionChoices, request) === undefined;
  const { roster: memberList } = s;
  const isKnown = ({ id }: { readonly id: NodeId }): boolean => id === known.node;
  if (memberList === null || memberList.members.some(isKnown) || memberList.guests?.some(isKnown) === true) return true;
  // A late joiner's admission, which the log accepts only from the holder of a seat.
  return known.at >= memberList.startsAt && s.seats.heldBy(message.signer).length > 0;
}

export interface Refused {
  readonly code: Rejection;
  readonly reason: string;
}

export function refuse(code: Rejection, reason: string): Refused {
  return { code, reason };
}

export const refusalOf = rule((s: Sage, request: Register, node: NodeId): Refused | undefined => {
  const { registration } = s.manifest;
  const removal = s.removed.get(node);
  if (removal !== undefined) return refuse("banned", removedReason(s, removal));
  // A guest has no command line.
  const isGuest = request.role === "guest";
  const closed = closedRefusal(s, isGuest);
  if (closed !== undefined) return closed;
  if (Math.abs(request.at - s.now) > CLOCK_SKEW_MS_MAX) {
    return refuse(
      "clock",
      `your clock is ${Math.round(Math.abs(request.at - s.now) / 1000)} s off; set it and try again`,
    );
  }
  if (registration.policy === "token") {
    const fault = validateToken(s, request.token, registration.tokenHash);
    if (fault !== undefined) return fault;
  }
  if (needsConfirmedAddress(registration)) {
    const next = isGuest ? "" : ", then join with --role observer and run `dikast login`";
    return refuse("not-allowed", `this contest needs a confirmed email address; register on its page${next}`);
  }
  if (registration.policy === "allow-list" && !registration.allowed.includes(node)) {
    return refuse("not-allowed", `this node is not on this contest's allow list; give the organizer its id: ${node}`);
  }
  const wrongDivision = divisionFault(s.divisionChoices, request);
  if (wrongDivision !== undefined) return refuse("not-allowed", wrongDivision);
  return placeRefusal(s, request.displayName, node, isGuest);
});

/** Why a guest whose address the organizer's machine has confirmed cannot be enrolled. */
export function newcomerRefusal(s: Sage, displayName: string, node: NodeId): Refused | undefined {
  return closedRefusal(s, true) ?? placeRefusal(s, displayName, node, true);
}

function closedRefusal(s: Sage, isGuest: boolean): Refused | undefined {
  const { registration } = s.manifest;
  if (registration.opensAt !== null && s.now < registration.opensAt) {
    return refuse("not-open-yet", `registration opens at ${secondText(registration.opensAt)}`);
  }
  const isPast = registration.closesAt !== null && s.now >= registration.closesAt;
  if (isPast || (s.closed && !registration.late)) {
    const at = isPast ? ` since ${secondText(registration.closesAt ?? 0)}` : "";
    return refuse(
      "closed",
      `registration is closed${at}${isGuest ? "" : "; you can still watch with --role observer"}`,
    );
  }
  if (s.closed && (s.roster === null || s.now < s.roster.startsAt))
    return refuse(
      "not-open-yet",
      isGuest
        ? "registration is closed until the contest starts; try again then"
        : "registration is closed until the contest starts; this node will then register automatically as a late joiner",
    );
  return undefined;
}

function placeRefusal(s: Sage, displayName: string, node: NodeId, isGuest: boolean): Refused | undefined {
  const conflict = nameConflict(s, displayName, node);
  if (conflict !== undefined)
    return refuse("name-taken", `${conflict}; choose another one${isGuest ? "" : " with --name"}`);
  if (s.admitted.size >= MEMBERS_MAX || s.space.isFull) return refuse("full", "the contest is full");
  return undefined;
}

export const nameConflict = rule((s: Sage, name: string, node: NodeId): string | undefined => {
  const keys = lookAlikeKeys(name);
  for (const key of keys) {
    const holder = s.names.get(key);
    if (holder === undefined || holder === node) continue;
    if (key === keys[0]) return `the name ${name} is taken`;
    return `the name ${name} looks too much like ${s.admitted.get(holder)?.admission.displayName}, which is taken`;
  }
  return undefined;
});

/** Guests have no region, so that field marks the admissions that an organizer asked for. */
export const ENROLLED = "roster";
const NO_CAPABILITIES = { languages: [], judgeProfile: "0".repeat(64) as Hash, slots: 0 };

/** The organizer has checked the names. A removed team stays removed. */
export function enroll(s: Sage, teams: readonly { readonly id: NodeId; readonly displayName: string }[]): void {
  const messages: SignedMessage[] = [];
  for (const { id: node, displayName } of teams) {
    const known = s.admitted.get(node)?.admission;
    if (s.removed.has(node) || known?.displayName === displayName) continue;
    const guest = { role: "guest", capabilities: NO_CAPABILITIES, region: ENROLLED } as const;
    const { role, capabilities, region } = known === undefined || known.role === "guest" ? guest : known;
    const at = Math.max(s.now, (known?.at ?? 0) + 1);
    const message = signed(s, ADMISSION_KIND, { node, at, displayName, role, capabilities, region });
    merge(s, message, "own");
    messages.push(message);
  }
  for (const sage of othersOf(s)) sendInParts(s, sage, messages);
}

/** The plain token, or one that expires (made from it). */
function validateToken(s: Sage, token: string | null, wanted: string | null): Refused | undefined {
  if (token !== null && hashOf(new TextEncoder().encode(token)) === wanted) return undefined;
  const untilMs = s.config.token == null ? undefined : expiryOf(s.config.token, token);
  if (untilMs === undefined)
    return refuse(
      "wrong-token",
      "the invite's token is not valid for this contest; ask the organizer for a new invite",
    );
  if (s.now < untilMs) return undefined;
  return refuse("expired", `the invite expired at ${secondText(untilMs)}; ask the organizer for a new one`);
}

/** The reason for banning the key of a login. After a reset its owner still takes part, with a new key. */
export const LOGIN_DROPPED = "the organizers have reset or removed this login";

function removedReason(
  s: Sage,
  { removal, message }: { readonly removal: Removal; readonly message: SignedMessage },
): string {
  if (message.signer === removal.node)
    return "this node has withdrawn; to take part again, join with another data directory (--data-dir)";
  if (removal.reason === LOGIN_DROPPED) return `${LOGIN_DROPPED}; ask them if you should take part`;
  const isGuest = s.admitted.get(removal.node)?.admission.role === "guest";
  return `${isGuest ? "you were" : "this node was"} removed from the contest${removal.reason === "" ? "" : `: ${removal.reason}`}`;
}

/** Sends the admission with everything that a new node needs. */
function greet(s: Sage, node: NodeId, { message }: Admitted): void {
  const peers = [...s.addresses].filter(([peer]) => peer !== node);
  const first = Math.floor(jitter(s, peers.length));
  const some = [...peers.slice(first), ...peers.slice(0, first)].slice(0, PEERS_IN_WELCOME);
  // A node that knows only the manifest rejects messages from a sage whose seat was transferred: send the transfers
  // first.
  if (s.seats.chain.length > 0) {
    forward(s, node, s.config.manifest);
    sendAuthorities(s, node);
  }
  send(s, node, "welcome", {
    admission: message,
    manifest: s.config.manifest,
    peers: some.map(([peer, addresses]) => ({ peer, addresses })),
    registered: presentOf(s),
  });
  // A guest has no use for the member list, which grows with the contest.
  if (s.certificate !== null && !s.guests.has(node))
    answerContest(s, node, { manifest: false, authorities: false, memberList: true });
}

/** Sends the contest's state so far to a node that missed it. */
export function answerContest(s: Sage, node: NodeId, missing: Missing): void {
  const { certificate } = s;
  notifyRemoved(s, node);
  if (missing.manifest) forward(s, node, s.config.manifest);
  if (missing.authorities) sendAuthorities(s, node);
  if (missing.memberList) {
    const hasMemberList = certificate !== null;
    // Another sage must learn of the list before it proposes its own.
    if (hasMemberList && (s.seats.wasSage(node) || takeListCopy(s, node, certificate.roster.length)))
      send(s, node, "roster", certificate);
    else if (!missing.manifest) send(s, node, "contest-status", { hasMemberList });
  }
  if (s.keysReleased && !withholdsStatements(s.manifest)) forward(s, node, keysMessage(s));
}

export function sendAuthorities(s: Sage, node: NodeId): void {
  const messages = s.seats.chain;
  if (messages.length > 0) send(s, node, AUTHORITIES_KIND, { messages });
}

export function keysMessage(s: Sage): SignedMessage {
  // The root key of a problem with secrets never leaves the sages.
  const keys = s.config.problemKeys.map(({ problem, key }) => {
    const entry = s.manifest.problems.find(({ id }) => id === problem);
    return { problem, key: statementKeyOf(key, entry ?? {}) };
  });
  return signed(s, "problem-keys", { keys });
}

/** Puts a signed admission or removal into the set; the order in which they come does not matter. */
export function merge(s: Sage, message: SignedMessage, origin: Origin = "network"): boolean {
  if (message.kind === ADMISSION_KIND) return mergeAdmission(s, message, origin);
  if (message.kind === REMOVAL_KIND) return mergeRemoval(s, message, origin);
  return false;
}

/** After a reclaim, nodes present the admissions that the former holder signed, because there may be no other copy. */
export function showOwn(s: Sage, messages: readonly SignedMessage[], signer: NodeId): void {
  const [message] = messages;
  if (message?.kind !== ADMISSION_KIND || messages.length > 1) return;
  if (codec.decode(admission, message.body, REGISTER_BYTES_MAX)?.node === signer) merge(s, message);
}

function mergeAdmission(s: Sage, message: SignedMessage, origin: Origin): boolean {
  const value = codec.decode(admission, message.body, REGISTER_BYTES_MAX);
  if (value === undefined || !s.seats.wasSage(message.signer)) return false;
  const known = s.admitted.get(value.node);
  if (known !== undefined && !isNewer(value, message, known)) return false;
  if (!isAuthentic(s, message, origin)) return false;
  if (known !== undefined) freeName(s, known.admission);
  s.admitted.set(value.node, { admission: value, message });
  if (value.role === "guest") s.guests.add(value.node);
  else s.guests.delete(value.node);
  if (value.team !== undefined && !s.teamNodes.has(value.team)) s.teamNodes.set(value.team, value.node);
  for (const key of value.team === undefined ? lookAlikeKeys(value.displayName) : [])
    if (!s.names.has(key) && !s.removed.has(value.node)) s.names.set(key, value.node);
  store(s, { key: ADMISSION_KEY_PREFIX + value.node, value: encodeMessage(message) });
  if (known === undefined) {
    s.space.add(value);
    const { node, displayName } = value;
    s.effects.push({ type: "notify", notice: { type: "admitted", node, displayName, registered: everybodyOf(s) } });
  }
  return true;
}

function freeName(s: Sage, { displayName, node }: Admission): void {
  for (const key of lookAlikeKeys(displayName)) if (s.names.get(key) === node) s.names.delete(key);
}

/** The later one wins, and then the smaller hash, so that all sages agree. */
function isNewer(value: Admission, message: SignedMessage, known: Admitted): boolean {
  if (value.at !== known.admission.at) return value.at > known.admission.at;
  return hashOf(message.body) < hashOf(known.message.body);
}

function mergeRemoval(s: Sage, message: SignedMessage, origin: Origin): boolean {
  const value = codec.decode(removal, message.body, REGISTER_BYTES_MAX);
  if (value === undefined || s.removed.has(value.node)) return false;
  if (!s.seats.wasSage(message.signer) && message.signer !== value.node) return false;
  if (!isAuthentic(s, message, origin)) return false;
  s.removed.set(value.node, { removal: value, message });
  const known = s.admitted.get(value.node);
  if (known !== undefined) freeName(s, known.admission);
  store(s, { key: REMOVAL_KEY_PREFIX + value.node, value: encodeMessage(message) });
  s.effects.push({ type: "notify", notice: { type: "removed", node: value.node, reason: value.reason } });
  return true;
}

/** A sage's ban. A node's withdrawal is the same kind of message, signed by that node. */
export function ban(s: Sage, node: NodeId, reason: string): boolean {
  if (!s.admitted.has(node)) return false;
  const value: Removal = { node, at: s.now, reason: reason.slice(0, 200) };
  const message = signed(s, REMOVAL_KIND, value);
  mergeRemoval(s, message, "own");
  for (const sage of othersOf(s)) send(s, sage, "admissions", { messages: [message] });
  notifyRemoved(s, node);
  return true;
}

/** Otherwise the removed node would keep waiting for the start. */
function notifyRemoved(s: Sage, node: NodeId): void {
  const known = s.removed.get(node);
  if (known === undefined || known.message.signer === node || !isSage(s)) return;
  send(s, node, "rejected", { node, ...refuse("banned", removedReason(s, known)) });
}

/** Sends all admissions to another sage, in messages of bounded size. */
export function sendAdmissions(s: Sage, to: NodeId): void {
  sendInParts(
    s,
    to,
    [...s.admitted.values(), ...s.removed.values()].map((entry) => entry.message),
  );
}

export function sendInParts(s: Sage, to: NodeId, all: readonly SignedMessage[]): void {
  for (let from = 0; from < all.length; from += ADMISSIONS_GOSSIPED_MAX) {
    send(s, to, "admissions", { messages: all.slice(from, from + ADMISSIONS_GOSSIPED_MAX) });
  }
}
