/** Containers of a real engine end with the process that judges in them, and a program's files with its run. */
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { test } from "node:test";
import { connectEngine, LABEL, ownerLabel } from "../../../sandbox/docker/engine-client.ts";
import { createDockerSandbox } from "../../../sandbox/docker/index.ts";
import { readPackage } from "../../../problems/packages/index.ts";
import { writeFolder } from "../../support/folders.ts";
import { eventually } from "../../support/eventually.ts";
import { reasonToSkip } from "./engine.ts";

const JUDGE = `
const { createDockerSandbox } = await import(${JSON.stringify(new URL("../../../sandbox/docker/index.ts", import.meta.url).href)});
const sandbox = await createDockerSandbox({ workers: 1 });
const limits = { timeLimitMs: 600_000, memoryLimitMiB: 64, outputLimitMiB: 1 };
const sources = [{ name: "main.c", bytes: Buffer.from("int main(void) { for (;;); }") }];
await sandbox.run({ language: "c", sources, stdin: Buffer.alloc(0), ...limits });
`;

const runsProgram = ({ Id }) =>
  spawnSync("docker", ["exec", Id, "sh", "-c", "grep -qx program /proc/*/comm"]).status === 0;

test("docker: a judge that is killed while a program runs: its containers end", {
  skip: await reasonToSkip(),
}, async (t) => {
  const judge = spawn(process.execPath, ["--input-type=module", "--eval", JUDGE], { stdio: "ignore" });
  t.after(() => judge.kill("SIGKILL"));
  const docker = await connectEngine();
  const filters = { label: [`${LABEL}=${ownerLabel(judge.pid)}`] };
  await eventually(
    "its program runs",
    async () => (await docker.listContainers({ filters })).some(runsProgram),
    120_000,
  );
  judge.kill("SIGKILL");
  await eventually(
    "no container is left",
    async () => (await docker.listContainers({ all: true, filters })).length === 0,
    30_000,
  );
});

/** Prints the marks that it finds, and leaves some in every writable folder and in System V's objects. */
const MARKER = `import ctypes, os
folders = {line.split()[1] for line in open("/proc/mounts")} | {"/var/tmp", "/run/lock", "/dev/shm"}
print("found", *sorted(folder for folder in folders if os.path.exists(folder + "/mark")))
for kind in "shm", "msg", "sem": print(*open("/proc/sysvipc/" + kind).readlines()[1:])
c = ctypes.CDLL(None)
assert min(c.shmget(1, 4096, 0o1600), c.msgget(1, 0o1600), c.semget(1, 1, 0o1600)) >= 0
for folder in folders:
    try: os.close(os.open(folder + "/mark", os.O_CREAT | os.O_RDWR))
    except OSError: pass
`;

test("docker: a program leaves files wherever it can: the next test finds none", {
  skip: await reasonToSkip(),
}, async (t) => {
  const tests = ["1.in", "1.ans", "2.in", "2.ans"].map((name) => [`data/secret/${name}`, "found\n"]);
  await using folder = await writeFolder({
    "problem.yaml": "limits: { time_limit: 5 }\n",
    ...Object.fromEntries(tests),
  });
  const { problem } = await readPackage(folder.directory);
  const sandbox = await createDockerSandbox({ workers: 1 });
  t.after(() => sandbox.close());
  const sources = [{ name: "main.py", bytes: Buffer.from(MARKER) }];
  const result = await sandbox.judge({
    language: "python3",
    sources,
    problem,
    packageDirectory: folder.directory,
    tests: "all",
  });
  assert.deepEqual([result.verdict, result.tests.length], ["AC", 2], JSON.stringify(result));
});
