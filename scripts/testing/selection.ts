/** The runner's command line, and the files that it selects. */
import { existsSync, globSync, realpathSync, statSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { BEFORE_RELEASE, FOUNDATIONS, REPETITIONS } from "../../.ci/tiers.ts";
import { type Costs, ROOT } from "./costs.ts";
import { nearestTestsOf, promisedTests, testsNear, uncommittedFiles } from "./priorities.ts";
import { nearestTestsLoading } from "./reach.ts";
import { isLong, slowestFirst } from "./schedule.ts";

export const USAGE = `Usage: npm test -- [OPTION …] [PART …]

Runs the quick tests of the promises, of the foundations and of your uncommitted changes.
A PART chooses among all quick files those whose path contains it.
The path of a test file runs that file, whatever its tier. A source file runs the nearest quick tests that load it,
or the integration tests if its folder has only those. If no test loads it, none is run.

  --name=TEXT       run only the tests whose name contains TEXT
  --watch           run again whenever a source or a test is saved
  --quick           all quick tests
  --long            the integration tests
  --release         the tests before a release
  --full            run the full forms: whole corpora, further seeds and every release
  --ci              the integration tests, with a shorter timeout for a file that hangs
  --not=PART        leave out the files whose path contains PART
  --list            print the files, and run nothing
  --isolate         share no process, evaluator or browser between files
  --jobs=N          run N files at once
  --strict          fail on a file without tests, and on a skip whose reason is not in .ci/tiers.ts
  --again           retry a few failed long files once, and report those that pass as flaky
  --record          rewrite the golden files of the chosen tests, such as the transcripts
  --coverage        report the product code that the tests did not run
  --verbose         print a line for every file and every slow test, and the output of tests that pass`;

const STARTED_IN = process.cwd();
const CODE = /\.(?:tsx?|css)$/;

const FLAGS = [
  "quick",
  "long",
  "release",
  "full",
  "ci",
  "watch",
  "list",
  "isolate",
  "strict",
  "again",
  "record",
  "coverage",
  "verbose",
  "help",
] as const;
const NUMBERS = ["jobs"] as const;

export type Options = Readonly<
  Partial<Record<(typeof FLAGS)[number], true> & Record<(typeof NUMBERS)[number], number>> &
    Record<"parts" | "not", readonly string[]> & { name?: string }
>;

export interface Selection {
  /** In the order in which they start. */
  readonly files: readonly string[];
  /** Says what is left out. */
  readonly notes: readonly string[];
}

export function parseOptions(args: readonly string[]): Options {
  const options = {
    ...Object.fromEntries(FLAGS.map((name) => [name, { type: "boolean" } as const])),
    ...Object.fromEntries(NUMBERS.map((name) => [name, { type: "string" } as const])),
    name: { type: "string" } as const,
    not: { type: "string", multiple: true } as const,
  };
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const numbers: Record<string, number> = {};
  for (const [name, value] of Object.entries<unknown>(values)) {
    if (typeof value !== "string" || name === "name") continue;
    if (!/^[1-9]\d*$/.test(value)) throw new RangeError(`--${name} must be a positive whole number, not "${value}".`);
    numbers[name] = Number(value);
  }
  return { ...values, ...numbers, parts: positionals.flatMap(partsOf), not: (values.not ?? []).flatMap(partsOf) };
}

/** A path may be absolute, or relative to the folder in which npm was started. */
function partsOf(argument: string): string | readonly string[] {
  const paths = [process.env["INIT_CWD"] ?? STARTED_IN, ROOT].map((folder) => path.resolve(folder, argument));
  for (const each of paths.filter((candidate) => existsSync(candidate))) {
    const inCheckout = path.relative(ROOT, realpathSync(each)).replaceAll(path.sep, "/");
    const isFolder = statSync(each).isDirectory();
    if (/^test(\/|$)/.test(inCheckout)) return inCheckout.endsWith(".test.ts") ? inCheckout : testFolderOf(inCheckout);
    // A bare word such as `sim` stays a part of a path, although a folder has that name.
    const isPath = !isFolder || path.basename(argument) !== argument;
    const nearest = isPath && !inCheckout.startsWith("..") ? nearestTestsOf(inCheckout, allTests()) : undefined;
    const isCode = !isFolder && !inCheckout.startsWith("..") && CODE.test(inCheckout);
    if (isCode) return testsOfSource(inCheckout, nearest);
    if (nearest !== undefined) return nearest;
  }
  return path.posix.normalize(argument.replaceAll(path.sep, "/"));
}

/** Passing tests that never load the file would be false comfort. @throws RangeError if there are no others */
function testsOfSource(source: string, nearest: string | undefined): readonly string[] {
  const all = allTests();
  // Integration tests start processes and browsers, so their imports do not show what they run.
  const hasOnlyLongTests = nearest !== undefined && onlyLongTestsAt(nearest, all).length > 0;
  if (hasOnlyLongTests && !source.startsWith("web/")) return [nearest];

  const quick = all.filter((file) => !isLong(file));
  const tests = nearestTestsLoading(source, quick);
  // The quick tests that render the page run first, and report a broken view minutes before a browser does.
  if (hasOnlyLongTests) return [...tests, nearest];
  if (tests.length > 0) return tests;
  const hint = nearest === undefined ? "" : ` Integration tests may run it: \`npm run test:long -- ${nearest}\`.`;
  throw new RangeError(`No quick test loads ${source}.${hint}`);
}

/** Helpers and data stand beside or below the tests that use them. */
function testFolderOf(entry: string): string {
  const hasTests = entry === "test" || globSync(`${entry}/**/*.test.ts`, { cwd: ROOT }).length > 0;
  return hasTests ? `${entry}/` : testFolderOf(path.posix.dirname(entry));
}

function allTests(): readonly string[] {
  return globSync("test/**/*.test.ts", { cwd: ROOT })
    .map((file) => file.replaceAll(path.sep, "/"))
    .sort();
}

export function select(options: Options, costs: Costs): Selection {
  const all = allTests();
  const integration = all.filter(
    (file) => isLong(file) && !BEFORE_RELEASE.includes(file) && (options.full ?? !(file in REPETITIONS)),
  );
  const hasLong = options.long ?? options.ci ?? false;
  const hasQuick = options.quick ?? !(hasLong || options.release);
  const long = new Set([
    ...(hasLong ? integration : []),
    ...(options.release ? BEFORE_RELEASE : []),
    ...all.filter((file) => isLong(file) && options.parts.includes(file)),
    ...(hasQuick ? options.parts.flatMap((part) => onlyLongTestsAt(part, all)) : []),
  ]);
  const isDefaultRun = hasQuick && !options.quick && options.parts.length === 0 && options.name === undefined;
  const leftOut = isDefaultRun ? outsideDefaultRun(all.filter((file) => !isLong(file))) : [];
  const isChosen = (file: string): boolean => (hasQuick ? !leftOut.includes(file) : options.parts.includes(file));

  // The areas run one after another, so that their lines appear during the run.
  const quick = slowestFirst(
    all.filter((file) => !isLong(file) && isChosen(file)),
    costs,
  );
  const ordered = [...Map.groupBy(quick, (file) => file.split("/")[1]).values(), slowestFirst([...long], costs)].flat();
  for (const part of options.parts) {
    if (ordered.some((file) => file.includes(part))) continue;
    const other = all.find((file) => file.includes(part));
    const hint = other === undefined ? "" : ` Run ${other} with \`${commandFor(other)}\`.`;
    throw new RangeError(`No test file of this run matches ${part}.${hint}`);
  }
  const files = ordered
    .filter((file) => options.parts.length === 0 || options.parts.some((part) => file.includes(part)))
    .filter((file) => !options.not.some((part) => file.includes(part)));
  if (files.length === 0) throw new RangeError("No test files match these options.");
  const note = `Left out: ${leftOut.length} other quick files. CI and \`npm test -- --quick\` run them.`;
  return { files, notes: leftOut.length === 0 ? [] : [note] };
}

function onlyLongTestsAt(part: string, all: readonly string[]): readonly string[] {
  const files = all.filter((file) => file.startsWith(part));
  return files.every(isLong) ? files.filter((file) => !BEFORE_RELEASE.includes(file)) : [];
}

function outsideDefaultRun(quick: readonly string[]): readonly string[] {
  const chosen = [...FOUNDATIONS, ...promisedTests(), ...testsNear(uncommittedFiles(), quick)];
  return quick.filter((file) => !chosen.some((prefix) => file.startsWith(prefix)));
}

function commandFor(file: string): string {
  if (BEFORE_RELEASE.includes(file)) return "npm run test:release";
  if (file in REPETITIONS) return "npm run test:full";
  return isLong(file) ? "npm run test:long" : "npm test";
}
