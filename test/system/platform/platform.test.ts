import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { commandName } from "../../../bin/demo/child.ts";
import { inviteText } from "../../../bin/support/invites.ts";
import { socketPathOf } from "../../../src/api/client/index.ts";
import { move, replaceFileSync } from "../../../system/files/index.ts";
import { usableMemory } from "../../../src/node/readiness/index.ts";
import {
  commandLine,
  expandHome,
  expandPatterns,
  isPipe,
  quoted,
  socketOf,
  isMemoryShort,
} from "../../../system/platform/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("sockets: on Windows everything that listens has a pipe, the same for either letter case", () => {
  const node = path.win32.join("C:\\", "Users", "Ada", ".dikast");
  for (const address of [socketPathOf(node, "win32"), socketOf(path.win32.join(node, "evaluator.sock"), "win32")]) {
    assert.match(address, /^\\\\\.\\pipe\\dikast-[0-9a-f]{24}$/);
    assert.ok(isPipe(address));
  }
  assert.equal(socketPathOf(node, "win32"), socketPathOf(node.toLowerCase(), "win32"));
  assert.notEqual(socketPathOf(node, "win32"), socketPathOf(`${node}2`, "win32"));
  assert.equal(socketOf("\\\\.\\pipe\\judge", "win32"), "\\\\.\\pipe\\judge");
});

test("sockets: elsewhere a file beside the data, with a stand-in where the path is too long", () => {
  assert.equal(socketPathOf("/home/ada/.dikast", "darwin"), path.normalize("/home/ada/.dikast/api.sock"));
  assert.ok(Buffer.byteLength(socketPathOf(`/home/${"a".repeat(120)}`, "darwin")) <= 103);
  assert.equal(socketOf("/run/judge.sock", "darwin"), "/run/judge.sock");
});

test("sockets: the temporary folder has a long path too: each gets an address that can be listened on", async (t) => {
  const long = path.join(await temporaryDirectory(t), "t".repeat(100));
  await mkdir(long);
  const before = tmpdir();
  process.env["TMPDIR"] = long;
  t.after(() => (process.env["TMPDIR"] = before));
  const files = ["a.sock", "b.sock"].map((name) => socketOf(path.join(long, name)));
  for (const address of [socketPathOf(long), ...files]) {
    const server = createServer();
    t.after(() => server.close());
    await once(server.listen(address), "listening");
  }
});

test("printed commands: one line that sh, cmd.exe and PowerShell read alike", () => {
  const invite = "dikast://5f0c?v=1&sage=/ip4/192.0.2.7/tcp/9000";
  const words = ["dikast", "join", invite, "--data-dir", "my files"];
  for (const platform of ["linux", "darwin", "win32"] as const) {
    const line = commandLine(words, platform);
    assert.equal(line, `dikast join "${invite}" --data-dir "my files"`);
  }
  assert.equal(quoted("C:\\Users\\Ada\\sum.cpp", "win32"), "C:\\Users\\Ada\\sum.cpp");
  assert.equal(quoted("a$b`c", "linux"), '"a\\$b\\`c"');
});

test("printed commands: a checkout's command has the extension that Windows needs", async (context) => {
  const directory = await temporaryDirectory(context);
  const checkout = path.join(directory, "dikast");
  await writeFile(checkout, "");
  if (process.platform !== "win32")
    assert.equal(commandName("linux", checkout, path.dirname(directory)), `${path.basename(directory)}/dikast`);
  assert.match(commandName("win32", checkout, directory), /dikast\.cmd$/);
  assert.equal(commandName("win32", path.join(directory, "absent"), directory), "dikast");
  const wrapper = await readFile(path.resolve(import.meta.dirname, "../../../bin/dikast.cmd"), "utf8");
  assert.equal(wrapper.trim(), '@node "%~dp0dikast.cjs" %*');
});

test("paths: what cmd.exe and PowerShell do not expand", async (context) => {
  assert.equal(expandHome("~\\contest", "win32", "C:\\Users\\Ada"), "C:\\Users\\Ada\\contest");
  assert.equal(expandHome("~/contest", "win32", "C:\\Users\\Ada"), "C:\\Users\\Ada\\contest");
  assert.equal(expandHome("~/contest", "linux", "/home/ada"), "/home/ada/contest");
  assert.equal(expandHome("a~b", "linux", "/home/ada"), "a~b");
  const directory = await temporaryDirectory(context);
  for (const name of ["b", "a", ".hidden"]) await mkdir(path.join(directory, "contest", name), { recursive: true });
  const expanded = expandPatterns(["contest/*/", "contest/*", "none/*", "plain"], directory);
  assert.deepEqual(
    expanded.map((each) => each.replaceAll(path.sep, "/").replace(/\/$/, "")),
    ["contest/a", "contest/b", "contest/a", "contest/b", "none/*", "plain"],
  );
});

test("invites: a file that PowerShell 5.1 wrote is read", async (context) => {
  const file = path.join(await temporaryDirectory(context), "spring.invite");
  await writeFile(file, Buffer.from("\ufeffdikast://5f0c?v=1\r\n", "utf16le"));
  assert.equal((await inviteText(file))?.trim(), "dikast://5f0c?v=1");
});

test("memory: a Mac with little free memory does not count as short of memory", () => {
  assert.equal(usableMemory("linux", 100, 1_000), 100);
  assert.equal(usableMemory("darwin", 100, 1_000), 500);
});

/** Fails with each of the codes in turn, and then succeeds. */
async function outcome(replace, platform, ...codes) {
  let attempts = 0;
  const attempt = () => {
    const code = codes[attempts++];
    if (code !== undefined) throw Object.assign(new Error(code), { code });
  };
  const done = (async () => await replace("from", "to", platform, attempt))();
  return [await done.then(() => "renamed").catch(({ code }) => code), attempts];
}

for (const [name, replace] of Object.entries({ move, replaceFileSync })) {
  test(`renames: ${name}: a busy file is retried on Windows only, and other errors are not`, async () => {
    assert.deepEqual(await outcome(replace, "win32", "EBUSY", "EPERM", "EACCES"), ["renamed", 4]);
    assert.deepEqual(await outcome(replace, "win32", "EBUSY", "ENOENT"), ["ENOENT", 2]);
    assert.deepEqual(await outcome(replace, "linux", "EBUSY"), ["EBUSY", 1]);
  });
}

const isShort = (total: number, available: number, platform: NodeJS.Platform = "linux") =>
  isMemoryShort({ totalBytes: total * 2 ** 30, availableBytes: available * 2 ** 30 }, platform);

test("memory: short on a small machine or when little is available, which macOS cannot report", () => {
  assert.deepEqual([isShort(4, 3), isShort(16, 1), isShort(16, 8)], [true, true, false]);
  assert.deepEqual([isShort(4, 3, "darwin"), isShort(16, 0.1, "darwin")], [true, false]);
});
