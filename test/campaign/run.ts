/**
 * Plays an organizer's months, and prints the failures and the counts (docs/internals/testing.md).
 *
 * --from S --count N   the seeds, or --seeds 3,17, or --plan FILE with plans that --shrink has printed
 * --with edit,split    leaves out the seeds that lack one of these kinds of steps
 * --seconds N          begins no month after that time
 * --shrink RUNS        makes each failure smaller, in at most that many runs
 * --story              prints each step at once, which also helps with a month that hangs
 * --keep FOLDER        keeps the data directories and logs of each failure
 */
import { readFileSync, writeSync } from "node:fs";
import { cp } from "node:fs/promises";
import path from "node:path";
import { parseArgs } from "node:util";
import { drawPlan } from "./plan.ts";

// Otherwise the helpers would first bundle the program, which no world runs.
process.env["DIKAST_TEST_QUICK"] = "1";
const { play, reportOf, shrink } = await import("./play.ts");

const TEXTS = ["from", "count", "seeds", "plan", "with", "seconds", "shrink", "keep"];
const { values: options } = parseArgs({
  options: { ...Object.fromEntries(TEXTS.map((name) => [name, { type: "string" }])), story: { type: "boolean" } },
});

function plansIn({ from = "1", count = "1", seeds, plan, with: kinds }) {
  if (plan !== undefined)
    return readFileSync(plan, "utf8")
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
  const all = seeds?.split(",") ?? Array.from({ length: Number(count) }, (_, index) => Number(from) + index);
  const isWanted = ({ steps }) => (kinds?.split(",") ?? []).every((kind) => steps.some((each) => each.kind === kind));
  return all.map((seed) => drawPlan(Number(seed))).filter(isWanted);
}

const print = (text) => writeSync(1, `${text}\n`);
const endsAtMs = Date.now() + 1000 * Number(options.seconds ?? Infinity);
const [outcomes, failures] = [[], []];
let played = 0;

for (const plan of plansIn(options)) {
  if (Date.now() > endsAtMs) break;
  const keep = async ({ directory }) =>
    await cp(directory, path.join(options.keep, `${plan.seed}`), { recursive: true });
  const result = await play(plan, { onFailure: options.keep && keep, onLine: options.story && print });
  played += 1;
  outcomes.push(...result.outcomes);
  if (result.failure !== undefined || options.story) print(`${reportOf(plan, result)}\n`);
  else print(`seed ${plan.seed} passes`);
  if (result.failure === undefined) continue;
  failures.push({ seed: plan.seed, kind: result.failure.kind });
  if (options.shrink === undefined) continue;
  const smallest = await shrink(plan, result, play, Number(options.shrink));
  print(`shrunk: ${reportOf(smallest.plan, smallest.result)}\n${JSON.stringify(smallest.plan)}\n`);
}

const counts = Array.from(
  Map.groupBy(
    outcomes.toSorted((a, b) => a.localeCompare(b)),
    String,
  ),
  ([outcome, all]) => `${outcome} ${all.length}`,
);
print(`steps: ${counts.join(", ")}`);
for (const [kind, all] of Map.groupBy(failures, (each) => each.kind))
  print(`${kind}: ${all.map(({ seed }) => seed).join(", ")}`);
const { user, system } = process.cpuUsage();
print(`${failures.length} of ${played} months failed, in ${Math.round((user + system) / 1e6)} s of processor time`);
process.exit(failures.length === 0 ? 0 : 1);
