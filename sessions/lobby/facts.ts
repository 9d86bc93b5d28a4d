/** Verifies and stores the lobby's facts, and tells the node's users of them. */
import { openOrder } from "../../protocol/ledger/administration/orders.ts";
import { openQuestion } from "../../protocol/ledger/administration/questions.ts";
import { QUESTIONS_OPEN_MAX } from "../../protocol/ledger/administration/state.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import {
  type Action,
  ADMISSION_KIND,
  decodeBody,
  decodeMessage,
  encodeMessage,
  type Hash,
  MESSAGE_BYTES_MAX,
  type NodeId,
  ORDER_KIND,
  QUESTION_KIND,
  requestIdOf,
  type SignedMessage,
  STORED,
  type StoredRecord,
  verifyMessage,
} from "../../protocol/model/index.ts";
import { LOBBY_DECISIONS_MAX, LOBBY_QUESTIONS_MAX } from "../../protocol/model/messages/lobby.ts";
import { hasAuthority } from "../../protocol/result/authority.ts";
import { decisionIn } from "../../protocol/result/reading.ts";
import { knownAuthority } from "../administration/deciding.ts";
import { notify, store } from "../effects.ts";
import type { Machine } from "../state.ts";

/** The other commands need a member list or submissions. */
export const EARLY_ACTIONS: ReadonlySet<string> = new Set<Action["type"]>([
  "notice",
  "answer",
  "schedule",
  "extend",
  "replace",
]);

export function isOrganizer({ joining, self }: Machine, node: NodeId = self): boolean {
  return joining.seats?.isHolder(node) === true;
}

export function hasRoomFor({ lobby }: Machine, kind: string): boolean {
  const count = [...lobby.facts.values()].filter(({ message }) => message.kind === kind).length;
  return count < (kind === ORDER_KIND ? LOBBY_DECISIONS_MAX : LOBBY_QUESTIONS_MAX);
}

/** Stores a verified fact or admission. */
export function keepInLobby(m: Machine, message: SignedMessage): void {
  if (!enter(m, message)) return;
  const id = requestIdOf(message);
  store(m, { key: STORED.lobby + id, value: encodeMessage(message) });
  if (message.kind === ADMISSION_KIND) return;
  notify(m, { type: "lobby-changed" });
  const order = openOrder(message);
  const question = openQuestion(message);
  const { signer } = message;
  if (question?.again === null && (signer === m.self || isOrganizer(m)))
    notify(m, { type: "question-asked", question: id, asker: signer, problem: question.problem });
  if (order === undefined) return;
  const { action } = order;
  if (action.type === "notice") notify(m, { type: "notice-posted", id, problem: action.problem, text: action.text });
  else if (action.type === "answer") {
    if (action.toAll || m.lobby.facts.has(action.question))
      notify(m, { type: "question-answered", question: action.question, toAll: action.toAll });
  } else if (action.type !== "replace")
    notify(m, { type: "contest-changed", by: signer, at: m.now, change: action.type });
}

function enter({ lobby }: Machine, message: SignedMessage): boolean {
  if (message.kind === ADMISSION_KIND) {
    const node = decodeBody(ADMISSION_KIND, message.body)?.node;
    if (node === undefined || lobby.admissions.has(node)) return false;
    lobby.admissions.set(node, message);
    lobby.folded = null;
    return true;
  }
  const at = (openOrder(message) ?? openQuestion(message))?.at;
  if (at === undefined || lobby.facts.has(requestIdOf(message))) return false;
  lobby.facts.set(requestIdOf(message), { message, at });
  return true;
}

export function restoreLobby(m: Machine, records: readonly StoredRecord[]): void {
  for (const { key, value } of records) {
    const message = key.startsWith(STORED.lobby) ? decodeMessage(value, MESSAGE_BYTES_MAX) : undefined;
    if (message === undefined || !enter(m, message)) continue;
    if (message.kind === QUESTION_KIND && message.signer === m.self) m.lobby.unconfirmed.set(requestIdOf(message), []);
  }
}

/** Keeps what is new and valid among another node's facts, and returns whether there was any. */
export function takeFacts(m: Machine, ledger: Ledger, messages: readonly SignedMessage[]): boolean {
  const { size } = m.lobby.facts;
  const unknown = messages.filter((message) => !m.lobby.facts.has(requestIdOf(message)));
  const decisions = countingDecisions(m, ledger, unknown);
  // Other nodes need only the questions whose answers are public. Anyone who can register could flood them otherwise.
  const answered = publiclyAnswered([...decisions, ...[...m.lobby.facts.values()].map(({ message }) => message)]);
  for (const message of unknown.filter(({ kind }) => kind === QUESTION_KIND).toReversed()) {
    const isAnswered = answered.has(requestIdOf(message));
    if (!isAnswered && !(isOrganizer(m) && mayAsk(m, message.signer))) continue;
    const admission = m.lobby.admissions.get(message.signer) ?? admissionAmong(m, messages, message.signer);
    if (admission === undefined || !hasRoomFor(m, QUESTION_KIND) || !isGenuine(m, message)) continue;
    keepInLobby(m, admission);
    keepInLobby(m, message);
  }
  for (const message of decisions) if (hasRoomFor(m, ORDER_KIND)) keepInLobby(m, message);
  return m.lobby.facts.size > size;
}

/** Oldest first. */
function countingDecisions(
  m: Machine,
  { facts }: Ledger,
  messages: readonly SignedMessage[],
): readonly SignedMessage[] {
  const signed = messages.flatMap((message) => {
    const decision = m.joining.seats?.wasSage(message.signer) === true ? decisionIn(message) : undefined;
    if (decision === undefined || !EARLY_ACTIONS.has(decision.action.type) || !isGenuine(m, message)) return [];
    return [{ message, decision }];
  });
  if (signed.length === 0) return [];
  // A machine that has handed over could still sign, but only what its transfer names counts.
  const authority = knownAuthority(
    m,
    facts.result,
    signed.map(({ decision }) => decision),
  );
  return signed
    .filter(({ decision }) => hasAuthority(authority, decision))
    .sort((a, b) => a.decision.counter - b.decision.counter)
    .map(({ message }) => message);
}

export function publiclyAnswered(messages: readonly SignedMessage[]): ReadonlySet<Hash> {
  const actions = messages.map((message) => openOrder(message)?.action);
  return new Set(actions.flatMap((action) => (action?.type === "answer" && action.toAll ? [action.question] : [])));
}

/** Twice the limit of open questions leaves room to encrypt each again after a transfer. */
function mayAsk({ lobby }: Machine, asker: NodeId): boolean {
  const facts = [...lobby.facts];
  const own = new Set(facts.flatMap(([id, { message }]) => (message.signer === asker ? [id] : [])));
  for (const [, { message }] of own.size < 2 * QUESTIONS_OPEN_MAX ? [] : facts) {
    const action = openOrder(message)?.action;
    if (action?.type === "answer") own.delete(action.question);
  }
  return own.size < 2 * QUESTIONS_OPEN_MAX;
}

function admissionAmong(m: Machine, messages: readonly SignedMessage[], node: NodeId): SignedMessage | undefined {
  const found = messages.find(
    ({ kind, body }) => kind === ADMISSION_KIND && decodeBody(ADMISSION_KIND, body)?.node === node,
  );
  return found !== undefined && m.joining.seats?.wasSage(found.signer) === true && isGenuine(m, found)
    ? found
    : undefined;
}

function isGenuine(m: Machine, message: SignedMessage): boolean {
  return verifyMessage(m.config.verifier, m.contest, message);
}
