/** What each command of the socket answers, as JSON brings it: bytes are base64 there. */
import type { SageNotice, SageReply } from "../../../sage/index.ts";
import type { Notice, ParticipantReply } from "../../../sessions/index.ts";
import type { ExportedFeed, ExportedPackage } from "../../archive/index.ts";
import type { PeerStatus } from "../../node/network/index.ts";
import type { Readiness } from "../../node/readiness/index.ts";
import type { AuthorityReply, NodeNotice, ProblemText } from "../../node/runtime/index.ts";
import type { PageEvent, ReplyOf } from "../operations/index.ts";
import type { NodeInfo } from "../operations/index.ts";
import type { ApiCommand } from "./wire.ts";

/** The node refused, or cannot do it. */
export interface Failed {
  readonly type: "failed";
  readonly code: string;
  readonly reason: string;
}

type Reply<Type extends ParticipantReply["type"]> = Extract<ParticipantReply, { readonly type: Type }>;
type OfSage<Type extends SageReply["type"]> = Extract<SageReply, { readonly type: Type }>;

/** A problem's text with its files in base64. */
export type ToldStatement = Omit<ProblemText, "files"> & {
  readonly files: readonly { readonly path: string; readonly bytes: string }[];
};

interface Replies {
  readonly node: NodeInfo;
  readonly subscribe:
    | { readonly type: "subscribed" }
    | { readonly type: "notice"; readonly at: number; readonly notice: Notice | SageNotice | NodeNotice };
  readonly connections: { readonly type: "connections"; readonly peers: readonly PeerStatus[] };
  readonly problems: ReplyOf<"problems">;
  readonly statement: { readonly type: "statement"; readonly statement: ToldStatement };
  readonly readiness: { readonly type: "readiness"; readonly readiness: Readiness };
  /** `expires`: whether invitations of this contest can. */
  readonly invite: { readonly type: "invite"; readonly invite: string | null; readonly expires: boolean };
  readonly "transfer-authority": Exclude<AuthorityReply, { readonly type: "failed" }>;
  readonly export: {
    readonly type: "exported";
    readonly file: string;
    readonly bytes: number;
    readonly missing: readonly string[];
  };
  readonly "export-contest-package": {
    readonly type: "exported-contest-package";
    readonly directory: string;
  } & ExportedPackage;
  readonly "export-feed": { readonly type: "exported-feed"; readonly file: string } & ExportedFeed;
  readonly stop: { readonly type: "stopping" };
  readonly page: { readonly type: "page"; readonly address: string | null };
  readonly call: unknown;
  readonly events: PageEvent;
  readonly file: { readonly type: "file"; readonly bytes: string | null };
  readonly submit: Reply<"submitted">;
  readonly watch: Reply<"submission">;
  readonly submission: Reply<"submission">;
  readonly submissions: Reply<"submissions">;
  readonly withdraw: Reply<"withdrawn">;
  readonly status: Reply<"status">;
  readonly board: Reply<"board">;
  readonly peers: Reply<"peers">;
  readonly ask: Reply<"sent" | "asked">;
  readonly order: Reply<"sent" | "ordered">;
  readonly clarifications: Reply<"clarifications">;
  readonly rejudgings: Reply<"rejudgings">;
  readonly rejudging: Reply<"rejudging">;
  readonly life: Reply<"life">;
  readonly dispute: Reply<"sent" | "disputed">;
  readonly disputes: Reply<"disputes">;
  readonly "open-contest": OfSage<"opening">;
  readonly registrations: OfSage<"registrations">;
  readonly ban: OfSage<"done">;
}

/** These always have an answer. */
type Certain =
  | "node"
  | "subscribe"
  | "connections"
  | "problems"
  | "readiness"
  | "invite"
  | "stop"
  | "page"
  | "call"
  | "events"
  | "file"
  | "submissions"
  | "status"
  | "board"
  | "peers";

export type AnswerTo<Command extends ApiCommand> = Command["type"] extends Certain
  ? Replies[Command["type"]]
  : Replies[Command["type"]] | Failed;
