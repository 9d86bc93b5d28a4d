/**
 * The central leader announces committed blocks (protocol.md §5). In a large network it batches them briefly, because
 * every node must check and forward each message and one proof covers a whole batch. A node that waits for a block gets
 * it at once.
 */
import { type Committed, type LogEntry, type NodeId, type SignedMessage, TRUSTED } from "../../protocol/model/index.ts";
import type { LinkedBlock } from "../../protocol/ledger/linked-block.ts";
import { clearTimer, forward, publish, setTimer, signed } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { signersOf } from "../../protocol/ledger/secrecy/route.ts";

export const ANNOUNCE_TIMER = "leading/announce";
/** The maximum number of blocks per announcement. A council member keeps up to 64 whose commit it has not seen. */
const BLOCKS_MAX = 24;
const BYTES_MAX = 512 * 1024;
/** Larger batches are not sent directly, or the leader of a busy contest would send each block many times. */
const AHEAD_BYTES_MAX = 8 * 1024;

/** How long blocks are batched. Contests of a hundred nodes do not batch at all. */
export function announceMs({ timing }: Machine, { ledger }: Live): number {
  const wanted = Math.min(ANNOUNCE_MS_MAX, (ledger.maps.members.size * timing.announcePerThousandMs) / 1000);
  return wanted > ANNOUNCE_MS_MIN ? wanted : 0;
}

const ANNOUNCE_MS_MIN = 100;
const ANNOUNCE_MS_MAX = 1000;

export function announce(
  m: Machine,
  live: Live,
  committed: readonly LinkedBlock[],
  commitMessage: SignedMessage,
  body: Committed,
): void {
  const { leading } = live;
  // The proof for a block that changes the council involves two councils, so it cannot cover other blocks.
  const isAlone = committed.some(({ view }) => view.councils.length > 1);
  const waitMs = announceMs(m, live);
  if (leading === null || isAlone || waitMs === 0) {
    announcePending(m, live);
    publish(m, commitMessage);
    return;
  }
  const { pendingAnnouncements } = leading;
  // A message holds only consecutive blocks.
  if (pendingAnnouncements.end + 1 !== committed[0]?.block.index) announcePending(m, live);
  pendingAnnouncements.end = committed.at(-1)?.block.index ?? 0;
  if (pendingAnnouncements.blocks.length === 0) setTimer(m, ANNOUNCE_TIMER, waitMs);
  pendingAnnouncements.blocks.push(...body.blocks);
  pendingAnnouncements.acks = body.acks;
  pendingAnnouncements.bytes += commitMessage.body.length;
  if (pendingAnnouncements.blocks.length >= BLOCKS_MAX || pendingAnnouncements.bytes >= BYTES_MAX)
    announcePending(m, live);
  else if (pendingAnnouncements.bytes <= AHEAD_BYTES_MAX) announceAhead(m, live, committed);
}

/** Sends the whole batch, so that the receiver has no gap. */
function announceAhead(m: Machine, live: Live, committed: readonly LinkedBlock[]): void {
  const pendingAnnouncements = live.leading?.pendingAnnouncements;
  const waiting = new Set(committed.flatMap(({ block }) => block.entries.flatMap((entry) => whoWaits(live, entry))));
  waiting.delete(m.self);
  if (pendingAnnouncements === undefined || waiting.size === 0) return;
  const message = signed(m, "committed", { blocks: [...pendingAnnouncements.blocks], acks: pendingAnnouncements.acks });
  for (const node of waiting) forward(m, node, message);
}

/**
 * Contestants wait for their receipt and verdict. Evaluators wait for the assignment, because they sign only what the
 * log asks for.
 */
function whoWaits({ ledger, sessions }: Live, entry: LogEntry): readonly NodeId[] {
  if (entry.type === "receipt") return [entry.submitter];
  if (entry.type === "assignment" && entry.cluster === TRUSTED) {
    const assigned = ledger.submissions.get(entry.submission)?.assignments[entry.attempt - 1];
    return assigned === undefined ? [] : signersOf(ledger, assigned);
  }
  if (entry.type === "assignment")
    return sessions.find(({ session }) => session === entry.session)?.drawn.map.clusters[entry.cluster] ?? [];
  if (entry.type !== "verdict") return [];
  const submitter = ledger.submissions.get(entry.certificate.statement.submission)?.submitter;
  return submitter === undefined ? [] : [submitter];
}

export function announcePending(m: Machine, { leading }: Live): void {
  const pendingAnnouncements = leading?.pendingAnnouncements;
  if (pendingAnnouncements === undefined || pendingAnnouncements.blocks.length === 0) return;
  clearTimer(m, ANNOUNCE_TIMER);
  publish(
    m,
    signed(m, "committed", { blocks: pendingAnnouncements.blocks.splice(0), acks: pendingAnnouncements.acks }),
  );
  pendingAnnouncements.bytes = 0;
}
