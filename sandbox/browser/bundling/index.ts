/** Bundles the sandbox for browsers with esbuild. Only a checkout does that; the published package has the result. */
import { readFileSync } from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import { NativeCodeError } from "../../../system/platform/index.ts";

const SANDBOX = path.join(import.meta.dirname, "..", "..");

/** @throws NativeCodeError */
export async function loadBundler(): Promise<typeof import("esbuild")> {
  try {
    const esbuild = await import("esbuild");
    // The first call starts its native program.
    await esbuild.transform("");
    return esbuild;
  } catch (error) {
    throw new NativeCodeError("esbuild, which builds the page in a clone,", error);
  }
}

/** The modules that differ between the two hosts. */
const REPLACEMENTS: ReadonlyMap<string, string> = new Map(
  [
    ["wasm/host/index.ts", "browser/host.ts"],
    ["wasm/runner/peer.ts", "browser/worker/peer.ts"],
  ].map(([from = "", to = ""]) => [path.join(SANDBOX, from), path.join(SANDBOX, to)]),
);

/** Gives the sandbox's modules the browser's host and a `Buffer`. It leaves all other code as it is. */
export function browserHost(): Plugin {
  const isInSandbox = (file: string): boolean => file.startsWith(SANDBOX + path.sep);
  const buffer = path.join(SANDBOX, "browser", "buffer.ts");
  return {
    name: "browser-host",
    setup(bundler): void {
      bundler.onResolve({ filter: /^\.|^node:/ }, ({ path: wanted, importer, resolveDir }) => {
        // An index may export what only Node uses. `buildWorker` checks that none of it remains.
        if (wanted.startsWith("node:"))
          return isInSandbox(importer) ? { path: wanted, external: true, sideEffects: false } : undefined;
        const file = path.resolve(resolveDir, wanted);
        if (!isInSandbox(file)) return undefined;
        return { path: REPLACEMENTS.get(file) ?? file, sideEffects: file.endsWith(`${path.sep}main.ts`) };
      });
      bundler.onResolve({ filter: /^dikast:buffer$/ }, () => ({ path: buffer, sideEffects: false }));
      bundler.onLoad({ filter: /\.ts$/ }, ({ path: file }) =>
        isInSandbox(file) && file !== buffer
          ? { contents: `import { Buffer } from "dikast:buffer"; ${readFileSync(file, "utf8")}`, loader: "ts" }
          : undefined,
      );
    },
  };
}
