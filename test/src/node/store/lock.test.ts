import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { link, readdir, readFile, utimes, writeFile } from "node:fs/promises";
import { uptime } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { holderOf, LockError, lockDirectory, type LockSystem } from "../../../../src/node/store/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

const HOLDER = `
  import { lockDirectory } from ${JSON.stringify(new URL("../../../../src/node/store/index.ts", import.meta.url).href)};
  await lockDirectory(process.argv[1]);
  process.send("locked");
  setInterval(() => {}, 1000);
`;

async function holderProcess(directory: string): Promise<ChildProcess> {
  const child = spawn(process.execPath, ["--input-type=module-typescript", "-e", HOLDER, directory], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  await once(child, "message");
  return child;
}

test("lock: held by a living process: refused, and the process is named; once that is killed, it heals itself", async (context) => {
  const directory = await temporaryDirectory(context);
  const child = await holderProcess(directory);
  await assert.rejects(lockDirectory(directory), (error) => {
    assert.ok(error instanceof LockError);
    assert.equal(error.pid, child.pid);
    assert.match(error.message, new RegExp(`process ${child.pid} since \\d{4}-`));
    return true;
  });
  assert.equal(await holderOf(directory), child.pid);
  child.kill("SIGKILL");
  await once(child, "exit");
  assert.equal(await holderOf(directory), undefined);
  const lock = await lockDirectory(directory);
  assert.equal(await holderOf(directory), process.pid);
  await lock.release();
  await assert.rejects(readFile(path.join(directory, "lock")));
});

test("lock: the dead holder's process id was given to another process: heals itself", async (context) => {
  const directory = await temporaryDirectory(context);
  const first = await lockDirectory(directory);
  const holder = JSON.parse(await readFile(path.join(directory, "lock"), "utf8"));
  await first.release();
  assert.equal(holder.started !== "", process.platform === "linux");
  await writeFile(path.join(directory, "lock"), JSON.stringify({ ...holder, started: "1" }));
  await (await lockDirectory(directory)).release();
});

test("lock: an unreadable lock file: heals itself", async (context) => {
  const directory = await temporaryDirectory(context);
  await writeFile(path.join(directory, "lock"), "{");
  await utimes(path.join(directory, "lock"), 1, 1);
  await (await lockDirectory(directory)).release();
});

test("lock: many at once after a death: exactly one gets it", async (context) => {
  const directory = await temporaryDirectory(context);
  await writeFile(
    path.join(directory, "lock"),
    JSON.stringify({ pid: 2 ** 22 + 1, since: "2020-01-01", started: "1", boot: "" }),
  );
  const results = await Promise.allSettled([...Array(8)].map(() => lockDirectory(directory)));
  assert.equal(results.filter(({ status }) => status === "fulfilled").length, 1);
});

/** macOS and Windows do not expose a process's start time. */
const WITHOUT_PROC: LockSystem = { processes: "/nowhere", link };

test("lock: without start times: a living holder answers, and is named", async (context) => {
  const directory = await temporaryDirectory(context);
  const lock = await lockDirectory(directory, WITHOUT_PROC);
  await assert.rejects(lockDirectory(directory, WITHOUT_PROC), LockError);
  assert.equal(await holderOf(directory, WITHOUT_PROC), process.pid);
  await lock.release();
  assert.deepEqual(await readdir(directory), []);
});

test("lock: without start times: after a restart of the machine the holder's id is another process's: heals itself", async (context) => {
  const directory = await temporaryDirectory(context);
  const since = new Date().toISOString();
  const left = { pid: process.ppid, since, started: "", boot: "", answers: `${process.ppid}-1a` };
  const bootedMs = Date.now() - uptime() * 1_000;
  const before = { pid: process.ppid, since: new Date(bootedMs - 3_600_000).toISOString(), started: "", boot: "" };
  for (const holder of [left, before]) {
    await writeFile(path.join(directory, "lock"), JSON.stringify(holder));
    assert.equal(await holderOf(directory, WITHOUT_PROC), undefined);
    await (await lockDirectory(directory, WITHOUT_PROC)).release();
  }
});

test("lock: without start times: a lock of an older version is held as long as its process lives", async (context) => {
  const directory = await temporaryDirectory(context);
  const holder = { pid: process.ppid, since: new Date().toISOString(), started: "", boot: "" };
  await writeFile(path.join(directory, "lock"), JSON.stringify(holder));
  await assert.rejects(lockDirectory(directory, WITHOUT_PROC), LockError);
});

test("lock: a disk without hard links (exFAT): one of many gets it", async (context) => {
  const directory = await temporaryDirectory(context);
  const system: LockSystem = {
    processes: "/proc",
    link: () => Promise.reject(Object.assign(new Error("no links here"), { code: "ENOTSUP" })),
  };
  const results = await Promise.allSettled([...Array(8)].map(() => lockDirectory(directory, system)));
  assert.equal(results.filter(({ status }) => status === "fulfilled").length, 1);
  assert.ok(results.every((result) => result.status === "fulfilled" || result.reason instanceof LockError));
});
