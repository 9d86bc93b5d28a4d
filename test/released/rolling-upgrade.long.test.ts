/** Real nodes are upgraded one at a time during a contest, with a change of the sandbox's results. */
import assert from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, before, test } from "node:test";
import { lineOf, SHARED_EVALUATOR, start } from "../support/command.ts";
import { repeats } from "../support/forms.ts";
import { run } from "../support/in-process.ts";
import { eventually } from "../support/eventually.ts";
import { SHIPPED_FOLDERS } from "../../scripts/sources.ts";
import { MAIN } from "../support/main.ts";
import { publicYaml } from "../support/public-settings.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const SOURCES = [...SHIPPED_FOLDERS, "package.json"];
const LOCAL = ["--json", "--web", "off", "--listen", "/ip4/127.0.0.1/tcp/0", "--slots", "1"];
const WAIT_MS = 120_000;

const directory = mkdtempSync(path.join(tmpdir(), "dikast-rolling-"));
const file = (...names) => path.join(directory, ...names);
const NEXT = file("next", "bin", "main.ts");

function write(name, text) {
  mkdirSync(path.dirname(file(name)), { recursive: true });
  writeFileSync(file(name), text);
}

before(() => {
  // Today's sources with another digest, so that no result equals the earlier version's, whatever else has changed.
  for (const name of SOURCES) cpSync(path.join(ROOT, name), file("next", name), { recursive: true });
  let digest = readFileSync(file("next/sandbox/judging/digest.ts"), "utf8");
  for (const text of ["JUDGING_VERSION = ", "`dikast/result/"]) {
    assert.ok(digest.includes(text));
    digest = digest.replaceAll(text, `${text}9`);
  }
  write("next/sandbox/judging/digest.ts", digest);
  symlinkSync(path.join(ROOT, "node_modules"), file("next/node_modules"), "junction");
  write(
    "contest/contest.yaml",
    publicYaml("name: Upgrade\nproblems: [hello]\nregistration: open\nlanguages: [javascript]\n"),
  );
  write("contest/hello/problem.yaml", "problem_format_version: 2025-09\nname: Hello\nlimits:\n  time_limit: 10\n");
  write("contest/hello/statement/problem.en.md", "Print hello.\n");
  for (const group of ["sample", "secret"]) {
    write(`contest/hello/data/${group}/1.in`, `${group}\n`);
    write(`contest/hello/data/${group}/1.ans`, "hello\n");
  }
  write("hello.js", 'console.log("hello");\n');
});
after(() => rmSync(directory, { recursive: true, force: true }));

async function stop(node) {
  node?.process.kill();
  await node?.ended;
}

const environments = new Map([[MAIN, Promise.resolve(SHARED_EVALUATOR)]]);
const evaluators = [];
after(async () => {
  for (const evaluator of evaluators) evaluator.process.stdin.end();
  for (const evaluator of evaluators) await evaluator.ended;
});

/** The nodes of one version share that version's evaluator, and the modules that Node has compiled for it. */
async function prepare(program) {
  const socket = path.join(path.dirname(program), "evaluator.sock");
  const evaluator = start([socket, "1", "once"], {}, 30 * WAIT_MS, [], path.join(program, "../demo/evaluator.ts"));
  evaluators.push(evaluator);
  // Node saves its compile cache only when a process exits.
  await start(["sage", "--help"], {}, WAIT_MS, [], program).ended;
  await lineOf(evaluator, "ready", WAIT_MS);
  return { DIKAST_EVALUATOR: socket };
}

const verdictsAt = (node) => node.stdout().match(/^.*"verdict-settled".*\n/gm) ?? [];

/** A sage and three teams, all of which start with the program `main` and can be upgraded to `NEXT`. */
async function contestOf(t, name, main) {
  const [nodes, started, ids] = [new Map(), [], new Map()];
  t.after(() => Promise.all(started.map(stop)));
  const at = (who) => ["--data-dir", file(name, who)];
  const launch = async (who, args, program) => {
    await stop(nodes.get(who));
    if (!environments.has(program)) environments.set(program, prepare(program));
    const environment = await environments.get(program);
    nodes.set(who, start([...args, ...at(who), ...LOCAL], environment, 5 * WAIT_MS, [], program));
    started.push(nodes.get(who));
    const ready = await lineOf(nodes.get(who), "ready", WAIT_MS);
    ids.set(ready.node, who);
    return ready;
  };
  const { invite } = await launch("sage", ["sage", "--contest", file("contest"), "--open-at", "3"], main);
  await Promise.all(["ada", "bob", "cleo"].map((who) => launch(who, ["join", invite, "--name", who], main)));
  await lineOf(nodes.get("ada"), "leader-elected", WAIT_MS);
  /** Submits as Ada, and returns who signed the verdict. */
  const judges = async () => {
    const count = verdictsAt(nodes.get("ada")).length;
    const { code, stderr } = await run("submit", file("hello.js"), "--problem", "A", ...at("ada"));
    assert.equal(code, 0, stderr);
    await eventually("a verdict", () => verdictsAt(nodes.get("ada")).length > count, WAIT_MS);
    const { verdict, voters } = JSON.parse(verdictsAt(nodes.get("ada")).at(-1));
    assert.equal(verdict, "AC");
    for (const node of started) assert.doesNotMatch(node.stdout(), /"type":"(excluded|quarantined|disputed|fork)"/);
    return voters.map((id) => ids.get(id)).toSorted((a, b) => a.localeCompare(b));
  };
  return {
    at,
    upgrade: (who) => launch(who, who === "sage" ? ["sage"] : ["join", invite], NEXT),
    status: async (who) => (await run("status", "--json", ...at(who))).lines[0].status,
    said: (who, text) => eventually(`${who} says ${text}`, () => nodes.get(who).stdout().includes(text), WAIT_MS),
    verdictCount: () => verdictsAt(nodes.get("ada")).length,
    // While the leader takes a restarted or stalled member for dead, it gives tasks straight to the sage.
    // So both of these submit again until the members have been asked.
    membersJudge: () => eventually("Bob and Cleo judge", async () => (await judges()).join() === "bob,cleo", WAIT_MS),
    async abstains(who) {
      const hasAbstained = async () => {
        assert.deepEqual(await judges(), ["sage"]);
        return nodes.get(who).stdout().includes("another version of the sandbox");
      };
      await eventually(`${who} abstains`, hasAbstained, WAIT_MS);
    },
  };
}

test(
  "rolling upgrade: from this version: the contest switches when most members have the sage's sandbox",
  repeats("test/sim/rules/upgrading.test.ts"),
  async (t) => {
    const contest = await contestOf(t, "current", MAIN);
    await contest.upgrade("sage");
    await contest.membersJudge();
    await contest.upgrade("cleo");
    await contest.abstains("cleo");
    await contest.upgrade("bob");
    await contest.said("ada", "switch-sandbox");
    await contest.membersJudge();
    assert.deepEqual((await contest.status("ada")).upgrade, {
      languages: ["javascript"],
      isJudging: false,
      needs: "most",
    });

    // The sage collects each source a moment after its verdict.
    let exports = 0;
    const isAudited = async () => {
      const archive = file(`${(exports += 1)}.dikast-archive`);
      const exported = await run("export", "--archive", archive, ...contest.at("sage"));
      assert.equal(exported.code, 0, exported.stderr);
      const { executed, differing } = (await run("audit", archive, "--reexecute", "all", "--json")).lines.at(-1);
      assert.equal(differing, 0);
      return executed === contest.verdictCount();
    };
    await eventually("the earlier version audits the verdicts of both", isAudited, WAIT_MS);
  },
);
