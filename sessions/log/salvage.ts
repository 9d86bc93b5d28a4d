/** Carries what matters from the losing branch of a fork into the log that counts (protocol.md §5, "Forks"). */
import { mayOrder } from "../../src/ledger/administration/authority.ts";
import { attestedTime } from "../../src/ledger/attestation.ts";
import { type LogHistory, newLogHistory, recordBlock } from "../../src/ledger/forks.ts";
import { parseBlocks, type ParsedBlock } from "../../src/ledger/linked-block.ts";
import {
  type Committed,
  decodeBody,
  decodeMessage,
  encodeBody,
  type EntryOf,
  type Hash,
  LOG_RANGE_BYTES_MAX,
  type LogEntry,
  requestIdOf,
  type SignedMessage,
  STORED,
  type StoredRecord,
  SUBMISSION_BYTES_MAX,
  verifyMessage,
} from "../../src/model/index.ts";
import { submitRequest } from "../administration/requests.ts";
import { watchRequest } from "../council/ignored.ts";
import { forward, setTimer, signed } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { hold, isAttestor } from "../submissions/attesting.ts";
import { keepSubmission } from "../submissions/outbox.ts";

export const DROPPED_TIMER = "dropped";
const BODY_READ = "salvage/";

function blocksOf(groups: readonly Committed[]): readonly ParsedBlock[] {
  return groups.flatMap((group) => parseBlocks(group.blocks) ?? []);
}

function entriesOf(groups: readonly Committed[]): readonly LogEntry[] {
  return blocksOf(groups).flatMap(({ block }) => block.entries);
}

/**
 * Sages and council members attest the receipts' times. Anyone who has a source, or signed a request, sends it again.
 */
export function salvageBlocks(m: Machine, live: Live, groups: readonly Committed[]): void {
  const { ledger } = live;
  const history = newLogHistory();
  for (const { block } of blocksOf(groups)) recordBlock(history, block);
  for (const entry of entriesOf(groups)) {
    if (entry.type === "receipt") salvageReceipt(m, live, entry);
    else if (entry.type === "admission") watchRequest(m, live, entry.message);
    else if (entry.type === "attested") salvageAttested(m, live, entry, history);
    else if (
      entry.type === "order" ||
      entry.type === "question" ||
      entry.type === "dispute" ||
      entry.type === "start"
    ) {
      const isOwn = entry.message.signer === m.self || mayOrder(ledger, m.self);
      const id = requestIdOf(entry.message);
      if (isOwn && !m.requests.has(id) && isGenuine(m, entry.message)) submitRequest(m, entry.message);
    }
  }
}

function isGenuine(m: Machine, message: SignedMessage): boolean {
  return verifyMessage(m.config.verifier, m.contest, message);
}

/** The council that signed these may have existed only on the dropped branch, so this node signs their time again. */
function salvageAttested(m: Machine, live: Live, { messages }: EntryOf<"attested">, { councils }: LogHistory): void {
  const submission = decodeBody("attestation", (messages[0] as SignedMessage).body)?.submission;
  if (submission === undefined || !isAttestor(live, m.self)) return;
  const genuine = messages.filter((message) => isGenuine(m, message));
  const at = attestedTime(live.ledger, submission, genuine, m.now, councils);
  hold(m, live, submission, at === undefined ? genuine : [signed(m, "attestation", { submission, at }), ...genuine]);
}

function salvageReceipt(m: Machine, live: Live, { submission, at }: EntryOf<"receipt">): void {
  const logged = live.ledger.submissions.get(submission);
  if (logged !== undefined && logged.at <= at) return;
  if (isAttestor(live, m.self)) hold(m, live, submission, [signed(m, "attestation", { submission, at })]);
  if (logged !== undefined) return;
  const key = STORED.body + submission;
  m.effects.push({
    type: "read",
    read: BODY_READ + submission,
    from: key,
    to: `${key}~`,
    countMax: 1,
    bytesMax: SUBMISSION_BYTES_MAX,
  });
}

/** Returns whether the read was one of this module. */
export function onSalvageRead(m: Machine, live: Live, read: string, [record]: readonly StoredRecord[]): boolean {
  if (!read.startsWith(BODY_READ)) return false;
  const id = read.slice(BODY_READ.length) as Hash;
  const message = record && decodeMessage(record.value, SUBMISSION_BYTES_MAX + 1024);
  const body = message && decodeBody("submission", message.body);
  if (message === undefined || body === undefined || live.ledger.submissions.has(id)) return true;
  if (message.signer !== m.self) hold(m, live, id, [message]);
  else if (!m.outbox.has(id)) keepSubmission(m, id, message, body);
  return true;
}

/** The dropped blocks are shown this many times, at growing intervals, since the message may be lost. */
const SHOWINGS_MAX = 4;

/** The sages and the council may never have seen the dropped blocks, and they must attest the receipts in them. */
export function showDropped(m: Machine, live: Live, groups: readonly Committed[]): void {
  const isConcerned = entriesOf(groups).some(
    (entry) => entry.type === "receipt" && (entry.submitter === m.self || live.ledger.maps.guests.has(entry.submitter)),
  );
  const wasOnCouncil = groups.some(({ acks }) => acks.some(({ member }) => member === m.self));
  if (!isConcerned && !wasOnCouncil) return;
  let bytes = 0;
  const committed = groups
    .slice(0, 4096)
    .filter((group) => (bytes += encodeBody("committed", group).length) < LOG_RANGE_BYTES_MAX - 64);
  if (committed.length === 0) return;
  live.forks.dropped = { message: signed(m, "dropped-blocks", { committed }), showings: 0 };
  onDroppedTimer(m, live);
}

export function onDroppedTimer(m: Machine, { forks, ledger }: Live): void {
  const { dropped } = forks;
  if (dropped === null) return;
  for (const node of new Set([...ledger.administration.seats.holders(), ...ledger.council])) {
    if (node !== m.self) forward(m, node, dropped.message);
  }
  dropped.showings += 1;
  if (dropped.showings >= SHOWINGS_MAX) forks.dropped = null;
  else setTimer(m, DROPPED_TIMER, m.timing.deadMs * 4 ** (dropped.showings - 1));
}
