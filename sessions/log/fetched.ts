/** The blocks that a node is fetching from its peers, and those that it keeps ready for them. */
import type { Chain } from "../../protocol/ledger/chain.ts";
import type { LogHistory } from "../../protocol/ledger/forks.ts";
import type { Committed, Hash, Instant, NodeId, SignedMessage } from "../../protocol/model/index.ts";

export interface CatchUp {
  /** The peer that was asked last, until it answers. */
  asked: NodeId | null;
  askedAt: Instant;
  /** The highest index that a peer claims is committed, and that peer. */
  target: number;
  /** The index that gossip may still deliver before the timer fires, or −1. */
  awaited: number;
  /** Committed messages that came before the ones they follow. */
  readonly early: Map<number, SignedMessage>;
  startedFrom: number;
  /** The last node that spoke of blocks that this one lacks. */
  claimant: NodeId | null;
  /** The members whose first long request this node has left to others while it led. */
  readonly referred: Set<NodeId>;
  attempts: number;
  gathered: Gathered | null;
  /** A term whose leader has announced blocks with a false proof. No more of them are passed on unverified. */
  liedInTerm: number;
}

/** Consecutive blocks after the head, which a bystander has not verified yet (`bulk.ts`). */
export interface Gathered {
  readonly body: Committed;
  /** The last block, and the peer that brought it. */
  readonly end: { readonly hash: Hash; readonly index: number };
  readonly from: NodeId;
  readonly bytes: number;
  /** The first block's time. */
  readonly since: number;
}

export interface RecentLog {
  readonly groups: { readonly first: number; readonly last: number; readonly body: Uint8Array }[];
  bytes: number;
}

export interface ForkProbe {
  readonly peer: NodeId;
  from: number;
  back: number;
  requests: number;
  rival: Rival | null;
}

/** The other branch of a fork, from its first differing block on. */
export interface Rival {
  readonly index: number;
  readonly chain: Chain;
  readonly history: LogHistory;
  /** The peer's last groups before the fork. This node may have stored their blocks in a group that it must delete. */
  readonly common?: readonly Committed[];
  readonly groups: Committed[];
  bytes: number;
  readonly rest?: BranchRest;
}

/** A dropped branch continues up to the block `end`, and `peer` has those blocks. */
export interface BranchRest {
  readonly peer: NodeId;
  readonly end: Hash;
}
