/**
 * Loads instrumented sources into a test process, so that the checkout is never edited. With `?file=…&id=…` in this
 * module's URL, it switches that mutant on. Without them, it records the mutants that each test file reaches.
 */
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../testing/costs.ts";
import { instrumentedPath, load, save } from "./files.ts";
import type { Mutant } from "./mutants.ts";

const query = new URL(import.meta.url).searchParams;
const isTracing = !query.has("id");
const mutants = isTracing ? (load<readonly Mutant[]>("mutants") ?? []) : [];
const sources = new Set([...query.getAll("file"), ...mutants.map(({ file }) => file)]);
const coverage = { static: {}, perTest: { loading: {} } };
let testFile: string | undefined;

Object.assign(globalThis, { __stryker__: { activeMutant: query.get("id"), mutantCoverage: coverage } });
process.on("exit", saveReach);

registerHooks({
  load(url, context, next) {
    if (!url.startsWith("file:") || !url.endsWith(".ts")) return next(url, context);
    const file = path.relative(ROOT, fileURLToPath(url)).replaceAll(path.sep, "/");
    if (isTracing && file.endsWith(".test.ts")) {
      saveReach();
      testFile = file;
    }
    if (!sources.has(file)) return next(url, context);
    const code = readFileSync(instrumentedPath(file), "utf8");
    // A module's constants are evaluated once for all test files of a process, so they are counted separately.
    const source = `__stryker__.currentTestId = "loading"; ${code}\n__stryker__.currentTestId = undefined;`;
    return { format: "module-typescript", source, shortCircuit: true };
  },
});

function saveReach(): void {
  if (testFile === undefined) return;
  const called = mutants.filter(({ id }) => id in coverage.static);
  const used = new Set(called.map(({ file }) => file));
  const constants = mutants.filter(({ id, file }) => id in coverage.perTest.loading && used.has(file));
  const names = [...called, ...constants].map(({ name }) => name);
  save(`reach/${testFile}`, names);
  coverage.static = {};
}
