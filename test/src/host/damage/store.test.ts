/** A store that is damaged, lost or copied, and what a backup may add to it. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import {
  chmodSync,
  cpSync,
  existsSync,
  linkSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { chooseBackupFolder } from "../../../../src/host/backup/folder.ts";
import { repairStopped, untilCopyIsChecked, warnOfDamage } from "../../../../src/host/damage/index.ts";
import { forgottenRecord } from "../../../../protocol/model/forgotten.ts";
import { STORED } from "../../../../protocol/model/index.ts";
import { readRegistry, saveEdit } from "../../../../src/classroom/store/index.ts";
import { holderOf, MACHINE } from "../../../../src/node/store/index.ts";
import { eventually } from "../../../support/eventually.ts";
import { contestFolder } from "./folder.ts";

const key = (name, rest = "") => MACHINE + STORED[name] + rest;
const loss = (blocks) => ({ isAccepted: false, isCopy: false, blocks });
const COPY = { isAccepted: true, isCopy: true, blocks: null };

test("damage: a lost store is noticed, and the node waits until its owner accepts the loss", async (t) => {
  const { root, file, start, findings, kept } = await contestFolder(t);
  await repairStopped(root, root, { acceptsLoss: true });
  assert.equal((await start()).forgotten, undefined);
  writeFileSync(file("roster.csv"), "logins");
  rmSync(file("store"), { recursive: true });
  await repairStopped(root, root, {});
  assert.deepEqual(
    [(await start()).forgotten, findings(), kept("roster.csv")],
    [loss(null), ["store is missing: records-lost"], ["logins"]],
  );
  await repairStopped(root, root, { acceptsLoss: true });
  assert.deepEqual(
    [(await start()).forgotten, findings(), await holderOf(root)],
    [{ ...loss(null), isAccepted: true }, [], undefined],
  );
});

test("damage: a contest that has never run has no store to lose", async (t) => {
  const { file, start, findings } = await contestFolder(t);
  for (const name of ["store", "bundles", "key", "membership.json", "membership.json.spare"])
    rmSync(file(name), { recursive: true });
  assert.deepEqual([(await start()).forgotten, findings()], [undefined, []]);
});

test("damage: a rebuild that loses nothing stops nothing, even if it was interrupted", async (t) => {
  const { file, put, start, findings } = await contestFolder(t);
  await put({ stale: "yes" });
  for (const name of ["store.partial", "store.rebuilt"]) cpSync(file("store"), file(name), { recursive: true });
  await put({ stale: null, [key("log", 0)]: "block" });
  writeFileSync(file("roster.csv"), "logins");
  writeFileSync(file("store", "CURRENT"), "junk");
  const expected = { forgotten: undefined, records: { mark: "none", [key("log", 0)]: "block" } };
  assert.deepEqual(await start({ isReadOnly: true }), expected);
  renameSync(file("store"), file("store.rebuilt"));
  assert.deepEqual(await start({ isReadOnly: true }), expected);
  assert.deepEqual([findings(), existsSync(file("roster.csv"))], [["store/CURRENT is damaged: repaired"], true]);
});

for (const [extension, earlier, blocks, voids] of [
  [".log", null, 2, []],
  [".log", forgottenRecord({ blocks: 7 }).value, 7, []],
  [".ldb", null, 2, [key("void", 1)]],
] as const) {
  test(`damage: the ${extension} files are lost: the node waits for ${blocks} blocks`, async (t) => {
    const { file, put, start } = await contestFolder(t);
    // Opening a store moves its earlier writes from the log into a table.
    await put({ [key("log", 0)]: "first", [key("forgotten")]: earlier });
    await put({ [key("log", 1)]: "second" });
    for (const name of readdirSync(file("store"))) if (name.endsWith(extension)) rmSync(file("store", name));
    const { forgotten, records } = await start();
    assert.deepEqual(
      [forgotten, Object.keys(records).filter((each) => each.startsWith(key("void")))],
      [loss(blocks), voids],
    );
  });
}

/** Replaces the store with a copy of itself, as moving it to another drive does. */
async function copyStore(file) {
  await eventually("the files' clock ticks", () => Date.now() > statSync(file("store", "ORIGIN")).ctimeMs + 20);
  cpSync(file("store"), file("copy"), { recursive: true, preserveTimestamps: true });
  rmSync(file("store"), { recursive: true });
  renameSync(file("copy"), file("store"));
}

test("damage: a copied store is noticed, but that never hides a loss", async (t) => {
  const { root, file, put, start } = await contestFolder(t);
  await start();
  assert.equal((await start()).forgotten, undefined);
  await put({ origin: null });
  assert.equal((await start()).forgotten, undefined);
  rmSync(file("store", "ORIGIN"));
  assert.equal((await start()).forgotten, undefined);
  await copyStore(file);
  assert.equal((await start({ isReadOnly: true })).forgotten, undefined);
  assert.deepEqual((await start()).forgotten, COPY);
  await put({ [key("forgotten")]: forgottenRecord(loss(3)).value });
  await copyStore(file);
  await repairStopped(root, root, { isOriginal: true });
  assert.deepEqual((await start()).forgotten, loss(3));
});

