/** A checkout never serves a page that is older than its sources. */
import assert from "node:assert/strict";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { cachedBuild } from "../../../../system/files/build-cache/index.ts";
import { Client } from "../../../../src/servers/page/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { eventually } from "../../../support/eventually.ts";
import { writeTree } from "../../../support/trees.ts";

const ENTRY = 'import "../src/guest-client/outbox.ts"; import "./page.css"; import("../sessions/lazy.ts");';

async function checkout(t, kind) {
  const root = await temporaryDirectory(t);
  await writeTree(root, {
    "node_modules/pdfjs-dist/package.json": '{"version":"1"}',
    "web/main.tsx": ENTRY,
    "web/page.css": "a { color: red }",
    "web/site/main.ts": 'import "../main.tsx";',
    "web/site/service-worker.ts": 'import "../../src/offline.ts";',
    "src/offline.ts": "",
    "src/guest-client/outbox.ts": "alert(1)",
    "sessions/lazy.ts": "alert(2)",
  });
  const client = new Client(root, kind);
  const built = async () => (await client.files()).directory;
  await eventually("the build is kept", async () => (await built()) === (await built()));
  return { root, built };
}

async function textIn(directory) {
  return (await Promise.all((await readdir(directory)).map((file) => readFile(path.join(directory, file))))).join();
}

for (const [kind, file, text] of [
  ["node", "src/guest-client/outbox.ts", 'alert("edited")'],
  ["node", "sessions/lazy.ts", 'alert("edited")'],
  ["node", "web/page.css", ".edited { color: red }"],
  ["site", "src/offline.ts", 'alert("edited")'],
])
  test(`build cache: ${file} is edited: the ${kind}'s page has the change`, async (t) => {
    const { root, built } = await checkout(t, kind);
    await writeFile(path.join(root, file), text);
    assert.match(await textIn(await built()), /edited/);
  });

test("build cache: an unused file changes: the build is kept, until it is deleted", async (t) => {
  const { root, built } = await checkout(t, "node");
  const first = await built();
  await writeTree(root, { "web/unused.ts": "alert(3)" });
  assert.equal(await built(), first);
  await rm(first, { recursive: true });
  const others = await Promise.all([1, 2, 3].map(() => new Client(root).files()));
  for (const { directory } of others) assert.match(await textIn(directory), /alert\(1\)/);
});

test("build cache: a source with a mistake: it is reported, and the corrected one is built", async (t) => {
  const { root, built } = await checkout(t, "node");
  await writeTree(root, { "sessions/lazy.ts": "const = 1" });
  await assert.rejects(built(), /lazy\.ts:1/);
  await writeTree(root, { "sessions/lazy.ts": 'alert("corrected")' });
  assert.match(await textIn(await built()), /corrected/);
});

test("build cache: a file is saved during every build: none is used twice, and old ones are removed", async (t) => {
  const root = await temporaryDirectory(t);
  let builds = 0;
  for (let round = 0; round < 6; round += 1)
    await cachedBuild(root, "page", () => writeFile(path.join(root, "a.ts"), `${builds++}`).then(() => ["a.ts"]));
  assert.equal(builds, 6);
  assert.equal((await readdir(path.join(root, ".tools/page"))).filter((name) => name !== "current.json").length, 4);
});
