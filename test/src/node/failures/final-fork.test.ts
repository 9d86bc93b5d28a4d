import assert from "node:assert/strict";
import { test } from "node:test";
import { openSplitContest } from "./split-contest.ts";
import { openWorld } from "../../../support/world/index.ts";
import { ask } from "./peers.ts";

test("the organizer finalizes early while cut off: the other room is named, and included later", async (t) => {
  const world = await openWorld(t);
  const contest = await openSplitContest(t, world);
  const { sage, bob, all, near, far, life } = contest;
  contest.cut();
  await near.submit("AC");
  await sage.said("council-recovered");
  await near.sees("AC");
  await far.submit("AC");
  await far.sees("AC");
  const leftSeconds = Math.floor((((await life(sage)).endsAt as number) - Date.now()) / 1000);
  await sage.ok("contest", "extend", `-${leftSeconds - 15}s`);
  await world.until("the contest is over", async () => (await life(sage)).over);
  const { stderr } = await sage.ok("contest", "finalize", "--force");
  assert.match(stderr, /not heard since before the end: (Bob|Cyd|Dan), (Bob|Cyd|Dan), (Bob|Cyd|Dan)\n/);
  const { finalized } = await life(sage);
  const board = await ask(sage, "board");

  world.heal();
  for (const machine of all)
    await world.until(`${machine.name} is final`, async () => (await life(machine)).finalized !== null);
  await world.until("the other room's submission is kept", async () => (await contest.submissions(bob)).length === 2);
  await world.until("all scoreboards agree", contest.boardsAgree);
  assert.deepEqual((await life(bob)).finalized, finalized);
  assert.deepEqual(await ask(bob, "board"), board);
  await world.until("the organizer is told", () => sage.lines("review-needed").some(({ reason }) => reason === "late"));
  assert.match((await sage.ok("decide")).stdout, /do not include: 1 submission of Far/);
  await world.until("its guest sees that it is practice", async () => (await far.own())[0].practice);

  // Only that room's council has seen the time.
  await world.until("she is asked", async () => (await sage.ok("decide")).stdout.includes("vouched-times"));
  await sage.ok("decide", "--accept", "vouched-times");
  await world.until("it is finalized again", async () => (await sage.command(["contest", "finalize"])).code === 0);
  const solved = async () => (await ask(bob, "board")).board.rows.filter((row) => row.solved > 0).length;
  await world.until("both rooms count", async () => (await solved()) === 2);
  await world.until("all scoreboards agree again", contest.boardsAgree);
});
