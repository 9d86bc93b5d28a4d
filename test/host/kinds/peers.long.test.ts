/** Contestants' machines judge one problem of each kind. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../machine.ts";
import { pointsOf, startContest } from "./contest.ts";
import { boardOf, newStandings, record } from "../../../src/contest/index.ts";

/** With clusters of one, these are enough for a dispute panel of three. */
const NAMES = ["ada", "bo", "cy", "di", "ed"];

test("every kind of problem is judged by peers, disputed, rejudged and audited bit for bit", async (t) => {
  const { sage, nodes, contest, large, run, open, submit, board, finish, browse } = await startContest(t, {
    settings: "cluster_size: 1\ncouncil_size: 3\nsession_length: 60s\n",
    names: NAMES,
  });
  const [ada, bo, cy, di] = nodes;
  await open();

  const talk = await submit(ada, "communication", "accepted/digits.cpp");
  assert.equal(talk.verdict, "AC");
  await run(ada, "dispute", talk.submission, "--reason", "I expected it to fail.");

  const first = await submit(ada, "output-only", "accepted/shortest/01.out", "partially_accepted/doubling/02.out");
  assert.deepEqual(first.testValues, [25_000_000, 13_709_677, null, null]);
  await submit(
    ada,
    "output-only",
    "wrong_answer/01.out",
    ...["02", "03", "04"].map((name) => `accepted/shortest/${name}.out`),
  );
  await submit(bo, "output-only", "partially_accepted/doubling");
  await assert.rejects(submit(bo, "output-only", "../../fastest/submissions/accepted/sieve.py"), /is output-only/);
  assert.equal((await submit(bo, "large", large)).verdict, "AC");

  await submit(bo, "optimization", "accepted/in-order.py");
  await until("the only value is the best", async () => pointsOf(await board(di), "bo")[1] === 100);
  const replaced = await submit(ada, "optimization", "wrong_answer/stays-home.py");
  await submit(ada, "optimization", "accepted/nearest.py");
  const provisional = await until("a better value lowers it", async () => {
    const points = pointsOf(await board(di), "bo")[1];
    return points < 60 && points;
  });

  const slow = await submit(cy, "fastest", "accepted/division.py");
  const quick = await submit(di, "fastest", "accepted/sieve.py");
  assert.ok(quick.costMax < slow.costMax);
  const placesOf = ({ rows }) => rows.slice(0, 4).map(({ rank, displayName }) => `${rank} ${displayName}`);
  await until("time breaks the tie", async () => placesOf(await board(bo)).join() === "1 ada,2 bo,3 di,4 cy");

  await run(sage, "rejudge", "--problem", "output-only", "--apply");
  const heard = await until("the dispute is heard", async () =>
    (await run(ada, "dispute"))
      .map((line) => JSON.stringify(line))
      .find((line) => /"(?:upheld|overturned|undecided)"/.test(line)),
  );
  assert.match(heard, /"upheld"/);

  await sage.end(contest);
  const { archive, audit } = await finish();
  const final = await board(sage);
  assert.deepEqual(pointsOf(final, "ada"), [100, 100, 0, 100, 0]);
  assert.notEqual(pointsOf(final, "bo")[1], provisional, "the final tests decide");
  assert.equal(
    (await ada.call(contest, "submission", { submission: replaced.submission })).submission.attempt,
    replaced.attempt,
  );
  for (const node of nodes)
    await until(`${node.name} agrees`, async () => JSON.stringify(await board(node)) === JSON.stringify(final));
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
  const { executed, differing, notJudged, comparison } = audit.lines.at(-1);
  assert.deepEqual([executed, differing, notJudged, comparison], [10, 0, 0, "bits"]);

  // The archive still hands out the inputs, and a virtual participant's answers add up.
  const page = await browse(archive);
  const { answers, attachments } = (await page("problem-page", { problem: "A" })).page;
  assert.deepEqual([answers.length, attachments[0].name], [4, "inputs/01.in"]);
  await page("start-virtual", { name: "late" });
  for (const [filename, text] of [
    ["01.out", "0 1 4 6"],
    ["02.out", "0 1 4 10 12 17"],
  ])
    await page("submit", { problem: "A", language: "text", filename, source: btoa(text) });
  await until("both count", async () => {
    const { rules, teams, submissions } = (await page("standings")).standings;
    const standings = newStandings(rules, teams);
    for (const each of submissions) record(standings, each);
    return pointsOf(boardOf(standings, null), "late")[0] === 50;
  });
});
