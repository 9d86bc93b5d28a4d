/**
 * Loads instrumented sources into a test process, so that the checkout is never edited. With `?file=…&id=…` in this
 * module's URL, it switches that mutant on. Without them, it records which of the drawn mutants each test file
 * reaches.
 */
import { readFileSync } from "node:fs";
import { flushCompileCache, type LoadFnOutput, registerHooks } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../testing/costs.ts";
import { instrumentedPath, load, type Reach, save } from "./files.ts";
import type { Mutant } from "./mutants.ts";

const FLUSH_MS = 500;

const query = new URL(import.meta.url).searchParams;
const isTracing = !query.has("id");
const mutants = isTracing ? (load<readonly Mutant[]>("sample") ?? []) : [];
const sources = [...new Set([...query.getAll("file"), ...mutants.map(({ file }) => file)])];
/** These have a flag for each mutant, and then one for each source. */
const called = new Uint8Array(mutants.length + sources.length);
const loaded = new Uint8Array(called.length);
const flagOfSource = (file: string): number => mutants.length + sources.indexOf(file);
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
    if (sources.includes(file)) return moduleOf(withFixedSwitches(file));
    // Any module may call a mutated function to build its constants.
    if (isTracing && /^(protocol|sage|sandbox|sessions|src)\//.test(file))
      return moduleOf(readFileSync(new URL(url), "utf8"));
    return next(url, context);
  },
});

/** A module's constants are evaluated once for all test files of a process, so they are counted separately. */
function moduleOf(code: string): LoadFnOutput {
  const source = `__mutation.reached = __mutation.loaded; ${code}\n__mutation.reached = __mutation.called;`;
  return { format: "module-typescript", source, shortCircuit: true };
}

/** Stryker calls two helpers for every expression, which makes a tight loop many times slower. */
function withFixedSwitches(file: string): string {
  const flags = new Map(mutants.flatMap((mutant, flag) => (mutant.file === file ? [[mutant.id, flag]] : [])));
  const setFlags = (ids: string): string =>
    [flagOfSource(file), ...(ids.match(/\d+/g) ?? []).flatMap((id) => flags.get(id) ?? [])]
      .map((flag) => `__mutation.reached[${flag}] = 1`)
      .join(", ");
  return readFileSync(instrumentedPath(file), "utf8")
    .replaceAll(/stryMutAct_\w+\("(\d+)"\)/g, (_call, id: string) => String(id === query.get("id")))
    .replaceAll(/stryCov_\w+\(("[\d", ]+)\)/g, (_call, ids: string) => (isTracing ? setFlags(ids) : "0"));
}

function saveReach(): void {
  if (testFile === undefined) return;
  const isLikely = ({ file }: Mutant, flag: number): boolean =>
    called[flag] === 1 || (loaded[flag] === 1 && called[flagOfSource(file)] === 1);
  const reach: Reach = {
    likely: mutants.filter(isLikely).map(({ name }) => name),
    possible: mutants.filter((_, flag) => loaded[flag] === 1).map(({ name }) => name),
  };
  save(`reach/${testFile}`, reach);
  called.fill(0);
}
