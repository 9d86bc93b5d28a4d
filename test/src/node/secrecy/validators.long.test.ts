/** Secret checkers and interactors, with real nodes and the real sandbox. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { ANSWERS, startContest } from "./contest.ts";
import { snoop } from "./snoop.ts";
import { sharedSandbox } from "../../../support/sandbox.ts";

process.env["DIKAST_GUESTS_RUN"] = "browser";

const sandbox = await sharedSandbox();
after(async () => await sandbox.close());

const PROBLEMS = {
  "contest/a/problem.yaml": "name: Checked\nvalidation: custom\nlimits:\n  time_limit: 1\n",
  "contest/a/output_validators/check.py": `# SECRET-CHECKER
import sys
sys.exit(42 if abs(int(input())) == int(open(sys.argv[2]).read()) else 43)
`,
  "contest/b/problem.yaml": "name: Interactive\nvalidation: custom interactive\nlimits:\n  time_limit: 1\n",
  "contest/b/output_validators/talk.py": `# SECRET-INTERACTOR
import sys
a, b = map(int, open(sys.argv[1]).read().split())
print(a, b, flush=True)
sys.exit(42 if int(input()) == a + b else 43)
`,
};
const SUM = "print(sum(map(int, input().split())))\n";
const NEGATED = "print(-sum(map(int, input().split())))\n";

async function samplesAt(contest, name, problem, source, input = null) {
  const sources = [{ name: "a.py", bytes: Buffer.from(source) }];
  await contest.until("the problem is open", () =>
    contest.network
      .node(name)
      .problems()
      .every(({ state }) => state === "open"),
  );
  const hooks = { signal: AbortSignal.timeout(60_000), onProgress: () => {} };
  return await contest.network.node(name).testRun({ problem, language: "python3", sources, input }, hooks);
}

const secretsIn = (text) =>
  ["SECRET-CHECKER", "SECRET-INTERACTOR", ANSWERS.a, ANSWERS.b].filter((secret) => text.includes(secret));

async function secretsAt(contest, name) {
  await contest.fetched(name);
  return secretsIn((await snoop(contest.network, contest.root, name, contest.received.get(name))).text);
}

/** What this host sends to its guests' browsers, so that they can run the samples. */
async function secretsForGuestsOf(contest, name) {
  const { forBrowsers } = contest.network.node(name);
  const kits = await Promise.all(["a", "b"].map((each) => forBrowsers.runKit(each, AbortSignal.timeout(60_000))));
  return secretsIn(
    kits
      .flatMap(({ problem, files }) => [JSON.stringify(problem), ...files.values()].map((part) => Buffer.from(part)))
      .join(),
  );
}

test("secrecy, real sandbox: a checker and an interactor judge, and reach solvers only", async (t) => {
  const contest = await startContest(t, "evaluators: solvers\n", 4, PROBLEMS, sandbox);
  await contest.open();
  const views = [
    await contest.judged("p1", "a", NEGATED),
    await contest.judged("p2", "a", "print(3)\n"),
    await contest.judged("p1", "b", SUM),
    await contest.judged("p2", "b", "input()\nprint(3)\n"),
  ];
  assert.deepEqual(
    views.map(({ verdict, testsDone }) => `${verdict} ${testsDone}`),
    ["AC 2", "WA 2", "AC 2", "WA 2"],
  );
  const tenth = 100 * sandbox.profile.costPerVirtualMs;
  assert.ok(
    views.every(({ costMax }) => costMax > 0 && costMax % tenth === 0),
    JSON.stringify(views),
  );

  assert.match((await samplesAt(contest, "p2", "a", NEGATED)).runs[0].remark, /The checker is secret/);
  await assert.rejects(samplesAt(contest, "p2", "b", SUM), { code: "DIKAST_SECRET_INTERACTOR" });
  assert.equal((await samplesAt(contest, "p2", "b", SUM, Buffer.from("4 5\n"))).runs[0].output, "9\n");
  for (const name of ["p1", "p2"]) assert.deepEqual(await secretsAt(contest, name), [], "no panel can be drawn yet");
  for (const name of ["p2", "p3"])
    await Promise.all([contest.judged(name, "a", NEGATED), contest.judged(name, "b", SUM)]);
  assert.deepEqual(await secretsAt(contest, "p1"), [], "it has had no work yet");
  await Promise.all([contest.judged("p4", "a", "print(3)\n"), contest.judged("p4", "b", "input()\nprint(3)\n")]);
  await contest.until("the solver has the tests", () => contest.network.node("p1").state.secrets.keys.size === 2);
  assert.equal((await secretsAt(contest, "p1")).length, 4);
  for (const host of ["sage", "p1", "p2"]) assert.deepEqual(await secretsForGuestsOf(contest, host), [], host);

  await contest.end();
  await contest.order({ type: "finalize" });
  await contest.until("the keys are published", () => contest.ledger("sage").secrecy.rootKeys.size > 0);
  assert.deepEqual((await contest.audit()).outcomes, Array(10).fill("equal"));
});

test("secrecy, real sandbox: interactive_samples: always: contestants get the interactor, and no more", async (t) => {
  const contest = await startContest(t, "evaluators: organizers\ninteractive_samples: always\n", 3, PROBLEMS, sandbox);
  await contest.open();
  const { verdict, runs } = await samplesAt(contest, "p1", "b", SUM);
  assert.deepEqual([verdict, runs[0].turns.map(({ text }) => text).join("")], ["AC", "1 2\n3\n"]);
  assert.equal((await samplesAt(contest, "p1", "b", NEGATED)).verdict, "WA");
  assert.deepEqual(await secretsAt(contest, "p1"), ["SECRET-INTERACTOR"]);
  assert.deepEqual(await secretsForGuestsOf(contest, "sage"), ["SECRET-INTERACTOR"]);
});

test("secrecy, real sandbox: interactive_samples: never: the samples are refused at evaluators: all", async (t) => {
  const contest = await startContest(t, "interactive_samples: false\n", 3, PROBLEMS, sandbox);
  await contest.open();
  await assert.rejects(samplesAt(contest, "p1", "b", SUM), { code: "DIKAST_SECRET_INTERACTOR" });
  assert.equal((await samplesAt(contest, "p1", "a", NEGATED)).verdict, "AC");
  assert.equal((await contest.judged("p1", "b", SUM)).verdict, "AC");
  assert.deepEqual(await secretsForGuestsOf(contest, "p1"), ["SECRET-CHECKER"]);
});
