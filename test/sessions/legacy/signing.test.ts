/** When an evaluator of an older contest withholds a result, because the log would take it for a lie. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { DISPUTE_PANEL, hashOfText, submissionIdOf } from "../../../protocol/model/index.ts";
import { statementToSign } from "../../../sessions/evaluation/signing-results.ts";
import { rememberDroppedResults } from "../../../sessions/evaluation/legacy/dropped-results.ts";
import { ANN, BOB, GUS } from "../../protocol/ledger/support/log.ts";
import { loggedNode } from "../support/logged-node.ts";

/** The sandbox of an earlier release. */
const RELEASED_PROFILE = "faaa7179d667542f7c76c39a97005015c683c51eb38003e0ef390e808dd5decb";
const NEW_PROFILE = hashOfText("new profile");
const EARLIER_PROFILE = { reason: "the verdict may come from the contest's earlier judge profile", busy: undefined };
const BEFORE_FORK = { reason: "this machine judged the same task differently before a fork", busy: true };

function evaluatorOf(protocol, judgeProfile) {
  const node = loggedNode(
    ANN,
    { protocol, judgeProfile: RELEASED_PROFILE },
    { size: 15, sandbox: "wasm", capabilities: { languages: ["cpp"], judgeProfile, slots: 1 } },
  );
  const { m, live, log, sent } = node;
  // Every member has reported the same sandbox.
  m.upgrades.completeAfter = -1;
  const source = log.at(1).source(GUS);
  log.commit(log.receiptFor(source));
  const submission = log.ledger.submissions.get(submissionIdOf(source.message));
  log.assign(submission);

  /** Returns the verdict that the node signs for the last attempt, or the abstention that its leader gets. */
  function finds(verdict) {
    const { session, cluster, revision } = submission.assignments.at(-1);
    const task = { submission: submission.id, attempt: submission.assignments.length, session, cluster };
    const job = { task, revision, submission: source.body, submitter: GUS.id, leader: BOB.id };
    const tests = [{ id: "1", verdict, cost: 1, memoryBytes: 1 }];
    const result = { verdict, scoreMicros: verdict === "AC" ? 1_000_000 : 0, tests, digest: hashOfText(verdict) };
    const statement = statementToSign(m, live, "task", { job, result, languages: [] });
    const [{ reason, busy } = {}] = sent();
    return statement?.verdict ?? { reason, busy };
  }

  function dispute() {
    log.settle(submission, "WA");
    log.dispute(GUS, submission);
    log.beginSession(log.ledger.scheduler.session + 1);
    assert.equal(submission.assignments.at(-1).cluster, DISPUTE_PANEL);
    return log.ledger.disputes.open.get(submission.id);
  }

  return { ...node, submission, finds, dispute };
}

test("signing before protocol 5: an upgraded member of a cluster signs whatever it finds", () => {
  const { finds } = evaluatorOf(4, NEW_PROFILE);
  assert.deepEqual(["AC", "WA", "JE"].map(finds), [
    "AC",
    "WA",
    { reason: "the judge could not decide", busy: undefined },
  ]);
});

test("signing before protocol 5: an upgraded member of a panel only confirms a verdict that no one contradicts", () => {
  const { log, submission, finds, dispute } = evaluatorOf(4, NEW_PROFILE);
  const hearing = dispute();
  assert.deepEqual(["WA", "AC"].map(finds), ["WA", EARLIER_PROFILE]);
  hearing.dissents.set(BOB.id, log.statement(submission, "AC"));
  assert.deepEqual(finds("WA"), EARLIER_PROFILE);
  log.ledger.disputes.open.clear();
  assert.deepEqual(finds("WA"), EARLIER_PROFILE);
});

test("signing before protocol 5: a member of a panel with the contest's sandbox may overturn the verdict", () => {
  const { finds, dispute } = evaluatorOf(4, RELEASED_PROFILE);
  dispute();
  assert.deepEqual(["WA", "AC"].map(finds), ["WA", "AC"]);
});

function afterVoteOf({ id }, change = {}) {
  const { m, live, log, submission, finds } = evaluatorOf(3, RELEASED_PROFILE);
  const certificate = log.certificate(log.statement(submission, "WA", change), [id]);
  rememberDroppedResults(m, live, live, [{ entries: [log.receipt(GUS), { type: "verdict", certificate }] }]);
  return ["WA", "AC"].map(finds);
}

test("signing before protocol 4: an evaluator never contradicts its own vote on a dropped branch", () => {
  assert.deepEqual(afterVoteOf(ANN), ["WA", BEFORE_FORK]);
  assert.deepEqual(afterVoteOf(BOB), ["WA", "AC"]);
  for (const otherTask of [{ attempt: 2 }, { session: 99 }, { cluster: 99 }])
    assert.deepEqual(afterVoteOf(ANN, otherTask), ["WA", "AC"]);
});
