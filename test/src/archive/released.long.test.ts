/** Archives and data directories of released versions, with today's real sandbox. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { SHARED_EVALUATOR } from "../../support/command.ts";
import { sized } from "../../support/forms.ts";
import { hosted } from "../../support/hosted.ts";
import { run } from "../../support/in-process.ts";
import { eventually } from "../../support/eventually.ts";
import { RELEASED_COMMITS, RELEASES, releasedSample } from "../../support/released.ts";
import { writeTree } from "../../support/trees.ts";

// 0.6.0 judged three programs: a short loop in JavaScript and in TypeScript, and a loop that only its prices make TLE.
test("audit: JavaScript that 0.6.0 judged: it keeps the prices of that release", async () => {
  const ran = await run("audit", path.join(RELEASES, "55a38c2.javascript.dikast-archive"), "--reexecute", "all");
  assert.equal(ran.code, 0, ran.stdout + ran.stderr);
  assert.match(ran.stdout, /3 verdicts re-executed: all equal\n/);
});

// test/protocol/ledger/released.test.ts audits every archive without running its programs.
for (const release of sized(RELEASED_COMMITS.slice(-2), RELEASED_COMMITS)) {
  test(`audit: an archive of ${release}: its verdicts are reproduced, and the exit code is 0`, async () => {
    using sample = releasedSample(release);
    const ran = await run("audit", path.join(sample.directory, "contest.dikast-archive"), "--reexecute", "all");
    assert.equal(ran.code, 0, ran.stdout + ran.stderr);
    assert.match(ran.stdout, new RegExp(`^judge profile \\w+, dikast .*${release}`, "m"));
    assert.match(ran.stdout, /verdicts and scores are compared instead of bits/);
    assert.match(ran.stdout, new RegExp(`bit-for-bit comparison, run this audit with dikast .*${release}`));
    assert.match(ran.stdout, /4 verdicts re-executed: all equal\n/);
  });
}

// test/released/rolling-upgrade.long.test.ts continues a contest of the newest release.
for (const release of sized(RELEASED_COMMITS.slice(0, 1), RELEASED_COMMITS)) {
  test(`upgrade: a contest that ${release} started: its upgraded nodes judge a new submission`, async () => {
    using sample = releasedSample(release);
    const at = (name: string) => ["--data-dir", path.join(sample.directory, name), "--json"];
    const real = { sandbox: "wasm", evaluator: SHARED_EVALUATOR.DIKAST_EVALUATOR };
    await using nodes = new AsyncDisposableStack();
    const sage = nodes.use(await hosted("sage", path.join(sample.directory, "sage"), real));
    for (const name of ["ada", "bob", "cleo"])
      nodes.use(await hosted("join", path.join(sample.directory, name), { ...real, invite: sage.invite }));
    const source = path.join(sample.directory, "wrong.py");
    await writeFile(source, "print(-1)\n");
    const submitted = await run("submit", source, "--problem", "sum", "--watch", ...at("ada"));
    assert.match(submitted.stdout, /"verdict":"WA"/, submitted.stderr);
    const status = await run("status", "--data-dir", path.join(sample.directory, "bob"));
    assert.doesNotMatch(status.stdout, /this node evaluates nothing/);
    // Later contests switch to the new sandbox, at any moment.
    if (release === RELEASED_COMMITS[0]) assert.match(status.stdout, /differs from the contest's for /);
    const archive = path.join(sample.directory, "continued.dikast-archive");
    let lastOutput = "";
    await eventually(
      "the sage's archive has all five sources",
      async () => {
        const exported = await run("export", "--archive", archive, ...at("sage"));
        const audited = await run("audit", archive, "--json");
        lastOutput = [exported, audited].map(({ stdout, stderr }) => stdout + stderr).join("");
        return audited.code === 0 && audited.lines.at(-1)?.["sources"] === 5;
      },
      120_000,
    ).catch((error) => assert.fail(`${error.message}\n${lastOutput}${sage.output.stdout}${sage.output.stderr}`));
  });
}

test("upgrade: a problem is swapped into a contest of 0.10.0: its time limit is measured with that contest's prices", async () => {
  using sample = releasedSample("cb5d160");
  const at = ["--data-dir", path.join(sample.directory, "sage")];
  await using sage = await hosted("sage", at[1], { sandbox: "wasm", evaluator: SHARED_EVALUATOR.DIKAST_EVALUATOR });
  // These predictable branches take 328 ms there, and a fraction of that in a new contest.
  const solution = `volatile int flags[4];
int main(void) { for (int i = 0; i < 40000000; i++) if (flags[0] || flags[1] || flags[2] || flags[3]) flags[0] = 0; }`;
  const folder = await writeTree(path.join(sample.directory, "idle"), {
    "problem.yaml": "name: Idle\n",
    "problem_statement/problem.en.md": "Print nothing.\n",
    "data/secret/1.in": "1\n",
    "data/secret/1.ans": "",
    "submissions/accepted/idle.c": solution,
  });
  const replaced = await run("contest", "replace", "A", folder, ...at);
  assert.equal(replaced.code, 0, replaced.stderr);
  const [node] = sage.parts;
  const statement = async () => await node.statement("A").catch(() => undefined);
  await eventually("the problem is replaced", async () => (await statement())?.name === "Idle");
  assert.equal((await statement()).limits.timeMs, 2000);
});
