/**
 * Stores the facts that are not in the log yet (protocol.md §5, "Unlogged facts"). A fact leaves the set only when it
 * is logged or can never be. Quotas therefore refuse a new fact, and never push out an old one.
 */
import {
  type Hash,
  type Instant,
  type NodeId,
  requestIdOf,
  type SignedMessage,
  type StoredRecord,
} from "../../protocol/model/index.ts";
import { VOUCHER_KIND } from "../../protocol/model/messages/voucher.ts";
import { notify, store } from "../effects.ts";
import type { Machine } from "../state.ts";
import { sweepWithin } from "../submissions/rush.ts";
import { factsIn, keysOf, recordsOf } from "./records.ts";
import type { Clearance, FactType, UnloggedFact } from "./state.ts";

export const UNLOGGED_TIMER = "letters";

const TYPES: ReadonlyMap<string, FactType> = new Map([
  ["admission", "admission"],
  ["authorities", "transfers"],
  ["evidence", "evidence"],
  ["dropped-blocks", "branch"],
  ["dropped-log", "branch"],
  ["rival-list", "branch"],
  [VOUCHER_KIND, "receipt"],
  ["dropped-receipt", "header"],
  ["stamp", "stamp"],
  ["findings", "stamp"],
]);

/** How many facts one signer may have waiting. */
export const QUOTAS: Readonly<Record<FactType, number>> = {
  request: 64,
  // One sage signs for all the guests that a host can serve.
  admission: 2000,
  transfers: 16,
  evidence: 64,
  // A link that fails every few minutes for a day, while no sage is there to merge. `log/dropped.ts` limits the bytes.
  branch: 512,
  // Browsers repeat the rest once these are merged.
  receipt: 4000,
  // As many submissions as the dropped branches that a node keeps can have.
  header: 100_000,
  // Two a second, for a day in which no council logs them.
  stamp: 200_000,
};

export function typeOf({ kind }: SignedMessage): FactType {
  return TYPES.get(kind) ?? "request";
}

/** The waiting facts of one type: those of `signer`, or everyone's. */
export function unloggedOf({ requests }: Machine, type: FactType, signer?: NodeId): readonly UnloggedFact[] {
  const facts = signer === undefined ? requests : requests.of(signer);
  return [...facts.values()].filter(({ message }) => typeOf(message) === type);
}

/** Automatic requests get half of the quota, so that there is always room for what a person asks. */
export function hasRoomForRequest(m: Machine, origin: "person" | "automatic"): boolean {
  return unloggedOf(m, "request", m.self).length < (origin === "person" ? QUOTAS.request : QUOTAS.request / 2);
}

/**
 * Stores a fact and schedules its delivery, unless it is known or its signer's quota is used up. The quota of requests
 * is checked before they are signed, where their author can still be told.
 */
export function keepFact(m: Machine, message: SignedMessage, details: Partial<UnloggedFact> = {}): Hash {
  const id = requestIdOf(message);
  const type = typeOf(message);
  const known = m.requests.get(id);
  if (known !== undefined) {
    known.waitingCommands.push(...(details.waitingCommands ?? []));
    return id;
  }
  const mayBeFull = type !== "request" && m.requests.size >= QUOTAS[type];
  if (mayBeFull && unloggedOf(m, type, message.signer).length >= QUOTAS[type]) {
    notify(m, { type: "fact-refused", fact: type });
    return id;
  }
  const kept: UnloggedFact = { message, waitingCommands: [], retryAt: m.now, attempts: 0, ...details };
  m.requests.set(id, kept);
  store(m, ...recordsOf(id, kept));
  sweepWithin(m, m.requests, UNLOGGED_TIMER, kept.retryAt - m.now);
  return id;
}

/** Returns the commands that were waiting for it. */
export function dropFact(m: Machine, id: Hash): readonly string[] {
  const kept = m.requests.get(id);
  if (kept === undefined) return [];
  m.requests.delete(id);
  store(m, ...keysOf(id, kept).map((key) => ({ key, value: undefined })));
  return kept.waitingCommands;
}

export function restoreFacts(m: Machine, records: readonly StoredRecord[]): void {
  for (const each of factsIn(records))
    m.requests.set(requestIdOf(each.message), { ...each, waitingCommands: [], retryAt: 0 as Instant, attempts: 0 });
}

/** The clock has stepped, so every fact is offered again at once. */
export function retimeFacts({ requests, now }: Machine): void {
  for (const request of requests.values()) request.retryAt = now;
}

export function setClearance(fact: UnloggedFact, clearance: Clearance): void {
  fact.clearance = clearance;
}

/** Lets a fact pass the guard despite these reasons, or despite any if none are named. */
export function overruleGuard(fact: UnloggedFact, despite: UnloggedFact["despite"]): void {
  if (despite === undefined) fact.clearance = { type: "forced" };
  else fact.despite = despite;
}

/** The command gets its reply when the fact is logged or refused. */
export function addWaitingCommand(fact: UnloggedFact, request: UnloggedFact["waitingCommands"][number]): void {
  fact.waitingCommands.push(request);
}
