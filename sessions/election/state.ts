/** What one node knows of an election (protocol.md §4). */
import type { Instant, LeaderCertificate, LogHead, NodeId } from "../../protocol/model/index.ts";

/** One scope's election at one node (protocol.md §4). */
export interface Election {
  session: number;
  round: number;
  role: ElectionRole;
  /** The number of consecutive lost rounds, which widens the spread. */
  failures: number;
  /** When the last message from the leader arrived. */
  heardAt: Instant;
  /** The leader's longest recent silence, in milliseconds (election/timeouts). */
  longestSilenceMs: number;
  /** When the connection to the leader closed, or null while it is open. */
  disconnectedAt: Instant | null;
  /** When this node will suspect the leader if it stays silent. */
  missedAt: Instant;
  /** When this node last learned of a leader. Members' timeouts count from then. */
  settledAt: Instant;
  /** True if the leader's next heartbeat comes at the slower rate of an idle cluster. */
  rests: boolean;
}

export type ElectionRole =
  /** Nothing to do yet: the election is not open, or this node is no candidate and has not voted. */
  | { readonly type: "idle" }
  /** In the random wait before candidacy. */
  | { readonly type: "waiting" }
  /** It has not voted yet. It casts its own vote last, so that one node's false suspicion disturbs no other. */
  | {
      readonly type: "candidate";
      readonly votes: Map<NodeId, CastVote>;
      readonly asked: Set<NodeId>;
      /** When the round times out. */
      readonly until: Instant;
      /** The number of times that it has sent its requests. */
      asks: number;
      /** The highest round of this session that a voter reports having promised, or −1. */
      refusedBelow: number;
    }
  /** `voteLockedUntil`: it votes in no higher round before. */
  | { readonly type: "voter"; readonly candidate: NodeId; readonly voteLockedUntil: Instant }
  | { readonly type: "settled"; readonly certificate: LeaderCertificate };

export interface CastVote {
  readonly head: LogHead | null;
  readonly dropped?: true;
  readonly signature: Uint8Array;
}

export function newElection(): Election {
  return {
    session: -1,
    round: 0,
    role: { type: "idle" },
    failures: 0,
    heardAt: 0 as Instant,
    longestSilenceMs: 0,
    disconnectedAt: null,
    missedAt: 0 as Instant,
    settledAt: 0 as Instant,
    rests: false,
  };
}
