/**
 * The commands with which a user administers a contest or asks about its administration, and their replies. All are
 * plain data that can be written as JSON.
 *
 * A rejudging runs submissions again, and changes no verdict until it is applied. Fields that end in `Micros` count
 * millionths of a point.
 *
 * The freeze hides the latest submissions from the public scoreboard. Practice is a submission after the team's end,
 * which does not count. A window is a team's individual contest time. In a view, `by` is the node that signed the
 * command, and `at` is its time.
 */
import type { TeamDecision } from "../../protocol/contest/index.ts";
import type { MergeView } from "../../protocol/ledger/merge-view.ts";
import type { Overruling } from "../../protocol/model/doubts.ts";
import type { Board } from "../../protocol/contest/index.ts";
import type { Action, Hash, Instant, NodeId, Selection, Verdict } from "../../protocol/model/index.ts";
import type { Unfinished } from "../../protocol/ledger/administration/orders.ts";
import type { AdminCommandError, Freeze, Rejudging } from "../../protocol/ledger/administration/state.ts";
import type { QuestionError } from "../../protocol/ledger/administration/questions.ts";
import type { StartError } from "../../protocol/ledger/administration/windows.ts";
import type { Ruling } from "../../protocol/model/messages/jury.ts";
import type { FailedCommand, QueuedCommand } from "../unlogged/state.ts";
import type { Decision } from "../../protocol/model/messages/merge.ts";

/**
 * An organizer's command as a user gives it. The node turns it into the log's `Action`, for example by encrypting an
 * answer or computing the scoreboard's hash.
 */
export type AdminCommand =
  | Exclude<
      Action,
      {
        readonly type: "answer" | "message" | "finalize" | "replace" | "override" | "open-verdicts" | "publish-keys";
      }
    >
  | (Omit<Extract<Action, { readonly type: "replace" }>, "key"> & {
      /** In hex. */
      readonly key: string;
    })
  /** With `quote`, everyone can read the question too. */
  | {
      readonly type: "answer";
      readonly question: Hash;
      readonly toAll: boolean;
      readonly quote: boolean;
      readonly text: string;
    }
  /**
   * With `withholdKeys`, tests and sources stay secret until `publish-keys`. With `skipConfirmations`, the command does
   * not wait until the organizer's machines have run the verdicts again.
   */
  | { readonly type: "finalize"; readonly withholdKeys?: boolean; readonly skipConfirmations?: boolean }
  | { readonly type: "publish-keys" }
  /** Moves the end to the earliest time that is possible when the node signs the command. */
  | { readonly type: "end" }
  | MessageCommand
  | OverrideCommand;

/** An announcement that only some teams can read. */
export type MessageCommand = Omit<Extract<Action, { readonly type: "message" }>, "content"> & { readonly text: string };

/**
 * A verdict alone gives all points or none. Points alone keep the verdict, unless they are the maximum. With neither,
 * the override is removed.
 */
export interface OverrideCommand {
  readonly type: "override";
  readonly submission: Hash;
  readonly verdict?: Ruling["verdict"];
  readonly pointsMicros?: number | null;
  readonly reason: string;
}

export type AdministrationCommand =
  /** Replies `sent` at once and `asked` when it is logged, or `failed`. */
  | { readonly type: "ask"; readonly problem: string | null; readonly text: string }
  /**
   * An organizer's command; `order` and `wish` are its released spellings. Replies `sent` at once and `ordered` when it
   * is logged, or `failed`. Only the organizer and the sages may give it.
   */
  | ({ readonly type: "order"; readonly wish: AdminCommand } & Overruling)
  /** Confirms or discards a removed machine's command. Replies like `order`. */
  | { readonly type: "decide-held"; readonly command: Hash; readonly decision: Decision }
  /** Starts this team's own time. Replies `sent` at once and `started` when it is logged, or `failed`. */
  | { readonly type: "start" }
  /** Answer: `clarifications`. */
  | { readonly type: "clarifications" }
  /** Answer: `rejudgings`. */
  | { readonly type: "rejudgings" }
  /** Answer: `rejudging`, with its preview. */
  | { readonly type: "rejudging"; readonly rejudging: Hash }
  /** Asks for the contest's state. Answer: `life`, with an {@link AdministrationView}. */
  | { readonly type: "life" };

