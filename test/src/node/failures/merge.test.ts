import assert from "node:assert/strict";
import { test } from "node:test";
import { COUNCIL_LEAD_MS } from "../../../../protocol/result/times.ts";
import { run } from "../../../support/in-process.ts";
import { openSplitContest } from "./split-contest.ts";
import { openWorld } from "../../../support/world/index.ts";

const namesIn = (records) => records.flatMap(({ submissions }) => submissions.items.map((each) => each.displayName));

test("the link between two rooms fails: a pause, an override and both guests' submissions survive", async (t) => {
  const world = await openWorld(t);
  const contest = await openSplitContest(t, world);
  const { sage, all, near, far, life } = contest;
  const planned = (await life(sage)).endsAt as number;
  contest.cut();
  await near.submit("WA");
  await sage.said("council-recovered");
  await near.sees("WA");
  const [wrong] = await contest.submissions(sage);
  await sage.ok("jury", wrong.submission, "--override", "AC", "--reason", "the answer file is wrong");
  await sage.ok("contest", "pause");
  await far.submit("AC");
  await far.sees("AC");
  const acceptedAt = Date.now();
  await sage.ok("contest", "resume");
  const { endsAt } = await life(sage);
  assert.ok((endsAt as number) > planned);

  // The sage vouches for a submission that reaches it this soon, and would not need to name an outage.
  await world.pass(Math.max(0, acceptedAt + COUNCIL_LEAD_MS - Date.now()) + 1);
  world.heal();
  await world.until("the sage has both rooms' work", async () => (await contest.submissions(sage)).length === 2);
  await world.settled();
  assert.ok(await contest.boardsAgree());
  for (const machine of all) {
    const submissions = await contest.submissions(machine);
    assert.equal(
      submissions.filter(({ verdict }) => verdict === "AC").length,
      2,
      `both rooms' work at ${machine.name}`,
    );
    assert.equal((await life(machine)).endsAt, endsAt, `the pause at ${machine.name}`);
    const merged = submissions.find(({ submission }) => submission === wrong.submission);
    assert.deepEqual(
      [merged?.verdict, merged?.receivedAt],
      ["AC", wrong.receivedAt],
      `the override at ${machine.name}`,
    );
  }
  assert.ok(all.some((machine) => machine.lines("fork").length > 0));
  assert.ok((await contest.submissions(sage)).every(({ receivedAt }) => receivedAt < acceptedAt));
  // The stamps for the other room's work follow on a timer of the state machine, which `settled` does not wait for.
  await world.until("the times of both rooms are on record", async () => {
    const records = await contest.timeRecords();
    return namesIn(records.outages).includes("Far") && namesIn(records.disagreements).includes("Near");
  });

  await near.sees("AC");
  await near.submit("AC");
  await near.sees("AC", 2);
  await sage.ok("export", "--json", "--archive", world.at("contest.dikast"));
  const audit = await run("audit", world.at("contest.dikast"));
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});
