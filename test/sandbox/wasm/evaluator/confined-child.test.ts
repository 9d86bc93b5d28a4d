/** How a child is started and ended where bubblewrap confines it. Neither bubblewrap nor the child is real here. */
import assert from "node:assert/strict";
import childProcess from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { PassThrough } from "node:stream";
import { test } from "node:test";
import { Child } from "../../../../sandbox/wasm/evaluator/child.ts";
import { BROKER_VARIABLE } from "../../../../system/files/index.ts";
import { STACK_VARIABLE } from "../../../../system/platform/index.ts";
import { fakeMachine, settle } from "./fake-processes.ts";

const ON_LINUX = { skip: process.platform !== "linux" && "processes are confined only on Linux" };

/** Without `hasFilter`, the system refuses the filter of system calls. */
async function confinedChild(t, hasFilter) {
  const machine = await fakeMachine(t);
  const { cacheDirectory } = machine;
  writeFileSync(path.join(cacheDirectory, "bwrap"), "");
  Object.assign(process.env, { DIKAST_CONFINE: "", PATH: cacheDirectory });
  t.mock.method(childProcess, "spawnSync", (_program, args) => ({
    status: Number(!hasFilter && args.includes("--seccomp")),
  }));
  const { mock: killing } = t.mock.method(process, "kill", () => machine.all[0].exit(137));
  const [files, info, filter] = [0, 1, 2].map(() => Object.assign(new PassThrough(), { unref: () => files }));
  const { mock: filtering } = t.mock.method(filter, "end");
  machine.pipes = [null, null, null, null, files, info, hasFilter ? filter : null];
  const child = new Child({
    entry: "./run-process",
    execArgv: ["--flag"],
    arguments: ["a"],
    cacheDirectory,
    stackMibMax: 8,
  });
  return {
    child,
    own: machine.all[0],
    cacheDirectory,
    files,
    info,
    filtering,
    killed: () => killing.calls.map((call) => call.arguments),
  };
}

for (const hasFilter of [true, false]) {
  test(
    `confined child: ${hasFilter ? "with" : "without"} a filter, it gets its pipes and no other descriptor`,
    ON_LINUX,
    async (t) => {
      const { own, cacheDirectory, filtering } = await confinedChild(t, hasFilter);
      const { serialization, stdio, env } = own.options;
      assert.deepEqual(
        [own.program, ...own.flags.slice(0, 5)],
        ["/bin/sh", "-c", 'trap "" INT HUP; exec "$0" "$@"', path.join(cacheDirectory, "bwrap"), "--info-fd", "5"],
      );
      assert.deepEqual(
        [own.flags.slice(-2), own.args, serialization],
        [[process.execPath, "--flag"], ["a"], "advanced"],
      );
      assert.deepEqual(stdio.slice(0, 7), [
        "ignore",
        "ignore",
        "pipe",
        "ipc",
        "pipe",
        "pipe",
        hasFilter ? "pipe" : "ignore",
      ]);
      assert.ok(stdio.slice(7).every((each) => each === "ignore" || typeof each === "number"));
      assert.deepEqual(env, {
        [STACK_VARIABLE]: "8",
        NODE_COMPILE_CACHE: path.join(cacheDirectory, "modules"),
        [BROKER_VARIABLE]: "4",
      });
      assert.equal(filtering.callCount(), Number(hasFilter));
    },
  );
}

test("confined child: killing it ends the process that bubblewrap has named, even in pieces", ON_LINUX, async (t) => {
  const { child, own, info, killed } = await confinedChild(t, true);
  const killing = child.kill();
  for (const piece of ['{ "child-pid": 42', "07,"]) await (info.write(piece) && settle());
  await killing;
  assert.deepEqual([killed(), own.signalCode], [[[4207, "SIGKILL"]], null]);
});

test("confined child: if bubblewrap names no process, it is killed itself", ON_LINUX, async (t) => {
  const { child, own, info, killed } = await confinedChild(t, true);
  info.destroy(new Error("broken"));
  await child.kill();
  assert.deepEqual([killed(), own.signalCode], [[], "SIGKILL"]);
});

test("confined child: each file that it asks for is checked against its current job", ON_LINUX, async (t) => {
  const { child, files } = await confinedChild(t, true);
  const asked = [];
  child.mayRead = (file) => asked.push(file) < 0;
  t.mock.method(files, "write", () => true);
  const request = Buffer.from('    [["/a",0,1]]');
  request.writeUInt32LE(request.length - 4);
  files.emit("data", request);
  await settle();
  assert.deepEqual(asked, ["/a"]);
});
