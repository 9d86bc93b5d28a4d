/** The public library's names, and what its own functions do with bad input. Its examples run in test/install. */
import assert from "node:assert/strict";
import { mkdirSync, truncateSync } from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import { test } from "node:test";
import { socketPathOf } from "../../src/api/client/socket-path.ts";
import { controlSocket, processFolder } from "../../src/host/control-client.ts";
import * as library from "../../src/library/index.ts";
import { releasedSample } from "../support/released.ts";

test("library: it exports exactly the public names", () => {
  const names = "ApiError PackageError SandboxError audit connectApi createWasmSandbox readPackage runStudy simulate";
  assert.deepEqual(Object.keys(library), names.split(" "));
});

test("library: an audit: another contest and a cut file are results, and wrong arguments are errors", async () => {
  using sample = releasedSample("23db08c");
  const file = path.join(sample.directory, "contest.dikast-archive");
  const { contest } = await library.audit(file);
  assert.equal((await library.audit(file, { contest })).ok, true);
  assert.equal((await library.audit(file, { contest: "0".repeat(64) })).ok, false);
  await assert.rejects(library.audit(file, { contest: "spring" }), /64 hex digits/);
  await assert.rejects(library.audit(`${file}.absent`), { code: "ENOENT" });
  truncateSync(file, 5_000);
  assert.equal((await library.audit(file)).ok, false);
  assert.throws(() => library.simulate("1"), /whole number/);
});

test("library: connecting: a contest that was closed as unused is opened again", async (t) => {
  using sample = releasedSample("23db08c");
  const root = path.join(sample.directory, "ada");
  mkdirSync(processFolder(root), { recursive: true });
  await assert.rejects(library.connectApi(root), { code: "DIKAST_NOT_RUNNING" });
  const contest = createServer((socket) => socket.resume());
  const host = createServer((socket) =>
    socket.once("data", (line) => {
      if (JSON.parse(String(line)).type === "wake") contest.listen(socketPathOf(root), () => socket.end());
      else socket.end();
    }),
  );
  t.after(() => [host, contest].map((server) => server.close()));
  await new Promise((resolve) => host.listen(controlSocket(root), resolve));
  (await library.connectApi(root)).close();
});
