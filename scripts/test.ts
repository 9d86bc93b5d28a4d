/**
 * `npm test` runs every `*.test.ts` except the long ones, and `npm run test:long` runs the `*.long.test.ts` files.
 * Other arguments select the files whose path contains one of them.
 *
 * `--not=PART` leaves files out. `--ci` leaves out the exclusions in .ci/exceptions.ts, and `--strict` fails if a test
 * is skipped for a reason that is not listed there.
 *
 * With `--again`, a few failed files run once more, one at a time. A file that passes then is reported as flaky: the
 * run succeeds, so that an unrelated change is not blocked, but the cause still has to be fixed.
 */
import { globSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { run } from "node:test";
import { spec } from "node:test/reporters";
import { EXCLUDED, EXPECTED_SKIPS } from "../.ci/exceptions.ts";

interface Skip {
  readonly file: string;
  readonly name: string;
  readonly reason: string;
}

interface Outcome {
  readonly failed: readonly string[];
  readonly skips: readonly Skip[];
}

const ROOT = path.resolve(import.meta.dirname, "..");
/** A test file that takes longer than this is assumed to hang. */
const FILE_TIMEOUT_MS = 10 * 60 * 1000;
/** If more files than this fail, the cause is not flakiness, and nothing is retried. */
const AGAIN_MAX = 4;
const LONG_FILE_TIMEOUT_MS = 60 * 60 * 1000;
/** About half of a test's time goes into waiting for timers and networks, so four files fill two cores. */
const FILES_AT_ONCE = 4;
/** A run of more files than this ends with a list of the slowest. */
const SLOWEST_LISTED = 20;
/** These files compute all the time, while most others wait. */
const COMPUTING = /^test\/(?:contest|install|ledger|model|packages|sandbox|sessions|sim|systems)\//;
/** These take minutes. Started late, one of them would keep the run going alone. */
const SLOWEST = /\/(?:failures|hostile|install|mutants|systems)\/|\/views\.long/;

const args = process.argv.slice(2);
const long = args.includes("--long");
const wanted = args.filter((arg) => !arg.startsWith("--"));
const unwanted = args.flatMap((arg) => /^--not=(.+)/.exec(arg)?.[1] ?? []);
const files = globSync("test/**/*.test.ts", { cwd: ROOT })
  .map((file) => file.replaceAll(path.sep, "/"))
  .filter((file) => file.endsWith(".long.test.ts") === long)
  .filter((file) => wanted.length === 0 || wanted.some((part) => file.includes(part)))
  .filter((file) => !unwanted.some((part) => file.includes(part)))
  .filter((file) => !(args.includes("--ci") && file in EXCLUDED))
  .sort();
if (files.length === 0) {
  console.error(`no test file matches ${wanted.join(", ") || "test/**/*.test.ts"}`);
  process.exit(2);
}

// Tests must not announce their contests on this machine's networks.
Object.assign(process.env, {
  DIKAST_NEARBY: "off",
  DIKAST_KEEP_WARM: "off",
  DIKAST_GUESTS_RUN: "host",
  DIKAST_KEEP_AWAKE: "off",
  DIKAST_PRIORITY: "normal",
  // Packs that the developer has installed would add languages to the tests' contests.
  DIKAST_PACKS_DIRECTORY: path.join(tmpdir(), `dikast-no-packs-${process.pid}`),
});
process.chdir(ROOT);
const stopping = new AbortController();
for (const event of ["SIGINT", "SIGTERM", "disconnect"]) process.on(event, () => stopping.abort());

let { failed, skips } = await runFiles(scheduled(files), FILES_AT_ONCE);
if (args.includes("--again") && failed.length > 0 && failed.length <= AGAIN_MAX) {
  console.log(`\nRetrying, one at a time: ${failed.join(", ")}\n`);
  const again = await runFiles(failed, 1);
  for (const file of failed)
    if (!again.failed.includes(file)) console.log(`FLAKY ${file}: it failed, and passed on retry`);
  skips = [...skips.filter(({ file }) => !failed.includes(file)), ...again.skips];
  failed = again.failed;
}
const isExpected = ({ reason }: Skip): boolean => EXPECTED_SKIPS.some((expected) => expected.test(reason));
const unexpected = args.includes("--strict") ? skips.filter((skip) => !isExpected(skip)) : [];
for (const { file, name, reason } of unexpected)
  console.log(`UNEXPECTED SKIP ${file}: ${name}: ${reason || "it gives no reason"}`);
if (unexpected.length > 0) console.log("Install what these tests need, or list the reason in .ci/exceptions.ts.");
process.exit(failed.length + unexpected.length > 0 ? 1 : 0);

/** Spreads the computing files evenly among the waiting ones, with the slowest of each kind first. */
function scheduled(chosen: readonly string[]): readonly string[] {
  const slowestFirst = chosen.toSorted((a, b) => Number(SLOWEST.test(b)) - Number(SLOWEST.test(a)));
  return [...Map.groupBy(slowestFirst, (file) => COMPUTING.test(file)).values()]
    .flatMap((kind) => kind.map((file, index) => ({ file, position: index / kind.length })))
    .sort((a, b) => a.position - b.position)
    .map(({ file }) => file);
}

/** `file` is where a test is defined, which can be a shared suite. Running that file again would run no test. */
function testFileOf(test: { readonly entryFile?: string | undefined; readonly file?: string | undefined }): string {
  return path.relative(ROOT, test.entryFile ?? test.file ?? ROOT).replaceAll(path.sep, "/");
}

async function runFiles(chosen: readonly string[], concurrency: number): Promise<Outcome> {
  const timeout = long ? LONG_FILE_TIMEOUT_MS : FILE_TIMEOUT_MS;
  // A failed clean-up can leave a browser open, which would hold CI up until the timeout.
  const forceExit = args.includes("--ci");
  const events = run({ files: chosen, concurrency, timeout, forceExit, signal: stopping.signal });
  const failures = new Set<string>();
  const skipped: Skip[] = [];
  const durationsMs = new Map<string, number>();
  let isSuccess = false;
  events.on("test:fail", (test) => {
    if (chosen.includes(testFileOf(test))) failures.add(testFileOf(test));
  });
  events.on("test:summary", (summary) => {
    if (summary.file === undefined) isSuccess = summary.success;
    else if (!summary.success) failures.add(testFileOf(summary));
    if (summary.file !== undefined) durationsMs.set(testFileOf(summary), summary.duration_ms);
  });
  events.on("test:pass", (test) => {
    const skip = test.skip ?? test.todo ?? false;
    if (skip !== false) skipped.push({ file: testFileOf(test), name: test.name, reason: skip === true ? "" : skip });
  });
  await pipeline(events, new spec(), process.stdout, { end: false });
  if (stopping.signal.aborted) process.exit(130);
  if (chosen.length > SLOWEST_LISTED)
    for (const [file, ms] of [...durationsMs].sort((a, b) => b[1] - a[1]).slice(0, SLOWEST_LISTED))
      console.log(`SLOW ${file}: ${Math.round(ms / 1000)} s`);
  // A failure that names no file must still fail the run.
  return { failed: isSuccess || failures.size > 0 ? [...failures] : chosen, skips: skipped };
}
