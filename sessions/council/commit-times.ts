/** A council member times its leader's work, because a leader can answer probes promptly and still commit slowly. */
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { endOf } from "../../protocol/ledger/chain.ts";
import type { Heartbeat, NodeId } from "../../protocol/model/index.ts";
import { isPrompt } from "../line.ts";
import { slowAfterMs, WORK_COUNTS_MS } from "../sending/delays.ts";
import type { Live, Machine } from "../state.ts";
import type { CommitTimes } from "./deadlines.ts";

/** One stall delays fewer blocks than this. */
const BLOCKS = 3;

/** Heartbeats come straight from the leader, so no peer that passes blocks on can make it look slow. */
export function timeCommits(m: Machine, { chain, distrust, ledger }: Live, leader: NodeId, { head }: Heartbeat): void {
  const { now } = m;
  const { index } = endOf(chain).head;
  if (distrust.commits?.leader !== leader) {
    const predecessorMs = distrust.commits === null ? 0 : leastOf(distrust.commits);
    distrust.commits = { leader, index, since: now, isOpen: false, tookMs: [], predecessorMs };
  }
  const { commits } = distrust;
  // If the leader needs every prompt member, any one of them could hold its commits up.
  const prompt = ledger.council.filter((member) => member === leader || isPrompt(m, member));
  if (prompt.length <= majorityOf(ledger.council.length)) commits.tookMs = [];
  closeIfCommitted(commits, head.index, now);
  if (commits.isOpen || commits.index === index) return;
  commits.index = index;
  commits.since = now;
  commits.isOpen = true;
  closeIfCommitted(commits, head.index, now);
}

function closeIfCommitted(commits: CommitTimes, committed: number, now: number): void {
  if (!commits.isOpen || committed < commits.index) return;
  commits.isOpen = false;
  commits.tookMs = [...commits.tookMs, now - commits.since].slice(-BLOCKS);
}

function leastOf({ tookMs }: CommitTimes): number {
  return tookMs.length < BLOCKS ? 0 : Math.min(...tookMs);
}

/** The least that this node has lately waited for one of that leader's commits, or 0. */
export function commitTimeMs({ now }: Machine, { distrust: { commits } }: Live, leader: NodeId): number {
  if (commits?.leader !== leader || Math.abs(now - commits.since) >= WORK_COUNTS_MS) return 0;
  // If the previous leader did no better, it is the council that is slow.
  return leastOf(commits) > slowAfterMs(commits.predecessorMs) ? leastOf(commits) : 0;
}
