/** What the Network page shows: the machines as they are now, and the latest events of the log. */
import type { Board } from "../../../protocol/contest/index.ts";
import type { Hash, NodeId, Verdict } from "../../../protocol/model/index.ts";

export interface NetworkMachine {
  readonly name: string;
  readonly standing: "good" | "absent" | "quarantined" | "excluded";
}

export interface NetworkCluster {
  readonly index: number;
  readonly members: readonly NodeId[];
  readonly leader: NodeId | null;
  /** The number of submissions that it is judging. */
  readonly tasks: number;
  /** Their expected judging time. Null during a freeze, because the estimate follows the results. */
  readonly loadMs: number | null;
}

export interface SignedResult {
  readonly verdict: Verdict;
  readonly scoreMicros: number;
  readonly signers: readonly NodeId[];
}

export type MachineEvent =
  | { readonly type: "session"; readonly session: number }
  | { readonly type: "elected"; readonly node: NodeId; readonly term: number; readonly voters: readonly NodeId[] }
  | { readonly type: "absent" | "returned" | "excluded"; readonly node: NodeId };

export type SubmissionStep =
  | { readonly type: "received" }
  | { readonly type: "assigned"; readonly cluster: number }
  | ({ readonly type: "judged"; readonly cluster: number } & SignedResult)
  /** One judge signed a result that differs from the majority's. */
  | ({ readonly type: "outvoted" } & SignedResult)
  | ({ readonly type: "corrected"; readonly before: SignedResult } & SignedResult);

export type SubmissionEvent = SubmissionStep & {
  readonly submission: Hash;
  readonly submitter: NodeId;
  readonly problem: string;
};

/** `block` is the index of the block that logged it, and `at` is that block's time. */
export type NetworkEvent = (MachineEvent | SubmissionEvent) & { readonly block: number; readonly at: number };

export interface NetworkOverview {
  /** Every machine and team that the other fields mention. */
  readonly machines: Readonly<Record<string, NetworkMachine>>;
  readonly sages: readonly NodeId[];
  readonly leader: NodeId | null;
  readonly session: number | null;
  /** Always includes the viewer's own. */
  readonly clusters: readonly NetworkCluster[];
  readonly omittedClusters: number;
  /** Oldest first. */
  readonly events: readonly NetworkEvent[];
  /** The first rows of the public scoreboard. */
  readonly board: Board | null;
}
