/** Ordinary JavaScript in a process of the evaluator stands for a program that has escaped from WebAssembly. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import { test } from "node:test";
import { Child } from "../../../../sandbox/wasm/evaluator/child.ts";
import { filesOf } from "../../../../sandbox/wasm/evaluator/confined.ts";
import { confinement, probeConfinement } from "../../../../src/platform/confinement.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

const FILES = new URL("../../../../src/files/index.ts", import.meta.url).href;
const skip = confinement().type === "none" && confinement().reason;

/** Returns what the body of an async function returns. The child is confined only if it has a cache directory. */
async function evaluate(body, { cacheDirectory, mayRead = () => false }) {
  const script = `(async () => {
    const fs = require("node:fs"), net = require("node:net"), { readPart, expectFiles } = await import(${JSON.stringify(FILES)});
    const attempt = async (act) => { try { await act(); return "allowed"; } catch { return "denied"; } };
    const connect = (...to) => require("node:events").once(net.connect(...to), "connect");
    process.send({ type: "result", result: await (async () => { ${body} })() });
  })()`;
  const child = new Child({ entry: "./run-process", execArgv: ["--eval", script], arguments: [], cacheDirectory });
  child.mayRead = mayRead;
  child.hold(true);
  const { result } = await new Promise((resolve, reject) =>
    child.listen(resolve, (reason) => reject(new Error(reason))),
  );
  await child.kill();
  return result;
}

test("confinement: an escaped program: no key, no socket, no process, and no lasting file", { skip }, async (t) => {
  const home = await temporaryDirectory(t);
  const [key, socket, left] = ["key", "api.sock", "left"].map((name) => path.join(home, name));
  writeFileSync(key, "secret");
  const abstract = `\0dikast-test-${process.pid}`;
  const servers = [[0, "127.0.0.1"], [socket], [abstract]].map((at) =>
    createServer((peer) => peer.destroy()).listen(...at),
  );
  t.after(() => servers.map((server) => server.close()));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const attempts = `const [key, socket, abstract, left] = ${JSON.stringify([key, socket, abstract, left])};
    return {
      key: await attempt(() => fs.readFileSync(key)),
      keyThroughParent: await attempt(() => readPart(key, 0, 6)),
      keyThroughProc: await attempt(() => fs.readFileSync("/proc/${process.pid}/root" + key)),
      write: await attempt(() => fs.writeFileSync(left, "")),
      tcp: await attempt(() => connect(${servers[0].address().port}, "127.0.0.1")),
      socket: await attempt(() => connect(socket)),
      abstract: await attempt(() => connect(abstract)),
      parent: await attempt(() => process.kill(${process.pid}, 0)),
    };`;

  const confined = await evaluate(attempts, { cacheDirectory: path.join(home, "cache") });
  assert.deepEqual(new Set(Object.values(confined)), new Set(["denied"]), JSON.stringify(confined));
  assert.ok(!existsSync(left));
  const free = await evaluate(attempts, {});
  assert.deepEqual(new Set(Object.values(free)), new Set(["allowed"]), JSON.stringify(free));
});

test("confinement: a job: it can read the files that its problem names, and no others", { skip }, async (t) => {
  const home = await temporaryDirectory(t);
  const packageDirectory = path.join(home, "problem");
  mkdirSync(packageDirectory);
  const large = randomBytes(9 * 2 ** 20 + 5);
  for (const [name, bytes] of Object.entries({ "1.in": large, "1.ans": "42", key: "secret", "../key": "secret" }))
    writeFileSync(path.join(packageDirectory, name), bytes);
  const problem = {
    tests: [
      { inputFile: "1.in", answerFile: "1.ans" },
      { inputFile: "../key", answerFile: "2.ans" },
    ],
  };
  const result = await evaluate(
    `const files = ["1.in", "1.ans", "2.ans", "key", "../key"].map((name) => ${JSON.stringify(packageDirectory)} + "/" + name);
    const read = (at) => files.map((file) => {
      try { return Buffer.from(readPart(file, at, 2 ** 30).bytes); } catch ({ code }) { return code; }
    });
    const alone = read(3);
    expectFiles(files);
    return [alone, read(0), read(0)];`,
    { cacheDirectory: path.join(home, "cache"), mayRead: filesOf({ type: "prepare", problem, packageDirectory }, []) },
  );
  for (const [index, [first, ...others]] of result.entries()) {
    const at = index === 0 ? 3 : 0;
    assert.ok(large.subarray(at).equals(first));
    assert.deepEqual(others, [Buffer.from("42").subarray(at), "ENOENT", "EACCES", "EACCES"]);
  }
});

test("confinement: the system refuses namespaces: programs still run, and doctor says why", { skip }, async (t) => {
  const home = await temporaryDirectory(t);
  // A user namespace of this test's own, in which no further one can be made.
  const refusing = [
    "--user",
    "--map-root-user",
    "sh",
    "-c",
    'echo 0 >/proc/sys/user/max_user_namespaces; exec "$@"',
    "sh",
  ];
  const doctor = [path.resolve(import.meta.dirname, "../../../../bin/main.ts"), "doctor", "--data-dir", home];
  const said = execFileSync("unshare", [...refusing, process.execPath, ...doctor], { encoding: "utf8" });
  assert.match(said, /the sandbox works.*not by the operating system: namespaces are not available here \(bwrap: /);
});

test("confinement: where there is none: the reason is known", () => {
  assert.match(probeConfinement({}, "win32").reason, /only on Linux/);
  assert.match(probeConfinement({ PATH: "/nowhere" }, "linux").reason, /bubblewrap is not installed/);
  assert.match(probeConfinement({ DIKAST_CONFINE: "off" }, "linux").reason, /DIKAST_CONFINE/);
});
