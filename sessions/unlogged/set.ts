/**
 * Stores the facts that are not in the log yet (protocol.md §5, "Unlogged facts"). A fact leaves the set only when it
 * is logged or can never be. Quotas therefore refuse a new fact, and never push out an old one.
 */
import { openOrder } from "../../src/ledger/administration/orders.ts";
import {
  codec,
  decodeMessage,
  encodeMessage,
  type Hash,
  type Instant,
  MESSAGE_BYTES_MAX,
  type NodeId,
  requestIdOf,
  type SignedMessage,
  STORED,
  type StoredRecord,
} from "../../src/model/index.ts";
import { BLOCKS_MAX } from "../../src/model/messages/election.ts";
import { fact, FACTS_MAX } from "../../src/model/messages/merge.ts";
import { signedMessage } from "../../src/model/signing.ts";
import { store } from "../effects.ts";
import type { Machine } from "../state.ts";
import { sweepWithin } from "../submissions/rush.ts";
import type { UnloggedFact } from "./state.ts";

export const UNLOGGED_TIMER = "letters";

/** A request is a command, merge, question, start or dispute. */
export type FactType = "request" | "admission" | "transfers" | "evidence" | "branch";

const TYPES: ReadonlyMap<string, FactType> = new Map([
  ["admission", "admission"],
  ["authorities", "transfers"],
  ["evidence", "evidence"],
  ["dropped-blocks", "branch"],
  ["dropped-log", "branch"],
  ["rival-list", "branch"],
]);

/** How many facts one signer may have waiting. */
export const QUOTAS: Readonly<Record<FactType, number>> = {
  request: 64,
  // One sage signs for all the guests that a host can serve.
  admission: 2000,
  transfers: 16,
  evidence: 64,
  // Each can take a few megabytes.
  branch: 16,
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

const awaited = codec.list(fact, FACTS_MAX);
const storedBranch = codec.struct({ fork: codec.integer(0, BLOCKS_MAX), awaited, isBystander: codec.boolean });
/** Version 0.5 kept a single branch, in one record. */
const releasedBranch = codec.struct({ message: signedMessage, awaited });
/** The awaited facts come from the blocks of one message, and add a little to each entry. */
const BRANCH_BYTES_MAX = 2 * MESSAGE_BYTES_MAX;

const branchKey = (id: Hash): string => `${STORED.dropped}/${id}`;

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
  if (type !== "request" && unloggedOf(m, type, message.signer).length >= QUOTAS[type]) return id;
  const kept: UnloggedFact = { message, waitingCommands: [], retryAt: m.now, attempts: 0, ...details };
  m.requests.set(id, kept);
  const writes = [{ key: STORED.letter + id, value: encodeMessage(message) }];
  if (kept.branch !== undefined) writes.push({ key: branchKey(id), value: codec.encode(storedBranch, kept.branch) });
  store(m, ...writes);
  sweepWithin(m, m.requests, UNLOGGED_TIMER, kept.retryAt - m.now);
  return id;
}

/** Returns the commands that were waiting for it. */
export function dropFact(m: Machine, id: Hash): readonly string[] {
  const kept = m.requests.get(id);
  if (kept === undefined) return [];
  m.requests.delete(id);
  const keys = [STORED.letter + id, ...(kept.branch === undefined ? [] : [branchKey(id), STORED.dropped])];
  store(m, ...keys.map((key) => ({ key, value: undefined })));
  return kept.waitingCommands;
}

export function restoreFacts(m: Machine, records: readonly StoredRecord[]): void {
  const values = new Map(records.map(({ key, value }) => [key, value]));
  const found: Pick<UnloggedFact, "message" | "branch">[] = [];
  for (const { key, value } of records) {
    const message = key.startsWith(STORED.letter) ? decodeMessage(value, MESSAGE_BYTES_MAX) : undefined;
    if (message === undefined) continue;
    const stored = values.get(branchKey(requestIdOf(message)));
    const branch = stored && codec.decode(storedBranch, stored, BRANCH_BYTES_MAX);
    found.push({ message, ...(branch && { branch }) });
  }
  const stored = values.get(STORED.dropped);
  const released = stored && codec.decode(releasedBranch, stored, BRANCH_BYTES_MAX);
  if (released !== undefined)
    found.push({ message: released.message, branch: { fork: 0, awaited: released.awaited, isBystander: false } });
  // The store sorts by id, but a queued `resume` must not overtake its `pause`.
  found.sort((a, b) => (openOrder(a.message)?.at ?? 0) - (openOrder(b.message)?.at ?? 0));
  for (const each of found)
    m.requests.set(requestIdOf(each.message), { ...each, waitingCommands: [], retryAt: 0 as Instant, attempts: 0 });
}
