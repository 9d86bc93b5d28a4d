/**
 * Requests for an entry in the log: an organizer's commands, and contestants' questions and starts. Their author signs
 * them here, and `unlogged/` resends them until they are logged. The central leader checks and queues them here.
 *
 * A command's message and entry are spelled `order`. A fact is a signed statement that counts wherever it stands in the
 * log. A letter is a text that may be encrypted for its readers. `m` is this node's whole state, and `live` is the part
 * that exists once the member list is known.
 *
 * A branch is one side of a forked log, and a head is the last block of a branch. A transfer moves the organizer's
 * authority to another machine. A team with a login countersigns its messages with that login.
 */
import {
  type Action,
  type Hash,
  type Letter,
  type LogHead,
  type NodeId,
  ORDER_KIND,
  type Question,
  QUESTION_KIND,
  requestIdOf,
  type SignedMessage,
} from "../../protocol/model/index.ts";
import { forward, signed } from "../effects.ts";
import { enqueue, enqueueOnce } from "../council/leading.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { openOrder, validateAdminCommand } from "../../protocol/ledger/administration/orders.ts";
import { openQuestion, validateQuestion } from "../../protocol/ledger/administration/questions.ts";
import { watchRequest } from "../council/ignored.ts";
import { logTransfers, mayAdministerSoon } from "./transfers.ts";
import { isCountersigned } from "../../protocol/ledger/administration/teams.ts";
import { validateStartMessage } from "../../protocol/ledger/administration/windows.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import { MERGE_KIND } from "../../protocol/model/messages/merge.ts";
import { isIrreversible } from "../../protocol/model/messages/orders.ts";
import { deliverFacts } from "../unlogged/delivery.ts";
import { isAdministrative } from "../unlogged/requests.ts";
import { keepFact } from "../unlogged/set.ts";
import { expiryOf, guardedStepIn } from "../guard/expiry.ts";
import { hasFact } from "../../protocol/ledger/facts/state.ts";
import { isWorthLogging, travelsAsFact } from "../unlogged/stamps.ts";
import { asDecision } from "./deciding.ts";

/** A random nonce gives two requests with the same content different ids. */
const NONCE_BYTES = 16;

/** `settles` names the earlier decisions that this command replaces. */
export function signAdminCommand(m: Machine, action: Action, settles: readonly Hash[] = []): SignedMessage {
  const { live } = m;
  const head = live === null ? {} : headField(live, action);
  const nonce = m.config.secretBytes(NONCE_BYTES);
  return signed(m, ORDER_KIND, { nonce, at: m.now, action, ...head, ...asDecision(m, action, settles) });
}

/** An irreversible command counts only on the branch that its signer was following. */
function headField({ chain }: Live, action: Action): { readonly head?: LogHead } {
  return isIrreversible(action) ? { head: chain.committed.head } : {};
}

/** `again` names an open question of this node that is being encrypted for new readers. */
export function signQuestion(
  m: Machine,
  problem: string | null,
  content: Letter,
  again: Hash | null = null,
  flags: Pick<Question, "print"> = {},
): SignedMessage {
  const nonce = m.config.secretBytes(NONCE_BYTES);
  return signed(m, QUESTION_KIND, { nonce, at: m.now, problem, content, again, ...flags });
}

/**
 * Stores and sends a request. `request` is the local caller that waits for it, if any. The caller has checked that it
 * is valid and that there is room.
 */
export function submitRequest(m: Machine, message: SignedMessage, request?: string): Hash {
  const id = keepFact(m, message, request === undefined ? { isAutomatic: true } : { waitingCommands: [request] });
  deliverFacts(m);
  return id;
}

/** Whether this node has signed such a command, and the log does not have it yet. */
export function isCommandWaiting({ requests }: Machine, type: Action["type"]): boolean {
  return [...requests.values()].some(({ message }) => openOrder(message)?.action.type === type);
}

/**
 * Queues a request if this node leads, and else forwards it. Its signature is already verified. `from` is the peer that
 * delivered it, which need not be its signer.
 */
