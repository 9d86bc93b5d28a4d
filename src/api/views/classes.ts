/** Classes, their people and their marks. */
import type { ListedRows, SomeDetails } from "../../classroom/rules/roster/index.ts";
import type { RosterPreview } from "./roster.ts";

export interface ClassView {
  readonly id: string;
  readonly name: string;
  readonly kind: "class" | "club";
  readonly best: number | null;
  readonly members: number;
  readonly contests: readonly string[];
}

export interface PersonView extends SomeDetails {
  readonly id: string;
  readonly name: string;
  readonly username: string;
  /** Null if dikast did not generate it, and so cannot show it again. */
  readonly password: string | null;
  readonly listed: ListedRows | null;
  /** True if they are no longer in the class that was asked for. */
  readonly hasLeft: boolean;
  /** They take part with their own node, so their login opens no round. */
  readonly hasNode?: true;
}

/** The leaders among a club's rated members, and the viewer. */
export interface Ratings {
  /** Their names, oldest first. */
  readonly rounds: readonly string[];
  /** How many members are rated, or match the search. */
  readonly count: number;
  readonly rows: readonly {
    readonly place: number;
    readonly name: string;
    readonly rating: number;
    /** After each round. Null where she was not rated. */
    readonly curve: readonly (number | null)[];
    readonly isOwn: boolean;
  }[];
}

/** A club's standings, as one of its contestants sees them. */
export interface Season {
  readonly club: string;
  /** How many of each member's rounds count. Null means all. */
  readonly best: number | null;
  /** If false, the figures are solved problems, and the penalty breaks ties. */
  readonly hasPoints: boolean;
  /** The rounds that count, oldest first. A standby has only the results of one that `isElsewhere`. */
  readonly rounds: readonly { readonly contest: string; readonly name: string; readonly isElsewhere?: true }[];
  /** The names of the rounds that are over, but whose scoreboard is still frozen. */
  readonly hiddenRounds: readonly string[];
  /** How many people are ranked. `rows` has the leaders and the viewer. */
  readonly count: number;
  readonly rows: readonly {
    readonly name: string;
    readonly rank: number | null;
    readonly total: number;
    readonly penalty: number;
    readonly isOwn: boolean;
    /** For each round. Null where they submitted nothing. */
    readonly points: readonly (number | null)[];
  }[];
  readonly ratings: Ratings;
  /** The round that is upcoming or running. */
  readonly current: { readonly contest: string; readonly name: string } | null;
}

/** One difference between a class and its new list. `from` is the earlier name or class. */
export interface ListChange {
  readonly type: "added" | "joined" | "moved" | "renamed" | "changed" | "left";
  readonly name: string;
  readonly from?: string;
}

/** What importing a list into a class would do, or did. */
export interface ClassImport extends RosterPreview {
  readonly class: { readonly id: string; readonly name: string; readonly isNew: boolean };
  readonly changes: readonly ListChange[];
}

/** The last import, merge or deletion of a class. `name` is the class, or the person who disappeared. */
export interface UndoableChange {
  readonly type: "import" | "merge" | "deletion";
  readonly name: string;
  readonly at: number;
  /** The names of those whom undoing it takes out of a class, brings back, or changes otherwise. */
  readonly effects?: Readonly<Record<"leave" | "return" | "revert", readonly string[]>>;
}

/** Earlier contests that become part of one class. */
export interface ContestGroup {
  readonly name: string;
  readonly isNew: boolean;
  readonly members: number;
  readonly contests: readonly string[];
  readonly notes: readonly string[];
}

/** What stays on this machine when a person is erased. */
export interface Erasure {
  readonly name: string;
  /** The contests that they took part in. */
  readonly contests: readonly string[];
  /** The contests whose signed log has their name. */
  readonly namedIn: readonly string[];
  /** The user's own lists, those of contests outside the classes, and damaged files that were set aside. */
  readonly files: readonly string[];
}

/** One team's points in a contest, with marks and late work. */
export interface OwnGrade {
  readonly points: number;
  readonly possible: number | null;
  readonly isLate: boolean;
  /** How many problems were solved only after the end, without counting. Omitted if there are none. */
  readonly upsolved?: number;
  readonly isExcused: boolean;
  /** Each problem's share of `points` and `possible`, with its weight. */
  readonly rows?: readonly { readonly problem: string; readonly points: number; readonly possible: number | null }[];
  /** The problems whose points are not the scoreboard's, with the reason. */
  readonly adjusted?: readonly {
    readonly problem: string;
    readonly source: "mark" | "late" | "excused";
    readonly points: number;
  }[];
  /** The teacher's comments on the marks. Only the contest that is asked has them. */
  readonly comments?: readonly { readonly problem: string; readonly text: string }[];
  /** What the points and the maximum are multiplied by in the term's total. The default is 1. */
  readonly weight?: number;
  /** Work is submitted, but the hidden tests have not run, so `points` means nothing yet. */
  readonly isPending?: boolean;
  /** An open item could still change `points`. */
  readonly isOpen?: true;
  readonly isNotDue?: boolean;
  /** The class in whose total it counts. Without `hasPoints`, `points` is the number of solved problems. */
  readonly term?: (Pick<ClassView, "name" | "kind" | "best"> & { readonly hasPoints: boolean }) | undefined;
  readonly dueAt: number | null;
}
