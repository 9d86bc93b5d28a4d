import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../../support/in-process.ts";
import { openWorld } from "../../../support/world/index.ts";
import { ask, hasVerdicts, openPeers, submit } from "./peers.ts";

const MINUTE_MS = 60_000;

test("two rooms are split, and the organizers decide in both: all work counts, and both decisions are shown", async (t) => {
  const world = await openWorld(t);
  const { contest, sage, nodes, machine } = await openPeers(t, ["Ada", "Bob", "Cyd", "Dan"]);
  const [[ada, bob], spare] = [nodes, machine("spare")];
  const all = [sage, spare, ...nodes];
  const life = async (each) => (await each.call(contest, "life")).life;
  await spare.start(["join", (await ask(sage, "standby", "invite")).invite, "--name", "Spare"]);
  await world.until("the standby is ready", async () => {
    const { machines } = await sage.call(contest, "standbys");
    return machines.some(({ name, state }) => name === "Spare" && state === "ready");
  });
  const planned = (await life(sage)).endsAt;

  // The second room has most of the council. The first one keeps its decisions until the link is back.
  world.cutOff(sage, ada);
  const cutAt = Date.now();
  for (const node of [ada, bob]) await submit(node, "AC");
  await sage.ok("contest", "extend", "10m");
  await sage.ok("notice", "Room 1 has no network.");
  await spare.ok("contest", "extend", "5m");
  await world.until(
    "the second room has its extension",
    async () => (await life(bob)).endsAt === planned + 5 * MINUTE_MS,
  );
  const healedAt = Date.now();
  world.heal();

  await world.until("the organizer is told", () =>
    sage.lines("review-needed").some(({ reason }) => reason === "conflict"),
  );
  for (const each of all) await hasVerdicts(each, 2);
  const { submissions } = await bob.call(contest, "submissions", { countMax: 10 });
  for (const { receivedAt } of submissions) assert.ok(receivedAt >= cutAt && receivedAt < healedAt - 5000);
  assert.match((await spare.ok("decide")).stdout, /conflicts\n.*extend \+5 min.*Spare.*extend \+10 min/);

  await sage.ok("decide", "--accept", "conflicts");
  for (const each of all)
    await world.until(`${each.name} has both decisions of the first room`, async () => {
      const { endsAt, notices } = await life(each);
      return endsAt === planned + 10 * MINUTE_MS && notices === 1;
    });
  assert.doesNotMatch((await spare.ok("decide")).stdout, /conflicts/);
  await sage.ok("export", "--archive", world.at("contest.dikast"));
  const audit = await run("audit", world.at("contest.dikast"));
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});
