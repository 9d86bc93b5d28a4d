/** Writes the folder `licenses` of the package, a download or a website. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { openPack } from "../../sandbox/packs/using/index.ts";
import { npmLicenses } from "./npm.ts";

type Entry = readonly [name: string, content: string | Uint8Array];

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const NPM_PACKAGES = "npm-packages.txt";
const BESIDE_THEIR_CODE = {
  "dikast.txt": "LICENSE",
  "llvm.txt": "sandbox/wasm/clang/prebuilt/LICENSE-LLVM.txt",
  "quickjs.txt": "sandbox/wasm/javascript/prebuilt/LICENSE-QuickJS.txt",
};

/**
 * Returns the names of the files, with forward slashes.
 * @param root a checkout or a built package. @throws SandboxError if a pack is damaged.
 */
export function writeLicenses(folder: string, packFiles: readonly string[], root: string = ROOT): string[] {
  const names: string[] = [];
  for (const entries of [ownLicenses(root), ...packFiles.map(packLicenses)])
    for (const [name, content] of entries) {
      mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
      writeFileSync(path.join(folder, name), content);
      names.push(name);
    }
  return names;
}

function* ownLicenses(root: string): Generator<Entry> {
  const folder = path.join(root, "licenses");
  for (const name of readdirSync(folder))
    if (name.endsWith(".txt")) yield [name, readFileSync(path.join(folder, name))];
  // A built package has the complete folder, but neither the lock file nor the page's libraries.
  if (existsSync(path.join(folder, NPM_PACKAGES))) return;
  for (const [name, file] of Object.entries(BESIDE_THEIR_CODE)) yield [name, readFileSync(path.join(root, file))];
  yield [NPM_PACKAGES, npmLicenses(root)];
}

function* packLicenses(file: string): Generator<Entry> {
  const pack = openPack(file);
  const changes = pack.has("licenses/PATCHES.txt")
    ? 'PATCHES.txt describes the changes, and the folder "patches" has their source code.'
    : "The changes are in sandbox/packs/recipes and sandbox/wasm of the release of dikast that built the pack.";
  const sources = `${pack.version} is built, with changes, from:\n\n${pack.sources.join("\n")}\n\n${changes}\n`;
  yield [`${pack.language}/SOURCES.txt`, sources];
  for (const name of pack.names)
    if (name.startsWith("licenses/")) yield [textName(name.replace("licenses", pack.language)), pack.read(name)];
}

/** A pack may come from a stranger's archive, and a web server must not take its files for pages or scripts. */
function textName(file: string): string {
  const { dir, base, name, ext } = path.posix.parse(file);
  const [stem, extension] = ext === ".txt" || ext === ".java" ? [name, ext] : [base, ".txt"];
  return `${dir}/${stem.replaceAll(".", "-")}${extension}`;
}
