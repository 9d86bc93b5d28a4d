/** A busy sage gets its guests' encrypted test results without their padding, and no one else does. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBody, fromHex } from "../../../protocol/model/index.ts";
import { addLoad } from "../../../sessions/batching/load.ts";
import { sendDetail } from "../../../sessions/evaluation/evaluator.ts";
import { REPORT_INTERVAL_MS, SILENT_MS_MAX } from "../../../sessions/guests/hosts.ts";
import { askToTrim, onTrimRequest } from "../../../sessions/guests/trimming.ts";
import { seenBy } from "../../../sessions/guests/view.ts";
import { holdRootKeys } from "../../../sessions/secrecy/keyring.ts";
import { submissionView } from "../../../sessions/submissions/view.ts";
import { ANN, GUS, JUDGE, ROOT_KEY, SAGE, secretLevel } from "../../protocol/ledger/support/log.ts";
import { loggedNode } from "../support/logged-node.ts";

const RESULT = { tests: [{ id: "sample/1", verdict: "WA", cost: 1, memoryBytes: 1 }], compileLog: "a warning" };
const PADDED = { sealed: new Uint8Array(20_496) };

function nodeWithKeys(signer) {
  const node = loggedNode(signer, secretLevel());
  holdRootKeys(node.m, [{ problem: "a", key: ROOT_KEY }]);
  return node;
}

/** A judge whose guest can be at the sage or at Ann's node. */
function judging() {
  const { m, live, log, sent } = nodeWithKeys(JUDGE);
  for (const { id } of [SAGE, ANN]) m.guests.hosts.set(id, { pages: ["http://192.0.2.1"], at: m.now, heardAt: m.now });
  const submission = log.judged(GUS, "WA");
  const report = (result = RESULT) => {
    sendDetail(m, live, submission, 1, result);
    const messages = sent();
    return [SAGE, ANN].map(({ id }) => messages.find(({ to }) => to === id));
  };
  return { m, submission, report };
}

const isPadded = ({ sealed, sealedBytes }) => sealed.length > 20_000 && sealedBytes === undefined;

test("trimming: a sage that has asked gets short reports, and a contestant's node never does", () => {
  const { m, report } = judging();
  assert.deepEqual(report().map(isPadded), [true, true]);

  assert.deepEqual(
    [SAGE, ANN].map(({ id }) => onTrimRequest(m, {}, id).code),
    ["ok", "not-a-sage"],
  );
  const [short, padded] = report();
  assert.ok(short.sealed.length < 200 && isPadded(padded));
});

test("trimming: a relay sees the same length whatever the result, unless the report is too long to be trimmed", () => {
  const { m, report } = judging();
  onTrimRequest(m, {}, SAGE.id);
  const lengthOf = ([samples, characters]) => {
    const [{ to: _to, kind, ...body }] = report({
      tests: Array(samples).fill(RESULT.tests[0]),
      compileLog: "e".repeat(characters),
    });
    return encodeBody(kind, body).length;
  };
  const lengthsOf = (...results) => [...new Set(results.map(lengthOf))];

  assert.deepEqual(lengthsOf([0, 0], [1, 0], [3, 0], [20, 0], [0, 80], [0, 300], [0, 1900]), [2560]);
  const [long, ...others] = lengthsOf([0, 2300], [100, 0], [0, 16_000]);
  assert.ok(long > 20_000);
  assert.deepEqual(others, []);
});

test("trimming: the sage's machine is put back to a release that cannot restore the padding: its request runs out", () => {
  const { m, report } = judging();
  m.guests.trimsFor.set(SAGE.id, m.now - SILENT_MS_MAX);
  assert.deepEqual(report().map(isPadded), [true, true]);
});

test("trimming: the guest reads the same bytes as if the padding had travelled", () => {
  const { m, submission, report } = judging();
  onTrimRequest(m, {}, SAGE.id);
  const [short, padded] = report();
  const { sealedDetail } = submissionView(seenBy(m, GUS.id), submission.id, short);
  assert.deepEqual(fromHex(sealedDetail), padded.sealed);
});

function requestsOf({ m, sent }, isBusy) {
  if (isBusy) for (let count = 0; count < 1000; count += 1) addLoad(m);
  for (let count = 0; count < 3; count += 1) askToTrim(m, JUDGE.id, PADDED);
  return sent().map(({ to, kind }) => [to, kind]);
}

test("trimming: only a busy sage asks, and not again for each report", () => {
  const sage = nodeWithKeys(SAGE);
  assert.deepEqual(requestsOf(sage, false), []);
  assert.deepEqual(requestsOf(nodeWithKeys(ANN), true), []);
  assert.deepEqual(requestsOf(sage, true), [[JUDGE.id, "trim-request"]]);

  sage.m.guests.askedToTrim.set(JUDGE.id, sage.m.now - REPORT_INTERVAL_MS);
  assert.equal(requestsOf(sage, true).length, 1);
});
