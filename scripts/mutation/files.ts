/** The files that the command shares with its test processes. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { ROOT } from "../testing/costs.ts";

export const FOLDER = path.join(ROOT, "results", "mutation");

/** The names of the mutants that a test file may notice. */
export interface Reach {
  /** It runs their code, or it calls into a module whose constants they change. */
  readonly likely: readonly string[];
  /** They change constants of a module that was loaded, which the test may or may not read. */
  readonly possible: readonly string[];
}

export function instrumentedPath(source: string): string {
  return path.join(FOLDER, "instrumented", `${source}.txt`);
}

export function writeText(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
}

export function save(name: string, value: unknown): void {
  writeText(path.join(FOLDER, `${name}.json`), JSON.stringify(value));
}

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows what it has saved
export function load<T>(name: string): T | undefined {
  const file = path.join(FOLDER, `${name}.json`);
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as T) : undefined;
}
