/** The inputs of a contest's folds: rules, problems, teams and each submission's result. */
import type { Hash, NodeId, Instant, Verdict } from "../model/index.ts";
import type { Timeline } from "./timeline.ts";
import type { TeamDetails } from "./team-details.ts";
import type { Measure, PenaltyRounding } from "../model/messages/manifest.ts";
import type { TestValues } from "../model/verdict.ts";

export interface ScoringRules extends Timeline {
  readonly type: "icpc" | "ioi";
  readonly penaltyMinutes: number;
  /** The public board hides what was submitted in the last `freezeMs`; null: never frozen. */
  readonly freezeMs: number | null;
  /** Whether a compile error counts as an attempt. */
  readonly compileErrorPenalty: boolean;
  /** Only for {@link signedBoardOf}. */
  readonly signed?: true;
  /** IOI: `max` counts the best submission, `last` the last, and `max_subtask` the best of each group. */
  readonly scoreMode: "max" | "max_subtask" | "last";
  /** ICPC: among teams that solved as many problems, this decides before the penalty. */
  readonly rankBy?: Measure | undefined;
  /** Decides between teams with equal points, or with equal problems and penalty. */
  readonly tieBreak?: Measure | undefined;
  readonly problems: readonly ScoredProblem[];
  /** The ids of the problems that no longer count. */
  readonly withdrawn?: readonly string[];
  /** The decimal places to which total points are rounded. Undefined in contests that compare millionths. */
  readonly scorePrecision?: number | undefined;
  /** Undefined if the time of each solve is rounded down to minutes. */
  readonly penaltyRounding?: PenaltyRounding | undefined;
  /** ICPC: the time of the last solve breaks no tie. */
  readonly sharedRanks?: boolean | undefined;
  readonly adjustments?: Readonly<Record<NodeId, Adjustment>>;
}

/** What the jury adds to a team's totals. A deduction of points is negative. */
export interface Adjustment {
  readonly pointsMicros: number;
  readonly penaltyMinutes: number;
  readonly reason: string;
}

export interface ScoredProblem {
  readonly id: string;
  readonly label: string;
  readonly name: string;
  /** Points of a full solution, in millionths. */
  readonly pointsMicros: number;
  /** The `scoreMicros` of a full solution. Null if there is no maximum, in which case scores are the points. */
  readonly fullScoreMicros: number | null;
  /** Set if lower scores are better. A verdict then earns the difference between this and its score. */
  readonly worstScoreMicros?: number;
  /** The decimal places to which a team's points for this problem are rounded before they are summed. */
  readonly scorePrecision?: number | undefined;
  /** Each test's best answer counts. `groups` has the number of tests in each group, whose worst test counts. */
  readonly outputOnly?: { readonly groups: readonly number[] } | undefined;
  /** Each test's value is scored relative to the best team's. A submission's score is then its average value. */
  readonly optimization?: "max" | "min" | undefined;
}

export interface Team extends TeamDetails {
  readonly id: NodeId;
  readonly displayName: string;
}

/** One submission according to the committed log. */
export interface JudgedSubmission {
  readonly id: Hash;
  readonly submitter: NodeId;
  readonly problem: string;
  /** The receipt's time. */
  readonly at: Instant;
  /** The position in the log, which orders receipts of the same millisecond. */
  readonly index: number;
  /** It counts although it came after the end, which its author could not know of. */
  readonly afterEnd?: true;
  /** Absent while pending. A JE is never the contestant's fault: it counts as pending. */
  readonly verdict?: Verdict;
  /** As the judges found it; see `ScoredProblem.fullScoreMicros`. */
  readonly scoreMicros?: number;
  /** The points of each test group, which sum to the score. Empty if the problem does not sum them. */
  readonly groupScoresMicros?: readonly number[];
  /** See `JudgeResult.testValues`. */
  readonly testValues?: TestValues;
  /** The cost or the bytes of an accepted submission, if the contest ranks by them. */
  readonly measured?: number;
  /** Points that the jury awarded by an override. They count instead of the score. */
  readonly awardedMicros?: number;
}

/** Everything that a scoreboard is computed from. */
export interface Ranked {
  readonly rules: ScoringRules;
  readonly teams: ReadonlyMap<NodeId, Team>;
  /** By team. */
  readonly submissions: ReadonlyMap<NodeId, readonly JudgedSubmission[]>;
}
