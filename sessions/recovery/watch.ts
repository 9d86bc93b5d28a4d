/** What a node has seen of the council, and has signed in order to replace it. */
import type { Hash, Instant, NodeId, Recovery, RecoveryStatement } from "../../protocol/model/index.ts";

export interface RecoveryState {
  /** The newest recovery that the sages or the members signed. */
  known: Recovery | null;
  /** At a sage, its latest statement and the sages that agree. */
  signed: { readonly statement: RecoveryStatement; readonly at: Instant } | null;
  readonly votes: Map<NodeId, Uint8Array>;
  /** recovery/by-members: each elector's last vote, and for how many polls the council has not answered. */
  readonly memberVotes: Map<NodeId, { readonly statement: RecoveryStatement; readonly signature: Uint8Array }>;
  silentPolls: number;
  /** At a sage: the blocks of the last members' recovery that it has checked, and of the last one without cause. */
  checkedReplacement?: number;
  falseReplacement?: number;
  watchedSince: Instant;
  /** When a majority of each council last answered. */
  councilHeardAt: Instant;
  /** The rest belongs to recovery/takeover. Each time is the last one at which it was so. */
  lookedAt: Instant;
  wokeAt: Instant;
  unreachableAt: Instant;
  /** When this sage last found that the council had neither answered nor committed a block for too long. */
  silentAt: Instant;
  lotFollowedAt: Instant;
  /** Some other node asked this one for the leader. */
  greetedAt: Instant;
  rollCall: { readonly at: Instant; readonly head: Hash } | null;
  /** recovery/closing: the roll call after the end. */
  closing: { readonly since: Instant; checks: number } | null;
}
