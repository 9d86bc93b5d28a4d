import assert from "node:assert/strict";
import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { preventSleep, sleepInhibitor } from "../../../system/platform/index.ts";
import { lineOf, run, start } from "../../support/command.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";

test("sleep: each system's command ends with the node, and a container needs none", () => {
  assert.deepEqual(sleepInhibitor("darwin", 42, {}), ["/usr/bin/caffeinate", "-i", "-w", "42"]);
  const windows = sleepInhibitor("win32", 42, { SystemRoot: "D:\\Win" }) ?? [];
  assert.equal(windows[0], "D:\\Win\\System32\\WindowsPowerShell\\v1.0\\powershell.exe");
  assert.match(windows.at(-1) ?? "", /SetThreadExecutionState\(2147483649\).*Wait-Process -Id 42$/);
  assert.equal(sleepInhibitor("linux", 42, {}, () => true)?.[0], "systemd-inhibit");
  assert.equal(
    sleepInhibitor("linux", 42, {}, () => false),
    undefined,
  );
});

const PYTHON = "/usr/bin/python3";
const hasTools = [
  ["systemd-inhibit", "--version"],
  ["dbus-daemon", "--version"],
  [PYTHON, "-c", "import dbusmock"],
].every(([program = "", ...args]) => spawnSync(program, args).status === 0);
const skip = hasTools ? false : "needs systemd-inhibit, dbus-daemon and python3-dbusmock";

/** Starts a private message bus, so that the test never talks to this machine's logind. */
async function privateBus(t: TestContext) {
  const address = `unix:path=${path.join(await temporaryDirectory(t), "bus")}`;
  const bus = spawn("dbus-daemon", ["--session", "--nofork", "--print-address", `--address=${address}`]);
  t.after(() => bus.kill());
  await once(bus.stdout, "data");
  return { ...process.env, DBUS_SYSTEM_BUS_ADDRESS: address } as Record<string, string>;
}

test("sleep: a refused lock is reported", { skip }, async (t) => {
  const env = await privateBus(t);
  const reason = await new Promise<string>((resolve) => preventSleep(resolve, env));
  assert.match(reason, /^systemd-inhibit: .*login1/);
});

test("sleep: a node holds logind's lock unless it is turned off, and a killed node releases it", {
  skip,
}, async (t) => {
  const env = await privateBus(t);
  const logind = spawn(PYTHON, ["-m", "dbusmock", "--system", "--template", "logind"], { env, stdio: "ignore" });
  t.after(() => logind.kill());
  const locks = async (): Promise<number | undefined> => {
    const listed = await promisify(execFile)("systemd-inhibit", ["--list"], { env }).catch(() => undefined);
    return listed && listed.stdout.split("A contest is running").length - 1;
  };
  await eventually("logind answers", async () => (await locks()) === 0, 60_000);
  const directory = await temporaryDirectory(t);
  const contest = path.join(directory, "contest");
  assert.equal((await run("contest", "new", contest)).code, 0);
  const sage = async (...flags: readonly string[]) => {
    const local = ["--web", "off", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0", "--json"];
    const args = ["sage", "--contest", contest, "--data-dir", path.join(directory, `sage${flags.length}`), ...local];
    const node = start([...args, ...flags], { ...env, DIKAST_KEEP_AWAKE: undefined as never });
    t.after(() => node.process.kill("SIGKILL"));
    await lineOf(node, "ready");
    return node;
  };
  const sleepy = await sage("--keep-awake", "off");
  const awake = await sage();
  await eventually("one node holds the lock", async () => (await locks()) === 1, 30_000);
  awake.process.kill("SIGKILL");
  await eventually("the lock is released", async () => (await locks()) === 0, 30_000);
  sleepy.process.kill("SIGKILL");
  await Promise.all([awake.ended, sleepy.ended]);
});
