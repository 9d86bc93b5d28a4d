/** What the integrations server needs from a running node, or from a contest that a test has generated. */
import type { Status } from "../../../sessions/index.ts";
import type { NodeService } from "../../api/service/index.ts";
import type { Knowledge } from "../../clics/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { Hash, SourceFile } from "../../../protocol/model/index.ts";
import type { NodeCounters, NodeNotice } from "../../node/runtime/index.ts";

export interface ContestNow {
  readonly ledger: Ledger;
  /** The current time by the contest's clock. */
  readonly at: number;
  /** The number of committed blocks, all of which are in `ledger`. */
  readonly blocks: number;
  /** The hash of the last block, which is equal on nodes with the same log. */
  readonly head: Hash;
}

export interface NodeReadings {
  readonly status: Status;
  /** The number of submissions in the log. */
  readonly receipts: number;
  /** How long the oldest submission without a verdict has waited, or 0. */
  readonly oldestWaitingMs: number;
  readonly deadLetters: number;
  readonly peers: { readonly connected: number; readonly known: number };
  /** False if the contest works on this node alone. */
  readonly needsPeers?: boolean;
  /** The number of problems in each state. */
  readonly problems: Readonly<Record<string, number>>;
  /** Null if the file system does not report it. */
  readonly diskFreeBytes: number | null;
  /** Null unless disk space is low. */
  readonly diskWarning: string | null;
  readonly isDamaged?: boolean;
  readonly counters: NodeCounters;
}

export interface ToolsBackend {
  readonly version: string;
  /** Null until the contest's manifest is known. */
  contest(): ContestNow | null;
  /** The contest after that many blocks of this node's log. Undefined if the log is shorter. */
  past(blocks: number): Promise<ContestNow | undefined>;
  /** True if this node's owner may see through the freeze and read others' sources. */
  isOrganizers(): boolean;
  knowledge(): Knowledge;
  /** Undefined if this node does not have the files. */
  sources(submission: Hash): Promise<readonly SourceFile[] | undefined>;
  /** Calls the listener when something may have changed, until the returned function is called. */
  listen(listener: (notice: NodeNotice) => void): () => void;
  /** The node's current state, for metrics and health. */
  readings(): Promise<NodeReadings>;
  /** A sentence, or null if the node is ready. */
  whyNotReady?(): Promise<string | null>;
  /** The operations, with the rights of the node's owner. */
  readonly service: Pick<NodeService, "ask">;
}
