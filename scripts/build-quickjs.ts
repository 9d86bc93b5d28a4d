/**
 * Builds `sandbox/wasm/javascript/prebuilt` from QuickJS-NG's source and the changes in `quickjs/`. It needs Debian's
 * `clang-22` and `lld-22`. A different module changes the judge profile of JavaScript and TypeScript.
 *
 * `node scripts/build-quickjs.ts SOURCE_ARCHIVE`
 */
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { brotliCompressSync } from "node:zlib";
import { sha256 } from "../sandbox/wasm/sha256.ts";
import { applyPatch, PATCHES } from "./quickjs/patches.ts";
import { FLAGS, PREBUILT, recipeHash, SOURCE } from "./quickjs/recipe.ts";

const ADDITIONS = path.join(import.meta.dirname, "quickjs");
/** The C library is the one that submissions use. */
const SYSROOT = path.join(import.meta.dirname, "../node_modules/@yowasp/clang/gen/llvm-resources.tar");
const LIBRARIES = ["-lc", "lib/wasm32-unknown-wasip1/libclang_rt.builtins.a"];

const [archive] = process.argv.slice(2);
if (archive === undefined || sha256(readFileSync(archive)) !== SOURCE.sha256) {
  console.error(`Pass the path of ${SOURCE.name}, whose SHA-256 is ${SOURCE.sha256}.`);
  process.exit(2);
}

const work = mkdtempSync(path.join(tmpdir(), "dikast-quickjs-"));
const run = (command: string, ...args: string[]): unknown =>
  execFileSync(command, args, { cwd: work, stdio: "inherit" });
try {
  run("tar", "xf", path.resolve(archive), "--strip-components=1");
  run("tar", "xf", SYSROOT);
  for (const [name, patches] of Object.entries(PATCHES)) {
    const file = path.join(work, name);
    writeFileSync(file, patches.reduce(applyPatch, readFileSync(file, "utf8")));
  }
  const sources = [path.join(ADDITIONS, "main.c"), "dtoa.c", "libregexp.c", "libunicode.c"];
  run("clang-22", ...FLAGS, "--sysroot=.", "-I.", `-I${ADDITIONS}`, ...sources, ...LIBRARIES, "-o", "quickjs.wasm");
  writeFileSync(path.join(PREBUILT, "quickjs.br"), brotliCompressSync(readFileSync(path.join(work, "quickjs.wasm"))));
  writeFileSync(path.join(PREBUILT, "recipe.sha256"), `${recipeHash()}\n`);
  copyFileSync(path.join(work, "LICENSE"), path.join(PREBUILT, "LICENSE-QuickJS.txt"));
} finally {
  rmSync(work, { recursive: true, force: true });
}
