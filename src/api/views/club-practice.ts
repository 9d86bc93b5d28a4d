/** A club's practice, as its members and its organizer see it. */
import type { Language, Verdict } from "../../../protocol/model/index.ts";

/** `solved` is in a round, and `upsolved` in practice. `waiting` has a submission that no one has judged yet. */
export type PracticeState = "solved" | "upsolved" | "waiting" | "tried";

export interface PracticeAttempt {
  readonly id: string;
  readonly at: number;
  readonly language: Language;
  /** Null until it is judged. */
  readonly verdict: Verdict | null;
  /** False for an accepted program that lacks some of the points. */
  readonly isSolved: boolean;
  /** Counted from 1. */
  readonly failedTest?: number | undefined;
  readonly compileLog?: string | undefined;
  /** The round in which it counted. Absent in practice. */
  readonly round?: string | undefined;
  /** Present if the member's team submitted it. */
  readonly team?: string | undefined;
  /** On a member's node: only this machine has judged it so far. */
  readonly isLocal?: true | undefined;
}

/** One page of the problems that a member can practise. */
export interface PracticeList {
  readonly club: string;
  /** These two count all problems that match the search. */
  readonly count: number;
  readonly solved: number;
  readonly problems: readonly {
    readonly id: string;
    readonly name: string;
    /** The lists and rounds that have it. */
    readonly places: readonly string[];
    readonly state: PracticeState | null;
  }[];
}

/** A member has solved this many of the club's problems on one topic, in a round or in practice. */
export interface Strength {
  readonly topic: string;
  readonly solved: number;
  readonly count: number;
}

/** One page of members, by one page of problems. */
export interface PracticeGrid {
  /** The practice lists, and then the rounds, newest first. */
  readonly groups: readonly { readonly id: string; readonly name: string }[];
  readonly topics: readonly string[];
  readonly problemCount: number;
  readonly problems: readonly { readonly id: string; readonly name: string; readonly place: string }[];
  readonly memberCount: number;
  /** The totals cover all problems that match the search. Those who have solved most come first. */
  readonly rows: readonly {
    readonly id: string;
    readonly name: string;
    readonly solved: number;
    readonly upsolved: number;
    /** The strongest topics. */
    readonly strengths: readonly Strength[];
    readonly cells: readonly (PracticeState | null)[];
  }[];
  /** The submissions that this machine has yet to judge. */
  readonly waiting: number;
  /** The listed problems that members do not get, because a draft or an unfinished round has them. */
  readonly withheld: number;
}

export const PRACTICE_LIST_ROWS = 100;
export const PRACTICE_GRID_ROWS = 50;
export const PRACTICE_GRID_COLUMNS = 30;
/** The folder of a practice problem's pictures begins with this. No short name does. */
export const PRACTICE_FOLDER = "+practice.";
