/**
 * What the page sees of a contest that is being set up. The operations are in `draft.ts` and `editor.ts`.
 *
 * A contest is a folder with contest.yaml and a package for each problem. A finding is an error or a warning about it.
 * Reference solutions come with a package, and the model solution is the one that produces the answers.
 */

import type { Verdict } from "../../../protocol/model/verdict.ts";
import type { ImportSummary } from "../../../protocol/model/problem-summary.ts";
import type { Language } from "../../../protocol/model/index.ts";
import type { ResultOrder } from "../../../protocol/model/functions/comparison.ts";
import type { EffectiveSettings, KnownTests } from "../views/index.ts";
import type { ContestLoad } from "../../../protocol/contest/index.ts";

/** How a finding can be fixed on the page. */
export type Fix =
  /** The node can fix it without any input. */
  | { readonly type: "button" }
  /** Only the user can tell that it is dealt with, so no automatic fix covers it. The value is the finding's line. */
  | { readonly type: "dismiss" }
  /** The user picks one of `from`. */
  | { readonly type: "choice"; readonly from: readonly string[] }
  | { readonly type: "text" }
  /** A file is missing, such as a solution or a statement. `endings` lists the allowed extensions, like `.cpp`. */
  | { readonly type: "file"; readonly endings: readonly string[] };

