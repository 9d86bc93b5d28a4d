import assert from "node:assert/strict";
import { execFile, spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, statSync, utimesSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { test } from "node:test";
import { promisify } from "node:util";
import { Command } from "commander";
import { registerRunning } from "../../bin/commands/contest/running.ts";
import { BUNDLED, bundleFor, CONTEST_SUBCOMMANDS, isPortable, PORTABLE, runBundle } from "../../bin/launch/bundles.cjs";
import { cachedBundle, cachedProgram, makeBundle } from "../../bin/launch/checkout/make-bundle.ts";
import { lineOf, start } from "../support/command.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { eventually } from "../support/eventually.ts";
import { publicYaml } from "../support/public-settings.ts";
import { RELEASED_COMMITS, releasedSample } from "../support/released.ts";
import { PACKAGE, writeTree } from "../support/trees.ts";
import { isNewEnough } from "../../bin/launch/runtime.cjs";
import { BOARD, nodeIn, SLOW } from "./scripted-node.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const POSIX = { skip: process.platform === "win32" && "a signal ends a process at once on Windows" };

test("bundles: arguments choose the bundle, and long-running commands have none of their own", () => {
  const chosen = [[], ["--help"], ["help", "run"], ["status", "--json"], ["join"], ["constructor"]].map(bundleFor);
  assert.deepEqual(chosen, ["help", "help", "run", "status", undefined, undefined]);
});

test("bundles: that of `contest` runs exactly the subcommands that it has, also on an older Node", () => {
  const contest = new Command();
  registerRunning(contest);
  assert.deepEqual(new Set(contest.commands.map((command) => command.name())), CONTEST_SUBCOMMANDS);
  for (const line of ["contest start --in 5", "decide", "invite"])
    assert.ok(isPortable(line.split(" "), "20.12.0"), line);
  for (const line of ["contest", "contest new start", "contest --help start", "help contest start"])
    assert.deepEqual([bundleFor(line.split(" ")), isPortable(line.split(" "), "20.12.0")], [undefined, false], line);
});

/**
 * What Node 20.12 lacks. `Promise.withResolvers` is supplied by the launcher. The modules that read a stopped contest,
 * read a library or open a sandbox are loaded only after the command has restarted on dikast's own Node.
 * So is the one that keeps a replaced export, and no command updates the backup while a node runs.
 */
const NEWER_THAN_NODE_20 =
  /\.(groupBy|fromAsync|toArray|union|intersection|difference|isSubsetOf|getBuiltinModule)\(|\b(Promise\.try|RegExp\.escape|Iterator\.|DisposableStack)|\.(keys|values|entries)\(\)\.(map|filter|flatMap|some|every|find|take|reduce)\(|require\("\.\.\/(?!commands\/|\.\.\/src\/host\/(earlier|reading|backup\/keeper)\.|\.\.\/(system\/(yaml|files\/replaced)|problems\/packages)\/index\.|\.\.\/sandbox\/(docker|fake|wasm\/evaluator)\/index\.)/;

test("bundles: an older Node runs only the portable commands itself", () => {
  const portable = [[], ["--help"], ["help"], ["status", "--json"], ["submit", "a.cpp"], ["run", "a.cpp"]];
  const others = [
    ["help", "run"],
    ["run", "a.cpp", "--library=x"],
    ["submit", "*.cpp"],
    ["--data-dir", "board", "join"],
    ["join"],
  ];
  for (const args of portable) assert.equal(isPortable(args, "20.12.0"), true, args.join(" "));
  for (const args of others) assert.equal(isPortable(args, "20.12.0"), false, args.join(" "));
  const versions = ["18.20.0", "20.11.1", "21.7.0", "22.0.0", "24.3.0"];
  assert.deepEqual(
    versions.filter((version) => isPortable(["status"], version)),
    ["22.0.0", "24.3.0"],
  );
});

test("bundles: an edited source never runs from the old bundle", async (t) => {
  const root = await temporaryDirectory(t);
  // Keeps the code cache of this toy program out of the user's cache.
  t.mock.method(process, "once", () => process);
  await writeTree(root, {
    "bin/program.ts": 'import { word } from "../src/index.ts"; export function main() { process.env.WORD = word; }',
    "src/index.ts": 'export { word } from "./a.ts";',
    "src/a.ts": 'export const word = "één";',
    "src/b.ts": 'export const word = "other";',
  });
  const rebuildAndRun = async (): Promise<string | undefined> => {
    // A build of a file that has just been written is not kept, because it may change again within the same clock tick.
    await eventually(
      "it is bundled",
      async () => (await cachedBundle(root, "help")) && runBundle(root, undefined, "help"),
    );
    return process.env["WORD"];
  };
  assert.equal(runBundle(root, undefined, "help"), false);
  assert.equal(await rebuildAndRun(), "één");

  // The same size and the same modification time.
  const file = path.join(root, "src/a.ts");
  const { atime, mtime } = statSync(file);
  writeFileSync(file, 'export const word = "three";');
  utimesSync(file, atime, mtime);
  assert.equal(runBundle(root, undefined, "help"), false);
  assert.equal(await rebuildAndRun(), "three");

  // This file adds no code to the bundle.
  writeFileSync(path.join(root, "src/index.ts"), 'export { word } from "./b.ts";');
  assert.equal(runBundle(root, undefined, "help"), false);
  assert.equal(await rebuildAndRun(), "other");
});

test("bundles: every short command can be bundled, and pulls in nothing heavy", async (t) => {
  const directory = await temporaryDirectory(t);
  for (const name of Object.keys(BUNDLED)) {
    await makeBundle(name, { root: ROOT, extension: "ts", directory });
    const code = readFileSync(path.join(directory, `${name}.cjs`), "latin1");
    // Only a confined process of the sandbox has a broker.
    const reached = code.replace(/if\(broker>0\)\{[^}]*\}/, "");
    if (PORTABLE.has(name)) assert.equal(NEWER_THAN_NODE_20.exec(reached)?.[0], undefined, name);
    // The launcher knows only the options with which `run` loads these.
    if (PORTABLE.has(name) && name !== "run") assert.ok(!/require\("[./]*(problems|sandbox)\//.test(code), name);
    const kilobytes = code.length / 1000;
    // `test` reads problem packages, `submit` follows the verdict, and the others have many subcommands.
    const limit = { test: 710, contest: 350, team: 300, submit: 265 }[name] ?? 260;
    assert.ok(kilobytes < limit, `${name} has ${kilobytes} kB: load its large imports with await import()`);
  }
});

test("launcher: a bundled command behaves like its sources, with and without the code cache", async (t) => {
  const directory = await temporaryDirectory(t);
  const outcomeOf = async (main: string) => {
    const args = ["status", "--json", "--data-dir", directory];
    const { code, stdout, stderr } = await start(args, { XDG_CACHE_HOME: directory }, undefined, [], main).ended;
    return { code, stdout, stderr };
  };
  const expected = await outcomeOf(path.join(ROOT, "bin", "main.ts"));
  assert.match(expected.stdout, /DIKAST_NOT_RUNNING/);
  await cachedBundle(ROOT, "status");
  const launcher = path.join(ROOT, "bin", "dikast");
  assert.deepEqual(await outcomeOf(launcher), expected);
  assert.ok(statSync(path.join(directory, "dikast", "commands", `status-${process.versions.modules}.bin`)).size > 0);
  assert.deepEqual(await outcomeOf(launcher), expected);
});

test("launcher: in a clone, neither a large command nor a short one that opens a store loads a source", async (t) => {
  const directory = await temporaryDirectory(t);
  await writeTree(directory, {
    "spy.cjs": `require("node:module").registerHooks({
      load: (url, context, next) => (url.endsWith(".ts") && console.error(url), next(url, context)),
    });`,
  });
  const environment = { NODE_OPTIONS: `--require ${JSON.stringify(path.join(directory, "spy.cjs"))}` };
  using sample = releasedSample(RELEASED_COMMITS.at(-1));
  await cachedBundle(ROOT, "board");
  for (const args of [
    ["contest", "new", path.join(directory, "round")],
    ["board", "--data-dir", path.join(sample.directory, "ada")],
  ]) {
    const { code, stderr } = await start(args, environment).ended;
    assert.deepEqual([code, stderr.match(/^file:.*/gm)], [0, null], stderr);
  }
});

// A V8 flag that the program changes for good would make every start compile it again.
test("launcher: in a clone, V8 accepts the code cache that a node has left", POSIX, async (t) => {
  const directory = await temporaryDirectory(t);
  await writeTree(directory, { "contest/contest.yaml": publicYaml("name: Round\nproblems: [hello]\n") });
  await writeTree(path.join(directory, "contest", "hello"), PACKAGE);
  const bundle = path.join(directory, "bundle");
  await writeTree(bundle, {
    "start.cjs": `require(${JSON.stringify(path.join(ROOT, "bin/launch/bundles.cjs"))})
      .runProgram(${JSON.stringify(ROOT)}, __dirname);`,
    "check.cjs": `const { readFileSync } = require("node:fs");
      const cachedData = readFileSync(__dirname + "/sage-${process.versions.modules}.bin").subarray(72);
      const source = readFileSync(__dirname + "/program.cjs", "latin1");
      console.log(new (require("node:vm").Script)(source, { cachedData }).cachedDataRejected);`,
  });
  copyFileSync(path.join(await cachedProgram(ROOT), "program.cjs"), path.join(bundle, "program.cjs"));
  const args = ["sage", "--json", "--contest", path.join(directory, "contest"), "--data-dir", `${directory}/sage`];
  const environment = { DIKAST_SANDBOX: "fake", DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0" };
  const sage = start(args, environment, undefined, [], path.join(bundle, "start.cjs"));
  t.after(() => sage.process.kill("SIGKILL"));
  await lineOf(sage, "ready");
  sage.process.kill();
  await sage.ended;
  const { stdout, stderr } = await start([], {}, undefined, [], path.join(bundle, "check.cjs")).ended;
  assert.equal(stdout, "false\n", stderr);
});

const OLDER_NODE = (process.env["PATH"] ?? "")
  .split(path.delimiter)
  .map((folder) => path.join(folder, "node"))
  .find((binary) => {
    const version = spawnSync(binary, ["--version"], { encoding: "utf8" }).stdout?.trim().slice(1);
    return version && !isNewEnough(version) && isPortable([], version);
  });

test("status, board, submit: an older Node runs them in one process, with the same output", {
  skip: OLDER_NODE === undefined && "there is no Node between 20.12 and 24.11 on the PATH",
}, async (t) => {
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, BOARD, SLOW);
  await writeTree(directory, {
    "sum.py": "print(1)\n",
    "alone.cjs": 'require("node:child_process").spawn = () => { throw new Error("a second process"); };',
  });
  const outcomeOf = async (binary: string, args: string[]) => {
    const launch = ["--require", "./alone.cjs", path.join(ROOT, "bin/dikast"), ...args, "--data-dir", directory];
    const options = { cwd: directory };
    const { code, stdout, stderr } = await promisify(execFile)(binary, launch, options).catch((error) => error);
    return { code, stdout, stderr };
  };
  // A checkout that has only been used with a newer Node fetches its own one first, which does take a second process.
  await promisify(execFile)(OLDER_NODE, [path.join(ROOT, "bin/dikast"), "--help"]);
  for (const args of [["status"], ["board"], ["submit", "sum.py", "--problem", "sum", "--watch"]]) {
    await cachedBundle(ROOT, args[0]);
    const expected = await outcomeOf(process.execPath, args);
    assert.notEqual(expected.stdout, "", expected.stderr);
    assert.deepEqual(await outcomeOf(OLDER_NODE, args), expected);
  }
});