export function onRequest(m: Machine, live: Live, message: SignedMessage, signer: NodeId, from: NodeId): Validity {
  const { ledger, leading } = live;
  if (leading === null) {
    // A council member watches that the leader logs a command. It does not watch a second-hand copy of a command that
    // reveals a secret, because its signer may have given it up since.
    const isRelayedStep = from !== signer && guardedStepIn(message) !== undefined;
    if (isAdministrative(message) && !isRelayedStep) watchRequest(m, live, message);

    // Only a first-hand copy is forwarded, so that a request cannot circle among nodes that disagree about the
    // leader.
    const leader = live.leader?.leader;
    if (from === signer && leader !== undefined && leader !== m.self) forward(m, leader, message);
    return ACCEPT;
  }

  const id = requestIdOf(message);
  if (ledger.administration.requests.has(id) || leading.queued.has(id)) return ignore("known");

  // The log takes an organizer's fact in any order, and from any node that has it.
  if (travelsAsFact(message)) {
    if (hasFact(ledger.facts, id)) return ignore("known");
    if (!isWorthLogging(m, live, ledger.facts, message, from)) return ignore("not-entitled");
    logTransfers(m, live);
    const entry = { type: message.kind === ORDER_KIND ? "order" : "fact", message } as const;
    enqueueOnce(m, live, id, { type: "entry", entry, expiresAt: expiryOf(m, message) });
    return ACCEPT;
  }

  // Any other command needs a signer that has authority.
  if (message.kind === ORDER_KIND) {
    const body = openOrder(message);
    if (body === undefined) return reject("malformed");
    if (!mayAdministerSoon(m, live, signer)) return ignore("not-entitled");
    // The transfers that gave the signer its authority must precede the command in the log.
    logTransfers(m, live);
    // An invalid command is logged too, so that its sender learns why it failed. One beyond a limit is not.
    if (validateAdminCommand(ledger, body.action, m.now) === "too-many") return ignore("too-many");
    enqueueOnce(m, live, id, { type: "entry", entry: { type: "order", message }, expiresAt: expiryOf(m, message) });
    return ACCEPT;
  }

  if (message.kind === MERGE_KIND) return ignore("not-entitled");
  if (message.kind === START_KIND) return onStart(m, live, message);

  // What remains is a contestant's question.
  const body = openQuestion(message);
  if (body === undefined) return reject("malformed");
  const fault = validateQuestion(ledger, signer, body, id);
  if (fault !== undefined) return ignore(fault);
  if (!isCountersigned(m.config.verifier, ledger, message)) return ignore("forged");
  enqueueOnce(m, live, id, { type: "entry", entry: { type: "question", message } });
  return ACCEPT;
}

/** A team has one start in the queue at most, however many it signs. */
function onStart(m: Machine, live: Live, message: SignedMessage): Validity {
  const fault = validateStartMessage(live.ledger, message, m.now);
  if (fault !== undefined) return ignore(fault);
  if (!isCountersigned(m.config.verifier, live.ledger, message)) return ignore("forged");
  const isQueued = live.leading?.queue.some(
    (proposal) =>
      proposal.type === "entry" && proposal.entry.type === "start" && proposal.entry.message.signer === message.signer,
  );
  if (isQueued !== true) enqueue(m, live, { type: "entry", entry: { type: "start", message } });
  return ACCEPT;
}

/**
 * Encrypts a text for these readers and this node. It stays public if `readers` is null, or if the node was configured
 * without encryption (`letterBox`).
 */
export function letterFor(m: Machine, readers: readonly NodeId[] | null, text: string): Letter {
  const { letterBox } = m.config;
  if (readers === null || letterBox === undefined) return { type: "open", text };
  const receivers = [...new Set([...readers, m.self])].sort();
  return { type: "sealed", box: letterBox.seal(receivers, new TextEncoder().encode(text)) };
}

/** The decrypted texts, by letter box. Each list of questions would otherwise cost a key agreement for every text. */
const openedLetters = new WeakMap<object, WeakMap<Letter, string>>();

/** Returns null if this node cannot decrypt it. */
export function openLetter(m: Machine, letter: Letter): string | null {
  if (letter.type === "open") return letter.text;
  const { letterBox } = m.config;
  if (letterBox === undefined) return null;

  const opened = openedLetters.get(letterBox) ?? new WeakMap<Letter, string>();
  openedLetters.set(letterBox, opened);

  const plain = opened.has(letter) ? undefined : letterBox.open(letter.box);
  if (plain !== undefined) opened.set(letter, new TextDecoder().decode(plain).toWellFormed());
  return opened.get(letter) ?? null;
}
