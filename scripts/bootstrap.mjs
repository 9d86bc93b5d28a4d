/**
 * Makes a fresh clone runnable: installs the locked dependencies when they are missing, gets Node 24 from the npm
 * registry when the machine's own Node is too old, and runs a TypeScript entry under it.
 *
 * `node scripts/bootstrap.mjs ENTRY [ARG …]` · plain JavaScript for Node ≥18, no dependencies.
 */
import { spawnSync } from "node:child_process";
import module from "node:module";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { LaunchError, locked, nodeBinary, npm, readJson, runUnder, say } from "../bin/launch/runtime.mjs";

export const ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), "..");
/** Where a checkout keeps a Node of its own; ignored by git, kept by `npm ci`. */
const NODE_DIRECTORY = path.join(ROOT, ".tools", "node");
const COMPILE_CACHE = path.join(ROOT, ".tools", "compile-cache");

/** Whether node_modules holds what the lock says, by npm's own record of what it installed. */
function dependenciesInstalled() {
  const wanted = readJson(path.join(ROOT, "package-lock.json"))?.packages;
  if (wanted === undefined)
    throw new LaunchError("package-lock.json is missing or damaged; check the clone with `git status`");
  const installed = readJson(path.join(ROOT, "node_modules", ".package-lock.json"))?.packages;
  if (installed === undefined) return false;
  return Object.entries(wanted).every(
    ([name, entry]) => name === "" || entry.optional === true || installed[name]?.version === entry.version,
  );
}

/** Whether something had to be installed. */
function installDependencies() {
  if (dependenciesInstalled()) return false;
  locked(path.join(ROOT, ".tools", "lock"), () => {
    if (dependenciesInstalled()) return;
    say("installing the locked dependencies (once, about a minute) …");
    if (!npm(["ci", "--no-audit", "--no-fund", "--loglevel=error"], ROOT)) {
      throw new LaunchError("installing the dependencies failed (see above); is the npm registry reachable?");
    }
  });
  return true;
}

/** What the published package brings along (100 MB), a checkout makes: the precompiled C++ header and clang's paused run. If it fails, the first compile makes them. */
function prepareCompiler(binary) {
  say("getting the C++ compiler ready (once, half a minute) …");
  spawnSync(binary, [path.join(ROOT, "scripts", "prebuild-header.ts")], { cwd: ROOT, stdio: ["ignore", 2, 2] });
}

/**
 * Runs `entry` (relative to the checkout) here if this Node is new enough, else in a child that dies with us.
 * `isInstalled`: npm has just put the dependencies in place, without the record that tells which.
 */
export async function bootstrap(entry, args, { nodeDirectory = NODE_DIRECTORY, isInstalled = false } = {}) {
  let binary;
  try {
    const isNew = !isInstalled && installDependencies();
    binary = nodeBinary(nodeDirectory);
    // What is built for a package alone compiles nothing.
    if (isNew && nodeDirectory === NODE_DIRECTORY) prepareCompiler(binary);
  } catch (error) {
    if (!(error instanceof LaunchError)) throw error;
    say(error.message);
    process.exit(1);
  }
  const script = path.join(ROOT, entry);
  if (binary === process.execPath) {
    module.enableCompileCache?.(COMPILE_CACHE);
    process.argv = [process.execPath, script, ...args];
    await import(pathToFileURL(script).href);
    return;
  }
  runUnder(binary, script, args, { NODE_COMPILE_CACHE: COMPILE_CACHE });
}

if (process.argv[1] !== undefined && path.resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const [entry, ...args] = process.argv.slice(2);
  if (entry === undefined) {
    say("usage: node scripts/bootstrap.mjs ENTRY [ARG …]");
    process.exit(2);
  }
  await bootstrap(entry, args);
}
