/**
 * Where the time of the demo's verdicts goes: `dikast demo --once` several times, stage by stage. `--beside` runs
 * another checkout's demo in turns with this one, as a machine's speed changes by the minute. It has a cache of its
 * own, which its first round fills.
 *
 *   node bench/demo.ts [--rounds N] [--beside CHECKOUT]
 */
import { execFileSync } from "node:child_process";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { percentile } from "../bin/demo/report.ts";
import { median } from "./support/statistics.ts";

const GOAL_MS = { p50: 400, p95: 1_000 };
/** The stages of a verdict, each with the demo event that ends it. */
const STAGES = [
  ["deliver", "submission-accepted"],
  ["order", "assigned"],
  ["evaluate", "evaluation-finished"],
  ["certify", "verdict-settled"],
  ["show", "result"],
] as const;

/** Two versions would overwrite each other's machine code. */
const BESIDE_ENV = { ...process.env, XDG_CACHE_HOME: path.join(tmpdir(), "dikast-bench-beside") };

interface DemoEvent {
  readonly type: string;
  readonly at: number;
  readonly submission?: string;
  readonly verdict?: string;
  readonly tookMs?: number;
}

interface Verdict {
  readonly name: string;
  readonly verdict: string;
  readonly tookMs: number;
  /** In the order of `STAGES`. */
  readonly stagesMs: readonly number[];
}

/** The demo submits one solution at a time, so the events between two results belong to the second. */
function runDemo(checkout: string, env: NodeJS.ProcessEnv): readonly Verdict[] {
  const args = [path.join(checkout, "bin", "main.ts"), "demo", "--once", "--json"];
  // An election or a liar would distort the stages. Older checkouts have neither, and do not know the flags.
  const help = execFileSync(process.execPath, [...args, "--help"], { env });
  args.push(...["--no-kill", "--all"].filter((flag) => help.includes(flag)));
  const lines = execFileSync(process.execPath, args, { encoding: "utf8", env }).trim().split("\n");
  const lastAt = new Map<string, number>();
  return lines.flatMap((line) => {
    const { type, at, submission = "", verdict = "", tookMs = 0 } = JSON.parse(line) as DemoEvent;
    lastAt.set(type, at);
    if (type !== "result") return [];
    let from = at - tookMs;
    const stagesMs = STAGES.map(([, end]) => {
      const ms = Math.max(0, (lastAt.get(end) ?? from) - from);
      from += ms;
      return ms;
    });
    return [{ name: submission, verdict, tookMs, stagesMs }];
  });
}

const FIGURES: readonly (readonly [name: string, share: number, counts: (verdict: Verdict) => boolean])[] = [
  ["p50", 0.5, () => true],
  ["p95", 0.95, () => true],
  ["p95, no TLE", 0.95, ({ verdict }) => verdict !== "TLE"],
  ["p50, C++", 0.5, ({ name }) => name.endsWith(".cpp")],
  ["p50, Python", 0.5, ({ name }) => name.endsWith(".py")],
];

function figuresOf(verdicts: readonly Verdict[]): readonly number[] {
  return FIGURES.map(
    ([, share, counts]) =>
      percentile(
        verdicts.filter(counts).map(({ tookMs }) => tookMs),
        share,
      ) ?? 0,
  );
}

function row(name: string, cells: readonly (string | number)[]): void {
  console.log(
    name.padEnd(18) + cells.map((cell) => (typeof cell === "number" ? cell.toFixed(0) : cell).padStart(12)).join(""),
  );
}

const { values } = parseArgs({ options: { rounds: { type: "string", default: "5" }, beside: { type: "string" } } });
const here = { name: "here", checkout: path.join(import.meta.dirname, ".."), runs: [] as (readonly Verdict[])[] };
const sides = values.beside === undefined ? [here] : [here, { name: "beside", checkout: values.beside, runs: [] }];

row(
  "milliseconds",
  FIGURES.map(([name]) => name),
);
for (let round = 1; round <= Number(values.rounds); round += 1)
  for (const { name, checkout, runs } of sides) {
    const verdicts = runDemo(checkout, name === here.name ? process.env : BESIDE_ENV);
    runs.push(verdicts);
    row(`${name}, round ${round}`, figuresOf(verdicts));
  }

console.log("\nmedians of the rounds");
const medians = sides.map(({ runs }) => FIGURES.map((_, i) => median(runs.map((run) => figuresOf(run)[i] ?? 0))));
sides.forEach(({ name }, side) => row(name, medians[side] ?? []));
const [own = [], other] = medians;
if (other !== undefined)
  row(
    "here / beside",
    own.map((ms, i) => (ms / (other[i] ?? 0)).toFixed(2)),
  );
row(
  "here / goal",
  [GOAL_MS.p50, GOAL_MS.p95].map((goal, i) => ((own[i] ?? 0) / goal).toFixed(2)),
);

console.log();
row(
  "stages, medians",
  STAGES.map(([name]) => name),
);
for (const [language, ending] of [
  ["C++", ".cpp"],
  ["Python", ".py"],
] as const) {
  const verdicts = here.runs.flat().filter(({ name }) => name.endsWith(ending));
  row(
    language,
    STAGES.map((_, i) => median(verdicts.map(({ stagesMs }) => stagesMs[i] ?? 0))),
  );
}