test("damage: changed permissions or links: the store is still the original", async (t) => {
  const { file, put, start } = await contestFolder(t);
  const origin = file("store", "ORIGIN");
  const change = async (act) => {
    const { ctimeMs } = statSync(origin);
    await eventually("the change time moves", () => (act(), statSync(origin).ctimeMs !== ctimeMs));
    assert.equal((await start()).forgotten, undefined);
  };
  await start();
  await change(() => chmodSync(origin, 0o600));
  await change(() => linkSync(origin, file(`link-${randomUUID()}`)));
  if (process.platform !== "linux") return;
  // This is the record of 0.6.0.
  await put({ origin: String(statSync(origin, { bigint: true }).ctimeNs) });
  await change(() => chmodSync(origin, 0o600));
});

test("damage: an old copy is written over the original's files: it is noticed", async (t) => {
  const { put, start } = await contestFolder(t);
  const { origin } = (await start()).records;
  await eventually("a start has another identity", async () => (await start()).records.origin !== origin);
  await put({ origin });
  assert.deepEqual((await start()).forgotten, COPY);
});

test("damage: the owner confirms that a copy is the original: the suspicion does not return", async (t) => {
  const { root, file, put, start } = await contestFolder(t);
  await start();
  await put({ [key("copiedAt", "node")]: "1" });
  await copyStore(file);
  await repairStopped(root, root, { isOriginal: true });
  const { forgotten, records } = await start();
  assert.deepEqual([forgotten, records[key("copiedAt", "node")]], [undefined, undefined]);
});

const all = (keys, value) => Object.fromEntries(keys.map((each) => [each, value]));

test("damage: a lost store is filled from a backup: people who were erased since are erased again", async (t) => {
  const { root, known, file, start, backUp } = await contestFolder(t);
  const backup = await backUp();
  await saveEdit(root, ({ people }) => people.set("p", { id: "p", revision: 1, mergedInto: null }));
  await start();
  assert.deepEqual([...readRegistry(root).erasing], []);
  rmSync(file("store"), { recursive: true });
  await start({ backup });
  assert.deepEqual([...readRegistry(root).erasing], [known.contest]);
});

test("damage: the backup fills gaps, and brings back no older promise, erased source or finished work", async (t) => {
  const { root, stick, put, start, backUp } = await contestFolder(t);
  const [block, promise, source, erased] = [key("log", 0), key("promise"), key("body", "a"), key("body", "b")];
  const absent = [source, "note", key("tail", 1), key("letter", 1), key("dropped")];
  await put(all([block, promise, erased, "origin", ...absent], "saved"));
  await chooseBackupFolder(root, stick, null);
  const backup = await backUp();
  for (const [situation, { state, isBehind, options, after = state }, expected] of [
    ["intact", { isBehind: true }, []],
    ["intact, on request", { isBehind: true, options: { backup } }, [source]],
    ["an accepted loss", { state: { ...loss(1), isAccepted: true }, isBehind: true }, []],
    ["a loss", { state: loss(1) }, [source, "note"]],
    ["a loss of blocks", { state: loss(1), isBehind: true }, [source, block, promise, "note"]],
    ["a current copy", { state: COPY }, [source]],
    [
      "an old copy",
      { state: COPY, isBehind: true, after: { ...COPY, isCopy: false } },
      [source, block, promise, "note"],
    ],
  ]) {
    await put({
      ...all([...absent, "origin"], null),
      ...all([promise, erased], "own"),
      [block]: isBehind ? null : "own",
      [key("forgotten")]: state ? forgottenRecord(state).value : null,
    });
    const { records, forgotten } = await start(options);
    assert.deepEqual(
      [Object.keys(records).filter((each) => records[each] === "saved"), forgotten],
      [expected, after],
      situation,
    );
  }
});

function warnings(view, notices = [], isReadOnly = false) {
  const lines = [];
  warnOfDamage(
    { damage: { view: () => view }, isReadOnly },
    (listen) => notices.forEach(listen),
    (line) => lines.push(line),
  );
  return lines.join("\n");
}

test("damage: the terminal is told what was found, and how the repair goes", () => {
  const done = { type: "repair", stage: "done" };
  assert.equal(warnings(null, [done, { type: "repair" }, { type: "clock", stage: "stuck" }]), "");
  assert.match(warnings({ findings: ["one"], keptIn: "there" }), /^one\ndamaged files are kept in there;.*$/);
  assert.equal(warnings({ missing: "3 blocks" }, [{ type: "fork" }], true), "3 blocks");
  assert.match(warnings({ missing: "3 blocks" }, [done]), /^3 blocks; it signs no results.*\nthe repair is over.*$/);
  assert.match(warnings(null, [{ type: "repair", stage: "outdated" }]), /^.* an old copy .*$/);
  assert.match(warnings(null, [{ type: "repair", stage: "stuck" }]), /^no running machine .*--accept-loss`$/);
});

test("damage: only a sage's copy delays its readiness, until it is checked or 15 s have passed", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const listeners = new Set();
  const subscribe = (listener) => listeners.add(listener) && (() => listeners.delete(listener));
  const node = { isReadOnly: false, organized: {}, state: { repair: { forgotten: COPY } }, subscribe };
  for (const change of [
    { isReadOnly: true },
    { organized: undefined },
    { state: { repair: null } },
    { state: { repair: { forgotten: loss(1) } } },
  ]) {
    const waiting = untilCopyIsChecked({ ...node, ...change });
    assert.equal(listeners.size, 0);
    await waiting;
  }
  const waitersAfterNotice = async () => {
    for (const listener of listeners) listener();
    await settled();
    return listeners.size;
  };
  for (const end of [() => t.mock.timers.tick(15_000), () => (node.state.repair = null)]) {
    void untilCopyIsChecked(node);
    assert.equal(await waitersAfterNotice(), 1);
    end();
    assert.equal(await waitersAfterNotice(), 0);
  }
});
