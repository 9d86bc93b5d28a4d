/**
 * What the automatic backup writes in a term of 30 contests. The stores and bundles are real, but their contents are
 * random bytes: 40 MB of shared language packs, and for each contest 200 kB of tests and 200 submissions of 2 kB.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdir, mkdtemp, readdir, rm, stat, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { chooseBackupFolder, refreshBackup } from "../src/host/backup/folder.ts";
import { backupAt, generationsIn } from "../src/host/backup/read.ts";
import { keyOf } from "../src/host/key.ts";
import { type ContestId, hashOfText, STORED } from "../protocol/model/index.ts";
import { BundleFiles } from "../src/node/bundles/index.ts";
import { saveMembership } from "../src/node/config/index.ts";
import { LOG_KEYS, MACHINE, openStore } from "../src/node/store/index.ts";
import { median, round3 } from "./support/statistics.ts";

const CONTESTS = 30;
/** The submissions between two saves. */
const LESSON = [66, 66, 67, 1];
const DAY_MS = 86_400_000;

const work = await mkdtemp(path.join(tmpdir(), "dikast-backup-"));
const at = (...names: string[]): string => path.join(work, ...names);
const sizeIn = async (stick: string): Promise<number> => (await stat(await backupAt(at(stick)))).size;

async function addContest(name: string): Promise<string> {
  const directory = at("data", "contests", name);
  await new BundleFiles(path.join(directory, "bundles")).add(Readable.from([randomBytes(200_000)]));
  // The backup follows links, so these count as copies without taking 1.2 GB.
  for (const file of await readdir(at("packs")))
    await symlink(at("packs", file), path.join(directory, "bundles", file));
  await saveMembership(directory, {
    role: "sage",
    contest: hashOfText(name) as ContestId,
    sages: [],
    token: null,
    name,
  });
  return directory;
}

try {
  for (const name of ["data", "stick", "fresh"]) await mkdir(at(name));
  await keyOf(at("data"));
  await new BundleFiles(at("packs")).add(Readable.from([randomBytes(40_000_000)]));
  await chooseBackupFolder(at("data"), at("stick"), null);
  const singles: number[] = [];
  let nowMs = Date.now();
  for (let contest = 0; contest < CONTESTS; contest += 1) {
    const directory = await addContest(`lesson-${contest}`);
    const store = await openStore(path.join(directory, "store"));
    const running = { runs: [{ directory, store, end: () => {}, ended: Promise.resolve(), isEnding: false }] };
    let blocks = 0;
    for (const length of LESSON) {
      const keys = Array.from({ length }, () => [
        LOG_KEYS + String(blocks++).padStart(12, "0"),
        MACHINE + STORED.body + randomBytes(32).toString("hex"),
      ]);
      await store.write(keys.flat().map((key) => ({ key, value: randomBytes(1_000) })));
      const before = await sizeIn("stick");
      nowMs += 600_000;
      assert.equal(await refreshBackup(at("data"), running, { nowMs, verifies: false }), null);
      const after = await sizeIn("stick");
      // A file that has shrunk was rewritten.
      if (length === 1) singles.push(after > before ? after - before : after);
    }
    await store.close();
    await refreshBackup(at("data"), undefined, { nowMs, verifies: false });
    nowMs += 3.5 * DAY_MS;
  }
  const { generations } = await generationsIn(await backupAt(at("stick")), async () => "");
  await chooseBackupFolder(at("data"), at("fresh"), null);
  const fullBytes = await sizeIn("fresh");
  const submissionPercent = {
    median: round3((100 * median(singles)) / fullBytes),
    max: round3((100 * Math.max(...singles)) / fullBytes),
  };
  const termRatio = round3((await sizeIn("stick")) / fullBytes);
  console.log(JSON.stringify({ fullBytes, submissionPercent, generations: generations.length, termRatio }));
} finally {
  await rm(work, { recursive: true, force: true });
}
