/**
 * `npm run build` writes the publishable package to `dist/`. Publish it with `npm publish dist`, or pack it with
 * `npm pack ./dist`. A checkout runs the sources directly, but Node refuses `.ts` files inside `node_modules`.
 *
 * The language packs go into `dist-packs/`, to be published beside the package and not in it.
 *
 * `--quick` builds no packs and compresses the compiler less, which saves minutes and makes the package a fifth larger.
 * `--no-packs` only skips the packs, and `--out FOLDER` writes the package to a new folder inside the checkout.
 */
import { execFileSync, spawnSync } from "node:child_process";
import {
  appendFileSync,
  chmodSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import { bundleDependencies } from "./bundle-dependencies.ts";
import { packCompiler } from "./pack-compiler.ts";
import { makeBundle } from "../bin/launch/checkout/make-bundle.ts";
import { BUNDLED } from "../bin/launch/bundles.cjs";
import { WORKER_SCRIPT, workerScript } from "../sandbox/browser/serving/worker-script.ts";
import { buildCommit } from "../src/host/version.ts";
import { writeLicenses } from "../src/licenses/index.ts";
import { COMMANDS_PAGE, missingCommands } from "../src/manual/index.ts";
import { Client } from "../src/servers/page/index.ts";
import { browserProblems } from "./browser-support.ts";
import { SHIPPED_FOLDERS } from "./sources.ts";

const ROOT = path.resolve(import.meta.dirname, "..");
const { values } = parseArgs({
  options: { quick: { type: "boolean" }, "no-packs": { type: "boolean" }, out: { type: "string" } },
});
const DIST = path.resolve(values.out ?? path.join(ROOT, "dist"));
const CHECKOUT_ONLY = path.join(ROOT, "bin", "launch", "checkout");

if (values.out === undefined) rmSync(DIST, { recursive: true, force: true });
else if (existsSync(DIST)) throw new Error(`${DIST} exists already`);
// TypeScript and esbuild are written in Go, and spend a third of their time collecting garbage with its default of 100.
process.env["GOGC"] ??= "400";
const compiler = path.join(ROOT, "node_modules", "typescript", "bin", "tsc");
// `npm run check` checks the types. Each further thread would work out the same ones again.
const compiling = [compiler, "-p", "tsconfig.build.json", "--noCheck", "--singleThreaded", "--outDir", DIST];
if (spawnSync(process.execPath, compiling, { cwd: ROOT, stdio: "inherit" }).status !== 0) process.exit(1);

// What the sources read at run time: headers and runtimes of the toolchains, scenarios, the demo contest.
const assets = globSync(`{${SHIPPED_FOLDERS.join(",")}}/**/*`, { cwd: ROOT, withFileTypes: true })
  .filter((entry) => entry.isFile() && !entry.name.endsWith(".ts") && !entry.name.startsWith("dikast"))
  .filter((entry) => entry.parentPath !== CHECKOUT_ONLY)
  .map((entry) => path.relative(ROOT, path.join(entry.parentPath, entry.name)));
for (const asset of assets) {
  mkdirSync(path.dirname(path.join(DIST, asset)), { recursive: true });
  cpSync(path.join(ROOT, asset), path.join(DIST, asset));
}
// `src/manual` reads the Markdown files from here.
for (const extra of ["README.md", "LICENSE", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", "docs", "examples"]) {
  if (existsSync(path.join(ROOT, extra))) cpSync(path.join(ROOT, extra), path.join(DIST, extra), { recursive: true });
}
appendFileSync(path.join(DIST, COMMANDS_PAGE), await missingCommands());
writeLicenses(path.join(DIST, "licenses"), []);

cpSync((await new Client(ROOT).files()).directory, path.join(DIST, "web"), { recursive: true });
cpSync((await new Client(ROOT, "site").files()).directory, path.join(DIST, "web", "static"), { recursive: true });
const unsupported = [path.join(DIST, "web"), path.join(DIST, "web", "static")].flatMap(browserProblems);
if (unsupported.length > 0) throw new Error(`the oldest supported browsers lack: ${unsupported.join("; ")}`);

writeFileSync(path.join(DIST, WORKER_SCRIPT), await workerScript());

// The import needs only a small part of pdfjs-dist, and not its native canvas.
const pdfWorker = path.join("problems", "packages", "import", "pdf", "worker");
await build({
  entryPoints: [path.join(ROOT, `${pdfWorker}.ts`)],
  outfile: path.join(DIST, `${pdfWorker}.js`),
  bundle: true,
  minify: true,
  format: "esm",
  platform: "node",
});

const prebuild = path.join(CHECKOUT_ONLY, "prebuild-compiler.ts");
const precompiled = spawnSync(process.execPath, [prebuild, DIST], { cwd: ROOT, stdio: "inherit" });
if (precompiled.status !== 0) process.exit(1);
await packCompiler(path.join(DIST, "sandbox", "wasm", "clang", "prebuilt"), values.quick === true ? 3 : 19);

const bundles = { root: DIST, extension: "js", directory: path.join(DIST, "bin", "bundles") } as const;
for (const name of Object.keys(BUNDLED)) await makeBundle(name, bundles);

// Git hooks and service files of earlier versions name this file.
const launcher = path.join(DIST, "bin", "dikast.js");
writeFileSync(launcher, '#!/usr/bin/env node\nimport "./launch/start.cjs";\n');
chmodSync(launcher, 0o755);
// Git for Windows would otherwise convert line ends in the branch `package`, which changes the judge profile.
writeFileSync(path.join(DIST, ".gitattributes"), "* -text\n");

const manifest = JSON.parse(readFileSync(path.join(ROOT, "package.json"), "utf8")) as Record<string, unknown>;
const published = Object.fromEntries(
  Object.entries(manifest).filter(([key]) => !["scripts", "devDependencies", "files"].includes(key)),
);
// The package carries its own, smaller copy of the compiler.
const { "@yowasp/clang": _clang, ...dependencies } = manifest["dependencies"] as Record<string, string>;
const packaging = {
  gitHead: buildCommit() ?? undefined,
  bin: { dikast: "bin/launch/start.cjs" },
  main: "src/library/index.js",
  types: "src/library/index.d.ts",
  dependencies,
  bundleDependencies: bundleDependencies(ROOT, DIST, Object.keys(dependencies)),
};
writeFileSync(path.join(DIST, "package.json"), `${JSON.stringify({ ...published, ...packaging }, null, 2)}\n`);

// Only the library has public types. The other declarations are a third of the files, and npm is slow with each.
const listing = [compiler, "--ignoreConfig", "--listFilesOnly", "--module", "nodenext", "--types", "node"];
const listed = execFileSync(process.execPath, [...listing, packaging.types], { cwd: DIST, encoding: "utf8" });
const publicTypes = new Set(
  listed
    .trim()
    .split(/\r?\n/)
    .map((file) => realpathSync(path.resolve(DIST, file))),
);
for (const file of globSync(`{${[...SHIPPED_FOLDERS, "node_modules"].join(",")}}/**/*.d.{ts,mts,cts}`, { cwd: DIST }))
  if (!file.includes("@types") && !publicTypes.has(realpathSync(path.join(DIST, file)))) rmSync(path.join(DIST, file));
console.log(`built ${path.relative(process.cwd(), DIST) || "dist"}`);

if (values.quick !== true && values["no-packs"] !== true) {
  const script = [path.join(ROOT, "scripts", "build-packs.ts"), "--out", path.join(ROOT, "dist-packs")];
  if (spawnSync(process.execPath, script, { stdio: "inherit" }).status !== 0) process.exit(1);
}
