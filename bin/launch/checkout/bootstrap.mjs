/**
 * Makes a fresh clone runnable: installs the locked dependencies if they are missing, downloads Node 24 from the npm
 * registry if the machine's Node is too old, and runs a TypeScript entry point under it.
 *
 * Plain JavaScript for Node 18 and newer, without dependencies. The built package does not have this folder.
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import module from "node:module";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { writeCheckoutForwarders } from "../../../compat/paths/forwarders.mjs";
import { withProgress } from "../progress.cjs";
import { fail, LaunchError, locked, nodeBinary, npm, readJson, runUnder, say } from "../runtime.cjs";
import { installPlan, isTool, isWanted, pythonPlan, toolsPlan } from "./install-plan.mjs";
import { needsCompilerAtOnce, prepareCompiler, preparePython } from "./prepare-languages.mjs";

export const ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), "..", "..", "..");
/** Where a checkout keeps its own Node. Git ignores it, and `npm ci` leaves it alone. */
const NODE_DIRECTORY = path.join(ROOT, ".tools", "node");
const COMPILE_CACHE = path.join(ROOT, ".tools", "compile-cache");
/** These entry points run dikast's commands, which need no development tools. */
const COMMAND_ENTRIES = ["bin/main.ts", "bin/launch/checkout/rebundle.ts"];
/** The install scripts would only compile optional add-ons of the Docker client, which takes longer than the rest. */
const NPM_CI = ["ci", "--ignore-scripts"];

/** Whether node_modules matches the lock file, according to npm's own record of what it installed. */
function dependenciesInstalled(withTools) {
  const wanted = readJson(path.join(ROOT, "package-lock.json"))?.packages;
  if (wanted === undefined)
    throw new LaunchError("package-lock.json is missing or damaged; check the clone with `git status`");
  const installed = readJson(path.join(ROOT, "node_modules", ".package-lock.json"))?.packages;
  if (installed === undefined) return false;
  return Object.entries(wanted).every(
    ([name, entry]) =>
      name === "" ||
      entry.optional === true ||
      !isWanted(name, withTools) ||
      installed[name]?.version === entry.version,
  );
}

