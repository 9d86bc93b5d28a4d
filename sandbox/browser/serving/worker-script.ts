/** The script of a browser's workers. */
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { installedFile } from "../../wasm/host/index.ts";
import { EMBEDDED, GLUE_FILE } from "../../wasm/javascript/type-stripper.ts";
import { browserHost, loadBundler } from "../bundling/index.ts";

/** Where the published package has it, below its root. */
export const WORKER_SCRIPT = path.join("sandbox", "browser", "worker.bundle.js");
const ROOT = path.join(import.meta.dirname, "..", "..", "..");

export async function workerScript(): Promise<Uint8Array> {
  const built = path.join(ROOT, WORKER_SCRIPT);
  return existsSync(built) ? readFileSync(built) : await buildWorker();
}

/** @throws if the worker would need one of Node's modules. */
async function buildWorker(): Promise<Uint8Array> {
  // The published package does not have esbuild, and never gets here.
  const { build } = await loadBundler();
  // A worker may not evaluate text, so the type stripper's glue becomes a function.
  const glue = installedFile(GLUE_FILE).toString().replace(EMBEDDED, "undefined");
  const contents = `import { surroundings } from "./host.ts"; import "./worker/main.ts";
    surroundings.scripts.set(${JSON.stringify(GLUE_FILE)}, ({ module, require, WebAssembly }) => {\n${glue}\n});`;
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: path.join(ROOT, "sandbox", "browser") },
    absWorkingDir: ROOT,
    bundle: true,
    write: false,
    metafile: true,
    minify: true,
    format: "iife",
    platform: "browser",
    target: "es2022",
    banner: { js: '"use strict";' },
    plugins: [browserHost()],
    logLevel: "silent",
  });
  const needed = Object.values(metafile.outputs).flatMap(({ imports }) => imports.map((each) => each.path));
  if (needed.length > 0) throw new Error(`the browser's worker cannot import ${needed.join(", ")}`);
  return outputFiles[0]!.contents;
}
