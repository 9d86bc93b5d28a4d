/**
 * In a rush, a node that neither orders nor judges follows the log in bulk (load.md, "Rushes"). While few nodes wait
 * for each block, the leader gathers the blocks for the others (`council/announcing.ts`). Otherwise gossip must carry
 * every block at once. A bystander then passes it on, and gathers the blocks itself: it verifies only the last proof,
 * and folds and stores them together.
 */
import { TAIL_MAX } from "../../protocol/ledger/chain.ts";
import { parseBlocks } from "../../protocol/ledger/linked-block.ts";
import { type Committed, memo, type NodeId, type SignedMessage, verifyMessage } from "../../protocol/model/index.ts";
import {
  ANNOUNCE_MS_MAX,
  BLOCKS_MAX,
  BYTES_MAX,
  isBystander,
  mayWaitFor,
  RUSH_BATCH_MS,
} from "../council/announcing.ts";
import { clearTimer, setTimer } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import type { Gathered } from "./fetched.ts";
import { onCommitted } from "./following.ts";

export const BULK_TIMER = "bulk";

/** Handles a `committed` message from a peer. */
export function onAnnounced(m: Machine, live: Live, body: Committed, from: NodeId, message: SignedMessage): Validity {
  const gathered = gatheredWith(m, live, body, from, message);
  if (gathered === undefined) {
    followGathered(m, live);
    return excused(m, live, onCommitted(m, live, body, from, message), from, message);
  }
  // Counting from the block's time keeps this wait from adding to the leader's.
  if (live.catchUp.gathered === null) setTimer(m, BULK_TIMER, gathered.since + ANNOUNCE_MS_MAX - m.now);
  live.catchUp.gathered = gathered;
  const isFull = gathered.body.blocks.length >= BLOCKS_MAX || gathered.bytes >= BYTES_MAX;
  if (isFull || m.now - gathered.since >= RUSH_BATCH_MS) followGathered(m, live);
  return ACCEPT;
}

/** Returns undefined if these blocks must be followed now. */
function gatheredWith(
  m: Machine,
  live: Live,
  body: Committed,
  from: NodeId,
  message: SignedMessage,
): Gathered | undefined {
  const { chain, catchUp, forks } = live;
  const { gathered, early, asked, liedInTerm } = catchUp;
  const isInStep = chain.tail.length === 0 && early.size === 0 && asked === null && forks.replay === null;
  if (!isInStep || liedInTerm === chain.committed.term || !isBystander(m, live)) return undefined;

  const blocks = parseBlocks(body.blocks) ?? [];
  const since = gathered?.since ?? Math.min(m.now, blocks[0]?.block.at ?? 0);
  if (gathered === null && m.now - since >= RUSH_BATCH_MS) return undefined;
  // Together they must fit into one proof and one stored group.
  const bytes = (gathered?.bytes ?? 0) + message.body.length;
  if (bytes > 2 * BYTES_MAX || blocks.length > TAIL_MAX - BLOCKS_MAX) return undefined;
  let end = gathered?.end ?? chain.committed.head;
  for (const { block, hash } of blocks) {
    const isNext = block.previous === end.hash && block.index === end.index + 1;
    if (!isNext || block.term !== chain.committed.term) return undefined;
    if (block.entries.some((entry) => mayWaitFor(m, live, entry))) return undefined;
    end = { hash, index: block.index };
  }
  if (blocks.length === 0 || !isLeadersWord(m, live, message)) return undefined;
  return { body: gathered === null ? body : joined(gathered.body, body), end, bytes, since, from };
}

/** The nodes of a simulation share the result, to save time and memory. */
const joinings = memo<Committed, { readonly earlier: Committed; readonly both: Committed }>();

/** The last block's proof commits all of them. */
function joined(earlier: Committed, later: Committed): Committed {
  const known = joinings.get(later);
  if (known?.earlier === earlier) return known.both;
  const both = { blocks: [...earlier.blocks, ...later.blocks], acks: later.acks };
  joinings.set(later, { earlier, both });
  return both;
}

export function followGathered(m: Machine, live: Live): void {
  const { gathered } = live.catchUp;
  if (gathered === null) return;
  live.catchUp.gathered = null;
  clearTimer(m, BULK_TIMER);
  const { outcome } = onCommitted(m, live, gathered.body, gathered.from, null);
  if (outcome === "reject") live.catchUp.liedInTerm = live.chain.committed.term;
}

function isLeadersWord(m: Machine, { chain, rules }: Live, message: SignedMessage): boolean {
  return message.signer === chain.committed.leader && verifyMessage(rules.verifier, m.contest, message);
}

/** A bystander passes on what the leader has signed without its proof, so a false one is only the leader's fault. */
function excused(m: Machine, live: Live, validity: Validity, from: NodeId, message: SignedMessage): Validity {
  const isPassedOn = validity.outcome === "reject" && from !== message.signer && isLeadersWord(m, live, message);
  return isPassedOn ? ignore(validity.code) : validity;
}
