/**
 * Registration (protocol.md §2). A node sends a signed request, and gets an admission or a rejection with its reason.
 * The sages exchange their admissions and removals, so that any of them can propose the member list. Repeating a
 * message changes nothing.
 *
 * `s` is the sage's state. An enrolled team is one that the organizer has listed on the roster, and that is admitted as
 * a guest without asking. The field `s.roster` is something else: the signed member list.
 */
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
  type Removal,
  removal,
  REMOVAL_KIND,
  type SignedMessage,
  STORED,
} from "../protocol/model/index.ts";
import { needsConfirmedAddress } from "../protocol/model/account.ts";
import { mayContinue } from "../protocol/model/judge-profile.ts";
import { isValidTeamProof, type TeamProof } from "../protocol/model/messages/mandates.ts";
import type { Missing } from "../protocol/model/messages/contest-request.ts";
import { divisionFault, withChosenDivision } from "./divisions.ts";
import { takeListCopy } from "./list-allowance.ts";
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
import { refusalOf, refuse, type Refused, removedReason } from "./refusals.ts";
import { reservationRefusal, withMemberName } from "./reserved-names.ts";

export { LOGIN_DROPPED, nameConflict, newcomerRefusal, refusalOf, refuse, type Refused } from "./refusals.ts";

export const ADMISSION_KEY_PREFIX = STORED.sageAdmission;
export const REMOVAL_KEY_PREFIX = STORED.sageRemoval;
/** A newcomer needs only a few addresses, because those peers name more. */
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

export function onRegister(s: Sage, original: Register, node: NodeId): void {
  const previous = s.admitted.get(node);
  const named = withMemberName(s, withContestProfile(s, original), node);
  const request = withChosenDivision(s.divisionChoices, named, previous?.admission);
  s.heardAt.set(node, s.now);
  if (!isSage(s)) {
    // Another node holds this seat now. The newcomer is told which, and asks there.
    forward(s, node, s.config.manifest);
    sendAuthorities(s, node);
    return;
  }

  if (request.addresses.length > 0) s.addresses.set(node, request.addresses.slice(0, ADDRESSES_MAX));
  if (request.team !== undefined) return registerForTeam(s, request, request.team, node);
  // A node that repeats its request gets the same admission again.
  if (previous !== undefined && !s.removed.has(node) && isSettled(s, previous, request)) {
    greet(s, node, previous);
    return;
  }

  const refusal = refusalOf(s, request, node) ?? reservationRefusal(s, request.displayName, node);
  if (refusal !== undefined) {
    send(s, node, "rejected", { node, ...refusal, ...(mayHaveLogin(s, request, refusal) && { maySignIn: true }) });
    s.effects.push({ type: "notify", notice: { type: "rejected", node, ...refusal } });
    return;
  }

  const { displayName, role, capabilities, region, unofficial } = request;
  admit(s, {
    node,
    at: admissionTime(s, previous),
    displayName,
    role,
    capabilities,
    region,
    ...(unofficial && { unofficial }),
  });
}

/** Whether the owner of a refused node may be a team of the roster, which needs no registration of its own. */
function mayHaveLogin(s: Sage, { role, displayName }: Register, { code }: Refused): boolean {
  if (role !== "participant") return false;
  const hasLogin = (node: NodeId | undefined): boolean => {
    const admitted = node && s.admitted.get(node);
    return admitted !== undefined && isEnrolled(admitted.admission);
  };
  if (code === "name-taken") return lookAlikeKeys(displayName).some((key) => hasLogin(s.names.get(key)));
  if (code !== "closed" && code !== "not-allowed" && code !== "wrong-token") return false;
  return needsConfirmedAddress(s.manifest.registration) || [...s.guests].some(hasLogin);
}

/**
 * The date of a new admission. Suppose that a laptop admitted Ann and was then lost, and that she reaches its successor
 * only after the end. She registered in time, so her new admission gets the earliest date that the log accepts and that
 * replaces the previous one.
 */
export function admissionTime(s: Sage, previous: Admitted | undefined): number {
  if (previous === undefined || s.roster === null) return s.now;
  return Math.min(s.now, Math.max(s.roster.startsAt, previous.admission.at + 1));
}

function admit(s: Sage, value: Admission): void {
  const message = signed(s, ADMISSION_KIND, value);
  merge(s, message, "own");
  for (const sage of othersOf(s)) send(s, sage, "admissions", { messages: [message] });
  const admitted = s.admitted.get(value.node);
  if (admitted !== undefined) greet(s, value.node, admitted);
}

/**
 * Registers a node on which an enrolled team has signed in. The team's first node gets its mandate, the right to vote
 * and judge for it, whatever the registration policy. Other nodes, and those that come after registration has closed,
 * get no answer: they follow the contest and claim the mandate in the log.
 */