/** The codes of `failed` replies. `faults.ts` has the sentence for each. */
export type AdministrationFailure =
  | AdminCommandError
  | QuestionError
  | StartError
  | "not-joined"
  | "not-an-organizer"
  | "not-a-member"
  | "confirming"
  | "unconfirmed"
  | "empty"
  | "no-reason"
  | "overtaken"
  | "clock-disputed"
  | "cut-off"
  | "too-long";

/** An announcement by the organizers. */
export interface NoticeView {
  readonly id: Hash;
  readonly at: Instant;
  readonly by: NodeId;
  readonly problem: string | null;
  readonly text: string;
  /** Present in a message that only some teams can read. It names them, such as "Room 2". */
  readonly audience?: string;
}

/** A contestant's clarification request, with its answers. */
export interface QuestionView {
  /** True if `id` is a submission, and the answers are an organizer's comments on it. */
  readonly isComment?: true;
  readonly id: Hash;
  readonly asker: NodeId;
  readonly displayName: string;
  readonly at: Instant;
  readonly problem: string | null;
  /** Null if this node cannot decrypt it. */
  readonly text: string | null;
  readonly answers: readonly {
    readonly at: Instant;
    readonly by: NodeId;
    readonly toAll: boolean;
    /** The question's text, if a public answer quotes it. */
    readonly asked: string | null;
    readonly text: string | null;
  }[];
}

export interface RejudgingView {
  readonly id: Hash;
  readonly at: Instant;
  readonly by: NodeId;
  /** Which submissions the organizer chose. */
  readonly selection: Selection;
  readonly reason: string;
  readonly status: Rejudging["status"];
  /** How many submissions were selected, how many of them have been run again, and how many results differ. */
  readonly submissions: number;
  readonly judged: number;
  readonly changed: number;
}

/** The effect that applying the rejudging would have. */
export interface RejudgingPreview extends RejudgingView {
  readonly changes: readonly {
    readonly submission: Hash;
    readonly submitter: NodeId;
    readonly displayName: string;
    readonly problem: string;
    readonly language: string;
    readonly before: Verdict;
    readonly after: Verdict;
    readonly beforeScoreMicros: number;
    readonly afterScoreMicros: number;
  }[];
  /** Counts the rejudged submissions by old and new verdict, including unchanged ones. */
  readonly verdicts: readonly {
    readonly before: Verdict;
    readonly after: Verdict;
    readonly submissions: number;
  }[];
  /** No cluster could judge these again; their old verdicts stay. */
  readonly failed: readonly Hash[];
  /** The rows that would change. A null rank means that the team is not on the scoreboard. */
  readonly rows: readonly {
    readonly team: NodeId;
    readonly displayName: string;
    readonly before: Standing | null;
    readonly after: Standing | null;
  }[];
}

/** A team's place and score. */
export type Standing = Pick<Board["rows"][number], "rank" | "solved" | "penaltyMinutes" | "pointsMicros">;

