/** What the shipped QuickJS module is built from. */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { sha256OfParts } from "../../sandbox/wasm/sha256.ts";

/** From Debian's source package `quickjs-ng`. */
export const SOURCE = {
  name: "quickjs-ng_0.18.0.orig.tar.gz",
  sha256: "6e6f84e3ead8592e1694a67a0993c809204889e67d1ed59a0beda2591f7f6c9b",
} as const;

export const FLAGS = `--target=wasm32-wasip1 -O2 -DNDEBUG -D_GNU_SOURCE -funsigned-char -fwrapv -fno-strict-aliasing
  -ffp-contract=off -mno-reference-types -mexec-model=reactor -nodefaultlibs --no-wasm-opt
  -Wl,--export=__stack_pointer,--strip-all,--compress-relocations`.split(/\s+/);

export const PREBUILT = path.join(import.meta.dirname, "../../sandbox/wasm/javascript/prebuilt");

/** The hash of this folder. It is stored beside the module, so that a test notices a change that was not built. */
export function recipeHash(): string {
  const names = readdirSync(import.meta.dirname).filter((name) => /\.(?:c|h|ts)$/.test(name));
  return sha256OfParts(...names.sort().map((name) => readFileSync(path.join(import.meta.dirname, name))));
}
