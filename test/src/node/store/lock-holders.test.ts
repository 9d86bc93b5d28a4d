/** Whether a lock's holder counts as alive, with a made-up /proc. The holder's process id is this test's own. */
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { link } from "node:fs/promises";
import { uptime } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { holderOf, lockDirectory, lockSoon } from "../../../../src/node/store/index.ts";
import { holderIn } from "../../../../src/node/store/lock.ts";
import { socketIn } from "../../../../system/platform/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { writeFolder } from "../../../support/folders.ts";

const { pid } = process;
const DEAD = 2 ** 22 + 1;
const errorWith = (code) => Object.assign(new Error(code), { code });
const beforeBoot = (ms) => new Date(Date.now() - uptime() * 1_000 - ms).toISOString();
const HOLDER = { pid, since: new Date().toISOString(), started: "777", boot: "boot" };

async function machine(t, state = "S") {
  const stat = `${pid} (a) b) ${state} ${"0 ".repeat(18)}777 0`;
  const folder = await writeFolder({ [`${pid}/stat`]: stat, "sys/kernel/random/boot_id": "boot\n" });
  t.after(folder[Symbol.asyncDispose]);
  const directory = await temporaryDirectory(t);
  return { directory, file: path.join(directory, "lock"), system: { processes: folder.directory, link } };
}

for (const [what, change, isAlive, state] of [
  ["started when the lock says", {}, true],
  ["is a zombie", {}, false, "Z"],
  ["started at another time", { started: "778" }, false],
  ["is from another boot", { boot: "earlier" }, false],
  ["is gone", { pid: DEAD }, false],
  [
    "has no start time, and locked within a minute before the boot",
    { started: undefined, since: beforeBoot(5_000) },
    true,
  ],
  ["has no start time, and locked long before the boot", { started: "", since: beforeBoot(90_000) }, false],
  ["does not answer on its socket", { started: "", answers: "12-ab" }, false],
  ["names a socket outside the folder", { started: "", answers: "../12-ab" }, true],
  ["names a socket with a path after it", { started: "", answers: "12-ab/x" }, true],
  ["is not a number", { pid: `${pid}` }, false],
  ["has no date", { since: 5 }, false],
] as const) {
  test(`lock: a holder that ${what} is ${isAlive ? "alive" : "dead"}`, async (t) => {
    const { directory, file, system } = await machine(t, state);
    writeFileSync(file, JSON.stringify({ ...HOLDER, ...change }));
    assert.equal(await holderOf(directory, system), isAlive ? pid : undefined);
  });
}

test("lock: it records its holder, names it to others, and is released only by that holder", async (t) => {
  const { directory, file, system } = await machine(t);
  const lock = await lockDirectory(directory, system);
  const { since, ...holder } = JSON.parse(readFileSync(file, "utf8"));
  assert.deepEqual([holder, readdirSync(directory)], [{ pid, started: "777", boot: "boot" }, ["lock"]]);
  const message = `the data directory ${directory} is in use by process ${pid} since ${since}; stop that node first, or choose another directory with --data-dir`;
  await assert.rejects(lockDirectory(directory, system), {
    name: "LockError",
    code: "DIKAST_LOCKED",
    pid,
    since,
    message,
  });
  writeFileSync(file, "a successor's");
  lock.releaseSync();
  assert.equal(readFileSync(file, "utf8"), "a successor's");
  rmSync(file);
  await lock.release();
});

test("lock: the guard of a removal that was abandoned long ago is removed with the dead lock", async (t) => {
  const { directory, file, system } = await machine(t);
  writeFileSync(file, JSON.stringify({ ...HOLDER, pid: DEAD }));
  writeFileSync(`${file}.healing`, "");
  utimesSync(`${file}.healing`, 1, 1);
  await (await lockDirectory(directory, system)).release();
  assert.deepEqual(readdirSync(directory), []);
});

for (const [what, prepare] of [
  ["a lock that is still being written", (file) => writeFileSync(file, "{")],
  [
    "another process's removal of a dead lock",
    (file) =>
      [file, `${file}.healing`].forEach((each) => writeFileSync(each, JSON.stringify({ ...HOLDER, pid: DEAD }))),
  ],
] as const) {
  test(`lock: ${what} is waited for`, async (t) => {
    const { directory, file, system } = await machine(t);
    t.mock.timers.enable({ apis: ["Date"], now: Date.now() });
    prepare(file);
    const before = readdirSync(directory);
    let attempts = 0;
    async function linkLater(from, to) {
      if (++attempts === 2) {
        assert.ok(before.every((name) => existsSync(path.join(directory, name))));
        writeFileSync(file, JSON.stringify(HOLDER));
      }
      await link(from, to);
    }
    await assert.rejects(lockDirectory(directory, { ...system, link: linkLater }), {
      code: "DIKAST_LOCKED",
      since: HOLDER.since,
    });
    assert.equal(attempts, 2);
  });
}

test("lock: one that others keep taking and releasing is given up after 200 attempts", async (t) => {
  const { directory, system } = await machine(t);
  const taken = t.mock.fn(() => Promise.reject(errorWith("EEXIST")));
  await assert.rejects(lockDirectory(directory, { ...system, link: taken }), {
    message: `cannot lock ${directory}: others keep taking the lock`,
  });
  assert.deepEqual([taken.mock.callCount(), readdirSync(directory)], [200, []]);
});

test("lock: waiting for it ends when it is released, when the time is up, or at any other error", async (t) => {
  const directory = await temporaryDirectory(t);
  const first = await lockDirectory(directory);
  await assert.rejects(lockSoon(directory, -1), { code: "DIKAST_LOCKED" });
  await assert.rejects(lockSoon(path.join(directory, "none"), 600_000), { code: "ENOENT" });
  const second = lockSoon(directory, 600_000);
  await assert.rejects(lockDirectory(directory), { code: "DIKAST_LOCKED" });
  await first.release();
  await (await second).release();
});

test("lock: the quick look names a living holder, and 0 for another user's", async (t) => {
  const directory = await temporaryDirectory(t);
  const file = path.join(directory, "lock");
  assert.equal(holderIn(directory), undefined);
  const lock = await lockDirectory(directory);
  const holder = JSON.parse(readFileSync(file, "utf8"));
  await lock.release();
  const seenWith = (change) => writeFileSync(file, JSON.stringify({ ...holder, ...change })) ?? holderIn(directory);
  assert.deepEqual([{}, { started: "" }, { boot: "earlier" }, { pid: DEAD }, { since: 5 }].map(seenWith), [
    pid,
    pid,
    undefined,
    undefined,
    undefined,
  ]);
  assert.equal(seenWith({ started: "1" }), holder.started === "" ? pid : undefined);
  t.mock.method(process, "kill", () => {
    throw errorWith("EPERM");
  });
  assert.equal(seenWith({}), 0);
});

test("lock: a dead holder's socket is removed with its lock", {
  skip: process.platform === "win32" && "a named pipe is not a file",
}, async (t) => {
  const { directory, file, system } = await machine(t);
  const socket = socketIn(directory, "lock-12-ab.sock", "\0lock-12-ab");
  writeFileSync(socket, "");
  writeFileSync(file, JSON.stringify({ ...HOLDER, pid: DEAD, answers: "12-ab" }));
  await (await lockDirectory(directory, system)).release();
  assert.equal(existsSync(socket), false);
});
