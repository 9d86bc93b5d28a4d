/**
 * Gets this node's admin commands and questions into the log. Like submissions (protocol.md §6.1), they are stored
 * first and then resent to the leader until they are logged. The leader's side, which queues them, is here too.
 */
import {
  type Action,
  decodeMessage,
  encodeMessage,
  type Hash,
  type Instant,
  later,
  type Letter,
  MESSAGE_BYTES_MAX,
  type NodeId,
  ORDER_KIND,
  QUESTION_KIND,
  requestIdOf,
  type SignedMessage,
  STORED,
  supports,
} from "../../src/model/index.ts";
import { backOff, forward, setTimer, signed, store } from "../effects.ts";
import { enqueue } from "../council/leading.ts";
import { type DisputeFailed, disputeFailed } from "../disputes/faults.ts";
import { validateChallenge, openChallenge } from "../../src/ledger/disputes/challenges.ts";
import type { Live, Machine, WaitingRequest } from "../state.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { mayOrder } from "../../src/ledger/administration/authority.ts";
import type { AdministrationFailure } from "./commands.ts";
import { type Failed, faulty } from "./faults.ts";
import { openOrder, validateAdminCommand } from "../../src/ledger/administration/orders.ts";
import { openQuestion, validateQuestion } from "../../src/ledger/administration/questions.ts";
import { watchRequest } from "../council/ignored.ts";
import { logTransfers, mayAdministerSoon, mayMerge } from "./transfers.ts";
import { sendTransfers } from "../log/catch-up.ts";
import { isCountersigned } from "../../src/ledger/administration/teams.ts";
import { validateStartMessage } from "../../src/ledger/administration/windows.ts";
import { START_KIND } from "../../src/model/messages/jury.ts";
import { MERGE_KIND } from "../../src/model/messages/merge.ts";
import { isIrreversible } from "../../src/model/messages/orders.ts";
import { nextMergePart } from "../log/merging.ts";

export const REQUESTS_TIMER = "letters";
export const REQUEST_KEY_PREFIX = STORED.letter;
/** The maximum number of one node's requests that are not logged yet. */
export const REQUESTS_WAITING_MAX = 64;
const NONCE_BYTES = 16;
/** After this many unanswered tries an order also goes to the council, since the leader may be ignoring it. */
const TRIES_ALONE = 3;

/** A command that a fork dropped waits at most this long for the submissions before it to be judged again. */
const HELD_MAX_MS = 300_000;

export function signAdminCommand(m: Machine, action: Action): SignedMessage {
  const { live } = m;
  const namesHead = live !== null && isIrreversible(action) && supports(live.basis.manifest, "merge");
  const head = namesHead ? { head: live.chain.committed.head } : {};
  return signed(m, ORDER_KIND, { nonce: m.config.secretBytes(NONCE_BYTES), at: m.now, action, ...head });
}

/** `again` names an open question of this node that is being encrypted for new readers. */
export function signQuestion(
  m: Machine,
  problem: string | null,
  content: Letter,
  again: Hash | null = null,
): SignedMessage {
  const nonce = m.config.secretBytes(NONCE_BYTES);
  return signed(m, QUESTION_KIND, { nonce, at: m.now, problem, content, again });
}

/** The caller has checked that the request is valid and that there is room. */
export function submitRequest(m: Machine, message: SignedMessage, request?: string, wasDropped = false): Hash {
  const id = requestIdOf(message);
  const waitingCommands = request === undefined ? [] : [request];
  const held = wasDropped ? { heldUntil: m.now + HELD_MAX_MS } : {};
  m.requests.set(id, { message, waitingCommands, retryAt: m.now, attempts: 0, ...held });
  store(m, { key: REQUEST_KEY_PREFIX + id, value: encodeMessage(message) });
  deliverRequests(m);
  return id;
}

/** Whether this node has signed such a command, and the log does not have it yet. */
export function isCommandWaiting({ requests }: Machine, type: Action["type"]): boolean {
  return [...requests.values()].some(({ message }) => openOrder(message)?.action.type === type);
}

