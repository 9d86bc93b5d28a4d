/** The commands that keep running must end with a clear message if they cannot start. */
import assert from "node:assert/strict";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import path from "node:path";
import { test } from "node:test";
import { run } from "../support/command.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { strayInvite } from "../support/invites.ts";
import { openWorld } from "../support/world/index.ts";

/** Well-formed, but nothing listens at its address. */
const INVITE = strayInvite("5f".repeat(32), "16Uiu2HAm5hPxT7s3TA2f4b4YjAPzS7yLRSgdj87ysDZ6NAXMiRuY");

const USAGE = [
  [
    "an invalid invite",
    ["join", "hello", "--data-dir", "/tmp/dikast-test-none"],
    /"hello" is neither an invite \(dikast:.*\) nor a file; copy the whole invite/,
  ],
  ["no invite", ["join", "--data-dir", "/tmp/dikast-test-none"], /give an invite/],
  ["too few nodes", ["demo", "--nodes", "2"], /a contest needs 3 to 200 participants/],
  ["clusters larger than the network", ["demo", "--nodes", "4", "--cluster-size", "5"], /use --nodes 5 or more/],
  ["--nodes is not a number", ["demo", "--nodes", "many"], /Expected an integer from 1 to 10000/],
] as const;
for (const [what, args, message] of USAGE) {
  test(`dikast: ${what}: exit code 2 and a sentence`, async (t) => {
    await openWorld(t);
    const { code, stderr, stdout } = await run(...args);
    assert.equal(code, 2, stderr);
    assert.match(stderr, message);
    assert.doesNotMatch(stderr, /\n\s+at /);
    assert.equal(stdout, "");
  });
}

test("dikast sage: a port that is taken: exit code 1, the address, no stack", async (context) => {
  await openWorld(context);
  const directory = await temporaryDirectory(context);
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  context.after(() => server.close());
  const { port } = server.address() as { port: number };
  const contest = path.join(import.meta.dirname, "..", "..", "examples", "demo");
  const listen = `/ip4/127.0.0.1/tcp/${port}`;
  const { code, stderr, lines } = await run(
    "sage",
    "--contest",
    contest,
    "--sandbox",
    "fake",
    "--listen",
    listen,
    "--json",
    "--data-dir",
    directory,
  );
  assert.equal(code, 1);
  assert.match(stderr, new RegExp(`the address ${listen} is already in use`));
  assert.equal(lines.at(-1)?.["code"], "DIKAST_ADDRESS_IN_USE");
});

test("dikast demo and sage: a folder without a problem, a damaged package, no folder: exit code 1 and where", async (context) => {
  await openWorld(context);
  const directory = await temporaryDirectory(context);
  const empty = await run("demo", "--contest", directory);
  assert.equal(empty.code, 1);
  assert.match(empty.stderr, /no problem package/);
  await mkdir(path.join(directory, "broken"));
  await writeFile(path.join(directory, "broken", "problem.yaml"), "name: [");
  for (const args of [
    ["demo", "--once"],
    ["sage", "--sandbox", "fake", "--data-dir", path.join(directory, "data")],
  ]) {
    const broken = await run(...args, "--contest", directory);
    assert.equal(broken.code, 1);
    assert.match(broken.stderr, /problem\.yaml/);
    assert.doesNotMatch(broken.stderr, /\n\s+at /);
  }
  const missing = await run(
    "sage",
    "--contest",
    path.join(directory, "nowhere"),
    "--data-dir",
    path.join(directory, "data"),
  );
  assert.equal(missing.code, 1);
  assert.match(missing.stderr, /does not exist/);
});

test("dikast join: the data directory is in use: exit code 1, the process is named", async (context) => {
  await openWorld(context);
  const directory = await temporaryDirectory(context);
  // One from before this system started would be a dead one's.
  const since = new Date().toISOString();
  await writeFile(path.join(directory, "lock"), JSON.stringify({ pid: process.pid, since, boot: await bootId() }));
  await writeFile(path.join(directory, "store"), "the other node's");
  const { code, stderr } = await run("join", INVITE, "--data-dir", directory, "--sandbox", "fake");
  assert.equal(code, 1);
  assert.match(stderr, new RegExp(`is in use by process ${process.pid} since ${since}; stop that node first`));
  assert.deepEqual((await readdir(directory)).sort(), ["lock", "store"]);
});

async function bootId(): Promise<string> {
  if (process.platform !== "linux") return "";
  return (await readFile("/proc/sys/kernel/random/boot_id", "utf8").catch(() => "")).trim();
}
