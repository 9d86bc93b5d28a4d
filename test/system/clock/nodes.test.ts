import assert from "node:assert/strict";
import { test } from "node:test";
import { contestFolder, programOf } from "../../src/host/machine.ts";
import { openWorld } from "../../support/world/index.ts";

test("clock: a contest ends on a clock that the test moves, and later work is practice", async (t) => {
  const world = await openWorld(t);
  const [sage, ...teams] = ["sage", "ada", "bo", "cy"].map((name) => world.machine(name));
  const files = {
    "contest.yaml": "name: Minute\nproblems: [sum]\nduration: 1m\nregistration: open\nevaluators: all\n",
  };
  const { contest, invite } = await sage.start([
    "sage",
    await contestFolder(world.at("round"), "", "", files),
    "--lead",
    "0",
  ]);
  for (const team of teams) await team.start(["join", invite]);
  await world.settled();
  await sage.open(contest);
  for (const team of teams)
    await world.until(
      "the problem is open",
      async () => (await team.call(contest, "problems")).problems[0].state === "open",
    );
  const statusAt = async (machine) => (await machine.call(contest, "status")).status;
  const viewAt = async (machine, { submission }) =>
    (await machine.call(contest, "submission", { submission })).submission;
  const early = await teams[0].call(contest, "submit", programOf("WA"));
  await world.settled();

  await world.pass((await statusAt(sage)).endsAt + 1000 - Date.now());
  const late = await teams[1].call(contest, "submit", programOf("AC"));
  await world.settled();
  for (const each of [sage, ...teams])
    assert.partialDeepStrictEqual(await statusAt(each), { phase: "ended", pending: 0 });
  assert.partialDeepStrictEqual(await viewAt(teams[0], early), { verdict: "WA", practice: false });
  assert.partialDeepStrictEqual(await viewAt(teams[1], late), { verdict: "AC", practice: true });
});
