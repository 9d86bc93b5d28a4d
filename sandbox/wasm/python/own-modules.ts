/** The modules in `modules/`, which join the standard library: equivalents of packages that solutions import. */
import { globSync, readFileSync } from "node:fs";
import path from "node:path";

/** Sources by their path in the library, in order of path. */
export function readOwnModules(): ReadonlyMap<string, Uint8Array> {
  const directory = path.join(import.meta.dirname, "modules");
  const names = globSync("**/*.py", { cwd: directory }).map((name) => name.split(path.sep).join("/"));
  return new Map(names.sort().map((name) => [name, readFileSync(path.join(directory, name))]));
}
