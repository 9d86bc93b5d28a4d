import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../../support/command.ts";
import { until } from "../../../internet/contest.ts";
import { CANNOT_SPLIT, NODES, openSplitContest, RIGHT, WRONG } from "./split-contest.ts";

test("real processes: the link between two rooms fails: a pause, an override and both guests' submissions survive", {
  skip: CANNOT_SPLIT,
}, async (t) => {
  const contest = await openSplitContest(t);
  const { network, near, far, order, life } = contest;
  const planned = (await life("sage")).endsAt as number;
  contest.cut();
  await near.submit(WRONG);
  await contest.takeover();
  await near.sees("Wrong answer");
  const [wrong] = await contest.submissions("sage");
  await order("jury", wrong.submission, "--override", "AC", "--reason", "the answer file is wrong");
  await order("contest", "pause");
  await far.submit(RIGHT);
  await far.sees("Accepted");
  await order("contest", "resume");
  const { endsAt } = await life("sage");
  assert.ok((endsAt as number) > planned);

  contest.heal();
  await until("the fork is merged", async () => (await life("sage")).merges?.[0]?.waiting === 0);
  await until("all scoreboards agree", contest.boardsAgree);
  for (const name of NODES) {
    assert.equal((await life(name)).endsAt, endsAt, `the end at ${name}`);
    const merged = (await contest.submissions(name)).find(({ submission }) => submission === wrong.submission);
    assert.deepEqual([merged?.verdict, merged?.receivedAt], ["AC", wrong.receivedAt], `the override at ${name}`);
    assert.ok(network.lines(name).some(({ type }) => type === "fork-merged"));
  }
  const { stdout } = await order("contest", "state");
  assert.match(stdout, /kept: 1 submission, 3 commands \(override, pause, resume\)/);
  assert.match(stdout, /Far: submitted during a pause; it counts/);

  await near.sees("Accepted");
  await near.submit(RIGHT);
  await near.sees("Accepted", 2);
  await order("export", "--json", "--archive", network.at("contest.dikast"));
  const audit = await run("audit", network.at("contest.dikast"));
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});
