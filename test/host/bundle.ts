/**
 * The `dikast` command as one file. For a test that starts many processes, loading their modules one by one would
 * take most of the time.
 */
import { readFileSync } from "node:fs";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";

const ROOT = path.resolve(import.meta.dirname, "../..");
/** These load binaries from their own folders, or are large and not used. */
const EXTERNAL = [
  "@swc/*",
  "@yowasp/*",
  "classic-level",
  "dockerode",
  "esbuild",
  "node-datachannel",
  "pyodide",
  "secp256k1",
];
const REQUIRE =
  'import { createRequire as requireFrom } from "node:module"; const require = requireFrom(import.meta.url);';

/** Each module still finds the files beside its source. */
const ownPlaces = {
  name: "own-places",
  setup(bundler) {
    bundler.onLoad({ filter: /\.(?:ts|cjs)$/ }, ({ path: file }) => ({
      contents: readFileSync(file, "utf8")
        .replaceAll("import.meta.url", JSON.stringify(pathToFileURL(file).href))
        .replaceAll(/import\.meta\.dirname|__dirname/g, JSON.stringify(path.dirname(file)))
        .replaceAll("import.meta.filename", JSON.stringify(file))
        .replaceAll("import.meta.main", "false"),
      loader: file.endsWith(".ts") ? "ts" : "js",
    }));
  },
};

/** Returns the file, which is removed after the test. */
export async function bundledCommand(t) {
  // It has to be below the checkout to find the external packages.
  await mkdir(path.join(ROOT, ".tools"), { recursive: true });
  const directory = await mkdtemp(path.join(ROOT, ".tools", "bundle-"));
  t.after(async () => await rm(directory, { recursive: true, force: true }));
  await build({
    entryPoints: [path.join(ROOT, "bin/main.ts")],
    outdir: directory,
    outExtension: { ".js": ".mjs" },
    bundle: true,
    minifyWhitespace: true,
    legalComments: "none",
    format: "esm",
    platform: "node",
    target: "node24",
    external: EXTERNAL,
    banner: { js: REQUIRE },
    plugins: [ownPlaces],
    logLevel: "error",
  });
  return path.join(directory, "main.mjs");
}
