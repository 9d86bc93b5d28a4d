/**
 * Installs the locked packages that a folder lacks. They are downloaded beside it, and moved in only when all are
 * complete. The others are not touched, because a running node may be using them. Plain JavaScript for Node 18.
 */
"use strict";
const { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } = require("node:fs");
const path = require("node:path");
const { LaunchError, readJson, say } = require("../runtime.cjs");
const { DISK_FULL, fetchPackages } = require("./fetch.cjs");
const { exclusively, isAlive } = require("./mutex.cjs");
const { missingPackages, readRecord, selectPackages, writeRecord } = require("./record.cjs");

const REMOVAL = { recursive: true, force: true, maxRetries: 5 };
/** On Windows, a folder cannot be renamed while a virus scanner reads its new files. */
const RENAME_ATTEMPTS = process.platform === "win32" ? 100 : 1;
const RENAME_PAUSE_MS = 100;

/** The packages of a project's lock, without the project itself. */
function readLock(project) {
  const packages = readJson(path.join(project, "package-lock.json"))?.packages;
  if (packages === undefined)
    throw new LaunchError("package-lock.json is missing or damaged; check the clone with `git status`");
  return selectPackages(packages, (name) => name !== undefined);
}

/**
 * Returns the names of the packages that were missing. `what` names them for the user, and `install` may replace the
 * plain call of `addPackages`.
 * @throws LaunchError
 */
async function installMissing(directory, wanted, { what, install = (names) => addPackages(directory, wanted, names) }) {
  if (missingPackages(directory, wanted).length === 0) return [];
  try {
    return await exclusively(path.join(directory, "node_modules", ".installing"), async () => {
      const names = missingPackages(directory, wanted);
      if (names.length === 0) return names;
      say(`installing ${what} …`);
      removeAbandonedStaging(path.join(directory, "node_modules"));
      await install(names);
      return names;
    });
  } catch (error) {
    throw new LaunchError(`the installation failed: ${reasonOf(error)}`);
  }
}

/** @throws the error itself if it is a bug */
function reasonOf(error) {
  if (error instanceof LaunchError) return error.message;
  if (error.syscall === undefined) throw error;
  if (DISK_FULL.test(error.code)) return "the disk is full; free some space and try again";
  return `${error.message}; check that you may write there and that no dikast or npm is using it, and try again`;
}

function removeAbandonedStaging(modules) {
  for (const name of readdirSync(modules)) {
    const pid = /^\.staging-(\d+)-/.exec(name)?.[1];
    if (pid !== undefined && !isAlive(Number(pid))) rmSync(path.join(modules, name), REMOVAL);
  }
}

/** Downloads these top-level packages and moves them in. `check` sees the staging folder first, and may throw. */
async function addPackages(directory, wanted, names, check) {
  // Only a folder inside node_modules is sure to be on the same file system.
  const staging = mkdtempSync(path.join(directory, "node_modules", `.staging-${process.pid}-`));
  try {
    const chosen = selectPackages(wanted, (name) => names.includes(name));
    await fetchPackages(staging, chosen);
    await check?.(staging);
    moveIn(staging, directory, chosen, names);
  } finally {
    rmSync(staging, REMOVAL);
  }
}

/** A package is out of the record while it moves, so the next command repairs whatever a crash leaves. */
function moveIn(staging, directory, chosen, names) {
  const kept = selectPackages(readRecord(directory), (name) => !names.includes(name));
  const arrived = Object.entries(chosen).filter(([key]) => existsSync(path.join(staging, key, "package.json")));
  const bin = path.join(staging, "node_modules", ".bin");
  const commands = existsSync(bin) ? readdirSync(bin).map((name) => `.bin/${name}`) : [];
  writeRecord(directory, kept);
  for (const [index, name] of [...names, ...commands].entries()) {
    const [from, to] = [staging, directory].map((folder) => path.join(folder, "node_modules", name));
    if (existsSync(to)) rename(to, path.join(staging, `replaced-${index}`));
    // A command is a link whose target has moved already.
    if (commands.includes(name) || existsSync(from)) rename(from, to);
  }
  writeRecord(directory, { ...kept, ...Object.fromEntries(arrived) });
}

function rename(from, to) {
  mkdirSync(path.dirname(to), { recursive: true });
  for (let attempt = 1; ; attempt += 1) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (attempt === RENAME_ATTEMPTS || !["EPERM", "EBUSY", "EACCES"].includes(error.code)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RENAME_PAUSE_MS);
    }
  }
}

module.exports = { addPackages, installMissing, readLock, REMOVAL, reasonOf, rename };
