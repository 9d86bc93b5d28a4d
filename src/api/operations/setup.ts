/**
 * Contest setup in the browser, before there is a network. It edits a folder with `contest.yaml` and packages, which
 * the commands can read as well. Only a node without a contest offers these operations.
 */
import type { ProblemPage } from "../views/index.ts";

/** How a finding can be fixed on the page. */
export type Fix =
  /** The node can fix it without any input. */
  | { readonly type: "button" }
  /** The user picks one of `from`. */
  | { readonly type: "choice"; readonly from: readonly string[] }
  | { readonly type: "text" }
  /** A file is missing, such as a solution or a statement. `endings` lists the allowed extensions, like `.cpp`. */
  | { readonly type: "file"; readonly endings: readonly string[] };

/** A finding of `dikast contest check --verify`. */
export interface SetupFinding {
  readonly severity: "error" | "warning";
  readonly rule: string;
  /** One sentence, without a full stop. */
  readonly message: string;
  /** Relative to the contest's folder. */
  readonly file: string;
  readonly line: number | null;
  /** Null if it has to be fixed by hand, as `advice` explains. */
  // tidy-allow: this name is sent to the page.
  readonly mend: Fix | null;
  readonly advice: string | null;
}

export interface SetupProblem {
  /** The package's folder. */
  readonly id: string;
  readonly label: string;
  /** True if contest.yaml sets the label. Otherwise it follows from the order. */
  readonly isLabelled: boolean;
  readonly name: string;
  /** `#rrggbb` */
  readonly rgb: string | null;
  /** The points for a full solution and the submission limit. Each is null unless contest.yaml sets it. */
  readonly points: number | null;
  readonly submissionsMax: number | null;
  /** Null if the package cannot be read; the findings say why. */
  readonly package: {
    readonly timeMs: number;
    /** Where the time limit is set, if anywhere. */
    readonly timeFrom: "contest" | "package" | "none";
    readonly memoryMiB: number;
    readonly tests: number;
    readonly samples: number;
    readonly submissions: number;
    readonly interactive: boolean;
    readonly scoring: boolean;
  } | null;
  readonly findings: readonly SetupFinding[];
  /** The progress of judging the reference solutions. */
  readonly judging: {
    readonly state: "waiting" | "running" | "done" | "failed";
    /** The current step, or why it failed. */
    readonly text: string;
    /** A time limit based on the reference solutions. Null if none can be measured. */
    readonly proposal: { readonly timeMs: number; readonly slowestMs: number } | null;
  };
}

export interface Rehearsal {
  readonly state: "running" | "good" | "bad" | "stopped";
  /** Recent events, newest last. */
  readonly news: readonly string[];
  readonly participants: number;
  readonly submissions: number;
  readonly asExpected: number;
}

export interface Setup {
  /** Absolute. */
  readonly folder: string;
  readonly name: string;
  /** The settings in contest.yaml, each under its main key. Omitted settings are absent. */
  readonly settings: Readonly<Record<string, string | readonly string[]>>;
  /** Settings that are times, in milliseconds since 1970. */
  readonly moments: Readonly<Record<string, number>>;
  /** Settings that are durations, in milliseconds, including defaults. */
  readonly durations: Readonly<Record<string, number>>;
  readonly problems: readonly SetupProblem[];
  /** Packages in the folder that the contest leaves out. */
  readonly beside: readonly string[];
  /** Findings about the contest as a whole. */
  readonly findings: readonly SetupFinding[];
  /** Something is being read or judged. */
  readonly isBusy: boolean;
  readonly rehearsal: Rehearsal | null;
  /** The name of the contest that this data directory opened from the folder earlier. */
  readonly served: string | null;
}

/** The result of an upload. */
export interface Taken {
  /** Packages that are in the contest now. */
  readonly added: readonly string[];
  /** One sentence each: what was changed or left out. */
  readonly remarks: readonly string[];
  /** Packages of these names already exist, so nothing was added. Repeat the request with `replace`. */
  readonly present: readonly string[];
}

/** A piece of an upload. */
export interface UploadPiece {
  /** Relative, with `/`. */
  readonly path: string;
  /** The offset in the file. The pieces of a file arrive in order. */
  readonly at: number;
  /** In base64. */
  readonly bytes: string;
}

export type ProblemChange =
  | { readonly type: "move"; readonly to: number }
  | { readonly type: "label"; readonly label: string }
  | { readonly type: "color"; readonly rgb: string }
  | { readonly type: "name"; readonly name: string }
  /** Null uses the package's value. */
  | { readonly type: "time"; readonly timeMs: number | null }
  /** Null uses the value of the package or the contest. */
  | { readonly type: "points" | "submissions"; readonly count: number | null }
  /** Its folder is not deleted. */
  | { readonly type: "leave-out" }
  | { readonly type: "take-in" };

type Done = { readonly type: "done" };

export interface SetupOperations {
  /** Contests that were created in this data directory, newest first. */
  readonly drafts: {
    readonly request: object;
    readonly reply: {
      readonly type: "drafts";
      readonly drafts: readonly { readonly folder: string; readonly name: string; readonly changedAt: number }[];
    };
  };
  /** Creates a contest of that name, or opens a local folder that is empty or holds a contest. */
  readonly make: {
    readonly request: { readonly name: string } | { readonly folder: string };
    readonly reply: Done;
  };
  /** The contest that is being set up, or null. */
  readonly making: {
    /** `fresh` reads the folder again, because another program may have changed it. */
    readonly request: { readonly fresh?: boolean };
    readonly reply: { readonly type: "making"; readonly making: Setup | null };
  };
  /** Announces an upload's size. A new upload replaces an unfinished one. */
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
  /** Null restores the default. */
  readonly "set-setting": {
    readonly request: { readonly key: string; readonly value: string | readonly string[] | null };
    readonly reply: Done;
  };
  readonly "change-problem": {
    readonly request: { readonly problem: string; readonly change: ProblemChange };
    readonly reply: Done;
  };
  /**
   * Fixes every finding of a rule. A null `problem` means the contest itself. A null `rule` applies all automatic fixes
   * everywhere.
   */
  // tidy-allow: this name is sent to the page.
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
  /** The problem as contestants will read it. */
  readonly preview: {
    readonly request: { readonly problem: string };
    readonly reply: { readonly type: "preview"; readonly page: ProblemPage };
  };
  /** Starts a network on this machine that submits the reference solutions. Null `participants` stops it. */
  readonly rehearse: { readonly request: { readonly participants: number | null }; readonly reply: Done };
  /**
   * Makes this node the contest's sage. Port 0 picks a free port. `announce` is a public address such as
   * `contest.example.org:9000`, or empty. `isNew` starts another contest even if one was opened from this folder
   * before.
   */
  readonly "open-registration": {
    readonly request: { readonly port: number; readonly announce: string; readonly isNew: boolean };
    readonly reply: Done;
  };
}
