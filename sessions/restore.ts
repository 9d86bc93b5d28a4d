/**
 * Restores a node's state, `m`, from its store (protocol.md §8). The functions are generators, because the core cannot
 * read a disk: each yields a range of keys, and the driver resumes it with the records in that range.
 *
 * `live` is the part of the state that exists once the member list is known. A body is a submission with its source,
 * and the tail is the uncommitted blocks. A stray is a stored block that cannot be linked to the log, which shows that
 * data was lost. The repair then keeps the node from voting until it has caught up.
 */
import {
  decodeMessage,
  type Hash,
  recordsBelow,
  type Restoring,
  STORED,
  type StoredRecord,
  SUBMISSION_BYTES_MAX,
} from "../protocol/model/index.ts";
import { restoreWithheld } from "./confirmation/withheld.ts";
import { BODY_KEY_PREFIX, restoreBody } from "./council/bodies.ts";
import { restoreRuns } from "./evaluation/memory.ts";
import { restoreGuard } from "./guard/restored.ts";
import { restoreSignOffs } from "./guard/signing-off.ts";
import { learnManifest, restoreJoining } from "./joining/joining.ts";
import { forgetRecent, LOG_KEY_PREFIX } from "./log/catch-up.ts";
import { TAIL_KEY_PREFIX, VOID_KEY_PREFIX } from "./log/following.ts";
import { restoreCommitted, restoreTail, resumeCommitted } from "./log/restoring.ts";
import { collects, restoreCollected } from "./administration/collecting.ts";
import type { Live, Machine } from "./state.ts";
import { restoreRecovery } from "./recovery/councils.ts";
import { OUTBOX_KEY_PREFIX, restoreOutboxItem } from "./submissions/outbox.ts";
import { restoreFingerprint } from "./submissions/repeats.ts";
import { restoreKey } from "./secrecy/key-exchange.ts";
import { restoreJustification } from "./evidence/justification.ts";
import { restoreAttested } from "./submissions/attesting.ts";
import { restoreFence } from "./repair/fence.ts";
import { restoreRepair } from "./repair/repair.ts";
import { restoreRoll } from "./review/roll-call.ts";
import { restoreFailures } from "./unlogged/outcomes.ts";
import { restoreLobby } from "./lobby/facts.ts";
import { restoreFacts } from "./unlogged/set.ts";
import { restoreContact } from "./stamps/contact.ts";
import { restoreAcknowledged, restoreCentralVote, restoreClusterVote } from "./election/promise.ts";
import { restoreSeenFork } from "./log/state.ts";
import { dropSettled } from "./submissions/changes.ts";

const PREFIX = "session/";
/** The records that grow with the contest, in key order. They are read in pieces. */
const LARGE_PREFIXES = [BODY_KEY_PREFIX, LOG_KEY_PREFIX] as const;