export function restoreRequest(m: Machine, value: Uint8Array): void {
  const message = decodeMessage(value, MESSAGE_BYTES_MAX);
  if (message !== undefined)
    m.requests.set(requestIdOf(message), { message, waitingCommands: [], retryAt: 0 as Instant, attempts: 0 });
}

/** Sends the requests that are not logged yet, and drops those that have become void. A timer repeats this. */
export function deliverRequests(m: Machine): void {
  const { live } = m;
  if (live === null) return;
  let soonest: number | undefined;
  const mergePart = nextMergePart(m);
  for (const [id, item] of m.requests) {
    const fault = live.ledger.administration.requests.has(id) ? "known" : faultOf(m, live, item.message);
    if (fault !== undefined) {
      const commands = dropRequest(m, id);
      if (fault === "known") continue;
      for (const request of commands) m.effects.push({ type: "reply", request, body: fault, final: true });
      continue;
    }
    const isHeld = item.message.kind === MERGE_KIND ? id !== mergePart : isPremature(m, live, item);
    if (isHeld) item.retryAt = later(m.now, m.timing.retryMinMs);
    if (item.retryAt <= m.now) {
      if (live.leader !== null) {
        // If the log does not name the signer's seat yet, the command is sent with proof of the transfer.
        if (isAdministrative(item.message) && !mayOrder(live.ledger, m.self)) sendTransfers(m, live.leader.leader);
        forward(m, live.leader.leader, item.message);
      }
      if (
        isAdministrative(item.message) &&
        item.attempts >= TRIES_ALONE &&
        supports(live.basis.manifest, "leaderChecks")
      ) {
        watchRequest(m, live, item.message);
        for (const member of live.ledger.council) if (member !== m.self) forward(m, member, item.message);
      }
      item.attempts += 1;
      item.retryAt = later(m.now, backOff(m, item.attempts));
    }
    soonest = Math.min(soonest ?? Number.POSITIVE_INFINITY, item.retryAt - m.now);
  }
  if (soonest !== undefined) setTimer(m, REQUESTS_TIMER, Math.max(1, soonest));
}

function isAdministrative({ kind }: SignedMessage): boolean {
  return kind === ORDER_KIND || kind === MERGE_KIND;
}

/** Whether a command that a fork dropped would overtake something that came before it. */
function isPremature(m: Machine, live: Live, { message, heldUntil = 0 }: WaitingRequest): boolean {
  const action = m.now < heldUntil ? openOrder(message)?.action : undefined;
  if (action === undefined) return false;
  // These make the log refuse submissions, so the dropped ones go first.
  const refuses =
    action.type === "disqualify" ||
    action.type === "pause" ||
    (action.type === "teams" && action.teams.some(({ login }) => login !== undefined));
  const isUnlogged = (id: Hash): boolean => !live.ledger.submissions.has(id);
  if (refuses && [...live.attested.keys()].some(isUnlogged)) return true;
  return AWAITED.has(validateAdminCommand(live.ledger, action, m.now));
}

const AWAITED: ReadonlySet<AdministrationFailure | undefined> = new Set([
  "unknown-submission",
  "not-judged",
  "unknown-question",
  "unknown-rejudging",
  "still-judging",
  "not-over",
  "unjudged",
  "not-final",
]);

/** Resends immediately, because there is a new leader. */
export function deliverRequestsAtOnce(m: Machine): void {
  for (const item of m.requests.values()) item.retryAt = m.now;
  deliverRequests(m);
}

/** Returns the commands that were waiting for it. */
export function dropRequest(m: Machine, id: Hash): readonly string[] {
  const item = m.requests.get(id);
  if (item === undefined) return [];
  m.requests.delete(id);
  store(m, { key: REQUEST_KEY_PREFIX + id, value: undefined });
  return item.waitingCommands;
}

