/** What the server for tools needs to know: of a running node, or of a contest that a test makes up. */
import type { Status } from "../../../sessions/index.ts";
import type { NodeService } from "../../api/service/index.ts";
import type { Knowledge } from "../../clics/index.ts";
import type { Ledger } from "../../ledger/state.ts";
import type { Hash, SourceFile } from "../../model/index.ts";
import type { NodeCounters, NodeNotice } from "../../node/runtime/index.ts";

export interface ContestNow {
  readonly ledger: Ledger;
  /** By the contest's clock. */
  readonly at: number;
  /** Committed, and all in `ledger`. */
  readonly blocks: number;
  /** Hash of the last block: the same log has the same one at every node. */
  readonly head: Hash;
}

export interface NodeReadings {
  readonly status: Status;
  /** In the log. */
  readonly receipts: number;
  /** Waiting time of the oldest submission without a verdict; 0: none waits. */
  readonly oldestWaitingMs: number;
  readonly deadLetters: number;
  readonly peers: { readonly connected: number; readonly known: number };
  /** How many are in each state. */
  readonly problems: Readonly<Record<string, number>>;
  /** Null: the file system does not tell. */
  readonly diskFreeBytes: number | null;
  /** Null: there is room. */
  readonly diskWarning: string | null;
  readonly counters: NodeCounters;
}

export interface ToolsBackend {
  readonly version: string;
  /** Null until the contest's manifest is known. */
  contest(): ContestNow | null;
  /** As it was after so many blocks, from this node's log; undefined: it has fewer. */
  past(blocks: number): Promise<ContestNow | undefined>;
  /** Whether the people at this node may see what the freeze hides, and others' sources. */
  isOrganizers(): boolean;
  knowledge(): Knowledge;
  /** Undefined: not at this node. */
  sources(submission: Hash): Promise<readonly SourceFile[] | undefined>;
  /** Hears that something may have changed, until the returned function is called. */
  listen(listener: (notice: NodeNotice) => void): () => void;
  /** One look at the node, for metrics and health. */
  readings(): Promise<NodeReadings>;
  /** What the person at this node can do. */
  readonly service: Pick<NodeService, "ask">;
}
