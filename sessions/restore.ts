/** Restores a node's state from its store (protocol.md §8). */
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
const LARGE = [BODY_KEY_PREFIX, LOG_KEY_PREFIX] as const;

export function* restoring(m: Machine): Restoring<void> {
  const few = yield* besideLarge();
  const stored = (wanted: string): Uint8Array | undefined => few.find(({ key }) => key === wanted)?.value;
  if (stored(STORED.forgotten) !== undefined) yield* restoreFromSage(m, stored);
  restoreGuard(m, stored);
  restoreSignOffs(m, few);
  restoreRoll(m, stored(STORED.roll));
  // The manifest comes before the member list, and both before everything else.
  for (const { key, value } of few) restoreJoining(m, key, value);
  for (const { key, value } of few) {
    restoreClusterVote(m, key, value);
    restoreKey(m, key, value);
    restoreFingerprint(m, key, value);
    if (key.startsWith(OUTBOX_KEY_PREFIX)) restoreOutboxItem(m, value);
  }
  restoreFacts(m, few);
  restoreLobby(m, few);
  restoreContact(m, stored(STORED.contact));
  restoreFailures(m, stored(STORED.failedCommands));
  const { live } = m;
  const strays: string[] = [];
  if (live === null) {
    yield* recordsBelow(LOG_KEY_PREFIX, (records) => void strays.push(...records.map(({ key }) => key)), true);
    return restoreRepair(m, stored(STORED.forgotten), strays);
  }
  const voids = new Set(few.map(({ key }) => key).filter((key) => key.startsWith(VOID_KEY_PREFIX)));
  const hasVoids = (index: number): boolean => voids.has(VOID_KEY_PREFIX + String(index));
  yield* recordsBelow(LOG_KEY_PREFIX, (records) => {
    // The last piece's blocks are enough: older ones are read from the store.
    forgetRecent(live);
    if (resumeCommitted(m, live, records)) return;
    for (const { key, value } of records) {
      restoreCommitted(live, value, hasVoids);
      if (Number(key.slice(LOG_KEY_PREFIX.length)) > live.chain.committed.head.index) strays.push(key);
    }
  });
  yield* restoreBodies(m, live);
  for (const { key, value } of few) {
    if (key.startsWith(TAIL_KEY_PREFIX)) restoreTail(live, Number(key.slice(TAIL_KEY_PREFIX.length)), value);
  }
  for (const { key, value } of few) {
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
  dropSettled(m, live);
}

/** A sage has second copies of the manifest and the member list, without which its log could not be read. */
function* restoreFromSage(m: Machine, stored: (key: string) => Uint8Array | undefined): Restoring<void> {
  if (m.config.manifest === undefined) return;
  learnManifest(m, m.config.manifest);
  const [record] = yield { from: STORED.sageRoster, to: `${STORED.sageRoster}\u0000` };
  if (record !== undefined && stored(STORED.roster) === undefined) restoreJoining(m, STORED.roster, record.value);
}

function* besideLarge(): Restoring<readonly StoredRecord[]> {
  const few: StoredRecord[] = [];
  let from = PREFIX;
  for (const prefix of LARGE) {
    few.push(...(yield { from, to: prefix }));
    from = `${prefix}\u007f`;
  }
  few.push(...(yield { from, to: `${PREFIX}\u007f` }));
  return few;
}

/** Bodies of settled submissions stay in the store only: they are most of it at councils and sages. */
function* restoreBodies(m: Machine, live: Live): Restoring<void> {
  const { submissions, pending } = live.ledger;
  const held = collects(m) || m.config.authorities !== undefined ? new Set<string>() : undefined;
  const wanted: Hash[] = [];
  const look = (records: readonly StoredRecord[]): void => {
    for (const { key } of records) {
      const id = key.slice(BODY_KEY_PREFIX.length) as Hash;
      held?.add(id);
      if (!submissions.has(id) || pending.has(id)) wanted.push(id);
    }
  };
  yield* recordsBelow(BODY_KEY_PREFIX, look, true);
  for (const id of wanted) {
    const key = BODY_KEY_PREFIX + id;
    const [record] = yield { from: key, to: `${key}\u0000` };
    const message = record && decodeMessage(record.value, SUBMISSION_BYTES_MAX + 1024);
    if (message !== undefined) restoreBody(live, id, message);
  }
  if (held !== undefined) restoreCollected(m, live, held);
}