/** Returns why the request has become void. */
function faultOf(m: Machine, live: Live, message: SignedMessage): Failed | DisputeFailed | undefined {
  const { ledger } = live;
  const challenge = openChallenge(message);
  if (challenge !== undefined) {
    const fault = validateChallenge(ledger, challenge);
    // A temporary error is no reason to give up.
    return fault === undefined || fault === "too-many" ? undefined : disputeFailed(fault);
  }
  if (message.kind === START_KIND) {
    const fault = validateStartMessage(ledger, message, m.now);
    return fault === undefined ? undefined : faulty(ledger, fault, m.now);
  }
  const asked = openQuestion(message);
  const fault =
    asked === undefined ? validateAuthority(m, live, message) : validateQuestion(ledger, message.signer, asked);
  return fault === undefined ? undefined : faulty(ledger, fault, m.now);
}

function validateAuthority(m: Machine, live: Live, message: SignedMessage): AdministrationFailure | undefined {
  const isEntitled = message.kind === MERGE_KIND ? mayMerge : mayAdministerSoon;
  return isEntitled(m, live, message.signer) ? undefined : "not-an-organizer";
}

/** Runs at the leader, and at former leaders, which forward it. The signature has been checked. */
export function onRequest(m: Machine, live: Live, message: SignedMessage, signer: NodeId, from: NodeId): Validity {
  const { ledger, leading } = live;
  if (leading === null) {
    if (isAdministrative(message)) watchRequest(m, live, message);
    const leader = live.leader?.leader;
    if (from === signer && leader !== undefined && leader !== m.self) forward(m, leader, message);
    return ACCEPT;
  }
  const id = requestIdOf(message);
  if (ledger.administration.requests.has(id) || leading.queued.has(id)) return ignore("known");
  if (message.kind === ORDER_KIND) {
    const body = openOrder(message);
    if (body === undefined) return reject("malformed");
    if (!mayAdministerSoon(m, live, signer)) return ignore("not-entitled");
    // The transfers must precede it in the log.
    logTransfers(m, live);
    // A void command is logged too, so that its sender learns why. Commands that anyone could repeat forever are not.
    if (validateAdminCommand(ledger, body.action, m.now) === "too-many") return ignore("too-many");
    leading.queued.add(id);
    enqueue(m, live, { type: "entry", entry: { type: "order", message } });
    return ACCEPT;
  }
  if (message.kind === MERGE_KIND) {
    if (!supports(live.basis.manifest, "merge") || !mayMerge(m, live, signer)) return ignore("not-entitled");
    logTransfers(m, live);
    leading.queued.add(id);
    enqueue(m, live, { type: "entry", entry: { type: "merge", message } });
    return ACCEPT;
  }
  if (message.kind === START_KIND) return onStart(m, live, message);
  const body = openQuestion(message);
  if (body === undefined) return reject("malformed");
  const fault = validateQuestion(ledger, signer, body);
  if (fault !== undefined) return ignore(fault);
  if (!isCountersigned(m.config.verifier, ledger, message)) return ignore("forged");
  leading.queued.add(id);
  enqueue(m, live, { type: "entry", entry: { type: "question", message } });
  return ACCEPT;
}

/** A team has one start in the queue at most, however many it signs. */
function onStart(m: Machine, live: Live, message: SignedMessage): Validity {
  const fault = validateStartMessage(live.ledger, message, m.now);
  if (fault !== undefined) return ignore(fault);
  if (!isCountersigned(m.config.verifier, live.ledger, message)) return ignore("forged");
  const isQueued = live.leading?.queue.some(
    (each) => each.type === "entry" && each.entry.type === "start" && each.entry.message.signer === message.signer,
  );
  if (isQueued !== true) enqueue(m, live, { type: "entry", entry: { type: "start", message } });
  return ACCEPT;
}

/** Encrypts a text for these readers. It stays public if the driver provides no encryption. */
export function letterFor(m: Machine, readers: readonly NodeId[] | null, text: string): Letter {
  const { letterBox } = m.config;
  if (readers === null || letterBox === undefined) return { type: "open", text };
  const receivers = [...new Set([...readers, m.self])].sort();
  return { type: "sealed", box: letterBox.seal(receivers, new TextEncoder().encode(text)) };
}

/** Returns null if this node cannot decrypt it. */
export function textOf(m: Machine, letter: Letter): string | null {
  if (letter.type === "open") return letter.text;
  const plain = m.config.letterBox?.open(letter.box);
  return plain === undefined ? null : new TextDecoder().decode(plain).toWellFormed();
}
