import assert from "node:assert/strict";
import { test } from "node:test";
import { leastLoaded } from "../../../sim/checkers/least-loaded.ts";
import { begin } from "../forks/script.ts";

test("least loaded: a task that its own block settles counts as work, and excuses no other placement", () => {
  const s = begin({ participants: 6, clusterSize: 3 });
  const [needless, first, second] = [1, 2, 3].map((node) => s.submit(node));
  s.until(23);
  const ledger = s.ledger();

  /** One block gives the three tasks to these clusters, which were both idle. */
  function check(clusters, isSettled) {
    const ids = [needless, first, second].slice(0, clusters.length);
    const entries = ids.map((submission, index) => ({
      type: "assignment",
      submission,
      attempt: 1,
      cluster: clusters[index],
    }));
    const changes = ids.slice(1).map((id) => ({ type: "assigned", submission: { id }, attempt: 1 }));
    if (isSettled) changes.push({ type: "settled", submission: { id: needless } });
    const checker = leastLoaded({ contest: s.contest, folded: { changes } });
    checker.folding({ block: { entries } }, ledger);
    checker.committed({ block: { entries } }, ledger);
  }

  check([0, 1, 1], true);
  // The mutants: a leader that overlooks the needless task, and one that makes a cluster look busy with a void entry.
  assert.throws(() => check([0, 0], true), /cluster 1 is idle/);
  assert.throws(() => check([0, 1, 1], false), /cluster 0 is idle/);
});
