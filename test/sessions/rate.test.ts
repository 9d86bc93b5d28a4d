/** How much a leader takes on, and whose task an evaluator begins next (load.md). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { addJob, fairest } from "../../sessions/evaluation/task-order.ts";
import { type Bucket, hasRoomOverall, overallBucket, takeToken } from "../../sessions/submissions/rate.ts";
import type { Live } from "../../sessions/state.ts";
import { hashOf, type Instant, DISPUTE_PANEL, type NodeId } from "../../protocol/model/index.ts";

const at = (ms: number): Instant => ms as Instant;
const [ADA, BOB] = ["ada", "bob"] as unknown as readonly [NodeId, NodeId];

test("rate: one submitter: a burst, then one for each refill; it is told how long to wait", () => {
  const buckets = new Map<NodeId, Bucket>();
  const timing = { submissionBurst: 2, submissionRefillMs: 1000 };
  const taken = [0, 0, 0, 400, 1000, 1000].map((ms) => takeToken(buckets, timing, ADA, at(ms)));
  assert.deepEqual(taken, [undefined, undefined, 1000, 600, undefined, 1000]);
  assert.equal(takeToken(buckets, timing, BOB, at(1000)), undefined);
});

test("rate: all together: 4,000 at once, then 2 a millisecond, and never more than 4,000 saved up", () => {
  const bucket = overallBucket(at(0));
  const take = (ms: number): number => {
    let taken = 0;
    while (taken < 100_000 && hasRoomOverall(bucket, at(ms))) {
      bucket.tokens -= 1;
      taken += 1;
    }
    return taken;
  };
  assert.deepEqual([take(0), take(0), take(1), take(11), take(3_600_000)], [4000, 0, 2, 20, 4000]);
});

/** Tasks that wait at an evaluator, as `submitter/lane since`. */
function waiting(tasks: readonly string[], served: readonly NodeId[]): Live {
  const queue = tasks.map((text, index) => {
    const [submitter, lane, since] = text.split(/[/ ]/);
    const task = { submission: hashOf(new Uint8Array([index])), cluster: lane === "jury" ? DISPUTE_PANEL : 1 };
    return [text, { task, submitter, progressAt: Number(since), lane }] as const;
  });
  const behind = queue.filter(([, { lane }]) => lane === "practice").map(([, { task }]) => task.submission);
  const evaluator = { queue: new Map(), lanes: [], lastServed: served.at(-1) ?? null };
  const work = new Map([["cy", { givenMs: 0, usedMs: 1 }]]);
  const live = {
    evaluator,
    ledger: { work, administration: { inWork: new Set(behind) }, attendance: { mandates: new Map() } },
  } as unknown as Live;
  for (const [id, job] of queue) addJob(live, id, job as never);
  return live;
}

for (const [what, tasks, served, first] of [
  ["in their order", ["ada/live 1", "bob/live 2"], [], "ada/live 1"],
  ["whoever was served longest ago", ["ada/live 1", "bob/live 2"], [ADA], "bob/live 2"],
  ["the live contest's before practice", ["ada/practice 1", "bob/live 2"], [BOB], "bob/live 2"],
  ["the live contest's before a jury's", ["ada/jury 1", "bob/live 2"], [ADA, BOB], "bob/live 2"],
  ["practice that has waited for long", ["bob/live 2", "ada/practice -9990"], [BOB], "ada/practice -9990"],
  ["a contributor before one who has only used", ["cy/live 1", "bob/live 2"], [BOB], "bob/live 2"],
  ["but not for ever", ["bob/live 2", "cy/live -59990"], [BOB], "cy/live -59990"],
  ["nothing else waits", ["ada/practice 1"], [ADA], "ada/practice 1"],
] as const) {
  test(`evaluator: what it begins next: ${what}`, () => {
    assert.equal(fairest(waiting(tasks, served), at(10))?.[0], first);
  });
}

test("evaluator: participants take turns, and practice moves up once it has waited", () => {
  const live = waiting(["eve/practice 0", "ada/live 1", "ada/live 2", "ada/live 3", "bob/live 4", "bob/live 5"], []);
  const started = [10, 10, 10, 20_000, 20_000, 20_000].map((ms) => {
    const [id, job] = fairest(live, at(ms)) ?? assert.fail("a task is lost");
    live.evaluator.queue.delete(id);
    live.evaluator.lastServed = job.submitter;
    return id;
  });
  assert.deepEqual(started, ["ada/live 1", "bob/live 4", "ada/live 2", "bob/live 5", "ada/live 3", "eve/practice 0"]);
  assert.equal(fairest(live, at(20_000)), undefined);
});
