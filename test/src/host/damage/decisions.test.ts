/** The decisions of a checkup that depend on a file's name or on a record, each on a folder of a few files. */
import assert from "node:assert/strict";
import { linkSync, readdirSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { Checkup } from "../../../../src/host/damage/checkup.ts";
import { markIfCopied } from "../../../../src/host/damage/origin.ts";
import { checkStateFiles } from "../../../../src/host/damage/state-files.ts";
import { forgottenIn, ORIGIN_KEY, valueOf } from "../../../../src/host/damage/store.ts";
import { FINDINGS_FILE } from "../../../../src/node/runtime/damage.ts";
import { encodeState } from "../../../../system/files/index.ts";
import { copiesKeepBirthTime } from "../../../../system/platform/index.ts";
import { writeFolder } from "../../../support/folders.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

const INTACT = encodeState({});
const alike = (names, text) => Object.fromEntries(names.map((name) => [name, text]));

/** Returns the outcome for each file that is reported. A contest in the folder `sub` shares the root with others. */
async function outcomesIn(files, sub = "") {
  await using folder = await writeFolder(files);
  const outcomes = {};
  const report = ({ file, outcome }) => (outcomes[path.basename(file)] = outcome);
  await checkStateFiles({
    root: folder.directory,
    directory: path.join(folder.directory, sub),
    report,
    keep() {},
    inBackup() {},
  });
  return outcomes;
}

const jsonOf = (names) => names.split(" ").map((name) => `${name}.json`);

test("damage: the files of earlier releases are checked without a spare, but only beside a store", async () => {
  const released = jsonOf("membership resume guests helpers login classroom appearance initial-roster");
  const files = alike([...released, "notes.json", "my-login.json", "login.json.txt"], "junk");
  assert.deepEqual(await outcomesIn({ ...files, "store/LOG": "" }), alike(released, "lost"));
  assert.deepEqual(await outcomesIn(files), {});
});

test("damage: a further contest checks only those files of the root that belong to the whole data directory", async () => {
  const shared = jsonOf("tokens preferences made sage-card deleted classes backup-folder");
  const spares = [...shared, "resume.json", "homemade.json", "made.json.json"].map((name) => `${name}.spare`);
  assert.deepEqual(await outcomesIn(alike(spares, "junk"), "sub"), alike(shared, "lost"));
});

test("damage: a deleted file comes back from its spare, unless it grants access", async () => {
  const [granting, others] = [jsonOf("tokens helpers login"), jsonOf("no-login login.json")];
  const spares = [...granting, ...others].map((name) => `${name}.spare`);
  assert.deepEqual(await outcomesIn(alike(spares, INTACT)), {
    ...alike(granting, "lost"),
    ...alike(others, "repaired"),
  });
});

test("damage: only the latest 100 findings are kept, and a checkup that needs no backup leaves nothing behind", async () => {
  await using folder = await writeFolder({});
  const { directory } = folder;
  FINDINGS_FILE.writeSync(
    directory,
    Array.from({ length: 100 }, (_, number) => ({ file: `${number}`, problem: "", outcome: "lost" })),
  );
  const checkup = new Checkup(directory, directory);
  await checkup.report({ file: path.join(directory, "a", "b"), problem: "", outcome: "lost" });
  assert.deepEqual(
    [checkup.findings.length, checkup.findings[0].file, checkup.findings.at(-1).file],
    [100, "1", "a/b"],
  );
  assert.deepEqual([await checkup.keep(path.join(directory, "none")), checkup.hasConsultedBackup], [undefined, false]);
  await checkup[Symbol.asyncDispose]();
  assert.deepEqual(readdirSync(directory).sort(), ["damage.json", "damage.json.spare"]);
});

const identityOf = ({ ino, birthtimeNs, mtimeNs }) => `${ino}/${birthtimeNs}/${mtimeNs}`;
const hasBirthTime = ({ birthtimeNs }) => birthtimeNs > 0n && !copiesKeepBirthTime();

/** The store's record of its empty file, and whether that makes the store a copy. */
for (const [what, recordOf, isCopy] of [
  ["the file's change time, and another identity", (file) => `${file.ctimeNs} 1/2/3`, () => false],
  ["another change time, and the file's identity", (file) => `1 ${identityOf(file)}`, () => false],
  ["neither its change time nor its identity", () => "1 1/2/3", () => true],
  ["only a change time from before the file was made", () => "1", () => true],
  ["only a change time from after the file was made", (file) => `${file.ctimeNs * 2n}`, (file) => !hasBirthTime(file)],
] as const) {
  test(`damage: origin: the record has ${what}`, async () => {
    await using folder = await writeFolder({ "store/ORIGIN": "" });
    const [file, store] = [path.join(folder.directory, "store", "ORIGIN"), new MemoryStore()];
    const before = statSync(file, { bigint: true });
    await store.write([{ key: ORIGIN_KEY, value: Buffer.from(recordOf(before)) }]);
    await markIfCopied(folder.directory, store);
    const after = statSync(file, { bigint: true });
    assert.equal((await forgottenIn(store))?.isCopy ?? false, isCopy(before));
    assert.deepEqual(
      [Buffer.from(await valueOf(store, ORIGIN_KEY)).toString(), after.size],
      [`${after.ctimeNs} ${identityOf(after)}`, 0n],
    );
  });
}

test("damage: origin: a start marks the old file if a copy made of hard links still has it", async () => {
  await using folder = await writeFolder({ "store/LOG": "" });
  const [file, linked] = ["store/ORIGIN", "linked"].map((name) => path.join(folder.directory, name));
  writeFileSync(file, "");
  linkSync(file, linked);
  await markIfCopied(folder.directory, new MemoryStore());
  assert.deepEqual([statSync(linked).mtimeMs, statSync(linked).nlink], [0, 1]);
});