/** The contest's state as this node's user may see it. */
export interface AdministrationView {
  /** For a contestant, this and the next two fields describe its own time, with its window and extra time. */
  readonly startsAt: Instant;
  /** Null while the contest is paused. */
  readonly endsAt: Instant | null;
  readonly durationMs: number;
  readonly paused: boolean;
  /** The reason that the organizers gave. Empty if the contest is not paused or they gave none. */
  readonly pausedFor: string;
  readonly over: boolean;
  /** The time from which the public scoreboard hides submissions, or null. */
  readonly frozenFrom: Instant | null;
  /** How the freeze is set. `auto` means that it follows the contest's schedule. */
  readonly freeze: Freeze["type"];
  /** Null until the results are final. `board` is the hash of the final scoreboard. */
  readonly finalized: { readonly at: Instant; readonly by: NodeId; readonly board: Hash } | null;
  /** The work that is still open, and keeps the organizer from finalizing. */
  readonly unfinished: Unfinished;
  /** The numbers of announcements and of questions. */
  readonly notices: number;
  readonly questions: number;
  readonly deadLetters: readonly {
    readonly submission: Hash;
    readonly submitter: NodeId;
    readonly displayName: string;
    readonly problem: string;
    readonly language: string;
    readonly receivedAt: Instant;
    readonly attempts: number;
    /** Why no cluster could judge it, as far as the leader knows. Empty if no cluster reported in time. */
    readonly reason: string;
    readonly practice: boolean;
  }[];
  /** The length of the background queue: rejudgings, retries and practice. */
  readonly waiting: number;
  readonly disqualified: readonly { readonly node: NodeId; readonly displayName: string; readonly reason: string }[];
  /** What the organizers have decided about this viewer's team, with their reasons. Absent if there is nothing. */
  readonly decisions?: readonly TeamDecision[];
  /** A guest's current name, which her host adds. */
  readonly guestName?: string | undefined;
  /** At a sage, the number of sources that it has not collected yet. */
  readonly uncollected: number;
  /** Submissions that claim a much earlier time than the one that counts. The command `accept-time` grants it. */
  readonly delayed?: readonly {
    readonly submission: Hash;
    readonly displayName: string;
    readonly problem: string;
    /** Moved to just after the team's previous attempt, if it would overtake that. */
    readonly claimedAt: Instant;
    readonly receivedAt: Instant;
    readonly practice: boolean;
    /** The results were finalized with this claim in the log. */
    readonly wasPassedOver?: true;
  }[];
  /** At an organizer: what this contest would refuse, so that the page does not offer it. */
  readonly refuses?: Readonly<Record<"extensions" | "extraTime", boolean>>;
  /** At an organizer: the forks that a stored contest repaired with a merge. */
  readonly merges?: readonly MergeView[];
  /**
   * At an organizer that cannot reach most of the contest's machines. They may be running the contest on their own, so
   * finalizing it or publishing its keys must be confirmed.
   */
  readonly cutOff?: { readonly reachable: number; readonly members: number };
  /** At an organizer: a pause that ended unnoticed. Teams lost that time, and an extension gives it back. */
  readonly unheardResume?: UnheardResume;
  /** At their author: commands that have been waiting for the log, and those that failed after such a wait. */
  readonly queuedCommands?: readonly QueuedCommand[];
  readonly failedCommands?: readonly FailedCommand[];
  /** The judging that this node has done for others, and that its submissions took. */
  readonly work?: { readonly givenMs: number; readonly usedMs: number };
  /** Whether this node may issue admin commands. */
  readonly mayOrder: boolean;
}

/** A `resume` that the other nodes heard of late, because its signer was cut off. */
export interface UnheardResume {
  readonly by: NodeId;
  readonly resumedAt: Instant;
  readonly heardAt: Instant;
}

/** `sent` says that a request is on its way. `asked`, `started` and `ordered` say that the log has it. */
export type AdministrationReply =
  | { readonly type: "sent"; readonly id: Hash }
  | { readonly type: "asked"; readonly id: Hash; readonly at: Instant }
  | { readonly type: "started"; readonly id: Hash; readonly at: Instant }
  | { readonly type: "ordered"; readonly id: Hash; readonly at: Instant; readonly action: string }
  | {
      readonly type: "clarifications";
      readonly notices: readonly NoticeView[];
      readonly questions: readonly QuestionView[];
    }
  | { readonly type: "rejudgings"; readonly rejudgings: readonly RejudgingView[] }
  | { readonly type: "rejudging"; readonly rejudging: RejudgingPreview }
  | { readonly type: "life"; readonly life: AdministrationView };
