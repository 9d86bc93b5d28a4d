/** Finds the tests that can run a source file, by following their imports. */
import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { ROOT } from "./costs.ts";

/** Any relative path of a script counts, because workers and child processes are started by path too. */
const RELATIVE_SCRIPT = /["'](\.\.?\/[\w./-]+\.(?:tsx?|[cm]js))["']/g;
const TYPE_IMPORT = /^(?:import|export) type [^;]*;/gm;

/** The nearest of `tests` that load `source`: those that mirror it, or else its folder, and so on upwards. */
export function nearestTestsLoading(source: string, tests: readonly string[]): readonly string[] {
  const imports = new Map<string, readonly string[]>();
  for (let place = source.replace(/\.\w+$/, ""); ; place = path.posix.dirname(place)) {
    const prefix = path.posix.join("test", place);
    const found = tests.filter((test) => test.startsWith(prefix) && loads(test, source, imports));
    if (found.length > 0 || place === ".") return found;
  }
}

function loads(entry: string, source: string, imports: Map<string, readonly string[]>): boolean {
  const loaded = new Set([entry]);
  for (const file of loaded) {
    if (file === source) return true;
    if (!imports.has(file)) imports.set(file, importsOf(file));
    for (const imported of imports.get(file) ?? []) loaded.add(imported);
  }
  return false;
}

function importsOf(file: string): readonly string[] {
  const absolute = path.join(ROOT, file);
  if (statSync(absolute, { throwIfNoEntry: false })?.isFile() !== true) return [];
  const code = readFileSync(absolute, "utf8").replaceAll(TYPE_IMPORT, "");
  return [...code.matchAll(RELATIVE_SCRIPT)].map(([, target = ""]) =>
    path.posix.join(path.posix.dirname(file), target),
  );
}
