/** An answer settles its own item, and no other. What is left unanswered is reported. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { answerOutages } from "../../../../src/api/handlers/outages.ts";
import { giveOrder } from "../../../../src/api/handlers/ordering.ts";
import { superviseOpenItems } from "../../../../src/host/open-items.ts";
import { openExam, PUBLIC_ROUND } from "./exam.ts";

test("open items: the teacher stops waiting for a verdict: the submission's claim stays open", async () => {
  const exam = await openExam({ pupils: 1 });
  const {
    s,
    pupils: [ann],
  } = exam;
  const id = ann.sign();
  exam.wait(50);
  ann.deliver();
  await ann.report();
  for (let steps = 0; steps < 2000 && !s.ledger().submissions.has(id); steps += 1) s.world.runUntil(s.world.now + 2000);
  assert.deepEqual(await exam.kinds(), ["claimed-times", "unjudged"]);
  await exam.answer("unjudged", "decline");
  assert.deepEqual(await exam.kinds(), ["claimed-times"]);
});

for (const [what, scenario, points, kinds] of [
  ["a class's work from the outage counts", {}, 1, ["running"]],
  ["a round's claims stay open", PUBLIC_ROUND, 0, ["claimed-times", "running"]],
] as const)
  test(`open items: a script gives time back without a preview: ${what}`, async () => {
    const exam = await openExam({ pupils: 1, ...scenario });
    const [ann] = exam.pupils;
    exam.wait(20);
    exam.s.world.crash(0);
    exam.wait(10);
    ann.sign();
    exam.wait(20);
    await exam.restart();
    exam.wait(20);
    ann.deliver();
    exam.wait(5);
    await answerOutages(exam.node, "give-back");
    assert.deepEqual([await ann.points(), await exam.kinds()], [points, kinds]);
  });

test("open items: a submission cannot be judged: it is tried again, and then dismissed", async () => {
  const exam = await openExam({ pupils: 1 });
  const [ann] = exam.pupils;
  ann.sign("JE");
  ann.deliver();
  exam.wait(120);
  await ann.report();
  await exam.answer("judge-errors", "accept");
  assert.deepEqual(await exam.kinds(), ["unjudged"]);
  exam.wait(120);
  await exam.answer("judge-errors", "decline");
  assert.deepEqual(await exam.kinds(), []);
});

test("open items: the host stops right after finalizing: the forum's last post knows of them", async () => {
  const exam = await openExam({ pupils: 1, ...PUBLIC_ROUND });
  exam.wait(50);
  const counts = [];
  const forum = { status: () => ({ url: "https://forum.example" }), noteOpenItems: (count) => counts.push(count) };
  await giveOrder(exam, { type: "finalize" }, {});
  await superviseOpenItems(Object.assign(exam.node, { forum }))();
  assert.deepEqual(counts, [1]);
});
