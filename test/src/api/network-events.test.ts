/** The Network page's timeline. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { recentEvents } from "../../../src/api/handlers/network-events.ts";
import { StoredBlocks } from "../../../src/api/handlers/proof.ts";
import { hashOf } from "../../../protocol/model/index.ts";
import { ANN, BOB, EVERYTHING, newLog } from "../../protocol/ledger/support/log.ts";
import { correct } from "../../protocol/ledger/support/rigging.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const YAML = "name: Timeline\nduration: 5h\nproblems: [sum]\n";

/** Every later run is a compile error. */
function changeVerdicts(t) {
  const sandbox = new FakeSandbox();
  const judge = sandbox.judge.bind(sandbox);
  const bytes = Buffer.from("// @FAKE@ reject");
  t.mock.method(FakeSandbox.prototype, "judge", (task) => judge({ ...task, sources: [{ ...task.sources[0], bytes }] }));
}

for (const [name, ending, expected] of [
  ["an applied rejudging ends on the new verdict", "rejudge-apply", "received,assigned,WA,assigned,CE"],
  ["a cancelled rejudging ends on the old verdict", "rejudge-cancel", "received,assigned,WA"],
])
  test(`network timeline: ${name}`, async (t) => {
    const { node, call, start, browserOf, judged, until } = await memoryNode(t, YAML);
    const order = async (wish) => (await call("order", { wish })).id;
    const Ann = guestNamed("Ann");
    await start({ Ann });
    const submission = await (await browserOf(Ann)).submit("int main() {}");
    await judged(submission);
    changeVerdicts(t);
    const selection = { submission: null, problem: "sum", language: null, verdict: "WA" };
    const rejudging = await order({ type: "rejudge", selection, reason: "" });
    const { rejudgings } = node.state.live.ledger.administration;
    await until("it is judged again", () => rejudgings.get(rejudging).results.has(submission));
    await order({ type: ending, rejudging });
    const steps = (await call("network")).network.events.filter((event) => event.submission === submission);
    assert.equal(steps.map(({ type, verdict }) => verdict ?? type).join(), expected);
  });

const bodyOf = (index) => new Uint8Array(16).fill(index);

/** One node has no cluster, and never corrects its own verdict, so these tests write the log that Bob sees. */
async function timelineOf(t, log) {
  const { node } = await memoryNode(t, YAML);
  const blockAt = (index) => ({ ...log.blocks[index], previous: hashOf(bodyOf(index - 1)) });
  t.mock.method(StoredBlocks.prototype, "at", (index) => ({ block: blockAt(index), message: { body: bodyOf(index) } }));
  const head = { ...log.head, hash: hashOf(bodyOf(log.head.index)) };
  const state = { self: BOB.id, now: log.now, live: { ledger: log.ledger, chain: { committed: { head } } } };
  return (await recentEvents(node, state)).filter(({ submitter }) => submitter === ANN.id);
}

test("network timeline: rejudging by verdict does not single out a frozen submission", async (t) => {
  const log = newLog();
  log.at(1).order({ type: "freeze" });
  const submission = log.at(2).judged(ANN, "WA");
  const rejudging = log.order({ type: "rejudge", selection: { ...EVERYTHING, verdict: "WA" }, reason: "" });
  log.judge(submission, "RE");
  log.order({ type: "rejudge-apply", rejudging });
  const types = (await timelineOf(t, log)).map(({ type }) => type);
  assert.deepEqual([submission.assignments.length, types], [2, ["received", "assigned"]]);
});

test("network timeline: the organizer's machine corrects a verdict: both verdicts are shown", async (t) => {
  const log = newLog();
  correct(log, log.at(1).judged(ANN, "AC"), "WA");
  const correction = (await timelineOf(t, log)).find(({ type }) => type === "corrected");
  assert.deepEqual([correction?.before.verdict, correction?.verdict], ["AC", "WA"]);
});
