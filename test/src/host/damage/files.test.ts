/** The key, the state files and the bundles: what repairs each, and what must never come back. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { replaceClock } from "../../../../system/clock/index.ts";
import { encodeState } from "../../../../system/files/index.ts";
import { chooseBackupFolder } from "../../../../src/host/backup/folder.ts";
import { backupAt } from "../../../../src/host/backup/read.ts";
import { Checkup } from "../../../../src/host/damage/checkup.ts";
import { BundleFiles } from "../../../../src/node/bundles/index.ts";
import { saveMembership } from "../../../../src/node/config/index.ts";
import { keepSpareKey } from "../../../../src/node/identity/key-file.ts";
import { rewriteUnnoticed } from "../../../support/trees.ts";
import { addContest } from "../backup/laptop.ts";
import { contestFolder } from "./folder.ts";

const OLD = encodeState({ age: "old" });
const NEW = encodeState({ age: "new" });
const read = (file) => (existsSync(file) ? readFileSync(file, "utf8") : null);
const copiesOf = (file) => [read(file), read(`${file}.spare`)];

function setCopies(file, main, spare) {
  mkdirSync(path.dirname(file), { recursive: true });
  if (main === null) rmSync(file, { force: true });
  else writeFileSync(file, main);
  writeFileSync(`${file}.spare`, spare);
}

test("damage: a state file comes from its spare or the backup, unless that could give access back", async (t) => {
  const { file, start, backUp, findings, kept } = await contestFolder(t);
  // The name, both copies before the start, both copies afterwards, and the finding.
  const cases = [
    ["resume.json", NEW, "junk", NEW],
    ["editor/a.json", "junk", NEW, NEW, "is damaged: repaired"],
    ["guest-drafts/login.json.json", null, NEW, NEW, "is missing: repaired"],
    ["upsolving/no-tokens.json", "junk", "spare junk", OLD, "is damaged: from-backup"],
    ["guests.json", null, "junk", OLD, "is missing: from-backup"],
    ["contest.json", "junk", "junk", OLD, "is damaged: from-backup"],
    ["helpers.json", "junk", NEW, NEW, "is damaged: repaired"],
    ["tokens.json", null, NEW, null, "is missing: lost"],
    ["login.json", "junk", "junk", null, "is damaged: lost"],
  ];
  for (const [name] of cases) setCopies(file(name), OLD, OLD);
  setCopies(file("guests.json"), "only the backup's spare is intact", OLD);
  const backup = await backUp();
  for (const [name, main, spare] of cases) setCopies(file(name), main, spare);
  await start({ backup });
  for (const [name, , , after] of cases) assert.deepEqual(copiesOf(file(name)), [after, after], name);
  assert.deepEqual(findings().sort(), cases.flatMap(([name, , , , found]) => (found ? `${name} ${found}` : [])).sort());
  assert.deepEqual([kept("a.json*"), kept("no-tokens.json*").sort()], [["junk"], ["junk", "spare junk"]]);
  assert.equal(readdirSync(file("damaged")).length, 1, "the unpacked backup is gone");
  assert.match(readdirSync(file("damaged"))[0], /^[\d-]+T\d\d-\d\d-[\d.]+Z$/);
  if (process.platform !== "win32") assert.equal(statSync(file("helpers.json")).mode & 0o777, 0o600);
});

test("damage: without a backup, the problems' damaged keys stay where they stop the start", async (t) => {
  const { file, start, findings } = await contestFolder(t);
  for (const name of ["contest.json", "guests.json"]) setCopies(file(name), "junk", "junk");
  await start();
  assert.deepEqual([copiesOf(file("contest.json")), findings()], [["junk", "junk"], ["guests.json is damaged: lost"]]);
  rmSync(file("contest.json"));
  await start();
  assert.equal(findings()[1], "contest.json is missing: lost");
});

test("damage: an earlier release's files get a spare, and other files are left alone", async (t) => {
  const { root, file, start } = await contestFolder(t);
  const others = ["my-guests.json", "guests.json.txt", "editor/guests.json"];
  mkdirSync(file("editor"));
  for (const name of ["guests.json", ...others]) writeFileSync(file(name), '{"age":"old"}');
  const { ino } = statSync(file("membership.json"));
  await start();
  assert.deepEqual([copiesOf(file("guests.json")), statSync(file("membership.json")).ino], [[OLD, OLD], ino]);
  for (const name of others) assert.deepEqual(copiesOf(file(name)), ['{"age":"old"}', null]);

  const { directory } = await addContest(root, "two");
  const files = [
    ...["guests.json", "homemade.json", "made.json.json", "preferences.json"].map((name) => file(name)),
    `${directory}/guests.json`,
  ];
  for (const each of files) setCopies(each, "junk", NEW);
  await start({}, directory);
  assert.deepEqual(files.map(read), ["junk", "junk", "junk", NEW, NEW], "a second contest repairs only what it shares");
});

test("damage: the key comes back from its spare", async (t) => {
  const { root, file, start, findings, kept } = await contestFolder(t);
  await keepSpareKey(root);
  const key = read(file("key"));
  writeFileSync(file("key"), "junk");
  await start();
  assert.deepEqual([read(file("key")), kept("key"), findings()], [key, ["junk"], ["key is damaged: repaired"]]);
  rmSync(file("key"));
  await start();
  assert.deepEqual([read(file("key")), findings()], [key, ["key is missing: repaired"]]);
  if (process.platform !== "win32") assert.equal(statSync(file("key")).mode & 0o777, 0o600);
});

test("damage: a bundle is read only if it has changed since the last start, or for a repair", async (t) => {
  const { known, start, findings } = await contestFolder(t);
  // A file that has only just changed is not remembered.
  t.after(replaceClock({ currentTime: () => Date.now() + 60_000 }));
  const { mock } = t.mock.method(BundleFiles.prototype, "verify");
  const readsAt = async (options) => {
    mock.resetCalls();
    await start(options);
    return mock.callCount();
  };
  assert.deepEqual([await readsAt(), await readsAt(), await readsAt({ readsAll: true })], [1, 0, 1]);
  rewriteUnnoticed(known.bundle, "tests of two");
  await start();
  assert.match(findings().join(), /bundle is damaged/);
});

test("damage: a bundle gets a new index, waits for a download, or comes from the backup", async (t) => {
  const {
    known: { bundle },
    file,
    start,
    backUp,
    findings,
    kept,
  } = await contestFolder(t);
  const id = path.basename(bundle, ".bundle");
  const index = file("bundles", `${id}.index`);
  const backup = await backUp();
  const intact = [read(bundle), read(index)];
  writeFileSync(file("bundles", `${"a".repeat(64)}.index`), "a download");
  writeFileSync(file("bundles", `${"a".repeat(64)}.bundle.partial`), "");
  rmSync(index);
  await start();
  assert.deepEqual([[read(bundle), read(index)], findings()], [intact, []]);
  writeFileSync(index, "junk");
  await start();
  assert.deepEqual(
    [read(index), kept("*.index"), findings()],
    [intact[1], ["junk"], [`bundles/${id}.index is damaged: repaired`]],
  );

  writeFileSync(bundle, "tests of two");
  writeFileSync(`${bundle}.partial`, "");
  await start({ isReadOnly: true });
  assert.equal(read(bundle), "tests of two");
  await start();
  assert.deepEqual(
    [read(bundle), read(`${bundle}.partial`), findings()],
    [null, "tests of two", [`bundles/${id}.bundle is damaged: fetching`]],
  );
  await start({ backup });
  assert.deepEqual(
    [read(bundle), read(`${bundle}.partial`), findings()],
    [intact[0], null, [`bundles/${id}.bundle is missing: from-backup`]],
  );
  rmSync(bundle);
  await start({ backup });
  assert.equal(read(bundle), intact[0]);
  rmSync(bundle);
  await start();
  assert.equal(read(`${bundle}.partial`), "");

  rmSync(index);
  writeFileSync(bundle, "tests of two");
  await start();
  assert.deepEqual(
    readdirSync(file("bundles")).filter((name) => !name.startsWith("aaaa")),
    [`${id}.bundle.partial`],
  );
  await start({ backup });
  assert.deepEqual([read(bundle), read(index)], intact);
});

test("damage: only this machine's backup of this contest is accepted", async (t) => {
  const { root, known, file, start, backUp } = await contestFolder(t);
  const refusal = { code: "DIKAST_BACKUP", message: /is not this machine's backup of this contest/ };
  await assert.rejects(start({ backup: await (await contestFolder(t)).backUp() }), refusal);
  assert.equal(existsSync(file("damaged")), false);
  const backup = await backUp();
  await assert.rejects(start({ backup }, (await addContest(root, "two")).directory), refusal);
  const membership = read(file("membership.json"));
  await saveMembership(root, { ...known, contest: "b".repeat(64) });
  await assert.rejects(start({ backup }), refusal);
  setCopies(file("membership.json"), "junk", "junk");
  await start({ backup });
  assert.equal(read(file("membership.json")), membership);
});

test("damage: the encrypted automatic backup is used without being named, even behind a ruined one", async (t) => {
  const { root, stick, file, start } = await contestFolder(t);
  const { directory, bundle } = await addContest(root, "two");
  setCopies(file("preferences.json"), OLD, OLD);
  await chooseBackupFolder(root, stick, "pear lamp");
  writeFileSync(path.join(await backupAt(stick), "../z.dikast-backup"), '{"format":"dikast-backup","version":1}\njunk');
  writeFileSync(bundle, "junk");
  setCopies(file("preferences.json"), "junk", "junk");
  await start({}, directory);
  assert.deepEqual([read(bundle), read(file("preferences.json"))], ["tests of two", null]);
});

test("damage: a finding replaces the last one about its file, unless records were lost", async (t) => {
  const { root, file, findings } = await contestFolder(t);
  const checkup = new Checkup(root, root);
  for (const outcome of ["records-lost", "lost", "repaired"])
    await checkup.report({ file: file("a"), problem: "is bad", outcome });
  assert.deepEqual(findings(), ["a is bad: records-lost", "a is bad: repaired"]);
  writeFileSync(file("damage.json"), encodeState(Array(100).fill(checkup.findings[0])));
  await checkup.report({ file: file("b"), problem: "is bad", outcome: "lost" });
  assert.deepEqual(findings().slice(99), ["b is bad: lost"]);
});
