/** How unlogged facts are stored: the message in one record, and what belongs to it in others. */
import { openOrder } from "../../protocol/ledger/administration/orders.ts";
import {
  codec,
  type Committed,
  decodeBody,
  decodeMessage,
  encodeBody,
  encodeMessage,
  type Hash,
  MESSAGE_BYTES_MAX,
  requestIdOf,
  type SignedMessage,
  STORED,
  type StoredRecord,
} from "../../protocol/model/index.ts";
import { BLOCKS_MAX } from "../../protocol/model/messages/election.ts";
import { VOUCHER_BYTES_MAX, VOUCHER_KIND, voucherShape } from "../../protocol/model/messages/voucher.ts";
import { fact, FACTS_MAX } from "../../protocol/model/messages/merge.ts";
import { signedMessage } from "../../protocol/model/signing.ts";
import type { DroppedBranch, UnloggedFact } from "./state.ts";

type StoredFact = Pick<UnloggedFact, "message" | "branch" | "returned" | "isReleasedRecord">;
type Values = ReadonlyMap<string, Uint8Array>;

const awaitedFacts = codec.list(fact, FACTS_MAX);
const storedBranch = codec.struct({
  fork: codec.integer(0, BLOCKS_MAX),
  awaited: awaitedFacts,
  isBystander: codec.boolean,
  end: codec.optional(codec.hash),
});
/** Version 0.5 kept a single branch, in one record. */
const releasedBranch = codec.struct({ message: signedMessage, awaited: awaitedFacts });

const detailKey = (id: Hash): string => `${STORED.dropped}/${id}`;
const partKey = (id: Hash, part: number): string => `${detailKey(id)}/${part}`;

export function recordsOf(id: Hash, { message, branch, returned }: StoredFact): readonly StoredRecord[] {
  const records = [{ key: STORED.letter + id, value: encodeMessage(message) }];
  if (returned?.start !== undefined) records.push({ key: detailKey(id), value: encodeMessage(returned.start) });
  if (branch === undefined) return records;
  const { rest, ...fields } = branch;
  records.push({
    key: detailKey(id),
    value: codec.encode(storedBranch, { ...fields, ...(rest && { end: rest.end }) }),
  });
  for (const [part, committed] of rest?.parts.entries() ?? [])
    records.push({ key: partKey(id, part), value: encodeBody("dropped-part", { part, committed }) });
  return records;
}

export function keysOf(id: Hash, { branch, returned, isReleasedRecord }: StoredFact): readonly string[] {
  if (isReleasedRecord === true) return [STORED.dropped];
  if (branch === undefined && returned === undefined) return [STORED.letter + id];
  const parts = branch?.rest?.parts ?? [];
  return [STORED.letter + id, detailKey(id), ...parts.map((_, part) => partKey(id, part))];
}

export function factsIn(records: readonly StoredRecord[]): readonly StoredFact[] {
  const values = new Map(records.map(({ key, value }) => [key, value]));
  const found: StoredFact[] = [];
  for (const { key, value } of records) {
    const message = key.startsWith(STORED.letter) ? decodeMessage(value, MESSAGE_BYTES_MAX) : undefined;
    if (message !== undefined) found.push(withDetails(message, values));
  }
  const stored = values.get(STORED.dropped);
  const released = stored && codec.decode(releasedBranch, stored, stored.length);
  if (released !== undefined) {
    const { message, awaited } = released;
    found.push({ message, branch: { fork: 0, awaited, isBystander: false }, isReleasedRecord: true });
  }
  // The store sorts by id, but a queued `resume` must not overtake its `pause`.
  return found.sort((a, b) => (openOrder(a.message)?.at ?? 0) - (openOrder(b.message)?.at ?? 0));
}

function withDetails(message: SignedMessage, values: Values): StoredFact {
  const id = requestIdOf(message);
  const detail = values.get(detailKey(id));
  if (message.kind === VOUCHER_KIND) {
    const voucher = codec.decode(voucherShape, message.body, VOUCHER_BYTES_MAX);
    const start = detail && decodeMessage(detail, MESSAGE_BYTES_MAX);
    return { message, ...(voucher && { returned: { voucher, start } }) };
  }
  const stored = detail && codec.decode(storedBranch, detail, detail.length);
  if (stored === undefined) return { message };
  const { end, ...branch } = stored;
  return { message, branch: { ...branch, rest: end && restOf(id, end, values) } };
}

function restOf(id: Hash, end: Hash, values: Values): DroppedBranch["rest"] {
  const parts: (readonly Committed[])[] = [];
  for (;;) {
    const value = values.get(partKey(id, parts.length));
    const part = value && decodeBody("dropped-part", value);
    if (part === undefined) return { end, parts };
    parts.push(part.committed);
  }
}
