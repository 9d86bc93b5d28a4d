/**
 * Making a contest in the browser, before there is a network: a folder on this machine with `contest.yaml` and packages, which the commands
 * read as well. Only a node without a contest answers these ({@link FirstPageOperations}).
 */
import type { ProblemPage } from "../views/index.ts";

/** How a finding can be mended here. */
export type Mend =
  /** By the node alone. */
  | { readonly type: "button" }
  /** `from`: what may be chosen. */
  | { readonly type: "choice"; readonly from: readonly string[] }
  | { readonly type: "text" }
  /** A file is missing: a solution, a statement. `endings`: as in `.cpp`. */
  | { readonly type: "file"; readonly endings: readonly string[] };

/** What `dikast contest check --verify` says. */
export interface MakingFinding {
  readonly severity: "error" | "warning";
  readonly rule: string;
  /** One sentence, without a full stop. */
  readonly message: string;
  /** Below the contest's folder. */
  readonly file: string;
  readonly line: number | null;
  /** Null: by hand, as `advice` says. */
  readonly mend: Mend | null;
  readonly advice: string | null;
}

export interface MakingProblem {
  /** The package's folder. */
  readonly id: string;
  readonly label: string;
  /** Whether contest.yaml says the label; else it follows from the order. */
  readonly isLabelled: boolean;
  readonly name: string;
  /** `#rrggbb` */
  readonly rgb: string | null;
  /** What contest.yaml says of a full solution's points, and of how often one contestant may submit; null: nothing. */
  readonly points: number | null;
  readonly submissionsMax: number | null;
  /** Null: the package cannot be read; findings say why. */
  readonly package: {
    readonly timeMs: number;
    /** `none`: none is stated. */
    readonly timeFrom: "contest" | "package" | "none";
    readonly memoryMiB: number;
    readonly tests: number;
    readonly samples: number;
    readonly submissions: number;
    readonly interactive: boolean;
    readonly scoring: boolean;
  } | null;
  readonly findings: readonly MakingFinding[];
  /** Judging the package's own solutions. */
  readonly judging: {
    readonly state: "waiting" | "running" | "done" | "failed";
    /** What it is at, or why it failed. */
    readonly text: string;
    /** From the jury's solutions; null: none can be measured. */
    readonly proposal: { readonly timeMs: number; readonly slowestMs: number } | null;
  };
}

export interface Rehearsal {
  readonly state: "running" | "good" | "bad" | "stopped";
  /** The last things that happened, newest last. */
  readonly news: readonly string[];
  readonly participants: number;
  readonly submissions: number;
  readonly asExpected: number;
}

export interface Making {
  /** Absolute. */
  readonly folder: string;
  readonly name: string;
  /** As contest.yaml has them, by the first spelling of their key; those that it does not say are absent. */
  readonly settings: Readonly<Record<string, string | readonly string[]>>;
  /** Settings that are moments, in milliseconds since 1970. */
  readonly moments: Readonly<Record<string, number>>;
  /** Settings that are durations, in milliseconds; with the defaults that hold. */
  readonly durations: Readonly<Record<string, number>>;
  readonly problems: readonly MakingProblem[];
  /** Packages in the folder that the contest leaves out. */
  readonly beside: readonly string[];
  /** Findings about the contest as a whole. */
  readonly findings: readonly MakingFinding[];
  /** Something is being read or judged. */
  readonly isBusy: boolean;
  readonly rehearsal: Rehearsal | null;
  /** The contest that this data directory opened from the folder before, by name. */
  readonly served: string | null;
}

/** What was dropped and what came of it. */
export interface Taken {
  /** Packages that are in the contest now. */
  readonly added: readonly string[];
  /** One sentence each: what was changed or left out. */
  readonly remarks: readonly string[];
  /** Packages of these names are there already: nothing was taken yet. Say it again with `replace`. */
  readonly present: readonly string[];
}

/** A piece of an upload. */
export interface UploadPiece {
  /** Relative, with `/`. */
  readonly path: string;
  /** Where in the file it stands; pieces of a file come in their order. */
  readonly at: number;
  /** In base64. */
  readonly bytes: string;
}

export type ProblemChange =
  | { readonly type: "move"; readonly to: number }
  | { readonly type: "label"; readonly label: string }
  | { readonly type: "color"; readonly rgb: string }
  | { readonly type: "name"; readonly name: string }
  /** Null: as the package says. */
  | { readonly type: "time"; readonly timeMs: number | null }
  /** Null: as the package, or the contest, says. */
  | { readonly type: "points" | "submissions"; readonly count: number | null }
  /** Its folder stays. */
  | { readonly type: "leave-out" }
  | { readonly type: "take-in" };

type Done = { readonly type: "done" };

export interface MakingOperations {
  /** Contests that were made in this data directory, newest first. */
  readonly drafts: {
    readonly request: object;
    readonly reply: {
      readonly type: "drafts";
      readonly drafts: readonly { readonly folder: string; readonly name: string; readonly changedAt: number }[];
    };
  };
  /** A new contest of that name, or a folder of this machine: a contest's, or an empty one. */
  readonly make: {
    readonly request: { readonly name: string } | { readonly folder: string };
    readonly reply: Done;
  };
  /** The contest that is being made; null: none has been opened. */
  readonly making: {
    /** `fresh`: the folder may have changed by other hands. */
    readonly request: { readonly fresh?: boolean };
    readonly reply: { readonly type: "making"; readonly making: Making | null };
  };
  /** Says what will come; the answer's bounds hold. A new one takes the place of an unfinished one. */
  readonly "upload-begin": {
    readonly request: { readonly files: number; readonly bytes: number };
    readonly reply: { readonly type: "upload"; readonly upload: string };
  };
  readonly "upload-pieces": {
    readonly request: { readonly upload: string; readonly pieces: readonly UploadPiece[] };
    readonly reply: Done;
  };
  readonly "upload-end": {
    readonly request: { readonly upload: string; readonly replace: boolean };
    readonly reply: { readonly type: "taken" } & Taken;
  };
  /** Null: back to the default. */
  readonly "set-setting": {
    readonly request: { readonly key: string; readonly value: string | readonly string[] | null };
    readonly reply: Done;
  };
  readonly "change-problem": {
    readonly request: { readonly problem: string; readonly change: ProblemChange };
    readonly reply: Done;
  };
  /** Every finding of a rule; `problem` null: of the contest; `rule` null: all that needs no answer, everywhere. */
  readonly mend: {
    readonly request: {
      readonly problem: string | null;
      readonly rule: string | null;
      readonly value?: string;
      /** `source` in base64. */
      readonly file?: { readonly name: string; readonly source: string };
    };
    readonly reply: Done;
  };
  /** As contestants will read it. */
  readonly preview: {
    readonly request: { readonly problem: string };
    readonly reply: { readonly type: "preview"; readonly page: ProblemPage };
  };
  /** A whole network on this machine hands in the packages' own solutions; `participants` null stops it. */
  readonly rehearse: { readonly request: { readonly participants: number | null }; readonly reply: Done };
  /**
   * This node becomes the contest's sage. `port` 0: any free one; `announce`: where participants from elsewhere reach this machine, as
   * `contest.example.org:9000`, or nothing. `isNew`: another contest, though one was opened from this folder before.
   */
  readonly "open-registration": {
    readonly request: { readonly port: number; readonly announce: string; readonly isNew: boolean };
    readonly reply: Done;
  };
}
