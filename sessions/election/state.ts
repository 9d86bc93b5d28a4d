/** What one node knows of an election (protocol.md §4). */
import type { Instant, LeaderCertificate, LogHead, NodeId } from "../../src/model/index.ts";

/** One scope's election at one node (protocol.md §4). */
export interface Election {
  session: number;
  round: number;
  role: ElectionRole;
  /** Rounds lost in a row: widens the spread. */
  failures: number;
  /** When the leader was last heard. */
  heardAt: Instant;
  /** The leader's longest recent silence, in milliseconds (election/timeouts). */
  longestSilenceMs: number;
  /** When the connection to it ended, if it has none. */
  disconnectedAt: Instant | null;
  /** When this node will suspect the leader if it stays silent. */
  missedAt: Instant;
  /** When this node last learnt of a leader: members are given time from then on. */
  settledAt: Instant;
  /** The leader's next heartbeat comes at the pace of a cluster without work. */
  rests: boolean;
}

export type ElectionRole =
  /** Nothing to do yet: the election is not open, or this node is no candidate and has not voted. */
  | { readonly type: "idle" }
  /** In the random wait before candidacy. */
  | { readonly type: "waiting" }
  /** It has not voted yet: its own vote is the last one it needs, so that one doubting node disturbs no other. */
  | {
      readonly type: "candidate";
      readonly votes: Map<NodeId, CastVote>;
      readonly asked: Set<NodeId>;
      /** When the round is lost. */
      readonly until: Instant;
      /** How often it has asked. */
      asks: number;
      /** The highest round of this session that a voter reports having promised, or −1. */
      refusedBelow: number;
    }
  /** `voteLockedUntil`: it votes in no higher round before. */
  | { readonly type: "voter"; readonly candidate: NodeId; readonly voteLockedUntil: Instant }
  | { readonly type: "settled"; readonly certificate: LeaderCertificate };

export interface CastVote {
  readonly head: LogHead | null;
  readonly signature: Uint8Array;
}
