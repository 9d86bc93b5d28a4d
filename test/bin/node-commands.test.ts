/** Commands that query the running node, tested against a scripted node. */
import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { FakeSandbox } from "../../sandbox/index.ts";
import type { NodeInfo } from "../../src/api/operations/index.ts";
import { nobleSigner } from "../../protocol/model/index.ts";
import { loadOrCreateKey } from "../../src/node/identity/index.ts";
import { run, start } from "../support/command.ts";
import { dikast } from "../support/in-process.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { eventually } from "../support/eventually.ts";
import { strayInvite } from "../support/invites.ts";
import { secretKeyFor } from "../support/keys.ts";
import { writeTree } from "../support/trees.ts";
import { BOARD, CONTEST, nodeIn, REFUSED_BY_COMPILER, SAGE, SLOW } from "./scripted-node.ts";
import { openWorld } from "../support/world/index.ts";

test("export: each format, to standard output and to a file with its extension", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, BOARD);
  const at = { cwd: directory };
  const team = BOARD.rows[0]?.team;
  const tsv = await dikast(["export", "--data-dir", directory], at);
  assert.deepEqual(
    [tsv.exitCode, tsv.stdout],
    [0, `scoreboard\t1\n=cmd()<script>\t${team}\t1\t1\t5\t1\t5\n`],
    tsv.stderr,
  );
  assert.match(tsv.stderr, /^these results are (not )?final/);
  const csv = await dikast(["export", "--data-dir", directory, "--format", "csv"], at);
  assert.match(csv.stdout, /^1,'=cmd\(\)<script>,/m);
  const html = await dikast(["export", "--data-dir", directory, "--out", "board.html", "--json"], at);
  assert.deepEqual(html.json, [{ type: "exported", format: "html", file: "board.html" }]);
  const page = await readFile(path.join(directory, "board.html"), "utf8");
  assert.match(page, /<title>Spring<\/title>/);
  assert.equal(page.includes("<script"), false);
  assert.match(page, /^h1, th,.* \{ mso-number-format: "\\@"; \}$/m);
  const bad = await dikast(["export", "--data-dir", directory, "--out", "board.xls", "--json"], at);
  assert.deepEqual([bad.exitCode, bad.json[0]?.["code"]], [2, "DIKAST_USAGE"]);
});

test("export: before there is a board: one sentence", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, null);
  const outcome = await dikast(["export", "--data-dir", directory, "--json"]);
  assert.deepEqual([outcome.exitCode, outcome.json[0]?.["code"]], [1, "DIKAST_NO_BOARD"]);
});

test("board: --full while it is frozen, and the node may not look: refused in words", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, { ...BOARD, frozen: true });
  const outcome = await dikast(["board", "--full", "--data-dir", directory, "--json"]);
  assert.deepEqual([outcome.exitCode, outcome.json[0]?.["code"]], [1, "DIKAST_NOT_AN_ORGANIZER"]);
  assert.match(outcome.stderr, /only organizers can see results hidden by the freeze/);
  assert.match((await dikast(["board", "--data-dir", directory])).stdout, /the scoreboard is frozen/);
});

test("join: an unreachable sage: it is reported early and again later, with advice, and nothing is left behind", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  const invite = strayInvite(CONTEST, nobleSigner(secretKeyFor("gone")).id);
  const args = ["join", invite, "--sandbox", "fake", "--listen", "none", "--data-dir", directory, "--stop-with-input"];
  const node = start(args);
  t.after(() => node.process.kill("SIGKILL"));
  await eventually(
    "what is tried",
    () => /^contacting the organizer at \/ip4\/127\.0\.0\.1\/tcp\/9 …$/m.test(node.stdout()),
    60_000,
  );
  await eventually(
    "what to do",
    () => /^no answer from .*Check that the organizer's node is running/m.test(node.stdout()),
    20_000,
  );
  node.process.stdin?.end();
  assert.equal((await node.ended).code, 0);
  assert.deepEqual(await readdir(directory), []);
});

test("join: an earlier contest without its invite: the log says why the node stopped", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  const sages = [{ id: SAGE, addresses: ["/ip4/127.0.0.1/tcp/9"] }];
  const membership = { role: "participant", contest: CONTEST, sages, token: null };
  await loadOrCreateKey(directory);
  await writeFile(path.join(directory, "membership.json"), JSON.stringify(membership));
  const options = ["--sandbox", "fake", "--listen", "none", "--web", "off", "--stop-with-input"];
  const node = start(["join", ...options, "--data-dir", directory]);
  t.after(() => node.process.kill("SIGKILL"));
  await eventually("it asks", () => /^contacting the organizer at/m.test(node.stdout()), 60_000);
  node.process.stdin?.end();
  assert.equal((await node.ended).code, 0);
  const log = await readFile(path.join(directory, "log/dikast.log"), "utf8");
  assert.match(log, /"reason":"input ended".*"the node is stopping"/);
});

test("sage transfer: to another sage, by its id or the end of it", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  const asked = await nodeIn(t, directory, BOARD);
  for (const name of [SAGE, `…${SAGE.slice(-6)}`]) {
    const outcome = await dikast(["sage", "transfer", name, "--data-dir", directory]);
    assert.deepEqual([outcome.exitCode, outcome.stderr], [0, ""]);
  }
  assert.deepEqual(
    asked.filter(({ type }) => type === "transfer").map(({ to }) => to),
    [SAGE, SAGE],
  );
  const unknown = await dikast(["sage", "transfer", "Nobody", "--data-dir", directory, "--json"]);
  assert.equal(unknown.json[0]?.["code"], "DIKAST_UNKNOWN_NODE");
});

