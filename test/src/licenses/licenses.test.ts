import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { encodePack } from "../../../sandbox/packs/index.ts";
import { dependencyFolders, readLock, writeLicenses } from "../../../src/licenses/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { writeTree } from "../../support/trees.ts";

const ROOT = path.join(import.meta.dirname, "..", "..", "..");
const README = readFileSync(path.join(ROOT, "licenses", "README.txt"), "utf8");

test("licences: of a checkout: they cover the browser's libraries and the code inside binaries", async (t) => {
  const built = await temporaryDirectory(t);
  const names = writeLicenses(path.join(built, "licenses"), []).toSorted();
  assert.deepEqual(new Set(names), new Set(["README.txt", ...README.match(/(?<=^ {2})\S+\.txt/gm)]));
  const text = names.map((name) => readFileSync(path.join(built, "licenses", name), "utf8")).join("\n");
  for (const part of [
    "preact",
    "@codemirror/view",
    "buffer",
    "ieee754",
    "node-addon-api",
    "usrsctp",
    "OpenSSL",
    "musl",
  ])
    assert.ok(new RegExp(`^==== ${part}\\s`, "m").test(text), part);
  for (const author of ["The LevelDB Authors", "Pieter Wuille", "Fabrice Bellard"])
    assert.ok(text.includes(author), author);
  // A built package passes them on to a website, although it has no lock file.
  assert.deepEqual(writeLicenses(path.join(built, "site"), [], built).toSorted(), names);
});

test("licences: a dependency with a binary: licenses/README.txt accounts for it", () => {
  const withBinaries = dependencyFolders(ROOT, Object.keys(readLock(ROOT)[""].dependencies))
    .filter((key) => existsSync(path.join(ROOT, key)))
    .filter((key) => readdirSync(path.join(ROOT, key), { recursive: true }).some((file) => /\.(wasm|node)$/.test(file)))
    .map((key) => key.split("node_modules/").at(-1))
    // npm may compile its optional add-on, from the package's own source.
    .filter((name) => name !== "ssh2");
  assert.ok(withBinaries.includes("pyodide"));
  assert.deepEqual(
    withBinaries.filter((name) => !README.includes(name)),
    [],
  );
});

test("licences: of a pack: its sources are named, and its files can only be served as text", async (t) => {
  const root = await temporaryDirectory(t);
  await writeTree(root, { "licenses/npm-packages.txt": "" });
  const names = [
    "compiler",
    "licenses/.htaccess",
    "licenses/a.php.txt",
    "licenses/index.html",
    "licenses/java.base/A.java",
  ];
  const description = { language: "java", version: "OpenJDK 21", sources: ["https://example.org/jdk"] };
  writeFileSync(
    path.join(root, "pack"),
    encodePack(description, new Map(names.map((name) => [name, Buffer.from(name)]))),
  );
  assert.deepEqual(
    writeLicenses(path.join(root, "out"), [path.join(root, "pack")], root).slice(1),
    ["SOURCES.txt", "-htaccess.txt", "a-php.txt", "index-html.txt", "java.base/A.java"].map((name) => `java/${name}`),
  );
  assert.match(
    readFileSync(path.join(root, "out/java/SOURCES.txt"), "utf8"),
    /example\.org\/jdk\n\nThe changes are in/,
  );
});
