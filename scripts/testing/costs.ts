/** What each test file costs. The table and the runner's output use the same lines, so any log can refresh it. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";

/** In seconds. */
export interface Cost {
  readonly processor: number;
  readonly elapsed: number;
  readonly isEstimate?: boolean;
}

export type Costs = ReadonlyMap<string, Cost>;

export const ROOT = path.resolve(import.meta.dirname, "../..");
export const COST_TABLE = path.join(ROOT, ".ci", "costs.txt");
export const LOCAL_COSTS = path.join(ROOT, "results", "test-costs.txt");

/** The name `.ci/run` stands for its checks and builds. */
const COST_LINE = /(test\/\S+|\.ci\/run): ([\d.]+) s processor, ([\d.]+) s elapsed( \(est)?/g;

export function costLine(file: string, { processor, elapsed, isEstimate }: Cost): string {
  const note = isEstimate === true ? " (estimate)" : "";
  return `${file}: ${processor.toFixed(1)} s processor, ${elapsed.toFixed(1)} s elapsed${note}`;
}

export function formatCosts(costs: Costs): string {
  return Array.from(costs, ([file, cost]) => `${costLine(file, cost)}\n`)
    .sort()
    .join("");
}

export function readCosts(file: string): Costs {
  const lines = readFileSync(file, "utf8").matchAll(COST_LINE);
  return new Map(
    [...lines].map(([, name = "", processor, elapsed, note]) => [
      name,
      { processor: Number(processor), elapsed: Number(elapsed), isEstimate: note !== undefined },
    ]),
  );
}

/** Keeps the latest measurement of each file that has run in this checkout. */
export function recordCosts(costs: Costs): void {
  const earlier = existsSync(LOCAL_COSTS) ? readCosts(LOCAL_COSTS) : [];
  mkdirSync(path.dirname(LOCAL_COSTS), { recursive: true });
  writeFileSync(LOCAL_COSTS, formatCosts(new Map([...earlier, ...costs])));
}
