import assert from "node:assert/strict";
import { test } from "node:test";
import { NODES, openSplitContest, RIGHT } from "./split-contest.ts";
import { openWorld } from "../../../support/world/index.ts";

test("the organizer finalizes early while cut off: the other room is named, and included later", async (t) => {
  const world = await openWorld(t);
  const contest = await openSplitContest(t, world);
  const { network, near, far, order, life } = contest;
  contest.cut();
  await near.submit(RIGHT);
  await contest.takeover();
  await near.sees("AC");
  await far.submit(RIGHT);
  await far.sees("AC");
  const leftSeconds = Math.floor((((await life("sage")).endsAt as number) - Date.now()) / 1000);
  await order("contest", "extend", "--", `-${leftSeconds - 15}s`);
  await world.until("the contest is over", async () => (await life("sage")).over);
  const { stderr } = await order("contest", "finalize", "--force");
  assert.match(stderr, /not heard since before the end: (Bob|Cyd|Dan), (Bob|Cyd|Dan), (Bob|Cyd|Dan)\n/);
  const { finalized } = await life("sage");
  const board = await network.board("sage");

  world.heal();
  for (const name of NODES) await world.until(`${name} is final`, async () => (await life(name)).finalized !== null);
  await world.until("the other room's submission is kept", async () => (await contest.submissions("Bob")).length === 2);
  await world.until("all scoreboards agree", contest.boardsAgree);
  assert.deepEqual((await life("Bob")).finalized, finalized);
  assert.deepEqual(await network.board("Bob"), board);
  await world.until("the organizer is told", () => network.lines("sage").some(({ reason }) => reason === "late"));
  assert.match((await order("decide")).stdout, /do not include: 1 submission of Far/);
  await world.until("its guest sees that it is practice", async () => (await far.own())[0].practice);

  await world.until("it is finalized again", async () => (await contest.command("contest", "finalize")).code === 0);
  const solved = async () => (await network.board("Bob")).board.rows.filter((row) => row.solved > 0).length;
  await world.until("both rooms count", async () => (await solved()) === 2);
  await world.until("all scoreboards agree again", contest.boardsAgree);
});
