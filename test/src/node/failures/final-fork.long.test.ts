import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../../../internet/contest.ts";
import { CANNOT_SPLIT, NODES, openSplitContest, RIGHT } from "./split-contest.ts";

test("real processes: the organizer finalizes early while cut off: it needs a confirmation, and stays final", {
  skip: CANNOT_SPLIT,
}, async (t) => {
  const contest = await openSplitContest(t);
  const { network, near, far, order, life } = contest;
  contest.cut();
  await near.submit(RIGHT);
  await contest.takeover();
  await near.sees("Accepted");
  await far.submit(RIGHT);
  await far.sees("Accepted");
  const leftSeconds = Math.floor((((await life("sage")).endsAt as number) - Date.now()) / 1000);
  await order("contest", "extend", "--", `-${leftSeconds - 15}s`);
  await until("the contest is over", async () => (await life("sage")).over);
  const unconfirmed = await contest.command("contest", "finalize");
  assert.notEqual(unconfirmed.code, 0);
  assert.match(unconfirmed.stderr, /can reach only 1 of the contest's 4 machines/);
  await order("contest", "finalize", "--force");
  const { finalized } = await life("sage");
  const board = await network.board("sage");

  contest.heal();
  for (const name of NODES) await until(`${name} is final`, async () => (await life(name)).finalized !== null);
  await until("the other room's submission is kept", async () => (await contest.submissions("Bob")).length === 2);
  await until("all scoreboards agree", contest.boardsAgree);
  assert.deepEqual((await life("Bob")).finalized, finalized);
  assert.deepEqual(await network.board("Bob"), board);
  await until("the organizer is told", async () => (await life("sage")).merges !== undefined);
  assert.match((await order("contest", "state")).stdout, /Far: arrived after the finalization; kept as practice/);
  await far.sees("Practice");
});
