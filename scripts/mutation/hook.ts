/**
 * Loads instrumented sources into a test process, so that the checkout is never edited. With `?file=…&id=…` in this
 * module's URL, it switches that mutant on. Without them, it records the mutants that each test file reaches.
 */
import { readFileSync } from "node:fs";
import { flushCompileCache, registerHooks } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../testing/costs.ts";
import { instrumentedPath, load, save } from "./files.ts";
import type { Mutant } from "./mutants.ts";

const FLUSH_MS = 500;

const query = new URL(import.meta.url).searchParams;
const isTracing = !query.has("id");
const mutants = isTracing ? (load<readonly Mutant[]>("mutants") ?? []) : [];
const sources = new Set([...query.getAll("file"), ...mutants.map(({ file }) => file)]);
const idCount = Math.max(0, ...mutants.map(({ id }) => Number(id) + 1));
const called = new Uint8Array(idCount);
const loaded = new Uint8Array(idCount);
let testFile: string | undefined;

Object.assign(globalThis, { __mutation: { called, loaded, reached: called } });
// Node saves the cache at exit, which a killed process never reaches.
setInterval(flushCompileCache, FLUSH_MS).unref();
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
    const code = withFixedSwitches(readFileSync(instrumentedPath(file), "utf8"));
    // A module's constants are evaluated once for all test files of a process, so they are counted separately.
    const source = `__mutation.reached = __mutation.loaded; ${code}\n__mutation.reached = __mutation.called;`;
    return { format: "module-typescript", source, shortCircuit: true };
  },
});

/** Stryker calls two helpers for every expression, which makes a tight loop many times slower. */
function withFixedSwitches(code: string): string {
  return code
    .replaceAll(/stryMutAct_\w+\("(\d+)"\)/g, (_call, id: string) => String(id === query.get("id")))
    .replaceAll(/stryCov_\w+\(("[\d", ]+)\)/g, (_call, ids: string) =>
      isTracing ? ids.replaceAll(/"(\d+)"/g, "__mutation.reached[$1] = 1") : "0",
    );
}

function saveReach(): void {
  if (testFile === undefined) return;
  const inFunctions = mutants.filter(({ id }) => called[Number(id)] === 1);
  const used = new Set(inFunctions.map(({ file }) => file));
  const inConstants = mutants.filter(({ id, file }) => loaded[Number(id)] === 1 && used.has(file));
  const names = [...inFunctions, ...inConstants].map(({ name }) => name);
  save(`reach/${testFile}`, names);
  called.fill(0);
}
