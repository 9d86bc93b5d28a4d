/** Moves a node's corrected clock, and brings along everything that was timed by it. */
import { sessionStart } from "../../protocol/ledger/clusters/session-clock.ts";
import { instant, sessionOfTerm, STORED } from "../../protocol/model/index.ts";
import { standDown } from "../council/leading.ts";
import { emit, store } from "../effects.ts";
import { newLive } from "../joining/new-contest.ts";
import { OWN_LEDGER } from "../log/folding.ts";
import type { Live, Machine } from "../state.ts";
import { isInFuture } from "./doubt.ts";
import { agree } from "./state.ts";

/** A small change is made gradually by `readClock`. After a large one the node continues as after a restart. */
export function setOffset(m: Machine, offsetMs: number): void {
  const { clock, live } = m;
  clock.targetMs = offsetMs;
  if (agree(offsetMs, clock.offsetMs)) return;
  clock.offsetMs = offsetMs;
  clock.steps += 1;
  m.now = instant(Math.max(0, Math.floor(clock.localMs + offsetMs)));
  restartTimeouts(m);
  if (live === null) return;
  standDown(m, live);
  leaveSession(m, live);
  emit(m, { type: "roster-known" });
}

function restartTimeouts(m: Machine): void {
  const { now, secrets } = m;
  for (const peer of m.peers.values()) {
    if (peer.heardAt > now) peer.heardAt = now;
    if (peer.echoedAt > now) peer.echoedAt = now;
  }
  for (const [id, item] of m.outbox) m.outbox.set(id, { ...item, since: now, retryAt: now, shown: undefined });
  m.outbox.sage.answeredAt = Number.NEGATIVE_INFINITY;
  for (const request of m.requests.values()) request.retryAt = now;
  for (const detail of m.details.values()) detail.shortage = null;
  for (const [node, host] of m.guests.hosts) m.guests.hosts.set(node, { ...host, heardAt: now });
  m.largeMessages.clear();
  secrets.orderDueSince = null;
  secrets.queue = null;
  secrets.finalTestsOrderedAt.clear();
  secrets.judges.clear();
}

/** What a node has observed in a session. The log and everything that the node has signed are kept. */
const OBSERVED = [
  "sessions",
  "clusterElection",
  "centralElection",
  "leader",
  "tasks",
  "deputyTasks",
  "catchUp",
  "watched",
  "attendance",
  "heardLeaderAt",
  "reportedAt",
  "reportedDead",
  "clusterNotified",
  "presented",
  "distrust",
] as const satisfies readonly (keyof Live)[];

function leaveSession(m: Machine, live: Live): void {
  const { now, rosterCertificate } = m;
  if (rosterCertificate === null) return;
  const fresh = newLive(m, live.basis.manifest, rosterCertificate, live.roster, OWN_LEDGER);
  Object.assign(live, Object.fromEntries(OBSERVED.map((field) => [field, fresh[field]])));
  const { known, signed } = live.recovery;
  Object.assign(live.recovery, fresh.recovery, { known, signed });
  live.forks.pausedUntil.clear();
  for (const [id, held] of live.attested) live.attested.set(id, { ...held, since: now, retryAt: now });
  live.evaluator.workedAt.clear();
  for (const job of [...live.evaluator.queue.values(), ...live.evaluator.running.values()]) {
    job.progressAt = now;
    if (job.run !== undefined) job.run = { ...job.run, turnAt: now, aliveAt: now };
    if (job.pause !== undefined) job.pause = { ...job.pause, at: now };
  }
}

/**
 * Called when a node leaves a branch. A sage that elected itself there in a session that has not begun could not serve
 * on a council until then. No one else relied on that promise.
 */
export function dropFuturePromise(m: Machine, live: Live): void {
  if (!m.clock.isSage || live.ledger.maps.members.has(m.self) || live.promised < 0) return;
  if (!isInFuture(m, sessionStart(live.basis, sessionOfTerm(live.promised)))) return;
  live.promised = live.chain.committed.term;
  live.castVote = null;
  live.acknowledged = null;
  store(m, { key: STORED.promise, value: undefined }, { key: STORED.acknowledged, value: undefined });
}
