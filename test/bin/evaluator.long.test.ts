/** The background evaluator and `test --watch`, with the real sandbox. JavaScript is its quickest language to load. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, readdirSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { test, type TestContext } from "node:test";
import { keepWarmMs } from "../../bin/evaluator/registry.ts";
import { cachedBundle } from "../../bin/launch/checkout/make-bundle.ts";
import { replaceFile } from "../../system/files/index.ts";
import { start } from "../support/command.ts";
import { dikast } from "../support/dikast.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { eventually } from "../support/eventually.ts";
import { writeTree } from "../support/trees.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const skip = process.platform === "win32" && "checks Unix file modes";

/** A user with an empty registry, whose evaluators are stopped after the test. */
async function newUser(t: TestContext) {
  // Registered first, so that it runs before the directory is removed.
  t.after(async () => await command(["evaluator", "stop"]));
  const directory = await temporaryDirectory(t);
  await writeTree(directory, { "a.js": "console.log(6 * 7);", "in.txt": "" });
  const env = { XDG_RUNTIME_DIR: directory, DIKAST_DATA_DIR: directory, DIKAST_KEEP_WARM: "5" };
  const command = (args: readonly string[], more = {}) => dikast(args, { cwd: directory, env: { ...env, ...more } });
  return {
    command,
    registry: path.join(directory, `dikast-evaluators-${process.getuid?.()}`),
    async run(more = {}) {
      const { stdout, stderr } = await command(["run", "a.js", "--stdin", "in.txt"], more);
      assert.equal(stdout, "42\n", stderr);
    },
    async pids() {
      const { json } = await command(["evaluator", "list", "--json"]);
      return (json[0]?.["evaluators"] as { pid: number }[] | undefined)?.map(({ pid }) => pid) ?? assert.fail();
    },
  };
}

test("evaluator: started once, private, reused, replaced after a change or a crash, stopped", { skip }, async (t) => {
  const user = await newUser(t);
  await Promise.all([user.run(), user.run()]);
  const [first = 0, ...others] = await user.pids();
  assert.deepEqual([first > 0, others], [true, []]);
  const modes = [".", ...readdirSync(user.registry)].map(
    (name) => statSync(path.join(user.registry, name)).mode & 0o777,
  );
  assert.deepEqual(modes, [0o700, 0o600, 0o600]);
  await user.run();
  assert.deepEqual(await user.pids(), [first]);

  // Updates the file's change time, as an upgrade would, and nothing else.
  const source = path.join(ROOT, "bin", "evaluator", "process.ts");
  chmodSync(source, statSync(source).mode);
  await user.run();
  const [second = assert.fail("no evaluator")] = await user.pids();
  assert.notEqual(second, first);

  process.kill(second, "SIGKILL");
  await user.run();
  const third = await user.pids();
  assert.deepEqual((await user.command(["evaluator", "stop", "--json"])).json[0]?.["pids"], third);
  assert.deepEqual([third.length, readdirSync(user.registry)], [1, []]);
});

test("evaluator: exits when idle; none is started if turned off or if the folder is not private", {
  skip,
}, async (t) => {
  const user = await newUser(t);
  await user.run({ DIKAST_KEEP_WARM: "0.03" });
  await eventually("it has exited", () => readdirSync(user.registry).length === 0);
  await user.run({ DIKAST_KEEP_WARM: "off" });
  assert.deepEqual(readdirSync(user.registry), []);
  chmodSync(user.registry, 0o777);
  await user.run();
  assert.deepEqual(readdirSync(user.registry), []);
});

test("evaluator: DIKAST_KEEP_WARM: minutes, off, or an error that names it", () => {
  assert.deepEqual(["", "OFF", "0", "2"].map(keepWarmMs), [1_800_000, 0, 0, 120_000]);
  for (const text of ["soon", "-1", "1e9"]) assert.throws(() => keepWarmMs(text), /DIKAST_KEEP_WARM must be/);
});

test("test --watch: runs again on every save, also when an editor replaces the file or leaves it empty", async (t) => {
  const directory = await temporaryDirectory(t);
  const source = path.join(directory, "work", "a.js");
  await writeTree(directory, {
    "sum/problem.yaml": "name: Sum\n",
    "sum/data/sample/1.in": "",
    "sum/data/sample/1.ans": "42\n",
  });
  mkdirSync(path.dirname(source));
  writeFileSync(source, "console.log(41);");
  const watching = start(["test", source, "--problem", path.join(directory, "sum"), "--watch", "--json"]);
  t.after(() => watching.process.kill("SIGKILL"));
  const endsWith = (pattern: RegExp) =>
    eventually(
      `${pattern}`,
      () => new RegExp(`${pattern.source}.*\\n\\{"type":"watching".*\\n$`).test(watching.stdout()),
      100_000,
    ).catch((error) => assert.fail(`${error.message}\n${watching.stdout()}${watching.stderr()}`));
  await endsWith(/"summary","verdict":"WA"/);
  writeFileSync(source, "");
  await endsWith(/"type":"error"/);
  writeFileSync(`${source}~`, "console.log(42);");
  await replaceFile(`${source}~`, source);
  await endsWith(/"summary","verdict":"AC"/);
  watching.process.kill("SIGINT");
  // On Windows, a signal from another process ends the command without running its handlers.
  assert.equal((await watching.ended).code, process.platform === "win32" ? null : 130);
});

test("run under an older Node: needs no second one while the evaluator is there, and otherwise hands its input on", {
  skip,
}, async (t) => {
  const cwd = await temporaryDirectory(t);
  const modules = "dikast/node/node_modules";
  await writeTree(cwd, {
    "a.js": 'console.log(require("fs").readFileSync(0, "utf8") * 7);',
    "older.cjs": `Object.defineProperty(process, "version", { value: "v20.12.0" });
      process.execPath = process.argv[0] = "/must/not/be/started";
      process.on("exit", () => console.log(process.moduleLoadList.includes("NativeModule child_process") ? "two" : "one"));`,
    [`${modules}/.package-lock.json`]: "{}",
    [`${modules}/node/package.json`]: JSON.stringify({ version: process.versions.node }),
  });
  symlinkSync(path.dirname(process.execPath), path.join(cwd, modules, "node/bin"));
  const command = (args, DIKAST_KEEP_WARM = "1") =>
    spawnSync(process.execPath, ["--require", "./older.cjs", path.join(ROOT, "bin/launch/start.cjs"), ...args], {
      cwd,
      env: { ...process.env, XDG_RUNTIME_DIR: cwd, XDG_CACHE_HOME: cwd, DIKAST_DATA_DIR: cwd, DIKAST_KEEP_WARM },
      input: "6",
      encoding: "utf8",
    }).stdout;
  await cachedBundle(ROOT, "run");
  try {
    assert.equal(command(["run", "a.js"]), "42\ntwo\n");
    assert.equal(command(["run", "a.js"]), "42\none\n");
    assert.equal(command(["run", "a.js"], "off"), "42\ntwo\n");
  } finally {
    command(["evaluator", "stop"]);
  }
});
