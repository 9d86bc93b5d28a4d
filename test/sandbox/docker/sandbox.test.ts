/** The Docker sandbox from its start to its end, against a mock of the engine on this machine's loopback. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { Container } from "../../../sandbox/docker/container.ts";
import { ownerLabel } from "../../../sandbox/docker/engine-client.ts";
import { createDockerSandbox } from "../../../sandbox/docker/index.ts";
import { encodeMessage, MessageReader } from "../../../sandbox/docker/messages.ts";
import { Pool } from "../../../sandbox/docker/pool.ts";
import { Session } from "../../../sandbox/docker/session.ts";
import { resultDigest } from "../../../sandbox/judging/index.ts";
import { eventually } from "../../support/eventually.ts";
import { writeFolder } from "../../support/folders.ts";
import { problemWith } from "../../support/test-groups.ts";
import { virtualTime } from "../../support/virtual-time.ts";

const MIB = 2 ** 20;
const IMAGE = {
  Id: "id",
  RootFS: { Layers: ["a", "b"] },
  Config: { Labels: { "dikast.languages": "cpp, cobol, c", "dikast.runner": "2" } },
};
const RAN = ["exited", 0, 2_000, 4096, "out", "", "program", "binary"];

function frame(output, bytes) {
  const head = Buffer.of(output, 0, 0, 0, 0, 0, 0, 0);
  head.writeUInt32BE(bytes.length, 4);
  return Buffer.concat([head, bytes]);
}

/** Points `DOCKER_HOST` at a mock. `requests` has what it was asked, and `onJob` plays the runner in a container. */
async function mockEngine(t, { image = IMAGE, imageStatus = 200, components, listed = [], onJob, usage = [] } = {}) {
  const [requests, sockets] = [[], []];
  async function answer(request, response) {
    const { pathname, search } = new URL(request.url, "http://engine");
    const body =
      request.headers["content-type"] === "application/json" ? await json(request).catch(() => {}) : undefined;
    requests.push({
      line: `${request.method} ${decodeURIComponent(pathname)}`,
      search: decodeURIComponent(search),
      body,
    });
    const replies = {
      images: [imageStatus, image],
      version: [200, { Components: components }],
      "containers/json": [200, listed],
      create: [201, { Id: "c" }],
      update: [200, {}],
      stats: [200, { cpu_stats: { cpu_usage: { total_usage: pathname.endsWith("stats") && usage.shift() } } }],
      "c/json": [200, {}],
      _ping: [200, {}],
    };
    const [status, content] = Object.entries(replies).find(([part]) => pathname.includes(part))?.[1] ?? [204];
    response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(content));
  }
  const server = createServer((request, response) => void answer(request, response));
  server.on("upgrade", (request, socket) => {
    requests.push({ line: `${request.method} ${request.url}` });
    sockets.push(socket.on("error", () => {}).on("end", () => socket.end()));
    socket.write("HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n");
    const reader = new MessageReader(MIB);
    socket.on(
      "data",
      (piece) => reader.add(piece) && (onJob ? onJob(socket) : socket.write(frame(1, encodeMessage(RAN)))),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const before = { ...process.env };
  process.env["DOCKER_HOST"] = `tcp://127.0.0.1:${server.address().port}`;
  delete process.env["DIKAST_DOCKER_IMAGE"];
  t.after(() => {
    for (const name of ["DOCKER_HOST", "DIKAST_DOCKER_IMAGE"]) delete process.env[name];
    Object.assign(process.env, before);
    for (const socket of sockets) socket.destroy();
    server.close().closeAllConnections();
  });
  return { requests, about: (part) => requests.filter(({ line }) => line.includes(part)) };
}

const taskOf = (text, language = "c") => ({
  language,
  sources: [{ name: "a.c", bytes: Buffer.from(text) }],
  stdin: Buffer.from(""),
  timeLimitMs: 1_000,
  memoryLimitMiB: 16,
  outputLimitMiB: 1,
});

test("docker sandbox: a container has no network, no privileges and bounded resources, and is removed after its job", async (t) => {
  const { about } = await mockEngine(t);
  const sandbox = await createDockerSandbox({ workers: 1, cpuSet: "2-3" });
  const { verdict, virtualMs, stdout } = await sandbox.run(taskOf("A"));
  await sandbox.close();
  assert.deepEqual([verdict, virtualMs, String(stdout)], ["AC", 2, "out"]);
  const { Labels, ...wanted } = about("/create")[0].body;
  assert.deepEqual(Labels, { "dikast.sandbox": ownerLabel() });
  assert.deepEqual(wanted, {
    Image: "dikast-sandbox:1",
    OpenStdin: true,
    StdinOnce: true,
    AttachStdin: true,
    AttachStdout: true,
    AttachStderr: true,
    NetworkDisabled: true,
    User: "0:0",
    WorkingDir: "/",
    HostConfig: {
      AutoRemove: true,
      NetworkMode: "none",
      IpcMode: "none",
      ReadonlyRootfs: true,
      CapDrop: ["ALL"],
      CapAdd: ["CHOWN", "SETUID", "SETGID", "KILL"],
      SecurityOpt: ["no-new-privileges"],
      Memory: 2684354560,
      MemorySwap: 2684354560,
      PidsLimit: 256,
      Ulimits: [
        { Name: "core", Soft: 0, Hard: 0 },
        { Name: "nofile", Soft: 1024, Hard: 1024 },
        { Name: "stack", Soft: -1, Hard: -1 },
      ],
      LogConfig: { Type: "none", Config: {} },
      Tmpfs: {
        "/work": "rw,nosuid,nodev,exec,size=256m,mode=0755",
        "/build": "rw,nosuid,nodev,exec,size=256m,mode=0700",
        "/tmp": "rw,nosuid,nodev,noexec,size=64m,mode=1777",
        "/judge": "rw,nosuid,nodev,noexec,size=256m,mode=0700",
        "/feedback": "rw,nosuid,nodev,noexec,size=64m,mode=0700",
      },
      CpusetCpus: "2-3",
    },
  });
  assert.deepEqual(
    about("/update").map(({ body }) => [body.Memory / MIB, body.MemorySwap / MIB]),
    [
      [2560, 2560],
      [528, 528],
    ],
  );
  assert.equal(about("/attach")[0].line, "POST /containers/c/attach?stream=true&stdin=true&stdout=true&stderr=true");
  assert.deepEqual(
    about("DELETE").map(({ search }) => search),
    Array(3).fill("?force=true&v=true"),
  );
  await assert.rejects(sandbox.run(taskOf("A")), { code: "DIKAST_SANDBOX_CLOSED", message: "the sandbox is closed" });
});

test("docker sandbox: the judge profile has the image's layers and languages, the runner and the commands", async (t) => {
  const { about } = await mockEngine(t);
  const { profile } = await createDockerSandbox();
  const { "docker.commands": commands, ...parts } = profile.parts;
  const runner = "1f99e5f4d440647f96ac5a8f5cde8f5988f54a52f378ae9054efb969e15f7b92";
  assert.deepEqual(parts, { "docker.image": hash("sha256", "a\nb"), "docker.runner": runner });
  assert.deepEqual([profile.sandbox, profile.languages, profile.costPerVirtualMs], ["docker", ["cpp", "c"], 1_000]);
  assert.equal(commands, "24da7dc56ff81a71b817200ee95694a2717b328e26c8856129bc82031138def6");
  process.env["DIKAST_DOCKER_IMAGE"] = "chosen";
  await createDockerSandbox();
  assert.deepEqual(
    about("/images").map(({ line }) => line),
    ["GET /images/dikast-sandbox:1/json", "GET /images/chosen/json"],
  );
});

test("docker sandbox: Podman starts containers only when they are needed, and an image of 0.4.0 keeps its profile", async (t) => {
  const image = { Id: "id", Config: { Labels: { "dikast.languages": "c" } } };
  const { about } = await mockEngine(t, { image, components: [{ Name: "crun" }, { Name: "Podman Engine" }] });
  const sandbox = await createDockerSandbox({ workers: 2 });
  await sandbox.warm();
  await sandbox.run(taskOf("A"));
  await sandbox.close();
  const [, { Memory, Ulimits, Tmpfs, CpusetCpus }, ...more] = about("/create").map(({ body }) => body.HostConfig);
  assert.deepEqual([Memory / MIB, CpusetCpus, more, about("/update")], [528, undefined, [], []]);
  assert.deepEqual(Ulimits.at(-1), { Name: "nproc", Soft: 8192, Hard: 8192 });
  assert.equal(Tmpfs["/judge"], "rw,nosuid,nodev,noexec,size=256m,mode=0700,nr_inodes=4096,uid=10002,gid=10002");
  const { parts } = sandbox.profile;
  assert.deepEqual([parts["docker.image"], parts["docker.runner"].slice(0, 8)], [hash("sha256", "id"), "6a3ad1f2"]);
});

test("docker sandbox: at its start it removes the containers of this machine's dead processes, and warming fills the pool", async (t) => {
  const DEAD = 2 ** 22 + 1;
  const labels = { dead: ownerLabel(DEAD), alive: ownerLabel(), foreign: `elsewhere/${DEAD}`, unlabelled: undefined };
  const listed = Object.entries(labels).map(([Id, label]) => ({ Id, Labels: { "dikast.sandbox": label } }));
  const { about } = await mockEngine(t, { listed, image: { Id: "id", Config: {} }, components: [{ Name: "Engine" }] });
  const sandbox = await createDockerSandbox({ workers: 2 });
  assert.equal(about("/containers/json")[0].search, '?all=true&filters={"label":["dikast.sandbox"]}');
  assert.deepEqual(
    about("DELETE").map(({ line, search }) => line + search),
    ["DELETE /containers/dead?force=true&v=true"],
  );
  assert.match(ownerLabel(7), /^[0-9a-f]{16}\/7$/);
  await sandbox.warm();
  await sandbox.close();
  assert.deepEqual([about("/create").length, about("DELETE").length, sandbox.profile.languages], [2, 3, []]);
});

for (const [imageStatus, error] of [
  [
    404,
    {
      code: "DIKAST_SANDBOX_NO_IMAGE",
      message: /^the engine has no image mine: make it with "docker build -t mine .*docker", or use --sandbox wasm/,
    },
  ],
  [500, { statusCode: 500 }],
] as const) {
  test(`docker sandbox: the engine answers ${imageStatus} for the image: only a missing one is explained`, async (t) => {
    await mockEngine(t, { imageStatus });
    await assert.rejects(createDockerSandbox({ image: "mine" }), error);
  });
}

for (const [what, onJob, message] of [
  [
    "ends with an error",
    (socket) => socket.end(frame(2, Buffer.from(`${"x".repeat(1_000)}oops\n`))),
    `a container ended: ${"x".repeat(995)}oops`,
  ],
  ["ends silently", (socket) => socket.end(), "a container ended: killed"],
  [
    "sends a malformed message",
    (socket) => socket.write(frame(1, Buffer.from("text"))),
    "the runner in a container speaks another language",
  ],
  [
    "sends a malformed frame",
    (socket) => socket.write(frame(7, Buffer.from("text"))),
    "the runner in a container is not attached as it should be",
  ],
] as const) {
  test(`docker sandbox: a container that ${what} twice fails the job with its reason`, async (t) => {
    await mockEngine(t, { onJob, components: [{ Name: "Podman" }] });
    const sandbox = await createDockerSandbox();
    await assert.rejects(sandbox.run(taskOf("A")), { code: "DIKAST_SANDBOX_RUNNER", message });
    await sandbox.close();
  });
}

test("docker sandbox: a long job reports progress whenever its container has used the processor", async (t) => {
  const { promise: begun, resolve: onJob } = Promise.withResolvers();
  const usage = [5, 5, 9, 9];
  await mockEngine(t, { onJob, usage, components: [{ Name: "Podman" }] });
  const sandbox = await createDockerSandbox();
  t.mock.timers.enable({ apis: ["setInterval"] });
  let reports = 0;
  const task = { ...taskOf("A"), problem: problemWith([]), packageDirectory: ".", tests: "all" };
  const judging = sandbox.judge(task, { onProgress: () => (reports += 1) });
  const socket = await begun;
  for (const left of [3, 2, 1, 0]) {
    t.mock.timers.tick(30_000);
    await eventually("the engine is asked", () => usage.length === left);
  }
  await eventually("both advances are reported", () => reports >= 2);
  socket.write(frame(1, encodeMessage(RAN.with(1, 1))));
  assert.deepEqual([(await judging).verdict, reports], ["CE", 2]);
  await sandbox.close();
});

/** A sandbox whose sessions need no container. */
async function withFakeSessions(t, run = async () => {}) {
  await mockEngine(t);
  const compiled = [];
  t.mock.method(Session.prototype, "compile", async (language, [{ bytes }]) => {
    compiled.push(`${language}:${Buffer.from(bytes).toString()}`);
    await run();
    return { type: "rejected", log: "" };
  });
  return { sandbox: await createDockerSandbox({ workers: 2 }), compiled };
}

test("docker sandbox: the 64 compilations that were used last are kept, and a language must be in the image", async (t) => {
  const { sandbox, compiled } = await withFakeSessions(t);
  for (let number = 0; number < 64; number += 1) await sandbox.run(taskOf(`${number}`));
  for (const task of [taskOf("0"), taskOf("0", "cpp"), taskOf("0"), taskOf("2"), taskOf("1")]) await sandbox.run(task);
  assert.deepEqual(compiled.slice(63), ["c:63", "cpp:0", "c:1"]);
  await assert.rejects(sandbox.run(taskOf("0", "go")), /the Docker sandbox does not support go/);
});

test("docker sandbox: each worker has one job, a cancelled job ends at once, and closing ends the open sessions", async (t) => {
  const waiting = [];
  const { sandbox, compiled } = await withFakeSessions(t, () => new Promise((resolve) => waiting.push(resolve)));
  const { mock: closing } = t.mock.method(Session.prototype, "close");
  const cancelling = new AbortController();
  const [first, , cancelled] = ["a", "b", "c", "d", "e"].map((text) =>
    sandbox.run(taskOf(text), text === "c" ? cancelling : {}),
  );
  cancelling.abort(new Error("enough"));
  await assert.rejects(cancelled, /enough/);
  await assert.rejects(sandbox.run(taskOf("f"), cancelling), /enough/);
  assert.deepEqual([compiled, closing.callCount()], [["c:a", "c:b"], 1]);
  waiting[0]();
  await first;
  await eventually("the next job has begun", () => compiled.length === 3);
  await sandbox.close();
  assert.deepEqual([compiled, closing.callCount()], [["c:a", "c:b", "c:d"], 5]);
});

/** A pool whose containers come from `starts`, which may also hold errors. */
function poolOf(t, sizeMax, ...starts) {
  const removed = [];
  const { mock } = t.mock.method(Container, "start", async () => {
    const { name, usable = true, code } = starts.shift() ?? { name: "spare" };
    if (code !== undefined) throw Object.assign(new Error(name), { code });
    return { name, usable, setMemory() {}, remove: () => removed.push(name) };
  });
  return { pool: new Pool({}, {}, sizeMax), removed, started: () => mock.callCount() };
}

test("docker pool: a container that failed to start or has died is replaced, and after closing each new one is removed", async (t) => {
  const { pool, removed, started } = poolOf(
    t,
    1,
    { code: "EOTHER" },
    { name: "dead", usable: false },
    { name: "a" },
    { name: "b" },
    { name: "c" },
  );
  pool.fill();
  const names = [await pool.take(1), await pool.take(1), await pool.take(1)].map(({ name }) => name);
  assert.deepEqual([names, removed], [["a", "c", "b"], ["dead"]]);
  await pool.close();
  await pool.take(1);
  assert.deepEqual([removed.map(String).toSorted(), started()], [["a", "b", "c", "dead", "spare", "spare"], 7]);
});

test("docker pool: it waits 30 s for an engine that is away, but not for one that refuses or after it is closed", async (t) => {
  const time = virtualTime(t);
  const away = ["ECONNREFUSED", "ENOENT", "ECONNRESET", "EPIPE"].map((code) => ({ code }));
  const { pool } = poolOf(
    t,
    0,
    ...away,
    { name: "back" },
    { code: "EOTHER" },
    ...Array.from({ length: 63 }, () => away[0]),
  );
  assert.deepEqual([(await time.until(pool.take(1))).name, time.elapsedMs()], ["back", 2_000]);
  await assert.rejects(time.until(pool.take(1)), { code: "EOTHER" });
  await assert.rejects(time.until(pool.take(1)), away[0]);
  await pool.close();
  await assert.rejects(time.until(pool.take(1)), away[0]);
  assert.equal(time.elapsedMs(), 2_000 + 30_500);
});

test("docker sandbox: judging and preparing use a session too, and a digest leaves out what is measured", async (t) => {
  const { sandbox, compiled } = await withFakeSessions(t);
  await using folder = await writeFolder({ "check.c": "checker" });
  const problem = problemWith([], { validator: { type: "custom", program: { language: "c", files: ["check.c"] } } });
  await sandbox.prepare(problem, folder.directory);
  const result = await sandbox.judge({
    ...taskOf("submission"),
    problem,
    packageDirectory: folder.directory,
    tests: "all",
  });
  assert.deepEqual(
    [compiled, result.verdict, result.digest],
    [["c:checker", "c:submission"], "CE", resultDigest(result, "verdicts")],
  );
});
