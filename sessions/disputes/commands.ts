/** Commands about disputes and their replies, as plain data that can be written as JSON. */
import type { Hash, Instant, NodeId, Verdict } from "../../protocol/model/index.ts";
import type { DisputeError } from "../../protocol/ledger/disputes/challenges.ts";
import type { Outcome } from "../../protocol/ledger/disputes/state.ts";

export type DisputeCommand =
  /** Replies `sent` at once and `disputed` when it is logged, or `failed`. Members only. */
  | { readonly type: "dispute"; readonly submission: Hash; readonly reason: string }
  /** Answer: `disputes`, oldest first. */
  | { readonly type: "disputes" };

export type DisputeFailure = DisputeError;

export interface DisputeView {
  readonly submission: Hash;
  readonly submitter: NodeId;
  readonly displayName: string;
  readonly problem: string;
  /** Null if outvoted evaluators or a random spot check started it. */
  readonly by: NodeId | null;
  readonly byName: string | null;
  readonly reason: string;
  /** Evaluators whose signed results disagree with the verdict. */
  readonly dissenters: readonly NodeId[];
  readonly openedAt: Instant;
  /** `waiting`: for the next session's draw. `hearing`: a panel is rerunning it. */
  readonly state: "waiting" | "hearing" | Outcome;
  readonly jury: readonly NodeId[];
  /** The number of matching results that decides, or 0 while there is no panel. */
  readonly quorum: number;
  readonly endedAt: Instant | null;
  /** Null while the freeze hides it. */
  readonly before: Verdict | null;
  /** The resulting verdict. Null while the dispute is open or hidden. */
  readonly after: Verdict | null;
  /** Proved to have signed a wrong result. */
  readonly liars: readonly NodeId[];
  /** Present if an organizer's machine decided it instead of a panel: that machine, and the names of the liars. */
  readonly confirmedBy?: NodeId;
  readonly liarNames?: readonly string[];
}

export type DisputeReply =
  | { readonly type: "disputed"; readonly id: Hash; readonly at: Instant; readonly session: number }
  | { readonly type: "disputes"; readonly disputes: readonly DisputeView[]; readonly left: number };
