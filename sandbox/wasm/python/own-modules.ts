/** The modules in `modules/`, which join the standard library: equivalents of packages that solutions import. */
import { installedFolder } from "../host/index.ts";

/** Only the build with the compiler has these. Any change to the others would change the costs in older contests. */
const NEWER = "compiling/";

/** Sources by their path in the library. A newer module replaces an older one of its name. */
export function readOwnModules(hasNewer = false): ReadonlyMap<string, Uint8Array> {
  const all = [...installedFolder("python/modules")].filter(([name]) => name.endsWith(".py"));
  const newer = all.filter(([name]) => hasNewer && name.startsWith(NEWER));
  return new Map([
    ...all.filter(([name]) => !name.startsWith(NEWER)),
    ...newer.map(([name, bytes]) => [name.slice(NEWER.length), bytes] as const),
  ]);
}
