/** Each group's processor time beside its budget. */
import { GROUPS } from "../../.ci/tiers.ts";
import type { Costs } from "./costs.ts";
import { childNamed, ProcessorMeter } from "./processor-time.ts";

/** Processor seconds, by the name of a group. */
export type Spent = ReadonlyMap<string, number>;

/** In processor minutes. */
export interface Budget {
  readonly name: string;
  readonly used: number;
  readonly budget: number;
}

const SAMPLE_MS = 1_000;
/** A renewed budget leaves this much room, because no two runs use the same time. */
const MARGIN = 1.1;

/**
 * Meters the services that have just started. The returned function reads them, and must be called before they stop.
 * The evaluator lives in this process and its children, so it gets whatever neither a file nor the browser has used.
 */
export function meterServices(): (files: Costs) => Spent {
  const all = new ProcessorMeter(process.pid);
  const pid = childNamed(/chrom|headless/);
  const browser = pid === undefined ? undefined : new ProcessorMeter(pid);
  const sampling = setInterval(() => [all.read(), browser?.read()], SAMPLE_MS).unref();
  return (files) => {
    clearInterval(sampling);
    const inBrowser = browser?.read() ?? 0;
    const inFiles = sum([...files.values()].map(({ processor }) => processor));
    return new Map([
      ["shared evaluator", Math.max(0, all.read() - inFiles - inBrowser)],
      ["shared browser", inBrowser],
    ]);
  };
}

/** Lists the groups that have used any time, which none has on a system where processor time is not measured. */
export function budgetsOf(files: Costs, services: Spent): readonly Budget[] {
  const byGroup = Map.groupBy(files, ([file]) => GROUPS.find((group) => group.files?.test(file)));
  return GROUPS.map((group) => {
    const seconds = sum((byGroup.get(group) ?? []).map(([, cost]) => cost.processor)) + (services.get(group.name) ?? 0);
    return { name: group.name, used: seconds / 60, budget: group.minutes };
  }).filter(({ used }) => used > 0);
}

export function budgetLines(rows: readonly Budget[]): readonly string[] {
  if (rows.length === 0) return [];
  const total = {
    name: "total",
    used: sum(rows.map(({ used }) => used)),
    // A sum of tenths has rounding errors.
    budget: Number(sum(rows.map(({ budget }) => budget)).toFixed(2)),
  };
  return [
    line("processor minutes", "used", "budget"),
    ...[...rows, total].map(({ name, used, budget }) => line(name, used.toFixed(1), `${budget}`)),
  ];
}

export function overBudgetLines(rows: readonly Budget[]): readonly string[] {
  return rows
    .filter(({ used, budget }) => used > budget)
    .map(({ name, used, budget }) => `Over budget: ${name}, with ${used.toFixed(1)} of ${budget} processor minutes`);
}

/**
 * Returns the source of `.ci/tiers.ts` with the budgets that the last table in a run's output calls for.
 * @throws if that table lacks a group
 */
export function withRenewedBudgets(source: string, log: string): string {
  const table = log.slice(log.lastIndexOf(line("processor minutes", "used", "budget")));
  const rows = table.matchAll(/(\w[\w ]*?) +(\d+\.\d) +[\d.]+\r?$/gm);
  const used = new Map(Array.from(rows, ([, name, minutes]) => [name, Number(minutes)]));
  return source.replaceAll(/(?<=name: "([^"]+)", minutes: )[\d.]+/g, (_, name: string) => {
    const minutes = used.get(name);
    if (minutes === undefined) throw new RangeError(`The log is not from a whole run: its table has no "${name}".`);
    return `${Math.max(1, Math.round(10 * MARGIN * minutes)) / 10}`;
  });
}

function line(name: string, used: string, budget: string): string {
  return `${name.padEnd(24)}${used.padStart(6)}${budget.padStart(8)}`;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
