/**
 * Contests on home lines: real processes in network namespaces, with `tc tbf` for each uplink's rate and wirefilter for
 * the delay. It needs root on Linux, and Debian's iproute2, vde-switch and vde-wirefilter.
 *
 *     node bench/slow-lines.ts [PART …] [--against FOLDER] [--contestants 8]
 *
 *     100, 2, 0.5   24 programs, one a second and two of them of 60 kB, on uplinks of so many Mbit/s
 *     distant       the same at 2 Mbit/s, with a round trip of 200 ms
 *     download      the same at 2 Mbit/s, while a late joiner fetches the log and 4 MB of tests
 *     overload      finds the rate that 1 Mbit/s sustains with programs of 10 kB, and offers three times that for 30 s
 *     contest       real compilers and 1 MB of tests at 2 Mbit/s and 200 ms, from joining to the audit
 *
 * `--against` runs the first four with another checkout too. `peak.ts` and `fail-over.ts` compare the two on loopback.
 */
import path from "node:path";
import process from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { parseArgs } from "node:util";
import { type Sent, type Setup, SlowContest } from "../test/support/slow-contest.ts";
import { type Line, linesMissing } from "../test/support/test-hosts.ts";
import { percentile, round3 } from "./support/statistics.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { against: { type: "string" }, contestants: { type: "string", default: "8" } },
});
const contestants = Number(values.contestants);
const DISTANT: Line = { mbit: 2, roundTripMs: 200 };
const LINES = new Map<string, Line>([
  ["100", { mbit: 100 }],
  ["2", { mbit: 2 }],
  ["0.5", { mbit: 0.5 }],
  ["distant", DISTANT],
]);
const PARTS = [...LINES.keys(), "download", "overload", "contest"];
const PROGRAMS = 24;
/** The first elections and downloads are over by then. */
const SETTLE_MS = 10_000;
const VERDICT_LIMIT_MS = 120_000;
const LOAD_MS = 30_000;
const LOAD_BYTES = 10_000;

const sizeOf = (turn: number): number => (turn === 2 || turn === 3 ? 60_000 : 3000);
const report = (part: string, figures: object): void => console.log(JSON.stringify({ part, ...figures }));

async function inContest<T>(setup: Line & Partial<Setup>, use: (contest: SlowContest) => Promise<T>): Promise<T> {
  const contest = new SlowContest({ contestants, sandbox: "fake", ...setup });
  const interrupt = (): void => void contest.close().then(() => process.exit(130));
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  try {
    await contest.begin();
    await delay(SETTLE_MS);
    return await use(contest);
  } finally {
    await contest.close();
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  }
}

/** Submits on schedule, whether or not verdicts come. */
async function offer(count: number, perSecond: number, submit: (turn: number) => Promise<Sent>): Promise<Sent[]> {
  const submitInTurn = async (turn: number): Promise<Sent> =>
    await submit(await delay((1000 * turn) / perSecond, turn));
  return await Promise.all(Array.from({ length: count }, (_, turn) => submitInTurn(turn)));
}

async function steadyWork(contest: SlowContest, cppEvery = Number.POSITIVE_INFINITY) {
  const [bytes, elections] = [contest.hosts.sentBytes(), contest.elections.size];
  const languageOf = (turn: number) => ((turn + 1) % cppEvery === 0 ? "cpp" : "python3");
  const sent = await offer(PROGRAMS, 1, (turn) => contest.submit(turn, sizeOf(turn), languageOf(turn)));
  const unjudged = await contest.countUnjudged(sent, VERDICT_LIMIT_MS);
  const waits = sent.map(({ id, atMs }) => (contest.verdicts.get(id)?.atMs ?? Number.POSITIVE_INFINITY) - atMs);
  return {
    unjudged,
    medianMs: percentile(waits, 0.5),
    slowestMs: percentile(waits, 1),
    newLeaders: contest.elections.size - elections,
    sentKb: Math.round((contest.hosts.sentBytes() - bytes) / 1000),
  };
}

async function besideDownload(contest: SlowContest): Promise<object> {
  const fromMs = performance.now();
  const joining = contest.joinLate().then(() => Math.round(performance.now() - fromMs));
  const [figures, joinedMs] = await Promise.all([steadyWork(contest), joining]);
  return { ...figures, joinedMs };
}

function verdictsPerSecond({ verdicts }: SlowContest, fromMs: number): number {
  const count = [...verdicts.values()].filter(({ atMs }) => atMs >= fromMs).length;
  return round3((1000 * count) / (performance.now() - fromMs));
}

/** The sustainable rate is that of contestants who each submit again as soon as they have their verdict. */
async function overload(contest: SlowContest): Promise<object> {
  const beganMs = performance.now();
  const keepSubmitting = async (turn: number): Promise<void> => {
    while (performance.now() < beganMs + LOAD_MS) await contest.countUnjudged([await contest.submit(turn, LOAD_BYTES)]);
  };
  await Promise.all(Array.from({ length: contestants }, (_, turn) => keepSubmitting(turn)));
  const sustained = verdictsPerSecond(contest, beganMs);
  const [fromMs, elections] = [performance.now(), contest.elections.size];
  const count = Math.ceil((3 * sustained * LOAD_MS) / 1000);
  const sent = await offer(count, 3 * sustained, (turn) => contest.submit(turn, LOAD_BYTES));
  const duringOverload = round3(verdictsPerSecond(contest, fromMs) / sustained);
  const unjudged = await contest.countUnjudged(sent);
  const untilDrained = round3(verdictsPerSecond(contest, fromMs) / sustained);
  const newLeaders = contest.elections.size - elections;
  return { sustained, offered: count, duringOverload, untilDrained, unjudged, newLeaders };
}

async function wholeContest(contest: SlowContest): Promise<object> {
  const figures = await steadyWork(contest, 3);
  const rejected = [...contest.verdicts.values()].filter(({ verdict }) => verdict !== "AC").length;
  const { code, stdout } = await contest.audit();
  process.stderr.write(stdout);
  return { ...figures, rejected, auditExitCode: code };
}

const unknown = positionals.find((part) => !PARTS.includes(part));
const obstacle =
  unknown === undefined ? linesMissing() : `there is no part ${unknown}; choose from ${PARTS.join(", ")}`;
if (obstacle !== undefined) {
  console.error(obstacle);
  process.exit(2);
}
const parts = positionals.length > 0 ? positionals : PARTS;
let fastKb: number | undefined;
for (const [part, line] of LINES) {
  if (!parts.includes(part)) continue;
  const ours = await inContest(line, steadyWork);
  if (part === "100") fastKb = ours.sentKb;
  report(part, { ...ours, bytesAgainst100: fastKb && round3(ours.sentKb / fastKb) });
  if (values.against === undefined) continue;
  // A release that collapses may not even get through the start.
  await inContest({ ...line, checkout: path.resolve(values.against) }, steadyWork).then(
    (theirs) => report(part, { of: values.against, ...theirs, ourBytes: round3(ours.sentKb / theirs.sentKb) }),
    (error: unknown) => report(part, { of: values.against, failed: String(error) }),
  );
}
if (parts.includes("download")) report("download", await inContest({ mbit: 2, testBytes: 4_000_000 }, besideDownload));
if (parts.includes("overload")) report("overload", await inContest({ mbit: 1 }, overload));
if (parts.includes("contest"))
  report("contest", await inContest({ ...DISTANT, sandbox: "wasm", testBytes: 1_000_000 }, wholeContest));
