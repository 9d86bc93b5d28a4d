/** The bank of problems, as its organizer sees it. */

export const DIFFICULTIES = ["easy", "medium", "hard"] as const;
export type Difficulty = (typeof DIFFICULTIES)[number];

export const LIBRARY_PAGE_ROWS = 50;
export const TOPICS_MAX = 12;
export const TOPIC_CHARACTERS_MAX = 40;

/** How contestants got a contest's tests: from its start, by a publication after its end, or to judge as solvers. */
export type GivenOut = "public" | "published" | "solvers";

/** Hidden tests of a problem that contestants have had before. */
export interface KnownTests {
  readonly count: number;
  /** The number of the problem's hidden tests. */
  readonly total: number;
  readonly how: GivenOut | "practice";
  /** The name of the contest or of the practice list. It is empty if that list no longer has the problem. */
  readonly where: string;
}

export interface KnownProblem extends KnownTests {
  readonly label: string;
}

export interface ProblemUse {
  /** A contest is `planned` until it starts. */
  readonly type: "held" | "planned" | "list";
  readonly name: string;
}

export interface LibraryRow {
  readonly id: string;
  /** Identifies the problem for `preview-library` and `take-from-library`. */
  readonly directory: string;
  readonly name: string;
  readonly topics: readonly string[];
  readonly difficulty: Difficulty | null;
  /** The latest few, newest first. */
  readonly uses: readonly ProblemUse[];
  readonly useCount: number;
  readonly isSeen: boolean;
  /** Whether contestants have had its hidden tests. */
  readonly hasKnownTests: boolean;
  readonly isRemovable: boolean;
}

export interface LibraryPage {
  /** The number of problems without any filter. */
  readonly total: number;
  readonly matching: number;
  readonly rows: readonly LibraryRow[];
  /** The most common topics among the problems that pass the other filters. */
  readonly topics: readonly { readonly topic: string; readonly count: number }[];
}

export interface PracticeListView {
  readonly id: string;
  readonly name: string;
  readonly count: number;
}

/** What became of each problem of an import. The first three lists have titles. */
export interface BankImport {
  readonly added: readonly string[];
  /** The bank had another version of these. */
  readonly updated: readonly string[];
  readonly unchanged: readonly string[];
  /** Each names a package, and says why. */
  readonly leftOut: readonly string[];
  /** Files and folders that belong to no problem. */
  readonly unused: readonly string[];
}
