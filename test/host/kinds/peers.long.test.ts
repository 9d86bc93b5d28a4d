/** Contestants' machines judge one problem of each kind. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf, newStandings, record } from "../../../src/contest/index.ts";
import { until } from "../machine.ts";
import { pointsOf, startContest } from "./contest.ts";

test("every kind of problem is judged by peers, disputed and audited", { concurrency: true }, async (t) => {
  // Ada does not judge, so the others form two clusters, and one of them can hear a dispute about the other's verdict.
  const { sage, nodes, contest, large, run, open, submit, board, finish, browse } = await startContest(t, {
    settings: "cluster_size: 3\ncouncil_size: 3\nsession_length: 60s\n",
    names: ["ada", "bo", "cy", "di", "ed", "flo", "gus"],
    options: { ada: ["--slots", "0"] },
  });
  const [ada, bo, cy, di] = nodes;
  await open();
  let [replaced, provisional] = [];

  await Promise.all([
    t.test("a panel upholds the verdict on a communication task", async () => {
      const { submission, verdict } = await submit(ada, "communication", "accepted/digits.cpp");
      assert.equal(verdict, "AC");
      await run(ada, "dispute", submission, "--reason", "I expected it to fail.");
      const heard = await until("the dispute is heard", async () =>
        (await run(ada, "dispute"))[0].disputes.find(({ state }) => state !== "waiting" && state !== "hearing"),
      );
      assert.equal(heard.state, "upheld");
    }),
    t.test("answers are combined and rejudged", async () => {
      const rest = ["02", "03", "04"].map((name) => `accepted/shortest/${name}.out`);
      const [first] = await Promise.all([
        submit(ada, "output-only", "accepted/shortest/01.out", "partially_accepted/doubling/02.out"),
        submit(ada, "output-only", "wrong_answer/01.out", ...rest),
      ]);
      assert.deepEqual(first.testValues, [25_000_000, 13_709_677, null, null]);
      await assert.rejects(submit(bo, "output-only", "../../fastest/submissions/accepted/sieve.py"), /is output-only/);
      await run(sage, "rejudge", "--problem", "output-only", "--apply");
    }),
    t.test("an answer of 6.9 MB is accepted", async () =>
      assert.equal((await submit(bo, "large", large)).verdict, "AC"),
    ),
    t.test("a better value lowers the other team's points", async () => {
      [replaced] = await Promise.all([
        submit(ada, "optimization", "wrong_answer/stays-home.py"),
        submit(bo, "optimization", "accepted/in-order.py"),
      ]);
      await until("the only value is the best", async () => pointsOf(await board(di), "bo")[1] === 100);
      await submit(ada, "optimization", "accepted/nearest.py");
      await until("it is lowered", async () => (provisional = pointsOf(await board(di), "bo")[1]) < 60);
    }),
    t.test("both the slow and the fast solution are accepted", async () => {
      const [slow, quick] = await Promise.all([
        submit(cy, "fastest", "accepted/division.py"),
        submit(di, "fastest", "accepted/sieve.py"),
      ]);
      assert.deepEqual([slow.verdict, quick.verdict, quick.costMax < slow.costMax], ["AC", "AC", true]);
    }),
  ]);

  await sage.end(contest);
  const { archive, audit } = await finish();
  await Promise.all([
    t.test("the final tests decide, time breaks the tie, and all nodes agree", async () => {
      const final = await board(sage);
      assert.equal(
        final.rows
          .slice(0, 4)
          .map(({ rank, displayName }) => `${rank} ${displayName}`)
          .join(),
        "1 ada,2 bo,3 di,4 cy",
      );
      assert.deepEqual(pointsOf(final, "ada"), [100, 100, 0, 100, 0]);
      assert.notEqual(pointsOf(final, "bo")[1], provisional);
      const skipped = (await ada.call(contest, "submission", { submission: replaced.submission })).submission;
      assert.equal(skipped.testValues.length, 3, "only a team's last program gets the final tests");
      for (const node of nodes)
        await until(`${node.name} agrees`, async () => JSON.stringify(await board(node)) === JSON.stringify(final));
    }),
    t.test("the audit repeats every submission bit for bit", async () => {
      const { code, stdout, stderr, lines } = await audit;
      assert.equal(code, 0, stdout + stderr);
      const { executed, differing, notJudged, comparison } = lines.at(-1);
      assert.deepEqual([executed, differing, notJudged, comparison], [9, 0, 0, "bits"]);
    }),
    t.test("the archive hands out the inputs, and a virtual participant's answers add up", async () => {
      const page = await browse(archive);
      const { answers, attachments } = (await page("problem-page", { problem: "A" })).page;
      assert.deepEqual([answers.length, attachments[0].name], [4, "inputs/01.in"]);
      await page("start-virtual", { name: "late" });
      for (const [filename, text] of [
        ["01.out", "0 1 4 6"],
        ["02.out", "0 1 4 10 12 17"],
      ])
        assert.equal(
          (await page("submit", { problem: "A", language: "text", filename, source: btoa(text) })).type,
          "submitted",
        );
      await until("both count", async () => {
        const { rules, teams, submissions } = (await page("standings")).standings;
        const standings = newStandings(rules, teams);
        for (const each of submissions) record(standings, each);
        return pointsOf(boardOf(standings, null), "late")[0] === 50;
      });
    }),
  ]);
});
