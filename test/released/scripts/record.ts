/**
 * `node test/released/scripts/record.ts CHECKOUT PART…` runs the scripts whose paths contain a PART in that checkout of
 * a release, with and without a terminal. It records what both runs have in common.
 */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { recordOf, runScript, SCRIPTS } from "./run.ts";

const [checkout, ...parts] = process.argv.slice(2);
const { MAIN } = await import(pathToFileURL(path.resolve(checkout, "test/support/main.ts")).href);

/** `a.b: string` says more than `a.b` and `a`. */
const isImplied = (fact: string, facts: string[]) =>
  facts.some((other) => [":", ".", "["].some((next) => other.startsWith(fact + next)));

for (const script of SCRIPTS.filter((each) => parts.some((part) => each.includes(part)))) {
  try {
    const [first, second] = await Promise.all([true, false].map((terminal) => runScript(script, MAIN, terminal)));
    const record = Object.entries(first).map(([name, facts]) => {
      const shared = facts.filter((fact) => second[name].includes(fact));
      return [name, shared.filter((fact) => !isImplied(fact, shared))];
    });
    writeFileSync(recordOf(script), `${JSON.stringify(Object.fromEntries(record), null, 2)}\n`);
    console.log(`recorded ${script}`);
  } catch (error) {
    console.error(error.message);
    process.exitCode = 1;
  }
}
