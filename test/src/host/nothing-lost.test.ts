/** Deletions touch only what they own, and what is called saved is on the drive. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { mkdir, open, readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { removeDownloads } from "../../../src/api/handlers/downloads.ts";
import { keepDueDate, takeMoveToDueDate } from "../../../src/node/organizer/due-date.ts";
import { DamageReport, FINDINGS_FILE } from "../../../src/node/runtime/damage.ts";
import { openStore, PROGRESS_FILE } from "../../../src/node/store/index.ts";
import { removeDraftRoster } from "../../../src/setup/roster.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("erasing: a contest's exports go, and installers and backups stay", async (t) => {
  const root = await temporaryDirectory(t);
  const kept = ["dikast-0.5.0-linux-x64.deb", "dikast.dikast-backup"];
  await mkdir(path.join(root, "downloads"));
  for (const name of [...kept, "quiz-submissions.zip", "quiz-unfrozen-standings.csv", "quiz-website.zip"])
    await writeFile(path.join(root, "downloads", name), "");
  await removeDownloads(root, "quiz");
  assert.deepEqual((await readdir(path.join(root, "downloads"))).sort(), kept);
});

test("a draft's list is removed: a copy stays", async (t) => {
  const cwd = await temporaryDirectory(t);
  await writeFile(path.join(cwd, "roster.csv"), "Name\nAl Lee");
  await removeDraftRoster(cwd);
  assert.equal(await readFile(path.join(cwd, globSync(".replaced/*/roster.csv", { cwd })[0]), "utf8"), "Name\nAl Lee");
});

test("a due date is remembered until the log has moved the end", async (t) => {
  const root = await temporaryDirectory(t);
  const timeline = { startsAt: Date.now(), durationMs: 60_000 };
  await keepDueDate(timeline.startsAt + 3_660_000, { type: "manual" }, root);
  const moves = [[], [], [{ action: { type: "extend" } }], []].map((orders) =>
    takeMoveToDueDate({ administration: { timeline, orders } }, root),
  );
  assert.deepEqual(moves, [3_600_000, 3_600_000, 0, 0]);
});

test("store on macOS: a write counts only once the drive's cache is flushed", async (t) => {
  const folder = await temporaryDirectory(t);
  const store = await openStore(folder, "darwin");
  await store.write([{ key: "a", value: new Uint8Array(1) }]);
  await using handle = await open(import.meta.filename);
  const failing = t.mock.method(Object.getPrototypeOf(handle), "sync", () =>
    Promise.reject(new Error("the drive failed")),
  );
  await assert.rejects(store.write([{ key: "b", value: new Uint8Array(1) }]), { code: "DIKAST_STORE_WRITE" });
  failing.mock.restore();
  await store.close();
  assert.equal(PROGRESS_FILE.read(folder).sequence, 1);
});

test("a store that lost records: missing sources are reported until they are collected again", async (t) => {
  const folder = await temporaryDirectory(t);
  await FINDINGS_FILE.write(folder, [{ file: "store", problem: "has lost its end", outcome: "records-lost" }]);
  const uncollected = new Map(["a", "b"].map((id) => [id, 0]));
  const report = new DamageReport(folder, { status: () => ({}), participant: { live: { uncollected } } }, () => {});
  assert.match(report.view().findings.join(), /the source code of 2 submissions is missing/);
  uncollected.clear();
  assert.doesNotMatch(report.view().findings.join(), /source code/);
});
