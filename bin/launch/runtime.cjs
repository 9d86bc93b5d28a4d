/**
 * Finds the Node that dikast needs, and runs a program under it.
 *
 * Every command passes through this file, on any Node from 18 on. It is CommonJS, has no dependencies, and loads
 * built-in modules only when it uses them, because each of these choices saves milliseconds.
 */
"use strict";
const { existsSync, readFileSync } = require("node:fs");
const path = require("node:path");

const NODE_NEEDED = [24, 12];
/** Earlier versions cannot remove or copy files whose path has a non-ASCII letter (nodejs/node#61067). */
const NODE_NEEDED_ON_WINDOWS = [24, 15];

/**
 * The folder of a Node from conda-forge or nodejs.org. The copy from npm is in `node_modules`. Each system has its own,
 * because a container may share a clone with its host, and different machines may share a home directory.
 */
const PUBLISHED = `published-${process.platform}-${process.arch}`;

class LaunchError extends Error {}

function isNewEnough(version, platform = process.platform) {
  const needed = platform === "win32" ? NODE_NEEDED_ON_WINDOWS : NODE_NEEDED;
  const [major = 0, minor = 0] = version.replace(/^v/, "").split(".").map(Number);
  // Node 25 began before those fixes.
  if (platform === "win32" && major === 25) return false;
  return major > needed[0] || (major === needed[0] && minor >= needed[1]);
}

function say(text) {
  process.stderr.write(`dikast: ${text}\n`);
}

/** Prints a `LaunchError` and exits. Any other error is a bug and keeps its stack trace. */
function fail(error) {
  if (!(error instanceof LaunchError)) throw error;
  say(error.message);
  process.exit(1);
}

/** Why dikast cannot run under this kind of Node, and what to do about it. Undefined if it can. */
function unsupported(platform = process.platform, arch = process.arch) {
  if (platform !== "win32" || arch === "x64") return undefined;
  return `dikast's database is not available for this Node (${arch}); install the x64 version of Node.js from https://nodejs.org, which also runs on Windows 11 for ARM`;
}

function cacheDirectory(environment = process.env) {
  return path.join(environment.XDG_CACHE_HOME || path.join(require("node:os").homedir(), ".cache"), "dikast");
}

/** Shared by all of this user's checkouts and packages. */
function sharedNodeDirectory(environment = process.env) {
  return path.join(cacheDirectory(environment), "node");
}

function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch (error) {
    if (!(error instanceof SyntaxError || (error instanceof Error && "code" in error))) throw error;
    return undefined;
  }
}

function binaryIn(folder) {
  return path.join(folder, "bin", process.platform === "win32" ? "node.exe" : "node");
}

/** Reads the version from a file, because running `node --version` would cost as much as a whole command. */
function nodeIn(directory) {
  const modules = path.join(directory, "node_modules");
  const system = `${process.platform === "win32" ? "win" : process.platform}-${process.arch}`;
  // This file is written last, so an interrupted installation does not count.
  const packages = existsSync(path.join(modules, ".package-lock.json")) ? [`node-${system}`, `node-bin-${system}`, "node"] : [];
  const records = packages.map((name) => path.join(modules, name, "package.json"));
  for (const record of [path.join(directory, PUBLISHED, "version.json"), ...records]) {
    const binary = binaryIn(path.dirname(record));
    if (existsSync(binary) && isNewEnough(readJson(record)?.version ?? "")) return binary;
  }
  return undefined;
}

/** This Node if it is new enough, else one in `directory` or in the shared directory. Undefined if there is none. */
function findNode(directory) {
  if (unsupported() !== undefined) return undefined;
  if (isNewEnough(process.version)) return process.execPath;
  return (directory === undefined ? undefined : nodeIn(directory)) ?? nodeIn(sharedNodeDirectory());
}

/** Runs `script` in a child that dies with this process, and exits as the child does. */
function runUnder(binary, script, args, { environment = {}, isShort = false } = {}) {
  const child = require("node:child_process").spawn(binary, [script, ...args], {
    // The channel tells the child when this process is killed (`disconnect`), so that it never outlives it.
    // A short command exits soon anyway, and starts faster without one.
    stdio: isShort ? "inherit" : ["inherit", "inherit", "inherit", "ipc"],
    env: {
      ...process.env,
      PATH: `${path.dirname(binary)}${path.delimiter}${process.env.PATH ?? ""}`,
      ...environment,
    },
  });
  // A terminal sends Ctrl-C to the whole process group, so only the other signals are forwarded.
  process.on("SIGINT", () => {});
  for (const signal of ["SIGTERM", "SIGHUP"])
    process.on(signal, () => {
      // On Windows a signal would kill the child without running its handlers, so the channel is closed instead.
      if (process.platform !== "win32" || isShort) child.kill(signal);
      else if (child.connected) child.disconnect();
    });
  child.on("error", (error) => fail(new LaunchError(`cannot start ${binary}: ${error.message}`)));
  child.on("exit", (code, signal) => {
    if (signal === null) process.exit(code ?? 1);
    for (const name of ["SIGINT", "SIGTERM", "SIGHUP"]) process.removeAllListeners(name);
    process.kill(process.pid, signal);
  });
}

module.exports = {
  binaryIn,
  cacheDirectory,
  fail,
  findNode,
  isNewEnough,
  LaunchError,
  PUBLISHED,
  readJson,
  runUnder,
  say,
  sharedNodeDirectory,
  unsupported,
};
