/** Lets one process install at a time. Plain JavaScript for Node 18. */
"use strict";
const { mkdirSync, rmSync, statSync, utimesSync, writeFileSync } = require("node:fs");
const path = require("node:path");
const { setTimeout: delay } = require("node:timers/promises");
const { readJson, say } = require("../runtime.cjs");

const POLL_MS = 200;
const HEARTBEAT_MS = 2_000;
/** After a reboot, or in a container, another process may have the dead owner's pid. */
const STALE_MS = 30_000;

/** Runs `work` while this process owns the folder `mutex`. */
async function exclusively(mutex, work) {
  mkdirSync(path.dirname(mutex), { recursive: true });
  let hasWaited = false;
  while (!tryToCreate(mutex)) {
    if (isAbandoned(mutex)) {
      rmSync(mutex, { recursive: true, force: true });
      continue;
    }
    if (!hasWaited) say("waiting for another command's installation …");
    hasWaited = true;
    await delay(POLL_MS);
  }
  const heartbeat = setInterval(() => touch(mutex), HEARTBEAT_MS);
  try {
    writeFileSync(path.join(mutex, "owner.json"), JSON.stringify({ pid: process.pid }));
    return await work();
  } finally {
    clearInterval(heartbeat);
    rmSync(mutex, { recursive: true, force: true });
  }
}

function tryToCreate(mutex) {
  try {
    mkdirSync(mutex);
    return true;
  } catch (error) {
    if (error.code !== "EEXIST") throw error;
    return false;
  }
}

function touch(mutex) {
  try {
    utimesSync(mutex, new Date(), new Date());
  } catch (error) {
    // Another process has taken over while this one was suspended.
    if (error.code !== "ENOENT") throw error;
  }
}

function isAbandoned(mutex) {
  const pid = readJson(path.join(mutex, "owner.json"))?.pid;
  if (pid !== undefined && !isAlive(pid)) return true;
  const found = statSync(mutex, { throwIfNoEntry: false });
  return found !== undefined && Math.abs(Date.now() - found.mtimeMs) > STALE_MS;
}

/** A copy of the function in system/platform, which an old Node cannot load. */
function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === "EPERM";
  }
}

module.exports = { exclusively, isAlive };
