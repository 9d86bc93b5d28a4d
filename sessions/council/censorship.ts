/**
 * Detects a leader that ignores a submitter (protocol.md §9). The submitter presents its submissions to the council.
 * Members that see no receipt in time stop following the leader and ask for another one. Submitters that an honest
 * leader would also refuse are not watched, or they could depose leaders at will.
 */
import type { NodeId, SignedMessage } from "../../protocol/model/index.ts";
import { submissionIdOf } from "../../protocol/model/index.ts";
import { forward, setTimer } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { giveUpLeader } from "./distrust.ts";
import { logShowsRush } from "../submissions/rush.ts";
import { arrivingAt } from "../line.ts";

export const CENSORSHIP_TIMER = "censorship";
/**
 * The number of reminders that the leader gets before it is abandoned. The submitter may just have been rate-limited.
 */
const REMINDERS_BEFORE_ELECTION = 3;
/** A leader that logs many receipts is probably just behind, and an election would put the contest further behind. */
const RUSH_TIMEOUT_FACTOR = 6;

function timeoutMs(m: Machine, live: Live): number {
  // A receipt has to wait until the council has its source.
  const isUploading = live.leader !== null && m.now - arrivingAt(m, live.leader.leader) < m.timing.deadMs;
  return m.timing.censorshipMs * (isUploading || logShowsRush(m, live) ? RUSH_TIMEOUT_FACTOR : 1);
}

/**
 * `isRefused` is true if this node would refuse it too. One submission per submitter is watched, and any receipt clears
 * the leader.
 */
export function watchPresented(
  m: Machine,
  live: Live,
  submitter: NodeId,
  message: SignedMessage,
  isRefused: boolean,
): void {
  const isMember = live.chain.committed.councils.some((council) => council.includes(m.self));
  if (isRefused || !isMember || live.leader === null || live.leader.leader === m.self) return;
  if (live.presented.has(submitter)) return;
  const term = live.distrust.tenure;
  live.presented.set(submitter, { message, since: m.now, after: live.ledger.receipts, term, reminders: 0 });
  if (live.presented.size === 1) setTimer(m, CENSORSHIP_TIMER, timeoutMs(m, live) / REMINDERS_BEFORE_ELECTION);
}

/** A submitter that has had any receipt since then is not being censored. A member that is behind cannot judge this. */
export function onCensorshipTimer(m: Machine, live: Live): void {
  const term = live.distrust.tenure;
  const isBehind = live.catchUp.target > live.chain.committed.head.index;
  for (const [submitter, presented] of live.presented) {
    const receivedAt = live.ledger.lastReceipts.get(submitter) ?? -1;
    const isKnown = live.ledger.submissions.has(submissionIdOf(presented.message));
    if (isKnown || receivedAt >= presented.after || presented.term !== term || isBehind) {
      live.presented.delete(submitter);
      continue;
    }
    presented.reminders += 1;
    if (m.now - presented.since < timeoutMs(m, live) || presented.reminders < REMINDERS_BEFORE_ELECTION) {
      if (live.leader !== null) forward(m, live.leader.leader, presented.message);
      continue;
    }
    live.presented.delete(submitter);
    giveUpLeader(m, live);
  }
  if (live.presented.size > 0) setTimer(m, CENSORSHIP_TIMER, timeoutMs(m, live) / REMINDERS_BEFORE_ELECTION);
}
