/** The signed facts that this node has, and the log does not (protocol.md §5, "Unlogged facts"). */
import type { Action, Committed, Hash, Instant, SignedMessage } from "../../protocol/model/index.ts";
import type { Voucher } from "../../protocol/model/messages/voucher.ts";
import type { Fact } from "../../protocol/model/messages/merge.ts";
import { Backlog } from "../submissions/backlog.ts";

/** A request is a command, merge, question, start or dispute. A voucher is one that a guest's browser has returned. */
export type FactType = "request" | "admission" | "transfers" | "evidence" | "branch" | "receipt" | "header" | "stamp";

export interface UnloggedFact {
  readonly message: SignedMessage;
  /** Local commands that wait for its outcome. There are none after a restart. */
  readonly waitingCommands: string[];
  /** No person asked for it, so no one needs to hear of its failure. */
  readonly isAutomatic?: boolean;
  /** For a message that shows a dropped branch. */
  readonly branch?: DroppedBranch;
  /** For an irreversible step. Without it, the guard last let the step pass when it was signed. */
  clearance?: Clearance;
  /** The reasons against such a step that a person has accepted. */
  despite?: readonly string[];
  /** Version 0.5 stored this branch, in a record of its own. */
  readonly isReleasedRecord?: boolean;
  /** For a voucher. */
  readonly returned?: ReturnedVoucher;
  retryAt: Instant;
  attempts: number;
}

/** Where a signed step that is still queued stands with the guard. */
export type Clearance =
  | { readonly type: "forced" }
  | { readonly type: "cleared"; readonly at: number }
  | { readonly type: "asking"; readonly since: number; readonly askedAt: number };

export interface DroppedBranch {
  /** The first block in which the branches differ. */
  readonly fork: number;
  /** What the log must have before the branch can be forgotten. */
  readonly awaited: readonly Fact[];
  /** This node only followed the branch, so it steps in only if the nodes that wrote it do not. */
  readonly isBystander: boolean;
  /** The blocks that do not fit into the message, in parts that do, and the hash of the last one. */
  readonly rest?: { readonly end: Hash; readonly parts: readonly (readonly Committed[])[] } | undefined;
}

export interface ReturnedVoucher {
  readonly voucher: Voucher;
  /** The guest's signature for the start that the voucher names. */
  readonly start: SignedMessage | undefined;
}

export interface QueuedCommand {
  readonly id: Hash;
  readonly command: Action["type"];
  /** When it was signed. */
  readonly at: number;
}

export interface FailedCommand extends QueuedCommand {
  readonly failedAt: number;
  readonly reason: string;
}

export class UnloggedFacts extends Backlog<UnloggedFact> {
  /** Commands that failed after their author may have stopped waiting, oldest first. */
  failedCommands: readonly FailedCommand[] = [];

  constructor() {
    super(({ message }) => message);
  }
}
