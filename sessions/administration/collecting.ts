/**
 * Sages collect all sources during the contest, for rejudging and the archive (protocol.md §10). They ask the councils
 * that acknowledged the receipts, and retry what is missing, also after a restart.
 */
import {
  encodeMessage,
  type Hash,
  type NodeId,
  type SignedMessage,
  SUBMISSION_KIND,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { verifySubmission } from "../../protocol/model/submission-header.ts";
import { send, setTimer, store } from "../effects.ts";
import { noteCollected, noteUnanswered } from "../confirmation/withheld.ts";
import { BODY_KEY_PREFIX } from "../council/bodies.ts";
import type { Live, Machine } from "../state.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { sourcesOf } from "./sources.ts";

export const COLLECT_TIMER = "collect";
/** The pause between requests. The sources are not needed urgently. */
const COLLECT_MS = 1500;
/** The number of sources per request. */
const COLLECTED_MAX = 64;

/** Only nodes with authority over the contest collect sources, so a sage stops when it transfers its seat. */
export function collects(m: Machine): boolean {
  return m.live !== null && mayOrder(m.live.ledger, m.self);
}

/** Called when the log makes this node a sage. */
export function startCollecting(m: Machine, live: Live): void {
  for (const id of live.ledger.submissions.keys())
    if (!live.bodies.has(id) && live.storedSources?.has(id) !== true) live.uncollected.set(id, 0);
  delete live.storedSources;
  scheduleCollecting(m, live);
}

/** Whether this node is a sage, or is about to be one, and does not have the source of a logged submission. */
export function lacksSource(m: Machine, live: Live, id: Hash): boolean {
  if (collects(m)) return live.uncollected.has(id);
  const isMissing = live.ledger.submissions.has(id) && live.storedSources?.has(id) !== true;
  return isMissing && m.config.authorities !== undefined;
}

/** Called when a receipt is committed or the node starts. */
export function scheduleCollecting(m: Machine, live: Live): void {
  if (live.uncollected.size > 0) setTimer(m, COLLECT_TIMER, Math.max(COLLECT_MS, m.timing.heartbeatMs));
}

export function onCollectTimer(m: Machine, live: Live): void {
  const wanted = new Map<NodeId, Hash[]>();
  const next = nextInLine(live);
  for (const [id, attempts] of next) {
    const submission = live.ledger.submissions.get(id);
    const sources = submission === undefined ? [] : sourcesOf(m, live, submission);
    if (submission !== undefined && attempts > 0) noteUnanswered(m, live, submission);
    // Asks one node at first, and more after each failure.
    const count = Math.min(sources.length, attempts === 0 ? 1 : Math.floor(COLLECTED_MAX / next.length));
    // Moves it to the back of the queue, so that a lost source does not block the others.
    live.uncollected.delete(id);
    live.uncollected.set(id, attempts + count);
    for (let attempt = attempts; attempt < attempts + count; attempt += 1) {
      const source = sources[attempt % sources.length] as NodeId;
      wanted.set(source, [...(wanted.get(source) ?? []), id]);
    }
  }
  live.awaitedSources = next.length;
  for (const [source, submissions] of wanted) send(m, source, "submission-request", { submissions });
  scheduleCollecting(m, live);
}

/** Returns a copy, because iterating over the map would revisit the entries that are moved to its end. */
function nextInLine({ uncollected }: Live): readonly (readonly [id: Hash, attempts: number])[] {
  const next: (readonly [Hash, number])[] = [];
  for (const entry of uncollected) if (next.push(entry) === COLLECTED_MAX) break;
  return next;
}

/** Stores the received sources that were missing and are signed by their submitter. */
export function collect(m: Machine, live: Live, messages: readonly SignedMessage[]): void {
  for (const message of messages) {
    if (message.kind !== SUBMISSION_KIND) continue;
    const id = submissionIdOf(message);
    if (!lacksSource(m, live, id) || !verifySubmission(live.rules.verifier, m.contest, message)) continue;
    if (!collects(m)) (live.storedSources ??= new Set()).add(id);
    live.uncollected.delete(id);
    store(m, { key: BODY_KEY_PREFIX + id, value: encodeMessage(message) });
    noteCollected(m, live, id);
    // A leader that has looked for it before must look in its own store again.
    live.leading?.bodiesAsked.delete(id);
    live.awaitedSources -= 1;
    // With a pause after every answer, a sage would fall behind at 43 submissions a second.
    if (live.awaitedSources === 0 && live.uncollected.size >= COLLECTED_MAX) setTimer(m, COLLECT_TIMER, 0);
  }
}

/** A sage need not ask for the sources of the guests that it serves. Returns false if it has no copy. */
export function keepOwnCopy(m: Machine, id: Hash): boolean {
  const message = m.outbox.get(id)?.message;
  if (message !== undefined) store(m, { key: BODY_KEY_PREFIX + id, value: encodeMessage(message) });
  return message !== undefined;
}

/** `held` has the ids of the sources in this node's store. */
export function restoreCollected(m: Machine, live: Live, held: Set<string>): void {
  if (!collects(m)) live.storedSources = held;
  else for (const id of live.ledger.submissions.keys()) if (!held.has(id)) live.uncollected.set(id, 0);
}

/** Call this once the new branch of a fork is folded. A source that was missing before is still missing. */
export function carryUncollected(old: Live, fresh: Live): void {
  for (const id of old.uncollected.keys()) if (fresh.ledger.submissions.has(id)) fresh.uncollected.set(id, 0);
}
