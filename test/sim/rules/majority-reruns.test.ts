/** Once the tests are public, the clusters rerun what the sage judged alone. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { applyConfirmation } from "../../../protocol/ledger/confirmation/fold.ts";
import { majorityCounts } from "../../../protocol/ledger/confirmation/majority.ts";
import { ledgerRulebookOf } from "../../../protocol/ledger/earlier/rulebook.ts";
import { differenceTexts, majorityText } from "../../../protocol/model/majority-counts.ts";
import { boardOf } from "../../../sessions/index.ts";
import { claimOf } from "../../../sim/index.ts";
import { begin } from "../forks/script.ts";
import { finalize, lie, range, rerunsAt, verdictOf, wait } from "./liars.ts";

const ALL = range(1, 6);
const ROUND = { participants: 6, clusterSize: 5, councilSize: 5, evaluators: "solvers", durationMs: 60_000 };
const countsAt = (s, node = 1) => majorityCounts(s.ledger(node));
const textAt = (s, node = 1) => majorityText(countsAt(s, node));

function submitted(s, node, verdict = "AC", costMs = 50) {
  const id = s.submit(node, verdict, costMs);
  wait(s, 2);
  return id;
}

function planted(s, node) {
  const reform = lie(s, [0]);
  const id = submitted(s, node, "WA");
  reform();
  return id;
}

function publish(s, options = {}) {
  s.until(70);
  finalize(s, options);
  if (options.withholdKeys !== true) s.world.runWhile(() => s.ledger(1).secrecy.rootKeys.size === 0, 300e6, 1e4);
}

test("reruns: a default round of six: afterwards a majority has run every verdict, and no one her own", () => {
  const s = begin(ROUND);
  const runs = ALL.map((node) => rerunsAt(s, node));
  const ids = ALL.map((node) => submitted(s, node));
  assert.equal(
    textAt(s),
    "3 of 6 verdicts confirmed by a majority of contestants; the rest are rerun once the tests are published",
  );
  assert.equal(runs.flat().length, 0);
  publish(s);
  wait(s, 10);
  for (const node of [0, ...ALL])
    assert.equal(textAt(s, node), "6 of 6 verdicts confirmed by a majority of contestants");
  wait(s, 60);
  assert.equal(runs.flat().length, 3 * 4, "four of six are a majority, and the fifth is spared");
  assert.ok(runs.every((own, index) => own.every(({ task }) => !task.startsWith(ids[index]))));
});

for (const isFrozen of [false, true])
  test(`reruns: a planted false verdict${isFrozen ? " in the freeze" : ""}: every node names it, and nothing else changes`, () => {
    const s = begin(ROUND);
    if (isFrozen) s.order({ type: "freeze" });
    submitted(s, 1);
    const id = planted(s, 2);
    s.until(65);
    if (isFrozen) s.order({ type: "unfreeze", force: true });
    publish(s);
    const board = structuredClone(boardOf(s.state(1)));
    wait(s, 10);
    for (const node of [0, ...ALL]) {
      assert.equal(textAt(s, node), "1 of 2 verdicts confirmed by a majority of contestants; 1 differs");
      assert.deepEqual(differenceTexts(countsAt(s, node)), [
        `${id.slice(0, 8)} (node 2, p0): judged AC, but the majority found WA`,
      ]);
    }
    assert.deepEqual([boardOf(s.state(1)), verdictOf(s, id), s.ledger(1).excluded.size], [board, "AC", 0]);
  });

test("reruns: everyone goes home: they continue when enough nodes are back, without the sage", () => {
  const s = begin(ROUND);
  planted(s, 2);
  submitted(s, 1, "WA", 5000);
  publish(s);
  for (const node of [0, ...ALL]) s.world.crash(node);
  wait(s, 3600);
  for (const node of range(1, 4)) s.world.start(node);
  s.world.runWhile(() => countsAt(s).rest !== undefined, s.world.now + 1500e6, 5e6);
  assert.equal(textAt(s), "1 of 2 verdicts confirmed by a majority of contestants; 1 differs");
});

test("reruns: a liar among those who are asked first: the spare member makes the majority", () => {
  const s = begin(ROUND);
  for (const _ of range(1, 5)) submitted(s, 1, "WA");
  lie(s, [2]);
  publish(s);
  wait(s, 10);
  assert.deepEqual([countsAt(s).split, countsAt(s).rest], [0, "running"]);
  wait(s, 50);
  assert.deepEqual(
    [textAt(s), s.ledger(1).excluded.size],
    ["5 of 5 verdicts confirmed by a majority of contestants", 0],
  );
});

test("reruns: a split vote: every node names it, and no longer says that reruns are under way", () => {
  const s = begin(ROUND);
  const id = submitted(s, 1, "WA");
  lie(s, [2, 3]);
  publish(s);
  wait(s, 60);
  for (const node of [0, ...ALL]) {
    assert.equal(textAt(s, node), "0 of 1 verdict confirmed by a majority of contestants; 1 split vote");
    assert.deepEqual(differenceTexts(countsAt(s, node)), [
      `${id.slice(0, 8)} (node 1, p0): judged WA, but 2 of 5 reruns found AC`,
    ]);
  }
});

test("reruns: the keys are withheld: no node runs anything, and the count says why", () => {
  const s = begin(ROUND);
  const runs = ALL.map((node) => rerunsAt(s, node));
  submitted(s, 1);
  publish(s, { withholdKeys: true });
  wait(s, 60);
  assert.deepEqual([runs.flat().length, countsAt(s).confirmed, countsAt(s).rest], [0, 0, "withheld"]);
});

test("reruns: final tests: they are what is rerun", () => {
  const s = begin({ ...ROUND, finalTests: true, sessionMs: 100_000 });
  const all = range(2, 6).map((node) => rerunsAt(s, node));
  submitted(s, 1);
  s.until(110);
  publish(s);
  wait(s, 10);
  assert.deepEqual(
    all.flat().map(({ revision }) => revision),
    [1, 1, 1, 1],
  );
  assert.equal(countsAt(s).confirmed, 1);
});

test("reruns: the jury has overridden a verdict: it is neither counted nor run", () => {
  const s = begin(ROUND);
  const runs = ALL.map((node) => rerunsAt(s, node));
  const submission = submitted(s, 1, "WA");
  s.order({ type: "override", submission, verdict: "AC", reason: "The checker is wrong." });
  publish(s);
  wait(s, 10);
  assert.deepEqual([runs.flat().length, countsAt(s).verdicts], [0, 0]);
});

test("reruns: measured results: other figures agree, and another verdict is named with that doubt", () => {
  const s = begin({ ...ROUND, manifest: { deterministic: false } });
  const reform = lie(s, [0], (request) => claimOf(request, "AC", "another machine"));
  submitted(s, 1);
  submitted(s, 2, "TLE");
  reform();
  publish(s);
  wait(s, 10);
  assert.equal(countsAt(s).confirmed, 1);
  assert.match(
    differenceTexts(countsAt(s)).join(),
    /judged AC, but the majority found TLE on sandboxes that can differ$/,
  );
});

/** With public tests, the sage replaces a right verdict with its own. */
function falselyCorrected(silent = []) {
  const s = begin({ participants: 9, clusterSize: 9, manifest: { deterministic: false } });
  for (const node of silent) s.state(node).config.skipsReruns = true;
  const reform = lie(s, [0]);
  const id = s.submit(1, "WA");
  s.world.runWhile(() => s.ledger(1).submissions.get(id)?.confirmation === undefined, 60e6, 1e4);
  reform();
  return { s, id };
}

