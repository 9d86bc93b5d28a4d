/**
 * Sages gather the sources of all submissions while the contest runs, for rejudgings and for the archive (protocol.md
 * §10). They ask the councils that acknowledged the receipts; what was missed is asked for again, also after a restart.
 */
import {
  encodeMessage,
  type Hash,
  type NodeId,
  type SignedMessage,
  SUBMISSION_KIND,
  submissionIdOf,
  verifyMessage,
} from "../../src/model/index.ts";
import { send, setTimer, store } from "../effects.ts";
import { BODY_KEY_PREFIX } from "../council/bodies.ts";
import type { Live, Machine } from "../state.ts";
import { mayOrder } from "../../src/ledger/administration/authority.ts";
import { sourcesOf } from "./sources.ts";

export const COLLECT_TIMER = "collect";
/** Pause between questions, in ms: sources are needed later, not now. */
const COLLECT_MS = 1500;
/** Asked for at a time. */
const COLLECTED_MAX = 64;

/** Only nodes that speak for the contest collect sources; with its seat a sage gives this away too. */
export function collects(m: Machine): boolean {
  return m.live !== null && mayOrder(m.live.ledger, m.self);
}

/** A receipt was committed, or the node came up. */
export function scheduleCollecting(m: Machine, live: Live): void {
  if (live.uncollected.size > 0) setTimer(m, COLLECT_TIMER, COLLECT_MS);
}

export function onCollectTimer(m: Machine, live: Live): void {
  const wanted = new Map<NodeId, Hash[]>();
  const next = nextInLine(live);
  for (const [id, attempts] of next) {
    const submission = live.ledger.submissions.get(id);
    const sources = submission === undefined ? [] : sourcesOf(m, live, submission);
    // One node as a rule; where that failed, as many as there is room for.
    const count = Math.min(sources.length, attempts === 0 ? 1 : Math.floor(COLLECTED_MAX / next.length));
    // Behind the others, so that a lost source does not hold them up.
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

/** A copy: a loop over the map itself would meet again what it has put at the end. */
function nextInLine({ uncollected }: Live): readonly (readonly [id: Hash, attempts: number])[] {
  const next: (readonly [Hash, number])[] = [];
  for (const entry of uncollected) if (next.push(entry) === COLLECTED_MAX) break;
  return next;
}

/** Sources that came; only what is missing, and only what its submitter signed. */
export function collect(m: Machine, live: Live, messages: readonly SignedMessage[]): void {
  for (const message of messages) {
    if (message.kind !== SUBMISSION_KIND) continue;
    const id = submissionIdOf(message);
    if (!live.uncollected.has(id) || !verifyMessage(m.config.verifier, m.contest, message)) continue;
    live.uncollected.delete(id);
    store(m, { key: BODY_KEY_PREFIX + id, value: encodeMessage(message) });
    live.awaitedSources -= 1;
    // With a pause after each answer a sage would fall behind from 43 submissions a second on.
    if (live.awaitedSources === 0 && live.uncollected.size >= COLLECTED_MAX) setTimer(m, COLLECT_TIMER, 0);
  }
}
