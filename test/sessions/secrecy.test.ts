/** Who gets the keys of secret tests, who becomes a trusted judge, and how long a panel is waited for. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isSealedAsRequired, protectReceipt, sealLater } from "../../protocol/ledger/secrecy/freeze.ts";
import { isDecidedJudge, isTrustedJudge, lockOutJudges } from "../../protocol/ledger/secrecy/judges.ts";
import {
  applySecrecyCommand,
  validateAgainstSecrecy,
  validateSecrecyCommand,
} from "../../protocol/ledger/secrecy/orders.ts";
import { currentSourceKey, rotateSourceKey } from "../../protocol/ledger/secrecy/source-keys.ts";
import { hashOf, hashOfText, toHex } from "../../protocol/model/index.ts";
import {
  encryptOnce,
  judgeProofOf,
  judgeTokenOf,
  namedSourceKeys,
  sourceKeyOf,
  testsKeyOf,
} from "../../protocol/model/secrecy.ts";
import { onJudgeRequest, planJudge, plannedJudges } from "../../sessions/secrecy/approval.ts";
import { deliveryKeyOf } from "../../sessions/secrecy/delivery.ts";
import { updateJudgeRoll } from "../../sessions/secrecy/judge-roll.ts";
import { lockedProblems, onKeyRequest, onKeys, requestKeys, restoreKey } from "../../sessions/secrecy/key-exchange.ts";
import { holdRootKeys, lockedBundlesOf } from "../../sessions/secrecy/keyring.ts";
import { dropPlannedApprovals } from "../../sessions/secrecy/lock-out.ts";
import { onLedgerChange } from "../../sessions/ledger-changes.ts";
import { submissionView } from "../../sessions/submissions/view.ts";
import { plainProblem } from "../../sim/contest/plain-manifest.ts";
import { secretKeyFor } from "../support/keys.ts";
import { idsOf, sign, signerNamed } from "../support/signers.ts";
import { lead } from "./support/leading.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const ROOT = secretKeyFor("root");
const JUDGE = signerNamed("judge");
const [SECRET_TESTS, FINAL_TESTS] = ["secret", "final"].map((name) => {
  const content = hashOfText(name);
  return { bundle: hashOfText(`${name} bundle`), content, keyHash: hashOf(testsKeyOf(ROOT, content)) };
});
const PROBLEM = plainProblem("hello", {
  rootKeyHash: hashOf(ROOT),
  secretTests: SECRET_TESTS,
  finalTests: FINAL_TESTS,
  ...namedSourceKeys(ROOT, hashOf),
});
const sourceKeyHash = (index) => hashOf(sourceKeyOf(ROOT, index));

function secretNode(signer, isJudgeTrusted) {
  const node = loneNode(signer, { evaluators: "organizers", problems: [PROBLEM] });
  const { m, live } = node;
  const own = (peer) => secretKeyFor(signer.id < peer ? signer.id + peer : peer + signer.id);
  Object.assign(m.config, { keyAgreement: { own }, secretBytes: (length) => new Uint8Array(length) });
  if (SAGES.includes(signer)) holdRootKeys(m, [{ problem: "hello", key: ROOT }]);
  if (isJudgeTrusted !== undefined) live.ledger.secrecy.judges.set(JUDGE.id, { name: "", trusted: isJudgeTrusted });
  return node;
}

function deliverKeys(sage, judge) {
  onKeyRequest(sage.m, sage.live, { problems: ["hello"] }, JUDGE.id);
  const [delivery] = sage.sent();
  return onKeys(judge.m, judge.live, delivery, sage.m.self).code;
}

test("keys: a trusted judge gets and stores those in use, but neither spare ones nor that of the final tests", () => {
  const [sage, judge] = [SAGES[0], JUDGE].map((signer) => secretNode(signer, true));
  assert.deepEqual(lockedProblems(judge.m, judge.live), ["hello"]);
  assert.deepEqual([deliverKeys(sage, judge), deliverKeys(sage, judge)], ["ok", "known"]);
  assert.deepEqual([...judge.m.secrets.keys.keys()], [sourceKeyHash(0), SECRET_TESTS.keyHash]);
  assert.deepEqual(judge.notices(), [{ type: "keys-received" }]);

  const restarted = secretNode(JUDGE, true);
  for (const { key, value } of judge.take("store").flatMap(({ writes }) => writes)) restoreKey(restarted.m, key, value);
  assert.deepEqual([restarted.m.secrets.keys, requestKeys(restarted.m, restarted.live)], [judge.m.secrets.keys, false]);

  for (const { live } of [sage, judge]) rotateSourceKey(live.ledger, "hello");
  deliverKeys(sage, judge);
  assert.deepEqual([...judge.m.secrets.keys.keys()].slice(2), [sourceKeyHash(1)]);
});

test("keys: a contestant, a stranger and a removed judge get none", () => {
  for (const [requester, isTrusted] of [
    [MEMBERS[0], true],
    [JUDGE, undefined],
    [JUDGE, false],
  ]) {
    const { m, live, sent } = secretNode(SAGES[0], isTrusted);
    assert.deepEqual([onKeyRequest(m, live, { problems: ["hello"] }, requester.id).code, sent()], ["not-entitled", []]);
  }
});

test("keys: a key that the log does not name is not kept, and a box for someone else is rejected", () => {
  const { m, live } = secretNode(JUDGE, true);
  const nonce = new Uint8Array(16);
  const box = encryptOnce(deliveryKeyOf(m, SAGES[0].id, nonce), secretKeyFor("made up"));
  const outcomes = [SAGES[0], SAGES[1]].map(({ id }) => onKeys(m, live, { nonce, box }, id).outcome);
  assert.deepEqual([outcomes, m.secrets.keys.size], [["accept", "reject"], 0]);
});

test("keys: a judge asks the sages in turn, and from the second time on another holder too", () => {
  const { m, live, sent } = secretNode(JUDGE, true);
  const asked = SAGES.map(() => requestKeys(m, live) && sent().map(({ to }) => to));
  assert.deepEqual(new Set(asked.map(([sage]) => sage)), new Set(idsOf(SAGES)));
  assert.deepEqual(
    asked.map((holders) => new Set(holders).size),
    [1, 2, 2, 2],
  );
});

const keysOf = (signer) => lockedBundlesOf(secretNode(signer).m).map(({ bundle, key }) => [bundle, key && toHex(key)]);

test("keys: even a sage does not unlock the final tests before they are in use", () => {
  const locked = [FINAL_TESTS.bundle, undefined];
  assert.deepEqual(keysOf(SAGES[0]), [[SECRET_TESTS.bundle, toHex(testsKeyOf(ROOT, SECRET_TESTS.content))], locked]);
  assert.deepEqual(keysOf(MEMBERS[0]), [[SECRET_TESTS.bundle, undefined], locked]);
});

function apply({ m }, applicant, provenFor = applicant) {
  return onJudgeRequest(m, { name: "lab", proof: judgeProofOf(judgeTokenOf(ROOT), provenFor.id) }, applicant.id).code;
}

test("approval: the judges' invite gets a machine approved once, unless it competes or was removed", () => {
  const sage = secretNode(SAGES[0]);
  assert.deepEqual([apply(sage, JUDGE), apply(sage, JUDGE)], ["ok", "known"]);
  assert.deepEqual([apply(sage, MEMBERS[0]), apply(sage, signerNamed("thief"), JUDGE)], ["contestant", "wrong-token"]);
  assert.deepEqual(
    [...plannedJudges(sage.m).values()].map(({ action }) => action),
    [{ type: "judge", node: JUDGE.id, trusted: true, name: "lab", invite: 0 }],
  );
  assert.equal(apply(secretNode(SAGES[0], false), JUDGE), "known");

  const member = secretNode(MEMBERS[0]);
  holdRootKeys(member.m, [{ problem: "hello", key: ROOT }]);
  assert.equal(apply(member, JUDGE), "not-a-sage");
});

test("approval: a new recovery key ends the approvals that wait for the log, but not the removals", () => {
  const { m } = secretNode(SAGES[0]);
  const other = signerNamed("other judge").id;
  for (const [node, trusted] of [
    [JUDGE.id, true],
    [other, true],
    [other, false],
  ])
    planJudge(m, { type: "judge", node, trusted, name: "lab" });
  assert.equal(m.requests.size, 2, "the removal has replaced the approval");
  dropPlannedApprovals(m);
  assert.deepEqual([...plannedJudges(m).keys()], [other]);
});

test("approval: a transfer is logged while judges are locked out: the sages' lists of judges are renewed", () => {
  const noticesOf = (signer, lockedOut) => {
    const { m, live, notices } = secretNode(signer);
    for (const node of lockedOut) live.ledger.secrecy.lockedOut.add(node);
    const transfer = { seat: SAGES[1].id, serial: 1, to: JUDGE.id, addresses: [], at: m.now, roster: null };
    onLedgerChange(m, live, { type: "authority", message: sign(SAGES[1], "authority", transfer) }, 0);
    return notices().filter(({ type }) => type === "judges-changed").length;
  };
  assert.deepEqual(
    [noticesOf(SAGES[0], [JUDGE.id]), noticesOf(SAGES[0], []), noticesOf(MEMBERS[0], [JUDGE.id])],
    [1, 0, 0],
  );
});

test("frozen verdicts: a guest's host passes an encrypted ruling on only while it cannot read the verdict", () => {
  const { m, live } = secretNode(MEMBERS[0]);
  m.self = signerNamed("guest").id;
  const statement = { verdict: "JE", groupScoresMicros: [], sealed: Uint8Array.of(1) };
  const frozen = {
    id: "one",
    submitter: m.self,
    problem: "hello",
    at: m.now,
    assignments: [],
    rejudging: null,
    sealed: true,
    verdict: { statement, voters: [] },
    sealedOverride: { at: 5, box: Uint8Array.of(2) },
  };
  const passedOn = (submission) => {
    live.ledger.submissions.set("one", submission);
    const { sealedVerdict, sealedOverride } = submissionView(m, "one");
    return [sealedVerdict, sealedOverride];
  };
  assert.deepEqual(passedOn(frozen), ["01", { at: 5, box: "02" }]);
  assert.deepEqual(passedOn({ ...frozen, resultKey: ROOT }), [undefined, undefined]);
});

test("judge roll: a silent judge has left after three dead periods, and is back with its next report", () => {
  const { m, live } = secretNode(MEMBERS[0], true);
  const leading = lead(live);
  function rollAfter(ms, report) {
    m.now += ms;
    if (report !== undefined) m.secrets.judges.set(JUDGE.id, { at: m.now, ...report });
    updateJudgeRoll(m, live, leading);
    return leading.queue.splice(0).map(({ entry: { left, back } }) => ({ left, back }));
  }
  const left = [{ left: [JUDGE.id], back: [] }];
  assert.deepEqual([rollAfter(0), rollAfter(3 * m.timing.deadMs - 1), rollAfter(1)], [[], [], left]);
  live.ledger.secrecy.away.add(JUDGE.id);
  assert.deepEqual(rollAfter(1), []);
  assert.deepEqual(rollAfter(1, { languages: ["cpp"], tasks: [] }), [{ left: [], back: [JUDGE.id] }]);
  live.ledger.secrecy.away.clear();
  assert.deepEqual(rollAfter(1, { languages: [], tasks: ["one"] }), [], "a judge that is stopping may finish its task");
  assert.deepEqual(rollAfter(1, { languages: [], tasks: [] }), left);
});

const newLedger = (isJudgeTrusted) => secretNode(MEMBERS[0], isJudgeTrusted).live.ledger;

test("publishing keys: only once, after finalizing, with nothing frozen, and only exactly the right ones", () => {
  const right = { problem: "hello", key: ROOT };
  const ledger = newLedger();
  const refusalOf = (keys, hiddenFrom = null) =>
    validateSecrecyCommand(ledger, { type: "publish-keys", keys }, 0, hiddenFrom);
  assert.equal(refusalOf([right]), "not-final");
  ledger.administration.finalized = {};
  for (const keys of [[], [right, right], [{ ...right, key: secretKeyFor("other") }]])
    assert.equal(refusalOf(keys), "wrong-key");
  assert.equal(refusalOf([right], 0), "still-frozen");
  ledger.secrecy.sealed.add("one");
  assert.equal(refusalOf([right]), "still-frozen");
  ledger.secrecy.sealed.clear();
  assert.equal(refusalOf([right]), undefined);
  applySecrecyCommand(ledger, {}, { type: "publish-keys", keys: [right] });
  assert.deepEqual([refusalOf([right]), ledger.secrecy.rootKeys.get("hello")], ["published", ROOT]);
});

test("frozen verdicts: the freeze covers its first millisecond, and no key from it can be published meanwhile", () => {
  const ledger = newLedger();
  for (const [id, at] of Object.entries({ before: 99, moved: 100, frozen: 100 })) {
    ledger.submissions.set(id, { id, at, problem: "hello" });
    protectReceipt(ledger, ledger.submissions.get(id), 100);
  }
  assert.deepEqual([...ledger.secrecy.sealed], ["moved", "frozen"]);
  ledger.submissions.get("moved").at = 99;
  const refusalOf = (ids, hiddenFrom = 100) =>
    validateSecrecyCommand(
      ledger,
      { type: "open-verdicts", keys: ids.map((submission) => ({ submission })) },
      0,
      hiddenFrom,
    );
  assert.deepEqual(
    [refusalOf(["before"]), refusalOf(["moved"]), refusalOf(["moved", "frozen"]), refusalOf(["frozen"], null)],
    ["nothing-selected", undefined, "still-frozen", undefined],
  );
});

test("frozen verdicts: a task that turns out to be frozen starts again, and only an encrypted result counts", () => {
  const ledger = newLedger();
  const submission = { id: "one", phase: "assigned", assignments: [{}] };
  const plain = { verdict: "AC", scoreMicros: 1 };
  const encrypted = { verdict: "JE", sealed: Uint8Array.of(1) };
  const count = () =>
    [plain, encrypted, { ...encrypted, testValues: [1] }].map((each) => isSealedAsRequired(submission, each));
  assert.deepEqual(count(), [true, false, false]);
  sealLater(ledger, submission);
  assert.deepEqual([count(), submission.phase, submission.validFrom], [[false, true, false], "accepted", 1]);
});

test("trusted judges: a removal or a lock-out changes the source key, and only the new invite undoes a lock-out", () => {
  const approval = { type: "judge", node: JUDGE.id, name: "lab", trusted: true };
  const [removed, lockedOut] = [newLedger(true), newLedger(true)];
  applySecrecyCommand(removed, {}, { ...approval, trusted: false });
  lockOutJudges(lockedOut);
  Object.defineProperty(lockedOut.administration.seats, "keyReplacements", { value: 1 });
  for (const ledger of [removed, lockedOut])
    assert.deepEqual([isTrustedJudge(ledger, JUDGE.id), currentSourceKey(ledger, "hello")], [false, 1]);
  const refusalsIn = (ledger) =>
    [0, 1, undefined].map((invite) => validateSecrecyCommand(ledger, { ...approval, invite }, 0, null));
  assert.deepEqual(refusalsIn(removed), ["unknown-judge", "unknown-judge", undefined]);
  assert.deepEqual(refusalsIn(lockedOut), ["unknown-judge", undefined, undefined]);
  applySecrecyCommand(lockedOut, {}, approval);
  assert.deepEqual([isDecidedJudge(lockedOut, JUDGE.id), currentSourceKey(lockedOut, "hello")], [true, 1]);
});

test("trusted judges: there are 1,000 places, which those that have left do not take, and none for a contestant", () => {
  const ledger = newLedger();
  const refusalOf = (node, trusted = true) => validateSecrecyCommand(ledger, { type: "judge", node, trusted }, 0, null);
  assert.equal(refusalOf(MEMBERS[1].id), "contestant");
  for (let index = 0; index < 1000; index += 1) ledger.secrecy.judges.set(`${index}`, { trusted: true });
  assert.deepEqual(
    [refusalOf(JUDGE.id), refusalOf("0", false), refusalOf("0")],
    ["too-many", undefined, "unknown-judge"],
  );
  ledger.secrecy.away.add("0");
  assert.equal(refusalOf(JUDGE.id), undefined);
});

test("secrecy: secret tests are never replaced by open ones, and final tests rule out an extension", () => {
  const [secret, open] = [newLedger(), loneNode(MEMBERS[0]).live.ledger];
  const replace = { type: "replace", problem: "hello" };
  for (const [action, expected] of [
    [replace, ["open-tests", undefined]],
    [{ ...replace, secretTests: SECRET_TESTS }, [undefined, "no-secrets"]],
    [{ ...replace, finalTests: FINAL_TESTS }, ["open-tests", "no-secrets"]],
    [{ type: "finalize" }, ["final-tests-due", undefined]],
    [{ type: "finalize", withholdKeys: true }, ["final-tests-due", "no-secrets"]],
    [{ type: "extend" }, [undefined, undefined]],
  ])
    assert.deepEqual(
      [secret, open].map((ledger) => validateAgainstSecrecy(ledger, action)),
      expected,
      JSON.stringify(action),
    );
  secret.secrecy.finalRuns.add("run");
  assert.equal(validateAgainstSecrecy(secret, { type: "extend" }), "final-tests-begun");
});