test("reruns: public tests: a verdict of the sage's is rerun during the contest, and a rejudging starts afresh", () => {
  const { s, id } = falselyCorrected();
  wait(s, 10);
  assert.deepEqual([verdictOf(s, id), countsAt(s).differing], ["AC", 1]);
  const selection = { submission: id, problem: null, language: null, verdict: null };
  s.order({ type: "rejudge-apply", rejudging: s.order({ type: "rejudge", selection, reason: "" }) });
  wait(s, 10);
  assert.deepEqual([verdictOf(s, id), textAt(s)], ["WA", "1 of 1 verdict confirmed by a majority of contestants"]);
});

test("votes: the submitter's, a repeated or forged one, one on another attempt and one under protocol 7 do not count", () => {
  const { s, id } = falselyCorrected(range(1, 9));
  const ledger = s.ledger(1);
  const { head } = s.state(1).live.chain.committed;
  s.order({ type: "freeze" });
  const votesAfter = (node, { attempt = 2, signer = s.id(node) } = {}) => {
    const vote = { submission: id, attempt, exact: true };
    const message = { ...s.sign(node, "confirmation", { head, verdicts: [vote, vote] }), signer };
    applyConfirmation(ledger, { message }, { index: head.index + 2, at: s.state().now }, s.contest.keys.verifier);
    return ledger.submissions.get(id).reruns?.votes.length ?? 0;
  };
  assert.deepEqual([votesAfter(1), votesAfter(2, { signer: s.id(3) }), votesAfter(2, { attempt: 1 })], [0, 0, 0]);
  const { rulebook } = ledger;
  ledger.rulebook = ledgerRulebookOf({ protocol: 7 });
  assert.deepEqual([votesAfter(2), majorityCounts(ledger)], [0, undefined]);
  ledger.rulebook = rulebook;
  assert.deepEqual(
    [2, 2, 3, 4, 5].map((node) => votesAfter(node)),
    [1, 1, 2, 3, 4],
  );
  assert.equal(countsAt(s).confirmed, 0);
  votesAfter(6);
  assert.equal(countsAt(s).confirmed, 1);
});
