/** The Network page's timeline, on a log that is written by hand. Signatures are not checked. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { recentEvents } from "../../../src/api/handlers/network-events.ts";
import { StoredBlocks } from "../../../src/api/handlers/proof.ts";
import { applyBlock } from "../../../protocol/ledger/fold.ts";
import { hashOf } from "../../../protocol/model/index.ts";
import { mapOf } from "../../../protocol/ledger/clusters/history.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";
import { orderEntry, receiptEntry } from "../../support/entries.ts";
import { ANN, newLog } from "../../protocol/ledger/support/log.ts";
import { correct } from "../../protocol/ledger/support/rigging.ts";

const signature = new Uint8Array(64);
const bodyOf = (index) => new Uint8Array(16).fill(index);

function contestWithOneVerdict(t, isFrozen) {
  const { ledger } = new ContestLogBuilder({ participants: 3, submissions: 0, perBlock: 1 }).audit;
  const { manifest, startsAt } = ledger.basis;
  const [submitter, ...judges] = mapOf(ledger.maps, 0).map.clusters[0];
  const [at, problem, blocks] = [startsAt + 1000, manifest.problems[0].id, []];
  const receipt = receiptEntry(ledger, { submitter, problem, at }, 0);
  const { submission } = receipt;
  t.mock.method(StoredBlocks.prototype, "at", (index) => ({ block: blocks[index], message: { body: bodyOf(index) } }));
  const commit = (entry) => {
    const index = blocks.length;
    blocks.push({ index, term: 0, previous: hashOf(bodyOf(index - 1)), at, entries: [entry] });
    for (const { fault } of applyBlock(ledger, blocks[index], { verify: () => true }))
      assert.equal(fault ?? null, null);
  };
  const command = (action) => commit(orderEntry(ledger, at, action, blocks.length));
  const judge = (attempt, verdict) => {
    const task = { submission, attempt, session: 0, cluster: 0 };
    commit({ type: "assignment", ...task });
    const figures = { scoreMicros: 0, groupScoresMicros: [], costMax: 1, memoryBytesMax: 1, testsDone: 1 };
    const statement = {
      ...task,
      ...figures,
      verdict,
      witness: null,
      digest: submission,
      block: blocks.at(-1).previous,
    };
    const votes = judges
      .map(String)
      .toSorted()
      .map((evaluator) => ({ evaluator, signature }));
    commit({ type: "verdict", certificate: { statement, votes } });
  };
  if (isFrozen) command({ type: "freeze" });
  commit(receipt);
  judge(1, "WA");
  return {
    rejudge(ending) {
      command({ type: "rejudge", selection: { submission: null, problem, language: null, verdict: "WA" }, reason: "" });
      judge(2, "RE");
      command({ type: ending, rejudging: [...ledger.administration.rejudgings.keys()][0] });
    },
    async timeline() {
      const head = { index: blocks.length - 1, hash: hashOf(bodyOf(blocks.length - 1)) };
      const events = await recentEvents(
        { archived: {} },
        { self: judges[0], now: at, live: { ledger, chain: { committed: { head } } } },
      );
      return events.map(({ type, verdict }) => verdict ?? type).join();
    },
  };
}

for (const [name, isFrozen, ending, expected] of [
  ["an applied rejudging ends on the new verdict", false, "rejudge-apply", "received,assigned,WA,assigned,RE"],
  ["a cancelled rejudging ends on the old verdict", false, "rejudge-cancel", "received,assigned,WA"],
  ["rejudging by verdict does not single out a frozen submission", true, "rejudge-apply", "received,assigned"],
])
  test(`network timeline: ${name}`, async (t) => {
    const contest = contestWithOneVerdict(t, isFrozen);
    contest.rejudge(ending);
    assert.equal(await contest.timeline(), expected);
  });

test("network timeline: the organizer's machine corrects a verdict: both verdicts are shown", async (t) => {
  const log = newLog();
  correct(log, log.at(1).judged(ANN, "AC"), "WA");
  const blockAt = (index) => ({ ...log.blocks[index], previous: hashOf(bodyOf(index - 1)) });
  t.mock.method(StoredBlocks.prototype, "at", (index) => ({ block: blockAt(index), message: { body: bodyOf(index) } }));
  const head = { ...log.head, hash: hashOf(bodyOf(log.head.index)) };
  const state = { self: ANN.id, now: log.now, live: { ledger: log.ledger, chain: { committed: { head } } } };
  const correction = (await recentEvents({ archived: {} }, state)).find(({ type }) => type === "corrected");
  assert.deepEqual([correction?.before.verdict, correction?.verdict], ["AC", "WA"]);
});
