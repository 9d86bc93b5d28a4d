/** Two checkouts, measured in one run. */
import path from "node:path";
import { pathToFileURL } from "node:url";

export type Side = "base" | "ours";
export const SIDES: readonly Side[] = ["base", "ours"];

export interface Comparison {
  readonly checkouts: Readonly<Record<Side, string>>;
  readonly isSmall: boolean;
}

export async function importFrom<Module>(checkout: string, file: string): Promise<Module> {
  return (await import(pathToFileURL(path.join(checkout, file)).href)) as Module;
}

export function geometricMean(values: readonly number[]): number {
  return Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);
}

function rounded(_key: string, value: unknown): unknown {
  return typeof value === "number" ? Number(value.toPrecision(3)) : value;
}

export function report(what: string, figures: object): void {
  console.log(`${what}: ${JSON.stringify(figures, rounded)}`);
}
