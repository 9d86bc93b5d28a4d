/** An admin command in the log, and the reasons why one can be void. */
import type { Action, Hash, Instant, NodeId } from "../../model/index.ts";
import type { SecrecyCommandError } from "../secrecy/state.ts";

export type AdminCommandError =
  | SecrecyCommandError
  | "not-judged"
  | "not-overridden"
  | "bad-points"
  | "wrongly-sealed"
  | "finalized"
  | "not-started"
  | "over"
  | "not-over"
  | "paused"
  | "not-paused"
  | "too-short"
  | "no-window"
  | "no-start"
  | "no-restarts"
  | "no-withdrawals"
  | "needs-protocol-7"
  | "bad-adjustment"
  | "cannot-settle"
  | "frozen"
  | "not-frozen"
  | "unknown-problem"
  | "unknown-question"
  | "nothing-selected"
  | "unknown-rejudging"
  | "still-judging"
  | "rejudging-ended"
  | "no-dead-letter"
  | "unknown-node"
  | "no-rosters"
  | "unjudged"
  | "unanswered"
  | "other-board"
  | "unknown-submission"
  | "not-earlier"
  | "no-times"
  | "before-start"
  | "in-future"
  | "too-many";

export interface LoggedAdminCommand {
  readonly id: Hash;
  readonly by: NodeId;
  readonly at: Instant;
  readonly action: Action;
  /** `at` is when it was signed, and this is the time of its block. */
  readonly loggedAt?: Instant | undefined;
}
