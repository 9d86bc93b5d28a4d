import assert from "node:assert/strict";
import { readFileSync, statSync, utimesSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { replaceClock } from "../../../system/clock/index.ts";
import { KnownHashes } from "../../../system/files/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { rewriteUnnoticed } from "../../support/trees.ts";

const DAY_MS = 24 * 3_600_000;

/** A file's content stands for its hash. Each `start` is a new process, so long after the file's last change. */
async function fileIn(t) {
  const directory = await temporaryDirectory(t);
  const [file, cache] = [path.join(directory, "1.in"), path.join(directory, "cache", "known.json")];
  writeFileSync(file, "old");
  utimesSync(file, 1_000, 1_000);
  const start = async (afterMs = 1_000) => {
    const restore = replaceClock({ currentTime: () => Math.floor(statSync(file).ctimeMs) + afterMs });
    const known = new KnownHashes(cache);
    let how = "known";
    const hash = await known.of(file, async () => {
      how = "read";
      return readFileSync(file, "utf8");
    });
    known.save();
    restore();
    return `${how} ${hash}`;
  };
  return { file, cache, start };
}

test("known hashes: an edit keeps a file's size, inode and modification time: it is read again, once", async (t) => {
  const { file, start } = await fileIn(t);
  assert.deepEqual([await start(), await start()], ["read old", "known old"]);
  rewriteUnnoticed(file, "new");
  assert.deepEqual([await start(), await start()], ["read new", "known new"]);
});

test("known hashes: a file was read in the tick of its last change, or a week ago: it is read again", async (t) => {
  const { start } = await fileIn(t);
  assert.deepEqual([await start(5), await start()], ["read old", "read old"]);
  assert.deepEqual([await start(6 * DAY_MS), await start(8 * DAY_MS)], ["known old", "read old"]);
});

test("known hashes: their own file is damaged: nothing is known", async (t) => {
  const { cache, start } = await fileIn(t);
  await start();
  for (const damage of [(text) => text.replace("old", "odd"), (text) => text.slice(0, -9)]) {
    writeFileSync(cache, damage(readFileSync(cache, "utf8")));
    assert.equal(await start(), "read old");
  }
});
