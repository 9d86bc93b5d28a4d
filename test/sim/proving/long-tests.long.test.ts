/** One test takes far longer than every timeout, as an endless JavaScript loop does under a long limit. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { PANEL } from "../../../protocol/model/index.ts";
import { confirmationProgress } from "../../../sessions/index.ts";
import { begin } from "../forks/script.ts";

const TEST_SECONDS = 2400;
const SUBMITTED_AT = 140;

const WORLDS = {
  "one cluster": { participants: 3 },
  "two clusters": { participants: 6, clusterSize: 3 },
  "the only trusted judge": { participants: 3, evaluators: "organizers" },
  "a cluster of solvers": { participants: 10, evaluators: "solvers", sessionMs: 120_000, durationMs: 7_200_000 },
};

for (const [name, options] of Object.entries(WORLDS)) {
  test(`a test of forty minutes: ${name}: it gets its verdict, and it is confirmed`, () => {
    const s = begin(options);
    if (options.evaluators === "solvers") for (let node = 2; node <= options.participants; node += 1) s.submit(node);
    s.until(SUBMITTED_AT);
    for (const host of s.world.hosts)
      host.evaluator = {
        ...host.evaluator,
        costMicros: () => TEST_SECONDS * 1e6,
        progressSteps: 0,
        repeatMicros: 30e6,
      };
    const id = s.submit(1, "TLE");
    // The trusted judge gets an overdue task too, and later leaders wait only for that attempt.
    const isPanel = options.evaluators === "solvers";
    s.until(SUBMITTED_AT + TEST_SECONDS + 30);
    const { verdict, assignments } = s.ledger().submissions.get(id);
    assert.equal(verdict?.statement.attempt, isPanel ? 2 : 1);
    assert.equal(assignments[0].cluster === PANEL, isPanel);
    const isConfirmed = () => confirmationProgress(s.state(), s.state().live).waiting === 0;
    s.world.runWhile(() => !isConfirmed(), s.world.now + (TEST_SECONDS + 120) * 1e6, 30e6);
    assert.ok(isConfirmed());
  });
}