test("open: with fewer than a verdict needs: says so, and what to do", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, BOARD);
  const outcome = await dikast(["contest", "start", "--data-dir", directory]);
  assert.equal(outcome.exitCode, 0, outcome.stderr);
  assert.match(outcome.stdout, /^only 2 nodes are registered, but judging needs 3, .*--role juror/m);
});

test("submit --watch: a submission that no cluster could judge: it is explained, and no signers are listed", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, BOARD);
  await writeTree(directory, { "sum.py": "print(1)\n" });
  const args = ["submit", "sum.py", "--problem", "sum", "--watch", "--data-dir", directory];
  const outcome = await dikast(args, { cwd: directory });
  assert.equal(outcome.exitCode, 3, outcome.stderr);
  assert.match(outcome.stdout, /^JE {2}it could not be judged, .*organizer/m);
});

test("submit --watch: the compiler refuses it: its words, which come after the verdict, are shown without what steers a terminal", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, BOARD, REFUSED_BY_COMPILER);
  await writeTree(directory, { "sum.cpp": "int main(){\n" });
  const args = ["submit", "sum.cpp", "--problem", "sum", "--watch", "--data-dir", directory];
  const outcome = await dikast(args, { cwd: directory });
  assert.equal(outcome.exitCode, 3, outcome.stderr);
  assert.match(outcome.stdout, /^CE {2}signed by 2 judges\n\nsum\.cpp:1:12: error: expected '\}'�\[2J$/m);
});

test("submissions: one per line, with the reason for a wait; an id's prefix shows its tests", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, BOARD);
  const all = await dikast(["submissions", "--data-dir", directory]);
  assert.equal(all.exitCode, 0, all.stderr);
  const rows = all.stdout.trim().split("\n");
  assert.match(rows[0] ?? "", /sum {2}c +not delivered \(refused: too many at once\)$/);
  assert.match(rows[1] ?? "", /sum {2}cpp +CE$/);
  assert.match(rows[2] ?? "", /sum {2}cpp +TLE +30 +2\.5 ms$/);
  const one = await dikast(["submissions", SLOW.submission.slice(0, 6), "--data-dir", directory]);
  assert.match(
    one.stdout,
    /^first failed test: #2 \(TLE\)\npoints: 30 of 100 \(partially correct\)\ntime 2\.5 ms, memory 3 MiB$/m,
  );
  assert.match(one.stdout, /^#1 {2}AC +1 ms$/m);
  const none = await dikast(["submissions", "zz", "--data-dir", directory]);
  assert.deepEqual([none.exitCode, none.stderr], [2, "dikast: there is no submission zz\n"]);
});

test("status: the judge profile, whole, and whether it is the contest's; the clock's uncertainty", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, BOARD);
  const { profile } = new FakeSandbox();
  const outcome = await dikast(["status", "--verbose", "--data-dir", directory]);
  assert.match(
    outcome.stdout,
    new RegExp(`^judge profile +fake ${profile.hash}, not the contest's \\(${CONTEST}\\)`, "m"),
  );
  assert.match(outcome.stdout, /^clock +corrected by -4 ms, ±7 ms$/m);
  const asked = await dikast(["status", "--data-dir", directory, "--json"]);
  const info = asked.json[0]?.["node"] as NodeInfo | undefined;
  assert.deepEqual([info?.judge.profile, info?.judge.contestProfile], [profile.hash, CONTEST]);
});

test("invite: a node that is no sage: says whom to ask", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await nodeIn(t, directory, BOARD);
  const outcome = await dikast(["invite", "--data-dir", directory, "--json"]);
  assert.deepEqual([outcome.exitCode, outcome.json[0]?.["code"]], [1, "DIKAST_NO_SAGE"]);
});

test("join, doctor, sage: an invalid invite: one sentence with the way out, and nothing is left behind", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  await writeTree(directory, { "bad.invite": "hello\n", "large.invite": "x".repeat(20_000) });
  const before = process.cwd();
  process.chdir(directory);
  const cases = [
    ["nofile.invite", /"nofile\.invite" is neither an invite \(dikast:\/\/…\) nor a file; copy the whole invite/],
    ["example.org", /is neither an invite .* nor a file/],
    ["bad.invite", /it does not begin with dikast:.*; copy the whole invite, or ask the organizer/],
    ["large.invite", /too large for an invite/],
    ["dikast://xyz", /; copy the whole invite, or ask/],
    [`dikast://${CONTEST}?v=1`, /it names no sage; copy the whole invite/],
    [`dikast://${CONTEST}?v=7`, /for version 7 of the protocol, .*; install the version that the organizer uses$/],
  ] as const;
  for (const [index, [invite, says]] of cases.entries()) {
    const others = index === 0 ? [["sage", "--join", invite] as const, ["doctor", invite] as const] : [];
    for (const command of [["join", invite] as const, ...others]) {
      // These commands close their input and end their process, so they get one of their own.
      const { code, stderr } = await run(...command, "--data-dir", "data");
      assert.deepEqual([code, stderr.trim().split("\n").length], [2, 1], `${command.join(" ")}: ${stderr}`);
      assert.match(stderr.trim(), says);
    }
  }
  process.chdir(before);
});
