/** What a person checks after an import, in the terminal or on the setup page. */
import { formatMs } from "./format.ts";
import { counted } from "./words.ts";

export const FORMAT_NAMES = {
  package: "a problem package",
  polygon: "a Polygon package",
  cms: "a CMS task",
  tps: "a TPS task",
  dmoj: "a DMOJ problem",
  hydro: "a Hydro problem",
  tcframe: "a tcframe problem",
  rime: "a Rime problem",
  "library-checker": "a Library Checker problem",
  plain: "a plain folder of tests",
  fps: "an FPS problem",
} as const;

/** What became of the source's files. */
export interface FileAccount {
  readonly used: number;
  /** Build products, scripts, generators and the like. */
  readonly irrelevant: number;
  /** The names of the irrelevant files, or of their folders. */
  readonly notNeeded?: readonly string[];
  readonly leftOut: readonly string[];
}

export interface ImportSummary {
  readonly id: string;
  readonly format: keyof typeof FORMAT_NAMES;
  /** Where it is in the source. */
  readonly source: string;
  /** Its letter, if the source is a contest that gives it one. */
  readonly label?: string;
  /** The files of the source that have become statements. */
  readonly statementSources?: readonly string[];
  /** Null for a package that cannot be read; a warning says why. */
  readonly summary: ProblemSummary | null;
  /** Absent if the source is a single file, or is copied whole. */
  readonly files?: FileAccount;
  /** One sentence each: what was changed, guessed or left out. */
  readonly warnings: readonly string[];
}

export interface GroupSummary {
  readonly name: string;
  readonly tests: number;
  /** Null if the package states no maximum. */
  readonly points: number | null;
  /** Null in the legacy format, where a grader decides. */
  readonly scoring: "pass-fail" | "sum" | "min" | null;
  /** Groups that must pass first. */
  readonly requires: readonly string[];
}

export interface ProblemSummary {
  readonly name: string;
  /** Hidden tests. */
  readonly tests: number;
  /** Samples that contestants can run. */
  readonly samples: number;
  /** Samples that are only shown. */
  readonly shownSamples: number;
  readonly isScored: boolean;
  readonly points: number | null;
  readonly groups: readonly GroupSummary[];
  /** Null if the package states none. */
  readonly timeMs: number | null;
  readonly memoryMiB: number;
  readonly inputFile: string | null;
  readonly outputFile: string | null;
  readonly checker:
    | { readonly type: "checker" | "interactor" | "manager"; readonly source: string | null }
    | {
        readonly type: "words";
        readonly isCaseSensitive: boolean;
        readonly isSpaceSensitive: boolean;
        readonly tolerance: string | null;
      };
  /** The languages that have included files. */
  readonly graders: readonly string[];
  /** By their folder in `submissions/`, which names the expected verdict. */
  readonly solutions: readonly { readonly folder: string; readonly count: number }[];
  /** Their languages. */
  readonly statements: readonly string[];
}

/** A problem can have a group for each test. */
const GROUPS_SHOWN_MAX = 20;
/** The JSON names all of them. */
const FILES_SHOWN_MAX = 8;
const SCORING = { "pass-fail": "all or nothing", sum: "each test counts", min: "the worst test counts" };

type Row = readonly [label: string, text: string];

/** The summary in words. A row with an empty label continues the one before. */
export function summaryRows({
  source,
  format,
  summary,
  files,
  label,
  statementSources = [],
}: ImportSummary): readonly Row[] {
  const from: Row = ["from", `${source}, ${FORMAT_NAMES[format]}`];
  if (summary === null) return [from];
  const { name, tests, samples, shownSamples, groups, timeMs, memoryMiB, inputFile, outputFile } = summary;
  const shown = shownSamples === 0 ? "" : `, ${shownSamples} only shown`;
  const io = [inputFile && `reads ${inputFile}`, outputFile && `writes ${outputFile}`].filter(Boolean);
  const solutions = summary.solutions.map(({ folder, count }) => `${count} ${folder.replaceAll("_", " ")}`);
  const notNeeded = files?.notNeeded ?? [];
  const rows: readonly (Row | false)[] = [
    from,
    label !== undefined && ["letter", label],
    ["name", name],
    ["tests", `${tests} hidden, ${counted(samples, "sample")}${shown}`],
    ["points", pointsOf(summary)],
    ...groups.slice(0, GROUPS_SHOWN_MAX).map((group): Row => ["", groupLine(group)]),
    groups.length > GROUPS_SHOWN_MAX && ["", `and ${groups.length - GROUPS_SHOWN_MAX} more`],
    ["limits", [timeMs === null ? "no time limit stated" : formatMs(timeMs), `${memoryMiB} MiB`, ...io].join(", ")],
    ["checker", checkerOf(summary)],
    summary.graders.length > 0 && ["graders", summary.graders.join(", ")],
    ["solutions", solutions.join(", ") || "none"],
    ["statements", summary.statements.join(", ") || "none"],
    statementSources.length > 0 && ["", `from ${statementSources.join(", ")}`],
    files !== undefined && [
      "files",
      `${files.used} used, ${files.irrelevant} not needed, ${files.leftOut.length} left out`,
    ],
    notNeeded.length > 0 && [
      "",
      `not needed: ${notNeeded.slice(0, FILES_SHOWN_MAX).join(", ")}${notNeeded.length > FILES_SHOWN_MAX ? ", …" : ""}`,
    ],
  ];
  return rows.filter((row) => row !== false);
}

/** How a problem is judged, in one line. */
export function judgingText(summary: ProblemSummary, isFunction: boolean): string {
  const { tests, samples, timeMs, memoryMiB, checker, isScored } = summary;
  const facts = [
    counted(tests + samples, "test"),
    timeMs === null ? "no time limit stated" : formatMs(timeMs),
    `${memoryMiB} MiB`,
    `${isScored ? "points: " : ""}${pointsOf(summary)}`,
  ].join(", ");
  if (checker.type === "words" && isFunction) return `${facts}; compares what the function returns`;
  return `${facts}; ${checker.type === "checker" ? "checker " : ""}${checkerOf(summary)}`;
}

function pointsOf({ isScored, points, groups }: ProblemSummary): string {
  if (!isScored) return "pass or fail";
  return `${points ?? "no maximum"}${groups.length === 0 ? "" : ` in ${counted(groups.length, "group")}`}`;
}

function groupLine({ name, tests, points, scoring, requires }: GroupSummary): string {
  const parts = [
    points !== null && counted(Number(points.toFixed(2)), "point"),
    counted(tests, "test"),
    scoring !== null && tests > 1 && SCORING[scoring],
    requires.length > 0 && `requires ${requires.join(" and ")}`,
  ];
  return `${name}: ${parts.filter((part) => part !== false).join(", ")}`;
}

function checkerOf({ checker }: ProblemSummary): string {
  if (checker.type !== "words")
    return checker.type === "checker"
      ? (checker.source ?? "its own")
      : `${checker.type} ${checker.source ?? ""}`.trim();
  const ignored = [!checker.isSpaceSensitive && "spaces and line breaks", !checker.isCaseSensitive && "letter case"];
  const parts = [
    "compares words",
    ...ignored.filter((part) => part !== false).map((part) => `ignores ${part}`),
    ...(checker.tolerance === null ? [] : [`allows an error of ${checker.tolerance} in numbers`]),
  ];
  return parts.join(", ");
}
