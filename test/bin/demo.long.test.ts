import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { type TestContext, test } from "node:test";
import { isAlive, type Running, run, start } from "../support/command.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { eventually } from "../support/eventually.ts";
import { sized } from "../support/forms.ts";

/** A folder of one package whose submissions say by marks what the fake sandbox makes of them. */
async function contest(context: TestContext): Promise<string> {
  const directory = await temporaryDirectory(context);
  const files: Readonly<Record<string, string>> = {
    "problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
    "problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd.\n",
    "data/secret/1.in": "1 2\n",
    "data/secret/1.ans": "3\n",
    "data/secret/2.in": "5 6\n",
    "data/secret/2.ans": "11\n",
    "submissions/accepted/good.py": "# @FAKE@ sum\n",
    "submissions/accepted/good.cpp": "// @FAKE@ sum\n",
    "submissions/wrong_answer/wrong.py": "# @FAKE@ delay 500\n# @FAKE@ print 3\n",
    "submissions/run_time_error/crash.py": "# @FAKE@ crash\n",
    "submissions/compile_error/reject.cpp": "// @FAKE@ reject\n",
    "submissions/time_limit_exceeded/loop.cpp": "// @FAKE@ loop\n",
  };
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(directory, "sum", name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  return directory;
}

/** Process ids of the nodes of the demo that `running` is, by name; empty before they hold their locks. */
function nodesOf(running: Running): {
  readonly directory: string | undefined;
  readonly pids: ReadonlyMap<string, number>;
} {
  const directory = readdirSync(tmpdir())
    .filter((name) => name.startsWith("dikast-demo-"))
    .map((name) => path.join(tmpdir(), name))
    .find((each) => readIfThere(path.join(each, "pid")) === `${running.process.pid}`);
  const pids = new Map<string, number>();
  for (const name of directory === undefined ? [] : readdirSync(directory)) {
    const lock = readIfThere(path.join(directory as string, name, "lock"));
    if (lock !== undefined) pids.set(name, (JSON.parse(lock) as { pid: number }).pid);
  }
  return { directory, pids };
}

function readIfThere(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}

const results = (running: Running): number => running.stdout().split('"type":"result"').length - 1;
const ARGS = ["demo", "--sandbox", "fake", "--nodes", "4", "--json"];

test("demo --once: a participant is killed in between: only a misplaced solution fails it, and nothing is left", async (context) => {
  const folder = await contest(context);
  writeFileSync(path.join(folder, "sum", "submissions", "accepted", "liar.py"), "# @FAKE@ print 0\n");
  const running = start([...ARGS, "--once", "--no-kill", "--contest", folder]);
  await eventually("the first results are there", () => results(running) >= 2, 100_000);
  const { directory, pids } = nodesOf(running);
  assert.equal(pids.size, 5);
  const victims = [...pids].filter(([name]) => name !== "sage");
  const [name, pid] = victims[Math.floor(Math.random() * victims.length)] as [string, number];
  context.diagnostic(`killed ${name}`);
  process.kill(pid, "SIGKILL");
  const { code, lines, stderr } = await running.ended;
  const { type, submissions, asExpected, unexpected, boardsEqual, clusters, ...rest } = lines.at(-1) as Record<
    string,
    unknown
  >;
  assert.deepEqual(
    { type, submissions, asExpected, unexpected, boardsEqual, clusters },
    { type: "summary", submissions: 7, asExpected: 6, unexpected: 1, boardsEqual: true, clusters: 1 },
  );
  assert.deepEqual(Object.keys(rest).toSorted(), ["elections", "sessions", "verdictMsP50", "verdictMsP95"]);
  assert.equal(code, 3, stderr);
  assert.ok(lines.some((line) => line["type"] === "node-died"));
  assert.ok(!lines.some((line) => line["type"] === "leader-killed"));
  assert.ok(!existsSync(directory as string));
  for (const each of pids.values()) assert.ok(!isAlive(each));
});

test("demo --once: individual windows and hidden verdicts: the killed leader is replaced, and the saved archive is audited", async (context) => {
  const archive = path.join(await temporaryDirectory(context), "demo.dikast-archive");
  const folder = await contest(context);
  const settings =
    "name: Exam\nduration: 2:00:00\nevaluators: organizers\nhide_scoreboard: true\nindividual_window: 30m\n";
  writeFileSync(path.join(folder, "contest.yaml"), settings);
  const flags = ["--nodes", "3", "--once", "--archive", archive, "--contest", folder];
  const { code, lines, stderr } = await start([...ARGS, ...flags]).ended;
  assert.equal(code, 0, stderr);
  const [killed, failOver, audit, ...more] = lines.filter(({ type }) =>
    ["leader-killed", "fail-over", "audit", "node-died"].includes(type),
  );
  assert.deepEqual([killed.pending, failOver.killed, failOver.lost, more], [1, killed.name, [], []]);
  assert.notEqual(failOver.leader, killed.name);
  assert.ok(failOver.checked >= 3);
  assert.deepEqual([audit.passed, audit.submissions, audit.sources], [true, 6, 6]);
  const [again] = (await start(["audit", archive, "--json"]).ended).lines;
  assert.deepEqual(again.head, audit.head);
  assert.ok(again.terms >= 2);
  assert.equal(lines.at(-1).type, "summary");
});

test("demo --once --verbose: prints the protocol's steps and each verdict's time", async (context) => {
  const flags = ["--once", "--verbose", "--sandbox", "fake", "--nodes", "3", "--contest", await contest(context)];
  const { stdout } = await start(["demo", ...flags]).ended;
  assert.match(stdout, /Solon registered.* leads the contest .*: evaluated .*\nok A accepted\/good\.py +AC /s);
});

test("demo: killed itself: its nodes end with it, and the next one removes what it left, and can be interrupted while it starts", async (context) => {
  const folder = await contest(context);
  const running = start([...ARGS, "--contest", folder]);
  await eventually("all nodes are up", () => nodesOf(running).pids.size === 5, 100_000);
  const { directory, pids } = nodesOf(running);
  running.process.kill("SIGKILL");
  await eventually("all nodes have ended", () => [...pids.values()].every((pid) => !isAlive(pid)));
  assert.ok(existsSync(directory as string));
  const next = start([...ARGS, "--contest", folder]);
  await eventually("what was left is removed", () => !existsSync(directory as string), 60_000);
  await eventually("it has a directory", () => nodesOf(next).directory !== undefined, 60_000);
  const own = nodesOf(next).directory;
  next.process.kill("SIGINT");
  assert.equal((await next.ended).code, 0);
  assert.ok(!existsSync(own as string));
});

test("demo --once: the output tells the story in two screens of 80 columns, and names what was not as expected", async () => {
  const flags = ["--once", "--all", "--sandbox", "fake", "--concurrency", "9", ...sized(["--nodes", "4"], [])];
  const { code, stdout } = await start(["demo", ...flags]).ended;
  assert.equal(code, 3);
  assert.deepEqual(
    stdout.split("\n").filter((line) => line.length > 80),
    [],
  );
  // The fake sandbox rejects all of the demo's solutions.
  assert.match(stdout, /not as expected: A accepted\/count\.cpp got WA, and should get AC/);
  assert.match(stdout, /^\d+ of 30 verdicts as expected$/m);
  assert.match(stdout, /killed the central leader, .* was elected in .*; nothing was lost .*\nthe archive is valid/s);
  const story = stdout.replace(/^not as expected:.*?(?=^\d+ of 30)/ms, "");
  assert.ok(story.split("\n").length <= 59, story);
});

test("dikast demo: a port that is taken: exit code 1, the address, no process left", async (context) => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  context.after(() => server.close());
  const { port } = server.address() as { port: number };
  const { code, stderr } = await run("demo", "--once", "--nodes", "3", "--sandbox", "fake", "--port", `${port}`);
  assert.equal(code, 1);
  assert.match(stderr, /the network did not start: the address .* is already in use/);
});
