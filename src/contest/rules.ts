/** The inputs of a contest's folds: rules, problems, teams and each submission's result. */
import type { Hash, NodeId, Instant, Verdict } from "../model/index.ts";
import type { Timeline } from "./timeline.ts";
import type { TeamDetails } from "./team-details.ts";

export interface ScoringRules extends Timeline {
  readonly type: "icpc" | "ioi";
  readonly penaltyMinutes: number;
  /** The public board hides what was submitted in the last `freezeMs`; null: never frozen. */
  readonly freezeMs: number | null;
  /** Whether a compile error counts as a try. */
  readonly compileErrorPenalty: boolean;
  /** Only for {@link signedBoardOf}. */
  readonly signed?: true;
  /** IOI: `max` counts the best submission, `max_subtask` the best of each group over all submissions. */
  readonly scoreMode: "max" | "max_subtask";
  readonly problems: readonly ScoredProblem[];
}

export interface ScoredProblem {
  readonly id: string;
  readonly label: string;
  readonly name: string;
  /** Points of a full solution, in millionths. */
  readonly pointsMicros: number;
  /** The `scoreMicros` of a full solution. Null if there is no maximum, in which case scores are the points. */
  readonly fullScoreMicros: number | null;
  /** Fewer points are better: a verdict's score counts for as much as it lies below this one. */
  readonly worstScoreMicros?: number;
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
  /** Position in the log: orders receipts of one millisecond. */
  readonly index: number;
  /** Absent while pending. A JE is never the contestant's fault: it counts as pending. */
  readonly verdict?: Verdict;
  /** As the judges found it; see `ScoredProblem.fullScoreMicros`. */
  readonly scoreMicros?: number;
  /** Points of the problem's groups, adding up to it; empty where points are not added up. */
  readonly groupScoresMicros?: readonly number[];
  /** Points that the jury awarded by an override. They count instead of the score. */
  readonly awardedMicros?: number;
}
