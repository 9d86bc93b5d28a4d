/** The types of all operations, for clients. They are derived from `table.ts`; this file has no code. */
import type { Language } from "../../../protocol/model/language.ts";
import type { IssuedVoucher, Notice, Status, SubmissionView } from "../../../sessions/index.ts";
import type { JudgedSubmission } from "../../../protocol/contest/index.ts";
import type { Instant, NodeId } from "../../../protocol/model/index.ts";
import type { TypesOf } from "./operation.ts";
import type { OPERATIONS, OperationName } from "./table.ts";
import type { Patch } from "../../../protocol/model/json-patch.ts";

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
      /** True if `statements` events follow. */
      readonly sealsStatements?: boolean;
    }
  /** What a guest's page needs in order to read the encrypted statements. Each event replaces the one before. */
  | {
      readonly type: "statements";
      /** The files to download ahead, from `/sealed/NAME`. */
      readonly sealed: readonly string[];
      /** The problems that are open to this guest. `folder` is the one in `ProblemPage`. */
      readonly open: readonly (readonly [problem: string, key: string, folder?: string])[];
      /** What else to load ahead. It is sent with `sealed`, and speaks of all problems together. */
      readonly needs?: {
        readonly languages: readonly Language[];
        /** True if a problem is output-only. */
        readonly hasAnswers?: boolean;
        /** Present if a statement is a PDF or shows one: the files that its viewer will ask for. */
        readonly viewerFiles?: readonly string[];
      };
    }
  /** The progress of a node, or of the demo's network, that is starting. */
  | { readonly type: "starting"; readonly text: string; readonly done: number; readonly total: number }
  /** The node stopped for this reason and will not restart: `DIKAST_REJECTED_NAME_TAKEN`, … */
  /** `movedTo` is the path of the contest that has replaced this one. */
  | { readonly type: "ended"; readonly code: string; readonly message: string; readonly movedTo?: string }
  | { readonly type: "status"; readonly status: Status }
  | { readonly type: "notice"; readonly at: number; readonly notice: Notice }
  /** One of the viewer's own submissions changed. A guest may get its voucher with the receipt. */
  | { readonly type: "submission"; readonly submission: SubmissionView; readonly voucher?: IssuedVoucher<string> }
  /** Submissions in the standings are new or have changed. */
  | {
      readonly type: "standings";
      readonly blocks: number;
      readonly hiddenFrom: Instant | null;
      readonly submissions: readonly JudgedSubmission[];
    }
  /** The replies of these operations are stale. */
  | { readonly type: "changed"; readonly what: readonly (OperationName | "making")[] };

/** What a host sends to a client that takes patches. The client turns it into {@link PageEvent}s. */
export type StreamEvent =
  | PageEvent
  /** It applies to the stream's previous status. */
  | { readonly type: "status-patch"; readonly patch: Patch }
  /** The client confirms it at once, and the host learns from the delay whether its line is full. */
  | { readonly type: "probe"; readonly id: string };

/** The reply to a read whose request has `since`, the version that the client holds. No patch means no change. */
export type VersionedReply =
  | { readonly type: "whole"; readonly version: string; readonly reply: object }
  | { readonly type: "patch"; readonly version: string; readonly patch?: Patch | undefined };
