/** The scoreboard, as plain data that can be written as JSON. */
import type { NodeId } from "../model/index.ts";
import type { TeamDetails } from "./team-details.ts";
import type { Measure, PenaltyRounding } from "../model/messages/manifest.ts";
import type { Adjustment } from "./rules.ts";

export interface BoardCell {
  readonly problem: string;
  /**
   * Judged attempts up to and including the first accepted one (ICPC), all judged ones (IOI); compile errors only where
   * the rules say so.
   */
  readonly attempts: number;
  /** Receipts without a verdict, and frozen ones. */
  readonly pending: number;
  readonly solved: boolean;
  /** True for the division's first accepted submission to this problem. */
  readonly first: boolean;
  /** Minutes from the start to the accepted (ICPC) or best (IOI) submission; null unless it scores. */
  readonly minutes: number | null;
  /** ICPC: penalty minutes of this problem; 0 unless solved. */
  readonly penaltyMinutes: number;
  /** With `Board.penaltyRounding`, the two times above in seconds. Absent unless solved. */
  readonly seconds?: number;
  readonly penaltySeconds?: number;
  /** IOI: best points so far, in millionths; ICPC: 0. */
  readonly pointsMicros: number;
  /** The least cost or bytes of a full solution, in the unit of `Board.measure`. Absent without such a solution. */
  readonly measured?: number;
  /** Optimization problems: the average of the values that count, in millionths. */
  readonly valueMicros?: number;
}

export interface BoardRow extends TeamDetails {
  /** Counts from 1 in each division, and ties share a rank. An unofficial team has 0. */
  readonly rank: number;
  readonly team: NodeId;
  readonly displayName: string;
  readonly solved: number;
  readonly penaltyMinutes: number;
  /** Present if the penalty is not rounded. It then decides instead of `penaltyMinutes`. */
  readonly penaltySeconds?: number;
  /** Rounded to `Board.scorePrecision`. */
  readonly pointsMicros: number;
  /** The totals include it, but are never negative. */
  readonly adjustment?: Adjustment;
  /** A team of a real contest that the round is held against. No official scoreboard has such a row. */
  readonly isGhost?: true;
  /** The sum over the cells. Absent if no cell has one. */
  readonly measured?: number;
  /** In the order of `Board.problems`. */
  readonly cells: readonly BoardCell[];
}

export interface Board {
  readonly rules: "icpc" | "ioi";
  /** Present if exact time or memory counts: before the penalty if it `ranks`, and otherwise to break ties. */
  readonly measure?: { readonly of: Measure; readonly ranks: boolean };
  /** As in `ScoringRules`. */
  readonly scorePrecision?: number;
  readonly penaltyRounding?: PenaltyRounding;
  readonly sharedRanks?: true;
  readonly problems: readonly {
    readonly id: string;
    readonly label: string;
    readonly name: string;
    /** Its points depend on the other teams' values. */
    readonly isRelative?: true;
    /** A later submission can lower a team's points. */
    readonly countsLast?: true;
  }[];
  readonly frozen: boolean;
  /** The teams without a division come first, and then the divisions by name. */
  readonly rows: readonly BoardRow[];
}
