/** The modules in `modules/`, which join the standard library: equivalents of packages that solutions import. */
import { installedFolder } from "../host/index.ts";

/** Sources by their path in the library, in order of path. */
export function readOwnModules(): ReadonlyMap<string, Uint8Array> {
  return new Map([...installedFolder("python/modules")].filter(([name]) => name.endsWith(".py")));
}
