/**
 * A node that has left a branch shows the dropped blocks to the sages and the council, who may never have seen them and
 * alone can save what is in them (protocol.md §5, "Forks").
 */
import { parseBlocks } from "../../src/ledger/linked-block.ts";
import { missingFacts } from "../../src/ledger/merge/facts.ts";
import {
  codec,
  type Committed,
  encodeBody,
  LOG_RANGE_BYTES_MAX,
  type LogEntry,
  STORED,
  supports,
} from "../../src/model/index.ts";
import { type Fact, fact } from "../../src/model/messages/merge.ts";
import { type SignedMessage, signedMessage } from "../../src/model/signing.ts";
import { isBehindAcknowledged } from "../council/validate-block.ts";
import { forward, setTimer, signed, store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";

export const DROPPED_TIMER = "dropped";
/** The blocks are shown this many times, at growing intervals, since the message may be lost. */
const SHOWINGS_MAX = 4;
/** A node whose own commands or questions are still missing keeps showing them, in case a sage comes back. */
const OWN_SHOWINGS_MAX = 150;
/** If the last ones of them arrive, so have the others. */
const AWAITED_MAX = 16;
const GROUPS_MAX = 4096;

const storedDropped = codec.struct({ message: signedMessage, awaited: codec.list(fact, AWAITED_MAX) });

/** Call this before the blocks are deleted. `old` is the branch that this node leaves, and `facts` are its facts. */
export function keepDropped(
  m: Machine,
  old: Live,
  fresh: Live,
  groups: readonly Committed[],
  facts: readonly Fact[],
): void {
  const concerns = (entry: LogEntry): boolean => {
    const author = entry.type === "receipt" ? entry.submitter : "message" in entry ? entry.message.signer : undefined;
    return author === m.self || (author !== undefined && old.ledger.maps.guests.has(author));
  };
  const isConcerned = groups.some(
    ({ blocks, acks }) =>
      acks.some(({ member }) => member === m.self) ||
      // A leader need not be on the council, and may be the only node to know that its last block was committed.
      blocks.some(({ signer }) => signer === m.self) ||
      parseBlocks(blocks)?.some(({ block }) => block.entries.some(concerns)),
  );
  let bytes = 0;
  const openTerm = old.acknowledged?.term ?? 0;
  const hasOpenTerm = supports(old.basis.manifest, "droppedTerms") && openTerm > old.chain.committed.head.term;
  const committed = (isConcerned || hasOpenTerm ? groups : [])
    .slice(0, GROUPS_MAX)
    .filter((group) => (bytes += encodeBody("committed", group).length) < LOG_RANGE_BYTES_MAX - 64);
  if (committed.length === 0) return;
  const message = signed(m, "dropped-blocks", { committed, ...(hasOpenTerm && { openTerm }) });
  const own = facts.filter((each) => each.type === "signed" && each.message.signer === m.self);
  const awaited = supports(old.basis.manifest, "merge") ? own.slice(-AWAITED_MAX) : [];
  keep(m, fresh, message, awaited);
}

/** Blocks under another member list cannot be verified, so the list is shown. Call this before replacing it. */
export function keepDroppedList(m: Machine, fresh: Live): void {
  const { rosterCertificate: certificate } = m;
  const { acknowledged: head } = fresh;
  if (certificate === null || head === null || head.index < 0) return;
  keep(m, fresh, signed(m, "rival-list", { certificate, weight: 0, head, isAnswer: true, hasLeft: true }), []);
}

function keep(m: Machine, fresh: Live, message: SignedMessage, awaited: Fact[]): void {
  fresh.forks.dropped = { message, awaited, showings: 0 };
  store(m, { key: STORED.dropped, value: codec.encode(storedDropped, { message, awaited }) });
}

export function restoreDropped({ forks }: Live, key: string, value: Uint8Array): void {
  const stored = key === STORED.dropped ? codec.decode(storedDropped, value, 2 * LOG_RANGE_BYTES_MAX) : undefined;
  if (stored !== undefined) forks.dropped = { ...stored, showings: 0 };
}

export function showDropped(m: Machine, live: Live): void {
  const { forks, ledger, leader } = live;
  const { dropped } = forks;
  if (dropped === null) return;
  // A seat may have been transferred on the dropped branch.
  const sages = [...ledger.administration.seats.holders(), ...(m.joining.seats?.holders() ?? [])];
  // Only the leader, which need not be on the council, can begin the higher term in which this node may vote again.
  const isKeptOut = isBehindAcknowledged(live) && supports(live.basis.manifest, "merge");
  const members = [...ledger.council, ...(isKeptOut && leader !== null ? [leader.leader] : [])];
  // This node is among them if it was no sage when it left the branch, and has become one.
  for (const node of new Set([...sages, ...members.filter((member) => member !== m.self)]))
    forward(m, node, dropped.message);
  dropped.showings += 1;
  const isMissing = missingFacts(ledger, dropped.awaited).length > 0;
  if (dropped.showings < (isMissing || isKeptOut ? OWN_SHOWINGS_MAX : SHOWINGS_MAX)) {
    setTimer(m, DROPPED_TIMER, m.timing.deadMs * 4 ** Math.min(2, dropped.showings - 1));
    return;
  }
  forks.dropped = null;
  store(m, { key: STORED.dropped, value: undefined });
}
