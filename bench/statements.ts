/**
 * Compares what the terminal and the page show of real statements: `node bench/statements.ts FOLDER…`. It takes every
 * package below the folders, and exits with 1 if a statement differs or has raw TeX.
 */
import process from "node:process";
import { faultsOf, statementsBelow } from "../test/bin/statements/compare.ts";

const statements = process.argv.slice(2).flatMap(statementsBelow);
let faulty = 0;
for (const { name, html } of statements) {
  const faults = new Set([40, 52, 80, 120].flatMap((columns) => faultsOf(html, columns)));
  if (faults.size > 0) faulty += 1;
  for (const fault of faults) process.stdout.write(`${name}: ${fault}\n`);
}
process.stdout.write(`${statements.length - faulty} of ${statements.length} statements read as in the page\n`);
process.exitCode = faulty > 0 || statements.length === 0 ? 1 : 0;