/** A finding of `dikast contest check --verify`. */
export interface SetupFinding {
  readonly severity: "error" | "warning";
  readonly rule: string;
  /** True if it matters only for publishing the package, not for holding a contest. */
  readonly isStyle: boolean;
  /** One sentence, without a full stop. */
  readonly message: string;
  /** Relative to the contest's folder. */
  readonly file: string;
  readonly line: number | null;
  /** Null if it has to be fixed by hand, as `advice` explains. */
  // tidy-allow: this name is sent to the page.
  readonly mend: Fix | null;
  readonly advice: string | null;
  /** Present if the problem waits for the organizer. It is the value with which she calls the finding intended. */
  readonly intent?: string;
  /** The file and the message as the problem editor would name them, such as "the input of Test 6". */
  readonly inEditor?: { readonly place: string; readonly message: string };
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
  /** Present if contestants have had its hidden tests, which are then not secret at any level. */
  readonly knownTests?: KnownTests;
  /** Null if the package cannot be read; the findings say why. */
  readonly package: {
    readonly timeMs: number;
    /** Where the time limit is set, if anywhere. */
    readonly timeFrom: "contest" | "package" | "none";
    readonly memoryMiB: number;
    readonly tests: number;
    readonly samples: number;
    readonly submissions: number;
    /** Whether a solution is not run, because the organizer has accepted that it misses its verdict. */
    readonly hasIntendedFailure: boolean;
    readonly interactive: boolean;
    readonly scoring: boolean;
    /** Whether the problem editor can open it. */
    readonly isEditable: boolean;
    /** How it is judged, in the words of `dikast contest check`. */
    readonly summary: string;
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

/** A trial run of the contest on this machine, with simulated participants who submit the reference solutions. */
export interface Rehearsal {
  readonly state: "running" | "good" | "bad" | "stopped";
  /** Recent events, newest last. */
  readonly news: readonly string[];
  readonly participants: number;
  readonly submissions: number;
  readonly asExpected: number;
}

export interface SetupLanguage {
  readonly language: Language;
  /** `addable`: its compiler's pack can be built. `docker`: only the Docker sandbox has it. */
  readonly state: "ready" | "addable" | "adding" | "docker";
  /** How much of the build is done, from 0 to 1. */
  readonly share: number;
  /** Why the last build failed. */
  readonly fault: string | null;
}

/** The whole state of the setup page. */
export interface Setup {
  /** Absolute. */
  readonly folder: string;
  readonly name: string;
  /** The settings in contest.yaml, each under its main key. Omitted settings are absent. */
  readonly settings: Readonly<Record<string, string | readonly string[]>>;
  /** What opening registration would sign. Null if contest.yaml cannot be read. */
  readonly effective: EffectiveSettings | null;
  /** Who judges such a contest by default. */
  readonly usualEvaluators: EffectiveSettings["evaluators"];
  /** Settings that are times, in milliseconds since 1970. */
  readonly moments: Readonly<Record<string, number>>;
  /** Settings that are durations, in milliseconds, including defaults. */
  readonly durations: Readonly<Record<string, number>>;
  readonly problems: readonly SetupProblem[];
  /** Packages in the folder that the contest leaves out. */
  readonly beside: readonly string[];
  /** Their names, in the same order. */
  readonly besideNames: readonly string[];
  /** Findings about the contest as a whole. */
  readonly findings: readonly SetupFinding[];
  /** Something is being read or judged. */
  readonly isBusy: boolean;
  readonly rehearsal: Rehearsal | null;
  /** For the estimate of the bandwidth and the cores that it needs. Absent while the contest cannot be read. */
  readonly load?: ContestLoad;
  readonly languages: readonly SetupLanguage[];
  /** The name of the contest that this data directory opened from the folder earlier. */
  readonly served: string | null;
  /** The draft changes a contest that waits for its start, and that keeps its teams. */
  readonly replaces?: true;
}

/** The result of an upload. */
export interface Taken {
  /** Packages that are in the contest now. */
  readonly added: readonly string[];
  /** One sentence each: what was changed or left out. */
  readonly remarks: readonly string[];
  /** Packages of these names already exist, so nothing was added. Repeat the request with `replace`. */
  readonly present: readonly string[];
  /** Set if the request asked for it and something was converted. Nothing was added: repeat the request without. */
  readonly preview?: ImportPreview;
}

export interface ImportPreview {
  readonly problems: readonly ImportSummary[];
  /** Why each of the other problems cannot be imported. */
  readonly leftOut: readonly string[];
  /** Files and folders that belong to no problem. */
  readonly unused: readonly string[];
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

/** A program's source. Generators, checkers and validators have this shape too. */
export interface ModelSolution {
  readonly language: Language;
  readonly source: string;
}

export interface StoredTestFile {
  /** Inside the package. */
  readonly path: string;
  readonly bytes: number;
  /** Null if it is too large for a text field, or is not text. */
  readonly text: string | null;
}

/** A test's input or answer: a file of the request's upload, or one that the package already has. */
export interface TestFileReference {
  readonly from: "upload" | "package";
  readonly path: string;
}

/** A problem in the page's editor. */
export interface ProblemForm {
  readonly name: string;
  /** In Markdown. */
  readonly statement: string;
  /** Null lets the model solution decide. */
  readonly timeMs: number | null;
  /** The absolute or relative error that numbers may have. Null compares them as text. */
  readonly tolerance: number | null;
  readonly isCaseSensitive: boolean;
  /** The function that contestants write. Null if they write a program. */
  readonly signature: string | null;
  /** Whether a function may return a list in another order. */
  readonly order: ResultOrder;
  readonly comparesLines: boolean;
  /** Null is the format's default. */
  readonly memoryMiB: number | null;
  readonly solution: ModelSolution | null;
  /** The code that contestants begin with. */
  readonly starter: ModelSolution | null;
  /** A program that prints a test's input for its arguments. */
  readonly generator: ModelSolution | null;
  /** A program that judges an output. Null compares it with the answer. */
  readonly checker: ModelSolution | null;
  /** A program that checks each test's input. */
  readonly validator: ModelSolution | null;
  /** The solutions besides the model solution. */
  readonly solutions: readonly OtherSolution[];
  /** In Markdown. Empty if there is none. */
  readonly editorial: string;
  /** The points of each subtask, which a program gets if it passes all of its tests. Empty if there are none. */
  readonly subtasks: readonly number[];
  readonly tests: readonly {
    readonly isSample: boolean;
    /** An index into `subtasks`. */
    readonly subtask: number;
    /** What the generator was called with. Null if the test was not generated. */
    readonly arguments: string | null;
    readonly input: StoredTestFile;
    /** A generated answer follows its input and the model solution. */
    readonly answer: StoredTestFile & { readonly isGenerated: boolean };
  }[];
}

/** A folder of `submissions/`, whose name states the verdict that its solutions must get. */
export type ExpectedResult = "accepted" | "wrong_answer" | "time_limit_exceeded" | "run_time_error" | "rejected";

export interface OtherSolution extends ModelSolution {
  /** Its file's name, without the extension. */
  readonly name: string;
  readonly expected: ExpectedResult;
}

/** One solution on one test. */
export interface Invocation {
  readonly verdict: Verdict;
  readonly timeMs: number;
  readonly memoryBytes: number;
  /** The beginnings of what a failed run printed, and of what the checker or the run itself said about it. */
  readonly output: string;
  readonly message: string;
}

/** Every solution of an unsaved problem on every test. */
export interface Invocations {
  /** In the order in which they are judged. */
  readonly tests: readonly {
    /** Its position in the form, from 1. */
    readonly number: number;
    /** The beginnings of the input and of the answer. */
    readonly input: string;
    readonly answer: string;
    /** Why an input validator refuses it. */
    readonly refusal: string | null;
  }[];
  /** The model solution comes first. */
  readonly solutions: readonly {
    /** Below `submissions/`. */
    readonly path: string;
    readonly isModel: boolean;
    readonly expected: readonly Verdict[];
    /** Null if it could not be run. `detail` then says why. */
    readonly verdict: Verdict | null;
    readonly score: number | null;
    readonly asExpected: boolean;
    readonly detail: string;
    /** One for each of `tests`. Null where it did not run. */
    readonly runs: readonly (Invocation | null)[];
  }[];
  /** The time limit that the solutions ran with. */
  readonly timeMs: number;
  /** Null if no solution could be measured. */
  readonly suggestion: { readonly timeMs: number; readonly slowestMs: number } | null;
  /** Whatever else the verification has found. */
  readonly remarks: readonly { readonly isError: boolean; readonly text: string }[];
}

/** One test of any package. */
export interface StoredTest {
  readonly input: StoredTestFile & { readonly beginning: string };
  readonly answer: StoredTestFile & { readonly beginning: string };
  /** The other tests with the same input and answer. A correction applies to them too. */
  readonly copies: readonly string[];
}

/** What the page can edit of any package. */
export interface ProblemBasics {
  /** The statements that are text, by their path in the package. */
  readonly statements: readonly { readonly file: string; readonly text: string }[];
  readonly timeMs: number | null;
  readonly memoryMiB: number;
  /** A problem's own checker decides about tolerance. */
  readonly hasChecker: boolean;
  readonly tolerance: number | null;
}

/** What dropped files do to a problem's tests, by test id. */
export interface TestChanges {
  readonly replaced: readonly string[];
  readonly added: readonly string[];
  /** Hidden tests that are not among the files. */
  readonly others: readonly string[];
}
