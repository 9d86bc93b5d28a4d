/**
 * Spreads the lobby's facts. A new decision is gossiped. Nodes that meet compare their ids, so a contestant who was
 * offline catches up from any node, and a recovered sage from its contestants. An empty lobby causes no message.
 */
import { readersOf } from "../../protocol/ledger/administration/authority.ts";
import { openOrder } from "../../protocol/ledger/administration/orders.ts";
import {
  type BodyOf,
  fromHex,
  type Hash,
  type MessageKind,
  type NodeId,
  QUESTION_KIND,
  requestIdOf,
  type SignedMessage,
  toHex,
} from "../../protocol/model/index.ts";
import { LOBBY_FACTS_BYTES_MAX, LOBBY_FACTS_MAX, SHORT_ID_BYTES } from "../../protocol/model/messages/lobby.ts";
import { letterFor, signQuestion, openLetter } from "../administration/requests.ts";
import { publish, send, setTimer, signed } from "../effects.ts";
import { ACCEPT, ignore, type Route, route, type Validity } from "../routing.ts";
import type { Machine } from "../state.ts";
import { isOrganizer, keepInLobby, publiclyAnswered, takeFacts } from "./facts.ts";
import { lobbyLedger, unloggedRevisionsOf } from "./ledger.ts";
import { LOBBY_TIMER } from "./state.ts";

/** A lost message is repaired within this time. */
const REPEAT_MS = 5_000;
/** A message's kind, signer and signature, with room to spare. */
const ENVELOPE_BYTES = 256;
const SHORT_ID_DIGITS = 2 * SHORT_ID_BYTES;

/** The lobby stays open until the log has begun, because the member list is signed a few seconds before the start. */
function isOpen({ live }: Machine): boolean {
  return live === null || live.chain.committed.head.index < 0;
}

/** The first block has no decisions, so for a moment neither the log nor an open lobby would tell of a replacement. */
function isAheadOfLog(m: Machine): boolean {
  return m.live !== null && unloggedRevisionsOf(m).size > 0;
}

function shortId(id: Hash): string {
  return id.slice(0, SHORT_ID_DIGITS);
}

function idsOf(m: Machine, ids: Iterable<Hash>, isReply: boolean): BodyOf<"lobby-ids"> {
  return { at: m.now, ids: fromHex(Array.from(ids, shortId).join("")), isReply };
}

/** The decisions, and the questions whose answers are public. */
function publicIds({ lobby }: Machine): readonly Hash[] {
  const answered = publiclyAnswered([...lobby.facts.values()].map(({ message }) => message));
  return [...lobby.facts].flatMap(([id, { message }]) =>
    message.kind !== QUESTION_KIND || answered.has(id) ? [id] : [],
  );
}

export function offerLobby(m: Machine, peer: NodeId): void {
  if (m.lobby.facts.size === 0 || peer === m.self) return;
  // The keys and the first block could overtake a comparison of ids, and the peer would open the old problem.
  if (isAheadOfLog(m)) send(m, peer, "lobby-facts", { messages: bundled(m, replacementIds(m)) });
  if (isOpen(m) || isAheadOfLog(m)) sendIds(m, peer, false);
}

function replacementIds({ lobby }: Machine): readonly Hash[] {
  return [...lobby.facts].flatMap(([id, { message }]) => (openOrder(message)?.action.type === "replace" ? [id] : []));
}

function sendIds(m: Machine, peer: NodeId, isReply: boolean): void {
  send(m, peer, "lobby-ids", idsOf(m, m.lobby.facts.keys(), isReply));
}

/** The facts with their authors' admissions, as far as one message holds them. The next comparison brings the rest. */
function bundled({ lobby }: Machine, ids: readonly Hash[]): readonly SignedMessage[] {
  const messages = new Set<SignedMessage>();
  let room = LOBBY_FACTS_BYTES_MAX - ENVELOPE_BYTES;
  // A transfer names its signer's last decision, which names the one before, so the newest must arrive first.
  for (const { message } of ids.flatMap((id) => lobby.facts.get(id) ?? []).sort((a, b) => b.at - a.at)) {
    const admission = message.kind === QUESTION_KIND ? lobby.admissions.get(message.signer) : undefined;
    const added = admission === undefined ? [message] : [admission, message];
    room -= added.reduce((sum, { body }) => sum + body.length + ENVELOPE_BYTES, 0);
    if (room < 0 || messages.size + added.length > LOBBY_FACTS_MAX) break;
    for (const each of added) messages.add(each);
  }
  return [...messages];
}

/** `ids` are a new decision of this node, and the question that it answers in public. */
export function announceFacts(m: Machine, ids: readonly Hash[]): void {
  publish(m, signed(m, "lobby-facts", { messages: bundled(m, ids) }));
  setTimer(m, LOBBY_TIMER, REPEAT_MS);
}

