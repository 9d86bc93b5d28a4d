/** The table of what each test file's simulations did when it was last recorded. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { ROOT } from "./costs.ts";
import { isLong } from "./schedule.ts";

const TABLE = "test/recorded-runs.txt";
const TABLE_PATH = path.join(ROOT, TABLE);
const ADVICE = `If you meant to change that, run \`npm test -- --record\` and commit ${TABLE}.`;

/** Other folders use real clocks and random keys, so their runs cannot be repeated. */
export function isRecorded(file: string): boolean {
  return /^test\/(sage|sessions|sim)\//.test(file) && !isLong(file);
}

/** The digest of each file that runs a simulation. Undefined if there is nothing to compare with. */
export function readRecordedRuns(): ReadonlyMap<string, string> | undefined {
  if (!existsSync(TABLE_PATH)) return undefined;
  const lines = readFileSync(TABLE_PATH, "utf8").matchAll(/^(test\/\S+) (\w+)/gm);
  return new Map([...lines].map(([, file = "", digest = ""]) => [file, digest]));
}

/** Says how a file's runs differ from the recorded ones, if they do. `digest` is null if it ran no simulation. */
export function differenceFrom(
  recorded: ReadonlyMap<string, string> | undefined,
  file: string,
  digest: string | null,
): string | undefined {
  if (recorded === undefined || (recorded.get(file) ?? null) === digest) return undefined;
  if (!recorded.has(file)) return `This file runs simulations that have not been recorded.\n${ADVICE}`;
  return `The simulated nodes sent, stored, scheduled or showed something else than in the recorded runs.\n${ADVICE}`;
}

/** Files that did not run keep their lines, unless they no longer exist. */
export function recordRuns(digests: ReadonlyMap<string, string | null>): void {
  const lines = [...new Map([...(readRecordedRuns() ?? []), ...digests])]
    .filter(([file, digest]) => digest !== null && existsSync(path.join(ROOT, file)))
    .map(([file, digest]) => `${file} ${digest}\n`);
  writeFileSync(TABLE_PATH, lines.sort().join(""));
}
