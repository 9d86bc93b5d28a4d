/** How the parts of a node tell each other what has happened. `internal-events.ts` dispatches these. */
import type { LinkedBlock } from "../protocol/ledger/linked-block.ts";
import type { LedgerChange } from "../protocol/ledger/state.ts";
import type { Hash, LeaderCertificate, NodeId } from "../protocol/model/index.ts";
import type { Rival } from "./log/fetched.ts";
import type { ElectionScope } from "./notices.ts";

/** An event inside a step that other submodules react to. */
export type InternalEvent =
  | { readonly type: "manifest-known" }
  | { readonly type: "roster-known" }
  | { readonly type: "block-committed"; readonly block: LinkedBlock; readonly changes: readonly LedgerChange[] }
  /**
   * `won` is true if this node has just won. Its own certificate from before a restart does not make it the leader
   * again.
   */
  | {
      readonly type: "cluster-led";
      readonly certificate: LeaderCertificate;
      readonly won: boolean;
      readonly isLogged?: true;
    }
  | { readonly type: "own-cluster-led"; readonly certificate: LeaderCertificate }
  | { readonly type: "central-led"; readonly certificate: LeaderCertificate; readonly won: boolean }
  /** This node cast its central vote, so it acknowledges and commits nothing from a lower term. */
  | { readonly type: "promised"; readonly term: number }
  | { readonly type: "member-died"; readonly member: NodeId; readonly scope: ElectionScope }
  | { readonly type: "term-opened" }
  /** Evidence was seen, and is not logged yet. */
  | { readonly type: "accused"; readonly accused: NodeId }
  | { readonly type: "tail-adopted" }
  /** This node has signed something that its store does not have. */
  | { readonly type: "own-signature-found" }
  | { readonly type: "panel-work-started" }
  /** A trusted judge can take more tasks, or fewer. */
  | { readonly type: "judge-room-changed" }
  /** The log has forked, and the other branch counts. */
  | { readonly type: "branch-lost"; readonly rival: Rival }
  /** These committed blocks are on a branch that does not count. */
  | { readonly type: "blocks-dropped"; readonly rival: Rival; readonly openTerm?: number | undefined }
  /** A seat transfer was announced. It may not be logged yet. */
  | { readonly type: "seat-passed" }
  | { readonly type: "body-kept"; readonly submission: Hash };