export function* restoring(m: Machine): Restoring<void> {
  const smallRecords = yield* readSmallRecords();
  const stored = (name: string): Uint8Array | undefined => smallRecords.find(({ key }) => key === name)?.value;

  // The record `forgotten` says that the store has lost data.
  if (stored(STORED.forgotten) !== undefined) yield* restoreFromSage(m, stored);
  restoreGuard(m, stored);
  restoreSignOffs(m, smallRecords);
  restoreRoll(m, stored(STORED.roll));
  yield* restoreRuns(m.memory);

  // The manifest comes before the member list, and both before everything else.
  for (const { key, value } of smallRecords) restoreJoining(m, key, value);
  for (const { key, value } of smallRecords) {
    restoreClusterVote(m, key, value);
    restoreKey(m, key, value);
    restoreFingerprint(m, key, value);
    if (key.startsWith(OUTBOX_KEY_PREFIX)) restoreOutboxItem(m, value);
  }

  // Next is what waits for the log, and a sage's record of when it was in touch with the council.
  restoreFacts(m, smallRecords);
  restoreLobby(m, smallRecords);
  restoreContact(m, stored(STORED.contact));
  restoreFailures(m, stored(STORED.failedCommands));

  const { live } = m;
  const strays: string[] = [];
  // Without a member list no block can be verified, so every stored one is a stray.
  if (live === null) {
    yield* recordsBelow(LOG_KEY_PREFIX, (records) => void strays.push(...records.map(({ key }) => key)), true);
    return restoreRepair(m, stored(STORED.forgotten), strays);
  }

  // Fold the committed log. `voids` marks the groups of blocks that have entries which the fold ignores.
  const voids = new Set(smallRecords.map(({ key }) => key).filter((key) => key.startsWith(VOID_KEY_PREFIX)));
  const hasVoids = (index: number): boolean => voids.has(VOID_KEY_PREFIX + String(index));
  yield* recordsBelow(LOG_KEY_PREFIX, (records) => {
    // Only the last piece's blocks stay in memory for peers. Older ones are read from the store on request.
    forgetRecent(live);
    // The driver may still have the folded state from before the restart.
    if (resumeCommitted(m, live, records)) return;
    for (const { key, value } of records) {
      restoreCommitted(live, value, hasVoids);
      if (Number(key.slice(LOG_KEY_PREFIX.length)) > live.chain.committed.head.index) strays.push(key);
    }
  });

  // The rest builds on the committed log: the tail, this node's votes and promises, and the evidence that it holds.
  yield* restoreBodies(m, live);
  for (const { key, value } of smallRecords) {
    if (key.startsWith(TAIL_KEY_PREFIX)) restoreTail(live, Number(key.slice(TAIL_KEY_PREFIX.length)), value);
  }
  for (const { key, value } of smallRecords) {
    restoreCentralVote(live, key, value);
    restoreRecovery(live, key, value);
    restoreAttested(m, live, key, value);
    restoreJustification(live, key, value);
    restoreWithheld(live, key);
    restoreSeenFork(live, key);
  }
  restoreAcknowledged(live, stored(STORED.acknowledged));
  restoreFence(m, live, stored(STORED.fence));
  restoreRepair(m, stored(STORED.forgotten), strays);
  // Submissions that have their verdict leave the outbox.
  dropSettled(m, live);
}

/** A sage has second copies of the manifest and the member list, without which its log could not be read. */
function* restoreFromSage(m: Machine, stored: (key: string) => Uint8Array | undefined): Restoring<void> {
  if (m.config.manifest === undefined) return;
  learnManifest(m, m.config.manifest);
  const [record] = yield { from: STORED.sageRoster, to: `${STORED.sageRoster}\u0000` };
  if (record !== undefined && stored(STORED.roster) === undefined) restoreJoining(m, STORED.roster, record.value);
}

/** Reads all of this machine's records outside the large ranges. */
function* readSmallRecords(): Restoring<readonly StoredRecord[]> {
  const smallRecords: StoredRecord[] = [];
  // Read the gaps around the large ranges. U+007F sorts after every character of a key.
  let from = PREFIX;
  for (const prefix of LARGE_PREFIXES) {
    smallRecords.push(...(yield { from, to: prefix }));
    from = `${prefix}\u007f`;
  }
  smallRecords.push(...(yield { from, to: `${PREFIX}\u007f` }));
  return smallRecords;
}

/** Loads the bodies that are still needed. Those of settled submissions, most of the store, stay on the disk. */
function* restoreBodies(m: Machine, live: Live): Restoring<void> {
  const { submissions, pending } = live.ledger;
  // A sage keeps every source, so it needs to know which ones it has.
  const storedIds = collects(m) || m.config.authorities !== undefined ? new Set<string>() : undefined;
  const neededIds: Hash[] = [];
  const noteKeys = (records: readonly StoredRecord[]): void => {
    for (const { key } of records) {
      const id = key.slice(BODY_KEY_PREFIX.length) as Hash;
      storedIds?.add(id);
      if (!submissions.has(id) || pending.has(id)) neededIds.push(id);
    }
  };
  yield* recordsBelow(BODY_KEY_PREFIX, noteKeys, true);

  // Only the keys were read so far. Now each needed body is read alone.
  for (const id of neededIds) {
    const key = BODY_KEY_PREFIX + id;
    const [record] = yield { from: key, to: `${key}\u0000` };
    const message = record && decodeMessage(record.value, SUBMISSION_BYTES_MAX + 1024);
    if (message !== undefined) restoreBody(live, id, message);
  }
  if (storedIds !== undefined) restoreCollected(m, live, storedIds);
}
