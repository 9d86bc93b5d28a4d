import { readFile } from "node:fs/promises";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { cachedBuild } from "../../src/files/build-cache/index.ts";

/** Native, WebAssembly, or CommonJS that looks for files beside itself. */
const EXTERNAL = [
  "@swc/wasm-typescript",
  "@yowasp/clang",
  "classic-level",
  "dockerode",
  "level",
  "node-datachannel",
  "pino",
  "pyodide",
  "saxes",
  "secp256k1",
  "ws",
  "yauzl",
  "yazl",
  "esbuild",
];
/** Split up, because this file is bundled too. */
const META = ["import", "meta"].join(".");
const REQUIRE = `import { createRequire as dikastRequire } from "node:module"; const require = dikastRequire(${META}.url);`;

/**
 * Returns a bundle for each of `sources`, in order. Outside a checkout, or if bundling fails, returns `sources`
 * unchanged.
 */
export async function bundled(
  root: string,
  sources: readonly string[],
  onFailure: (error: unknown) => void,
): Promise<readonly string[]> {
  if (!sources.every((source) => source.endsWith(".ts"))) return sources;
  const names = sources.map((source) => path.basename(source, ".ts"));
  try {
    const directory = await cachedBuild(root, `bundle/${names.join("+")}`, (outdir) => make(root, sources, outdir));
    return names.map((name) => path.join(directory, `${name}.mjs`));
  } catch (error) {
    // The disk is full, or the bundler does not run here. The sources are slower, but behave the same.
    onFailure(error);
    return sources;
  }
}

async function make(root: string, sources: readonly string[], outdir: string): Promise<readonly string[]> {
  const esbuild = await import("esbuild");
  const { metafile } = await esbuild.build({
    absWorkingDir: root,
    metafile: true,
    entryPoints: [...sources],
    entryNames: "[name]",
    outdir,
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    target: "node24",
    outExtension: { ".js": ".mjs" },
    external: EXTERNAL,
    banner: { js: REQUIRE },
    logLevel: "silent",
    plugins: [
      {
        name: "paths-of-sources",
        setup(build): void {
          build.onLoad({ filter: /\.ts$/ }, async ({ path: file }) => ({
            contents: withItsPath(await readFile(file, "utf8"), file),
            loader: "ts",
          }));
        },
      },
    ],
  });
  return [...Object.keys(metafile.inputs), "bin/demo/bundle.ts"];
}

/** Keeps a source's own path, so that the bundle finds the files and threads next to it. */
function withItsPath(text: string, file: string): string {
  return text
    .replaceAll(`${META}.url`, JSON.stringify(pathToFileURL(file).href))
    .replaceAll(`${META}.dirname`, JSON.stringify(path.dirname(file)));
}
