import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, withApi } from "../../../../bin/support/api.ts";
import { run } from "../../../support/in-process.ts";
import { ContestNetwork } from "../../../support/contest-network.ts";
import { openWorld } from "../../../support/world/index.ts";

const NODES = ["sage", "Ada", "spare", "Bob", "Cyd", "Dan"];
const MINUTE_MS = 60_000;

test("two rooms are split, and the organizers decide in both: all work counts, and both decisions are shown", async (t) => {
  const world = await openWorld(t);
  const network = await ContestNetwork.open(t, { participants: ["Ada", "Bob", "Cyd", "Dan"] });
  const at = (name) => ({ dataDir: network.at(name) });
  const life = async (name) => (await ask(at(name), { type: "life" })).life;
  const command = async (name, ...args) => {
    const done = await run(...args, "--data-dir", network.at(name));
    assert.equal(done.code, 0, done.stderr);
    return done;
  };
  const [{ invite }] = (await command("sage", "standby", "invite", "--json")).lines;
  network.start("spare", "join", invite, "--name", "Spare");
  await world.until("the standby is ready", async () => {
    const { machines } = await withApi(at("sage"), async (api) => await api.call("standbys", {}));
    return machines.some(({ name, state }) => name === "Spare" && state === "ready");
  });
  const planned = (await life("sage")).endsAt;

  // The second room has most of the council. The first one keeps its decisions until the link is back.
  world.cutOff(network.at("sage"), network.at("Ada"));
  const cutAt = Date.now();
  for (const name of ["Ada", "Bob"]) await network.submit(name, "AC");
  await command("sage", "contest", "extend", "10m");
  await command("sage", "notice", "Room 1 has no network.");
  await command("spare", "contest", "extend", "5m");
  await world.until(
    "the second room has its extension",
    async () => (await life("Bob")).endsAt === planned + 5 * MINUTE_MS,
  );
  const healedAt = Date.now();
  world.heal();

  await world.until("the organizer is told", () => network.lines("sage").some(({ reason }) => reason === "conflict"));
  for (const name of NODES) await network.settled(name, 2);
  const { submissions } = await ask(at("Bob"), { type: "submissions", countMax: 10 });
  for (const { receivedAt } of submissions) assert.ok(receivedAt >= cutAt && receivedAt < healedAt - 5000);
  assert.match((await command("spare", "decide")).stdout, /conflicts\n.*extend \+5 min.*Spare.*extend \+10 min/);

  await command("sage", "decide", "--accept", "conflicts");
  for (const name of NODES)
    await world.until(`${name} has both decisions of the first room`, async () => {
      const { endsAt, notices } = await life(name);
      return endsAt === planned + 10 * MINUTE_MS && notices === 1;
    });
  assert.doesNotMatch((await command("spare", "decide")).stdout, /conflicts/);
  await command("sage", "export", "--archive", network.at("contest.dikast"));
  const audit = await run("audit", network.at("contest.dikast"));
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});
