/** Test results and compiler messages that memory no longer holds. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { forgetDetail } from "../../../sessions/index.ts";
import { resultRecordsOf, RESULTS_PREFIX } from "../../../src/node/runtime/index.ts";
import { beginDetail } from "../../../sessions/submissions/details.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const [ANN, BOB] = [guestNamed("ann"), guestNamed("bob")];

async function judgedAt(t, evaluators) {
  const laptop = await memoryNode(t, `name: Quiz\nevaluators: ${evaluators}\n`);
  await laptop.start({ Ann: ANN, Bob: BOB });
  const id = await (await laptop.browserOf(ANN)).submit("first");
  await laptop.until("it is reported", () => laptop.node.state.details.get(id)?.compileLog != null);
  return { laptop, id };
}

async function detailsAt(laptop, guest, id) {
  const { submission } = await (await laptop.browserOf(guest)).call("submission", { submission: id });
  return { tests: submission.tests, compileLog: submission.compileLog, sealedDetail: submission.sealedDetail };
}

function crowdOut({ state }, id) {
  for (let number = 0; number < 5_000; number += 1) beginDetail(state, `newer ${number}`, BOB.id);
  assert.equal(state.details.has(id), false);
}

for (const evaluators of ["all", "organizers"])
  test(`stored details: judged by ${evaluators}, 5,000 submissions later and after a restart: only the submitter reads them`, async (t) => {
    const { laptop, id } = await judgedAt(t, evaluators);
    const fresh = await detailsAt(laptop, ANN, id);
    assert.ok(fresh.tests.length > 0 || fresh.sealedDetail.length > 40_000);

    crowdOut(laptop.node, id);
    await laptop.pass(1_000);
    assert.deepEqual(await detailsAt(laptop, ANN, id), fresh);
    const [listed] = (await (await laptop.browserOf(ANN)).call("submissions", { of: ANN.id, countMax: 5 })).submissions;
    assert.deepEqual([listed.tests, listed.sealedDetail], [fresh.tests, fresh.sealedDetail]);
    assert.deepEqual((await laptop.call("jury-submission", { submission: id })).submission.tests, fresh.tests);
    assert.deepEqual(await detailsAt(laptop, BOB, id), { tests: null, compileLog: null, sealedDetail: undefined });

    const [record] = await resultRecordsOf(laptop.node.archived.store, id);
    assert.ok(record.value.length < 1_000, `${record.value.length} bytes on the disk`);
    assert.deepEqual(await detailsAt(await laptop.restart(), ANN, id), fresh);
  });

test("stored details: an old submission is rejudged: the new tests show once the rejudging is applied", async (t) => {
  const { laptop, id } = await judgedAt(t, "all");
  const { node, call, until, pass } = laptop;
  const fresh = await detailsAt(laptop, ANN, id);
  // The first report is made to differ, and is stored as 0.10.0 did.
  const [{ key, value }] = await resultRecordsOf(node.archived.store, id);
  const old = { ...JSON.parse(Buffer.from(value).toString()), tests: [] };
  await node.archived.store.write([
    { key, value: undefined },
    { key: RESULTS_PREFIX + id, value: Buffer.from(JSON.stringify(old)) },
  ]);
  crowdOut(node, id);

  const selection = { submission: null, problem: "sum", language: null, verdict: null };
  await call("order", { wish: { type: "rejudge", selection, reason: "" } });
  const [rejudging] = node.state.live.ledger.administration.rejudgings.values();
  await until("it is rejudged", () => rejudging.results.size === 1, 50);
  await pass(1_000);
  forgetDetail(node.state, id);
  assert.deepEqual((await detailsAt(laptop, ANN, id)).tests, []);

  await call("order", { wish: { type: "rejudge-apply", rejudging: rejudging.id } });
  assert.deepEqual((await detailsAt(laptop, ANN, id)).tests, fresh.tests);
});
