/**
 * A whole round with real clocks and compilers, on home lines of 1 to 50 Mbit/s, at the level `solvers`. Someone joins
 * late, a laptop sleeps, a line gets worse, a contestant and the sage crash, and everyone leaves after the end.
 * It needs what `slow-lines.ts` needs, and exits with 1 unless every verdict is right and the audit passes.
 *
 *     node bench/long-round.ts [--minutes 70] [--contestants 7] [--checkout FOLDER]
 */
import path from "node:path";
import process from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { NodeProcess } from "../bin/demo/node-process.ts";
import { type Sent, SlowContest } from "../test/support/slow-contest.ts";
import { type Line, linesMissing } from "../test/support/test-hosts.ts";
import { descendantsOf, kibOf } from "./support/processes.ts";
import { percentile } from "./support/statistics.ts";

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "70" },
    contestants: { type: "string", default: "7" },
    checkout: { type: "string", default: path.join(import.meta.dirname, "..") },
  },
});
const contestants = Number(values.contestants);
const LINES: readonly Line[] = [
  { mbit: 10 },
  { mbit: 50 },
  { mbit: 5, roundTripMs: 80 },
  { mbit: 10 },
  { mbit: 2, roundTripMs: 300 },
  { mbit: 1 },
  { mbit: 20 },
  { mbit: 5, roundTripMs: 160 },
];
const PROGRAMS = [
  { language: "python3", verdict: "AC", code: 'print("hello")\n' },
  { language: "cpp", verdict: "AC", code: '#include <cstdio>\nint main() { puts("hello"); }\n' },
  { language: "python3", verdict: "WA", code: 'print("bye")\n' },
  { language: "cpp", verdict: "WA", code: "int main() {}\n" },
  { language: "python3", verdict: "TLE", code: "while True: pass\n" },
] as const;
const STEADY_EVERY_MS = 30_000;
const RUSH_SECONDS_LEFT = [50, 35, 24, 16, 10, 6, 3];
const LAST_VERDICT_MS_MAX = 300_000;
/** These contestants have the mishaps. */
const [CRASHING, SLEEPING, SLOWED] = [1, 2, 3];

const obstacle = contestants >= SLOWED ? linesMissing() : `it takes at least ${SLOWED} contestants`;
if (obstacle !== undefined) {
  console.error(obstacle);
  process.exit(2);
}
const contest = new SlowContest({
  contestants,
  mbit: 10,
  lines: Array.from({ length: contestants + 2 }, (_, index) => LINES[index % LINES.length] as Line),
  sandbox: "wasm",
  checkout: path.resolve(values.checkout),
  testBytes: 2_000_000,
  settings: `duration: ${values.minutes}m\nevaluators: solvers\n`,
});
const nodeAt = (index: number): NodeProcess => contest.nodes[index] as NodeProcess;
const asleep = new Set<number>();
const sent: (Sent & { readonly phase: string; readonly verdict: string })[] = [];
let turn = 0;

async function submit(phase: string): Promise<void> {
  do turn += 1;
  while (asleep.has(1 + (turn % contestants)));
  const { language, verdict, code } = PROGRAMS[sent.length % PROGRAMS.length] ?? PROGRAMS[0];
  sent.push({ ...(await contest.submit(turn, 2000, language, code)), phase, verdict });
}

function setAsleep(index: number, isAsleep: boolean): void {
  process.kill(nodeAt(index).pid as number, isAsleep ? "SIGSTOP" : "SIGCONT");
  if (isAsleep) asleep.add(index);
  else asleep.delete(index);
}

/** The node is started again automatically. */
async function crash(index: number): Promise<void> {
  const { pid } = nodeAt(index);
  process.kill(pid as number, "SIGKILL");
  while (nodeAt(index).pid === pid) await delay(100);
}

function memoryMib({ pid = 0 }: NodeProcess): number {
  return Math.round([...new Set([pid, ...descendantsOf(pid)])].reduce((sum, each) => sum + kibOf(each), 0) / 1024);
}

async function playUntil(endsAt: number): Promise<void> {
  const from = Date.now();
  const after = (share: number): number => from + share * (endsAt - from);
  const steps: [at: number, act: () => unknown][] = [
    [from, () => console.log(JSON.stringify({ memoryMib: contest.nodes.map(memoryMib) }))],
    [after(0.15), () => contest.joinLate()],
    [after(0.2), () => setAsleep(SLEEPING, true)],
    [after(0.4), () => setAsleep(SLEEPING, false)],
    [after(0.45), () => contest.hosts.shape({ mbit: 0.25 }, [nodeAt(SLOWED).name])],
    [after(0.55), () => crash(CRASHING)],
    [after(0.65), () => crash(0)],
    [endsAt, () => contest.nodes.slice(1).forEach((_, index) => setAsleep(1 + index, true))],
  ];
  for (let at = from; at < endsAt - 60_000; at += STEADY_EVERY_MS) steps.push([at, () => submit("steady")]);
  for (const seconds of RUSH_SECONDS_LEFT) steps.push([endsAt - 1000 * seconds, () => submit("last minute")]);
  for (const [at, act] of steps.sort(([a], [b]) => a - b)) {
    await delay(Math.max(0, at - Date.now()));
    await act();
  }
}

/** Returns whether the round has ended as it should. */
async function conclude(endsAt: number): Promise<boolean> {
  const sage = nodeAt(0);
  const isJudged = async (): Promise<boolean> => (await sage.request({ type: "status" })).status.judged > sent.length;
  while (!(await isJudged()) && Date.now() < endsAt + LAST_VERDICT_MS_MAX) await delay(250);
  const lastVerdictMs = Date.now() - endsAt;
  for (const [phase, ofPhase] of Map.groupBy(sent, (each) => each.phase)) {
    const waits = ofPhase
      .map(({ id, atMs }) => (contest.verdicts.get(id)?.atMs ?? Number.NaN) - atMs)
      .filter(Number.isFinite);
    console.log(
      JSON.stringify({ phase, seen: waits.length, medianMs: percentile(waits, 0.5), slowestMs: percentile(waits, 1) }),
    );
  }
  const audit = await contest.audit(true);
  const auditedMs = Date.now() - endsAt;
  const logged = await sage.request({ type: "submissions", of: null, countMax: 1 + sent.length });
  const verdicts = new Map(
    ("submissions" in logged ? logged.submissions : []).map((each) => [String(each.submission), each.verdict]),
  );
  const wrong = sent.filter(({ id, verdict }) => verdicts.get(id) !== verdict).length;
  console.log(JSON.stringify({ submissions: sent.length, wrong, lastVerdictMs, auditedMs, auditExitCode: audit.code }));
  return wrong === 0 && audit.code === 0;
}

async function close(): Promise<void> {
  for (const node of contest.nodes) node.kill();
  await contest.close();
}

for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => void close().then(() => process.exit(130)));
try {
  await contest.begin();
  const endsAt = (await nodeAt(0).request({ type: "status" })).status.endsAt as number;
  await playUntil(endsAt);
  process.exitCode = (await conclude(endsAt)) ? 0 : 1;
} finally {
  await close();
}
