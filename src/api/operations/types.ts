/** The types of all operations, for clients. They are derived from `table.ts`; this file has no code. */
import type { Notice, Status, SubmissionView } from "../../../sessions/index.ts";
import type { JudgedSubmission } from "../../../protocol/contest/index.ts";
import type { Instant, NodeId } from "../../../protocol/model/index.ts";
import type { TypesOf } from "./operation.ts";
import type { OPERATIONS, OperationName } from "./table.ts";

export type * from "../views/index.ts";
export type * from "./setup.ts";
export type { OperationName };

export type Operations = TypesOf<typeof OPERATIONS>;
export type RequestOf<Name extends OperationName> = Operations[Name]["request"];
export type ReplyOf<Name extends OperationName> = Operations[Name]["reply"];
/** The progress updates that precede the reply; `never` if there are none. */
export type ProgressOf<Name extends OperationName> = Operations[Name]["progress"];

/** What open pages receive from the event stream. */
export type PageEvent =
  /** Sent after connecting and whenever the node is back. The page then reads everything again. */
  | {
      readonly type: "hello";
      /**
       * - `contest`: all {@link Operations} are available.
       * - `starting`: none is available yet. `starting` events report progress, then `hello` comes again.
       * - `first-page`: the node has no contest, and offers `FirstPageOperations` and `SetupOperations`.
       * - `helper`: the page was opened with a helper's link.
       */
      readonly state: "contest" | "starting" | "first-page" | "helper";
      readonly node: NodeId | null;
      readonly version: string;
      readonly at: number;
      /** True if this node may issue admin commands. `hello` is sent again when that changes. */
      readonly organizes?: boolean;
      /** True if a helper's link is for the jury. */
      readonly isJury?: boolean;
      /** True on the page of `dikast demo`, which also has `DEMO_OPERATIONS`. */
      readonly isDemo?: boolean;
      /** True if the page shows an archive, and there is no network behind it. */
      readonly archived?: boolean;
      /** The path below which this contest's page lives, if the server has a home page with several contests. */
      readonly base?: string;
      /** True if the contest is open only for reading. */
      readonly isReadOnly?: boolean;
      /** True if `standings` events have only the viewer's own submissions, and the page reads `board-part`. */
      readonly isPaged?: boolean;
    }
  /** The progress of a node, or of the demo's network, that is starting. */
  | { readonly type: "starting"; readonly text: string; readonly done: number; readonly total: number }
  /** The node stopped for this reason and will not restart: `DIKAST_REJECTED_NAME_TAKEN`, … */
  | { readonly type: "ended"; readonly code: string; readonly message: string }
  | { readonly type: "status"; readonly status: Status }
  | { readonly type: "notice"; readonly at: number; readonly notice: Notice }
  /** One of the viewer's own submissions changed. */
  | { readonly type: "submission"; readonly submission: SubmissionView }
  /** Submissions in the standings are new or have changed. */
  | {
      readonly type: "standings";
      readonly blocks: number;
      readonly hiddenFrom: Instant | null;
      readonly submissions: readonly JudgedSubmission[];
    }
  /** The replies of these operations are stale. */
  | { readonly type: "changed"; readonly what: readonly (OperationName | "making")[] };
