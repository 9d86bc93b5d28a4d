/** Feedback levels and `score_mode: last`, in a world. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { sendToLog } from "../../../../src/api/handlers/machine.ts";
import { orderOf } from "../../../../protocol/model/order-request.ts";
import { RIGHT, startContest, WRONG } from "./contest.ts";
import { openWorld } from "../../../support/world/index.ts";

test("feedback: verdict: the failing test is in no log or report, and the jury and the audit still find it", async (t) => {
  await openWorld(t);
  const contest = await startContest(t, "evaluators: organizers\nfeedback: verdict\n", 1);
  await contest.open();
  const { submission, verdict } = await contest.judged("p1", "a", WRONG);
  const { testsDone, costMax, memoryBytesMax } = contest.ledger("p1").submissions.get(submission).verdict.statement;
  assert.deepEqual([verdict, testsDone, costMax, memoryBytesMax], ["WA", 0, 0, 0]);
  const reported = async () => (await contest.api("p1").ask("submission", { submission })).submission.tests;
  await contest.until("the report arrives", async () => (await reported()) !== null);
  assert.deepEqual(
    (await reported()).map(({ id }) => id),
    ["sample/1"],
  );
  const sage = contest.api("sage");
  assert.equal((await sage.ask("jury-tests", { submission })).tests.at(-1).test, "secret/1");
  await assert.rejects(sage.ask("show-failed-tests", { when: "at-once" }), { code: "DIKAST_TESTS_HIDDEN" });
  const keys = new Map(contest.network.node("sage").organized.problemKeys.map(({ problem, key }) => [problem, key]));
  assert.deepEqual((await contest.audit("sage", keys)).outcomes, ["equal"]);
});

test("feedback: samples: right and wrong look alike until the end, and then the last submission counts", async (t) => {
  await openWorld(t);
  const yaml = "evaluators: organizers\nfeedback: samples\nscore_mode: last\npoints_per_test: true\n";
  const contest = await startContest(t, yaml, 1);
  await contest.open();
  const result = async (problem, source) => {
    const { verdict, scoreMicros, testsDone } = await contest.judged("p1", problem, source);
    return [verdict, scoreMicros, testsDone];
  };
  assert.deepEqual(await result("a", RIGHT), ["AC", 0, 1]);
  assert.deepEqual(await result("a", WRONG), ["AC", 0, 1]);
  assert.deepEqual(await result("b", "# @FAKE@ print 4\n"), ["WA", 0, 1]);
  assert.deepEqual(await result("b", RIGHT), ["AC", 0, 1]);
  // The package alone does not know the contest's feedback level.
  await contest.api("sage").ask("exchange-tests", { problem: "a", folder: path.join(contest.root, "contest", "a") });
  assert.equal((await result("a", `${WRONG}#`))[0], "AC");
  await contest.until("its rejudging has changed nothing", () =>
    [...contest.ledger("sage").administration.rejudgings.values()].every(({ status }) => status === "applied"),
  );
  await contest.end();
  // The sage would wait a minute.
  for (const problem of ["a", "b"])
    await sendToLog(contest.network.node("sage"), orderOf({ type: "final-tests", problem, key: null }));
  await contest.until(
    "the hidden tests have run",
    () => contest.network.node("p1").status().secrecy.pretests.length === 0,
  );
  const { board } = await contest.api("p1").ask("board", {});
  assert.deepEqual(
    board.rows[0].cells.map(({ pointsMicros }) => pointsMicros / 1e6),
    [0, 100],
  );
});
