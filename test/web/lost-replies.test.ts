import assert from "node:assert/strict";
import { test } from "node:test";
import { arrivedAs } from "../../web/state/lost-replies.ts";

/** The node's submissions are written oldest first, as the problem, the program's letter and a number. */
const CASES = [
  { name: "it has arrived", node: ["pA1"], arrived: "pA1" },
  { name: "nothing has arrived", node: [] },
  { name: "the same program was submitted before the press", node: ["pA1"], others: ["pA1"] },
  { name: "it was submitted again on purpose, and has arrived", node: ["pA1", "pA2"], others: ["pA1"], arrived: "pA2" },
  { name: "the same program went to another problem", node: ["qA1"] },
  { name: "a terminal has submitted it, and then another program", node: ["pA1", "pB2"] },
  { name: "a later press got its reply", node: ["pA1", "pB2"], others: ["pB2"], arrived: "pA1" },
  { name: "a later press lost its reply too", node: ["pA1", "pB2"], queued: ["B"], arrived: "pA1" },
];

for (const { name, node, others = [], queued = [], arrived } of CASES)
  test(`lost replies: ${name}: it is ${arrived === undefined ? "sent" : "not sent again"}`, async () => {
    const attempt = {
      problem: "p",
      others,
      matches: (program) => program === "A",
      isQueuedLater: (program) => queued.includes(program),
    };
    const listed = node.toReversed().map((submission) => ({ submission, problem: submission[0] }));
    assert.equal(await arrivedAs(attempt, listed, async (submission) => submission[1]), arrived);
  });