/** Installs in a temporary folder, so that the committed files stay as they are. Returns whether it worked. */
async function installStaged(name, { manifest, lock }, use, onOutput) {
  const staging = path.join(ROOT, ".tools", name);
  rmSync(staging, { recursive: true, force: true });
  mkdirSync(staging, { recursive: true });
  try {
    writeFileSync(path.join(staging, "package.json"), JSON.stringify(manifest));
    writeFileSync(path.join(staging, "package-lock.json"), JSON.stringify(lock));
    if (existsSync(path.join(ROOT, ".npmrc"))) copyFileSync(path.join(ROOT, ".npmrc"), path.join(staging, ".npmrc"));
    if (!(await npm(NPM_CI, staging, onOutput))) return false;
    await use(path.join(staging, "node_modules"));
    return true;
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

/** Adds the development tools to an installation that lacks nothing else. Returns whether it is complete now. */
async function addTools(lock, registry, target) {
  const recordFile = path.join(target, ".package-lock.json");
  const record = readJson(recordFile);
  // Merging into an outdated tool would leave its old files behind.
  if (!dependenciesInstalled(false) || Object.keys(record.packages).some(isTool)) return false;
  await installStaged("install", toolsPlan(lock, registry), (modules) => {
    const added = readJson(path.join(modules, ".package-lock.json")).packages;
    rmSync(path.join(modules, ".package-lock.json"));
    moveInto(modules, target);
    // The record comes last, so that an interrupted installation is repeated.
    writeFileSync(recordFile, JSON.stringify({ ...record, packages: { ...record.packages, ...added } }));
  });
  return dependenciesInstalled(true);
}

function moveInto(source, target) {
  for (const entry of readdirSync(source, { withFileTypes: true })) {
    const [from, to] = [path.join(source, entry.name), path.join(target, entry.name)];
    if (entry.isDirectory() && existsSync(to)) moveInto(from, to);
    else renameSync(from, to);
  }
}

/** Returns whether it worked. `node` is a promise of the binary. */
async function installPlanned(withTools, node) {
  let registry = "";
  if (!(await npm(["config", "get", "registry"], ROOT, (text) => (registry += text)))) return false;
  const lock = readJson(path.join(ROOT, "package-lock.json"));
  const target = path.join(ROOT, "node_modules");
  if (withTools && (await addTools(lock, registry.trim(), target))) return true;
  // npm keeps only one core busy, so a fresh clone prepares Python meanwhile, from a copy that arrives sooner.
  const prepare = async (modules) => {
    const binary = await node;
    if (!existsSync(target)) await preparePython(binary, { NODE_PATH: modules, NODE_COMPILE_CACHE: COMPILE_CACHE });
  };
  const isFresh = !withTools && !existsSync(target) && lock.packages["node_modules/pyodide"] !== undefined;
  const early = Promise.allSettled([
    isFresh && installStaged("install-python", pythonPlan(lock, registry.trim()), prepare, () => undefined),
  ]);
  const isInstalled = await installStaged("install", installPlan(lock, registry.trim(), withTools), (modules) => {
    rmSync(target, { recursive: true, force: true });
    renameSync(modules, target);
  });
  // Python may finish while the command starts, but no npm should keep running after a failure.
  if (!isInstalled) await early;
  return isInstalled;
}

/** Returns whether anything had to be installed. */
async function installDependencies(withTools, node) {
  if (dependenciesInstalled(withTools)) return false;
  await locked(path.join(ROOT, ".tools", "lock"), async () => {
    if (dependenciesInstalled(withTools)) return;
    say("installing the locked dependencies (once) …");
    // The plan guesses the packages' URLs. A registry that keeps them elsewhere has to be asked.
    if (!(await installPlanned(withTools, node).catch(() => false)) && !(await npm(NPM_CI, ROOT)))
      throw new LaunchError("could not install the dependencies (see above); is the npm registry reachable?");
    // The database needs compiling on a system for which it ships no binary that fits. That cannot help a blocked one.
    const { stderr } = spawnSync(process.execPath, ["-e", "require('classic-level')"], { cwd: ROOT });
    if (/No native build was found|GLIBC/.test(stderr)) await npm(["rebuild", "classic-level"], ROOT);
  });
  return true;
}

/** dikast itself does not need the forwarders, so a checkout that cannot be written to still runs. */
export function forwardReleasedPaths() {
  try {
    writeCheckoutForwarders(ROOT);
  } catch (error) {
    say(`programs cannot import the module paths of earlier releases from this checkout: ${error.message}`);
  }
}

/**
 * Runs `entry` (relative to the checkout) in this process if its Node is new enough, and otherwise in a child.
 * `isInstalled` means that npm has just installed the dependencies, but has not yet written its record of them.
 */
export async function bootstrap(entry, args, { nodeDirectory = NODE_DIRECTORY, isInstalled = false } = {}) {
  forwardReleasedPaths();
  const withTools = !COMMAND_ENTRIES.includes(entry);
  const node = nodeBinary(nodeDirectory);
  // Both are awaited even if one fails, so that no npm keeps running.
  const installing = Promise.allSettled([isInstalled ? false : installDependencies(withTools, node), node]);
  const steps = await withProgress("installing", installing);
  const [isNew, binary] = steps.map((step) => (step.status === "fulfilled" ? step.value : fail(step.reason)));
  // The demo prepares the compiler while its network starts. The quick tests and a package's build do not need it.
  const canWait = args[0] === "demo" || entry === "scripts/test.ts" || nodeDirectory !== NODE_DIRECTORY;
  const environment = { NODE_COMPILE_CACHE: COMPILE_CACHE };
  const inBackground = !withTools && !needsCompilerAtOnce(args);
  if (isNew && !canWait) await prepareCompiler(binary, { inBackground, environment });
  const script = path.join(ROOT, entry);
  if (binary !== process.execPath) return runUnder(binary, script, args, { environment });
  process.env.NODE_COMPILE_CACHE ??= COMPILE_CACHE;
  module.enableCompileCache(process.env.NODE_COMPILE_CACHE);
  process.argv = [process.execPath, script, ...args];
  await import(pathToFileURL(script).href);
}