export function sendQuestion(m: Machine, message: SignedMessage, request?: string): void {
  const id = requestIdOf(message);
  keepInLobby(m, message);
  const waiting = m.lobby.unconfirmed.get(id) ?? [];
  m.lobby.unconfirmed.set(id, request === undefined ? waiting : [...waiting, request]);
  if (isOrganizer(m)) confirm(m, id);
  for (const sage of m.joining.seats?.holders() ?? []) offerLobby(m, sage);
  setTimer(m, LOBBY_TIMER, REPEAT_MS);
}

export function confirm(m: Machine, id: Hash): void {
  const body = { type: "asked", id, at: m.now } as const;
  for (const request of m.lobby.unconfirmed.get(id) ?? [])
    m.effects.push({ type: "reply", request, body, final: true });
  m.lobby.unconfirmed.delete(id);
}

/** Runs from the node's start, while there is no member list. */
export function repeatLobby(m: Machine): void {
  const { facts, unconfirmed } = m.lobby;
  if (facts.size === 0) return;
  if (isOrganizer(m)) {
    for (const id of unconfirmed.keys()) confirm(m, id);
    publish(m, signed(m, "lobby-ids", idsOf(m, publicIds(m), false)));
  }
  if (isOrganizer(m) || unconfirmed.size > 0) for (const sage of m.joining.seats?.holders() ?? []) offerLobby(m, sage);
  setTimer(m, LOBBY_TIMER, REPEAT_MS);
}

/** This node has learned the manifest or a transfer, and may now accept facts that it had to ignore. */
export function onLobbyAuthorityChanged(m: Machine): void {
  const ledger = m.live === null && (m.lobby.facts.size > 0 || m.lobby.offeredBy !== null) ? lobbyLedger(m) : undefined;
  if (ledger === undefined) return;
  if (m.lobby.offeredBy !== null) sendIds(m, m.lobby.offeredBy, false);
  for (const sage of m.joining.seats?.holders() ?? []) offerLobby(m, sage);
  const { questions, seats } = ledger.administration;
  for (const { id, asker, problem, content, answers, resealed } of questions.values()) {
    // The new sage cannot read an open question that was encrypted for the old one.
    const text =
      asker === m.self && answers.length === 0 && resealed < seats.chain.length ? openLetter(m, content) : null;
    if (text !== null) sendQuestion(m, signQuestion(m, problem, letterFor(m, readersOf(ledger), text), id));
  }
}

function onIds(m: Machine, { ids, isReply }: BodyOf<"lobby-ids">, signer: NodeId, from: NodeId): Validity {
  if (signer === m.self || !(isOpen(m) || isAheadOfLog(m))) return ignore("not-now");
  // Only an organizer's ids are gossiped, and only they may have come through another node.
  if (from !== signer && !isOrganizer(m, signer)) return ignore("not-a-sage");
  const hex = toHex(ids);
  const theirs = new Set<string>();
  for (let at = 0; at < hex.length; at += SHORT_ID_DIGITS) theirs.add(hex.slice(at, at + SHORT_ID_DIGITS));
  const isSage = isOrganizer(m, signer);
  if (isSage) for (const id of m.lobby.unconfirmed.keys()) if (theirs.has(shortId(id))) confirm(m, id);
  // An organizer's gossip leaves out the private questions, so only its direct messages show that it lacks one.
  const shared = isSage && isReply ? [...m.lobby.facts.keys()] : publicIds(m);
  const missing = shared.filter((id) => !theirs.has(shortId(id)));
  if (missing.length > 0) send(m, signer, "lobby-facts", { messages: bundled(m, missing) });
  for (const id of m.lobby.facts.keys()) theirs.delete(shortId(id));
  if (theirs.size > 0) {
    m.lobby.offeredBy = signer;
    if (!isReply && m.manifest !== null) sendIds(m, signer, true);
  } else if (!isReply && isOrganizer(m) && !isSage) sendIds(m, signer, true);
  return isSage && !isReply ? ACCEPT : ignore("answered");
}

function onFacts(m: Machine, { messages }: BodyOf<"lobby-facts">, from: NodeId): Validity {
  const ledger = isOpen(m) ? lobbyLedger(m) : undefined;
  if (ledger === undefined) return ignore("not-now");
  if (!takeFacts(m, ledger, messages)) return ignore("known");
  // The author waits to see its question among a sage's ids.
  if (isOrganizer(m) && from !== m.self) sendIds(m, from, true);
  if (m.live === null) setTimer(m, LOBBY_TIMER, REPEAT_MS);
  return ACCEPT;
}

export const LOBBY_ROUTES = {
  "lobby-ids": route("lobby-ids", { handle: onIds }),
  "lobby-facts": route("lobby-facts", {
    selfCertifying: true,
    handle: (m, body, _signer, from) => onFacts(m, body, from),
  }),
} satisfies Partial<Record<MessageKind, Route>>;