function registerForTeam(s: Sage, { capabilities, region }: Register, proof: TeamProof, node: NodeId): void {
  const { team } = proof;
  const previous = s.admitted.get(node);
  if (previous?.admission.team === team) return greet(s, node, previous);

  const enrolled = s.admitted.get(team)?.admission;
  if (enrolled === undefined || !isEnrolled(enrolled) || s.removed.has(team) || s.removed.has(node)) return;
  const { role, team: formerTeam, at: admittedAt = 0 } = previous?.admission ?? {};
  // The new admission replaces a node's own, even if the member list will name another of the team's nodes.
  const givesUpRow = role === "participant" && formerTeam === undefined;
  // A reset before the start gives the team a new key, and its node signs in again.
  const isFree = previous === undefined || (formerTeam !== undefined && s.removed.has(formerTeam));
  if (!(givesUpRow || (isFree && !s.teamNodes.has(team))) || s.seats.wasSage(node)) return;
  if (s.closed || s.admitted.size >= MEMBERS_MAX || s.space.isFull) return;
  if (!isValidTeamProof(s.config.verifier, s.contest, node, proof)) return;

  const at = Math.max(s.now, admittedAt + 1);
  admit(s, { node, at, displayName: enrolled.displayName, role: "participant", capabilities, region, team });
}

function isUnchanged(previous: Admission, request: Register): boolean {
  return (
    previous.displayName === request.displayName &&
    previous.role === request.role &&
    previous.unofficial === request.unofficial &&
    previous.region === request.region &&
    previous.capabilities.slots === request.capabilities.slots &&
    previous.capabilities.judgeProfile === request.capabilities.judgeProfile &&
    previous.capabilities.languages.join() === request.capabilities.languages.join()
  );
}

/** True if the request needs no new admission. */
function isSettled(s: Sage, { admission: previous, message }: Admitted, request: Register): boolean {
  // Only an organizer can rename a team of the roster.
  if (isEnrolled(previous)) return true;
  if (!s.closed) return isUnchanged(previous, request) && divisionFault(s.divisionChoices, request) === undefined;

  // Registration has closed, so an admission stands as it is while the member list is being agreed, or if it is listed.
  const { roster: memberList } = s;
  const isThisNode = ({ id }: { readonly id: NodeId }): boolean => id === previous.node;
  if (memberList === null) return true;
  const isListed = memberList.members.some(isThisNode) || memberList.guests?.some(isThisNode) === true;
  if (isListed) return true;

  // The node is a late joiner. The log accepts its admission only if the signer still holds a seat.
  return previous.at >= memberList.startsAt && s.seats.heldBy(message.signer).length > 0;
}

/** Guests have no region, so that field marks the admissions that an organizer asked for. */
export const ENROLLED = "roster";

export function isEnrolled({ role, region }: Admission): boolean {
  return role === "guest" && region === ENROLLED;
}

export const NO_CAPABILITIES = { languages: [], judgeProfile: "0".repeat(64) as Hash, slots: 0 };

/** Admits or renames the teams of the roster. The organizer has checked the names. A removed team stays removed. */
export function enroll(s: Sage, teams: readonly { readonly id: NodeId; readonly displayName: string }[]): void {
  const messages: SignedMessage[] = [];
  for (const { id: node, displayName } of teams) {
    const previous = s.admitted.get(node)?.admission;
    if (s.removed.has(node) || previous?.displayName === displayName || previous?.team !== undefined) continue;
    const guest = { role: "guest", capabilities: NO_CAPABILITIES, region: ENROLLED } as const;
    const { role, capabilities, region } = previous === undefined || previous.role === "guest" ? guest : previous;
    // The later admission wins, so a new name needs a later date.
    const at = Math.max(s.now, (previous?.at ?? 0) + 1);
    const message = signed(s, ADMISSION_KIND, { node, at, displayName, role, capabilities, region });
    merge(s, message, "own");
    messages.push(message);
  }
  for (const sage of othersOf(s)) sendInParts(s, sage, messages);
}

