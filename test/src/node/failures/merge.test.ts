import assert from "node:assert/strict";
import { test } from "node:test";
import { ask } from "../../../../bin/support/api.ts";
import { COUNCIL_LEAD_MS } from "../../../../protocol/result/times.ts";
import { run } from "../../../support/in-process.ts";
import { NODES, openSplitContest, RIGHT, WRONG } from "./split-contest.ts";
import { openWorld } from "../../../support/world/index.ts";

const namesIn = (records) => records.flatMap(({ submissions }) => submissions.items.map((each) => each.displayName));

test("the link between two rooms fails: a pause, an override and both guests' submissions survive", async (t) => {
  const world = await openWorld(t);
  const contest = await openSplitContest(t, world);
  const { network, near, far, order, life } = contest;
  const planned = (await life("sage")).endsAt as number;
  contest.cut();
  await near.submit(WRONG);
  await contest.takeover();
  await near.sees("WA");
  const [wrong] = await contest.submissions("sage");
  await order("jury", wrong.submission, "--override", "AC", "--reason", "the answer file is wrong");
  await order("contest", "pause");
  await far.submit(RIGHT);
  await far.sees("AC");
  const acceptedAt = Date.now();
  await order("contest", "resume");
  const { endsAt } = await life("sage");
  assert.ok((endsAt as number) > planned);

  // The sage vouches for a submission that reaches it this soon, and would not need to name an outage.
  await world.pass(Math.max(0, acceptedAt + COUNCIL_LEAD_MS - Date.now()) + 1);
  world.heal();
  await world.until("the sage has both rooms' work", async () => (await contest.submissions("sage")).length === 2);
  await world.settled();
  assert.ok(await contest.boardsAgree());
  for (const name of NODES) {
    const submissions = await contest.submissions(name);
    assert.equal(submissions.filter(({ verdict }) => verdict === "AC").length, 2, `both rooms' work at ${name}`);
    assert.equal((await life(name)).endsAt, endsAt, `the pause at ${name}`);
    const merged = submissions.find(({ submission }) => submission === wrong.submission);
    assert.deepEqual([merged?.verdict, merged?.receivedAt], ["AC", wrong.receivedAt], `the override at ${name}`);
  }
  assert.ok(NODES.some((name) => network.lines(name).some(({ type }) => type === "fork")));
  assert.ok((await contest.submissions("sage")).every(({ receivedAt }) => receivedAt < acceptedAt));
  // The stamps for the other room's work follow on a timer of the state machine, which `settled` does not wait for.
  await world.until("the times of both rooms are on record", async () => {
    const { records } = await ask({ dataDir: network.at("sage") }, { type: "time-records" });
    return namesIn(records.outages).includes("Far") && namesIn(records.disagreements).includes("Near");
  });

  await near.sees("AC");
  await near.submit(RIGHT);
  await near.sees("AC", 2);
  await order("export", "--json", "--archive", network.at("contest.dikast"));
  const audit = await run("audit", network.at("contest.dikast"));
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});