/** Sends the admission with everything that a new node needs. */
function greet(s: Sage, node: NodeId, { message }: Admitted): void {
  // The newcomer gets the addresses of a few peers, from a random place in the list on.
  const peers = [...s.addresses].filter(([peer]) => peer !== node);
  const first = Math.floor(jitter(s, peers.length));
  const neighbours = [...peers.slice(first), ...peers.slice(0, first)].slice(0, PEERS_IN_WELCOME);

  // A node that knows only the manifest rejects messages from a sage whose seat was transferred: send the transfers
  // first.
  if (s.seats.chain.length > 0) {
    forward(s, node, s.config.manifest);
    sendAuthorities(s, node);
  }
  send(s, node, "welcome", {
    admission: message,
    manifest: s.config.manifest,
    peers: neighbours.map(([peer, addresses]) => ({ peer, addresses })),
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
    // Other nodes get it only while the allowance for such copies lasts.
    if (hasMemberList && (s.seats.wasSage(node) || takeListCopy(s, node, certificate.roster.length)))
      send(s, node, "roster", certificate);
    else if (!missing.manifest) send(s, node, "contest-status", { hasMemberList });
  }
  // With individual windows or in an exam, a node gets the keys only on request.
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

/**
 * Records a signed admission or removal, and returns whether it was new. The order in which they come does not matter.
 */
export function merge(s: Sage, message: SignedMessage, origin: Origin = "network"): boolean {
  if (message.kind === ADMISSION_KIND) return mergeAdmission(s, message, origin);
  if (message.kind === REMOVAL_KIND) return mergeRemoval(s, message, origin);
  return false;
}

/**
 * Takes an admission that a node presents for itself. After a sage has reclaimed its seat from a lost machine, there
 * may be no other copy.
 */
export function showOwn(s: Sage, messages: readonly SignedMessage[], signer: NodeId): void {
  const [message] = messages;
  if (message?.kind !== ADMISSION_KIND || messages.length > 1) return;
  if (codec.decode(admission, message.body, REGISTER_BYTES_MAX)?.node === signer) merge(s, message);
}

function mergeAdmission(s: Sage, message: SignedMessage, origin: Origin): boolean {
  const value = codec.decode(admission, message.body, REGISTER_BYTES_MAX);
  if (value === undefined || !s.seats.wasSage(message.signer)) return false;
  const previous = s.admitted.get(value.node);
  if (previous !== undefined && !isNewer(value, message, previous)) return false;
  if (!isAuthentic(s, message, origin)) return false;

  if (previous !== undefined) freeName(s, previous.admission);
  s.admitted.set(value.node, { admission: value, message });
  if (value.role === "guest") s.guests.add(value.node);
  else s.guests.delete(value.node);
  if (value.team !== undefined && !s.teamNodes.has(value.team)) s.teamNodes.set(value.team, value.node);
  // A team's node goes by the team's name, which the team has reserved.
  const reservesName = value.team === undefined && !s.removed.has(value.node);
  if (reservesName)
    for (const key of lookAlikeKeys(value.displayName)) if (!s.names.has(key)) s.names.set(key, value.node);

  store(s, { key: ADMISSION_KEY_PREFIX + value.node, value: encodeMessage(message) });
  if (previous === undefined) {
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
function isNewer(value: Admission, message: SignedMessage, previous: Admitted): boolean {
  if (value.at !== previous.admission.at) return value.at > previous.admission.at;
  return hashOf(message.body) < hashOf(previous.message.body);
}

function mergeRemoval(s: Sage, message: SignedMessage, origin: Origin): boolean {
  const value = codec.decode(removal, message.body, REGISTER_BYTES_MAX);
  if (value === undefined || s.removed.has(value.node)) return false;
  if (!s.seats.wasSage(message.signer) && message.signer !== value.node) return false;
  if (!isAuthentic(s, message, origin)) return false;

  s.removed.set(value.node, { removal: value, message });
  const admitted = s.admitted.get(value.node);
  if (admitted !== undefined) freeName(s, admitted.admission);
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

/** Tells a banned node that it is banned. Otherwise it would keep waiting for the start. */
function notifyRemoved(s: Sage, node: NodeId): void {
  const removed = s.removed.get(node);
  if (removed === undefined || removed.message.signer === node || !isSage(s)) return;
  send(s, node, "rejected", { node, ...refuse("banned", removedReason(s, removed)) });
}

/**
 * An empty list requests the other side's admissions. A node that takes over the last seat during the contest asks the
 * former holders.
 */
export function askForAdmissions(s: Sage): void {
  const sages = new Set([...(s.closed ? [] : othersOf(s)), ...(s.admitted.size === 0 ? s.seats.seats : [])]);
  for (const sage of sages) if (sage !== s.self) send(s, sage, "admissions", { messages: [] });
}

/** Sends all admissions to another sage, in messages of bounded size. */
export function sendAdmissions(s: Sage, to: NodeId): void {
  sendInParts(
    s,
    to,
    [...s.admitted.values(), ...s.removed.values()].map((entry) => entry.message),
  );
}

export function sendInParts(s: Sage, to: NodeId, messages: readonly SignedMessage[]): void {
  for (let from = 0; from < messages.length; from += ADMISSIONS_GOSSIPED_MAX) {
    send(s, to, "admissions", { messages: messages.slice(from, from + ADMISSIONS_GOSSIPED_MAX) });
  }
}
