/** The rules that older contests replace, each on both sides of the version that changed it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, requestIdOf, submissionIdOf, TRUSTED } from "../../../protocol/model/index.ts";
import { blameFor } from "../../../sessions/confirmation/false-receipts.ts";
import { leftOnOldTests } from "../../../sessions/confirmation/progress.ts";
import { changeFor, isFindingOutdated } from "../../../sessions/confirmation/reporting.ts";
import { lastBlockTime, nextBlockTime } from "../../../sessions/council/block-time.ts";
import { mayBringFreeze, receiptEntry, receiptTime } from "../../../sessions/council/build-block.ts";
import { leadersInFirstBlock } from "../../../sessions/council/leading.ts";
import { onOtherBranch } from "../../../sessions/council/member.ts";
import { challengeVerdict } from "../../../sessions/disputes/challenge.ts";
import { attemptTimeoutMs, reassignAgainMs } from "../../../sessions/evaluation/dispatch.ts";
import { needsCluster } from "../../../sessions/evaluation/shortage.ts";
import { isMerging } from "../../../sessions/guard/reports.ts";
import { mandateStatus, onMandateClaim, teamProofOf } from "../../../sessions/joining/mandate.ts";
import { openRivalList } from "../../../sessions/joining/rival-list.ts";
import { onDroppedBlocks } from "../../../sessions/log/forks.ts";
import { signMerge } from "../../../sessions/log/legacy/merging.ts";
import { mayServe } from "../../../sessions/routes.ts";
import { hasRightHeader } from "../../../sessions/submissions/admissible.ts";
import { takesTime } from "../../../sessions/submissions/attesting.ts";
import { believedReplacements, cutOffSince } from "../../../sessions/submissions/cut-off-council.ts";
import { hasMissedReceipt } from "../../../sessions/submissions/intake.ts";
import { lacksFacts } from "../../../sessions/unlogged/branches.ts";
import { statusOfValid, validateAuthority } from "../../../sessions/unlogged/requests.ts";
import { keepFact } from "../../../sessions/unlogged/set.ts";
import { mustWaitForLog, takeReturned } from "../../../sessions/unlogged/vouchers.ts";
import { mustAbstain } from "../../../sessions/upgrades/own-sandbox.ts";
import { countMachines, reportSandbox, upgradeStatus } from "../../../sessions/upgrades/switching.ts";
import {
  ANN,
  BOB,
  CAT,
  GUS,
  idsOf,
  JUDGE,
  lost,
  minute,
  MINUTE,
  newLog,
  SAGE,
  sign,
  signResult,
  STANDBY,
  STRANGER,
} from "../../protocol/ledger/support/log.ts";
import { PROFILE } from "../support/contest.ts";
import { bodyOf, loggedNode } from "../support/logged-node.ts";

/** The sandbox of an earlier release. */
const RELEASED_PROFILE = "faaa7179d667542f7c76c39a97005015c683c51eb38003e0ef390e808dd5decb";
const NEW_PROFILE = hashOfText("new profile");
const NOTICE = { type: "notice", problem: null, text: "Hello" };
const nodeOf = (protocol, signer = SAGE, overrides = {}) => loggedNode(signer, { protocol, ...overrides });
const inEach = (protocols, read) => protocols.map((protocol) => read(nodeOf(protocol)));

const claims = (protocol, signedAt, at) => {
  const { live, log } = nodeOf(protocol);
  const { message, body } = log.source(ANN, { at: signedAt });
  return receiptEntry(live, { id: submissionIdOf(message), submission: body, message }, at).claimedAt === signedAt;
};

test("older receipts: one carries the team's own time if that is three seconds earlier, or was before the end", () => {
  const end = minute(60);
  const times = [
    [end - 3001, end - 1],
    [end - 1, end],
    [end - 3000, end - 1],
    [end, end + 1],
  ];
  assert.deepEqual(
    [2, 6, 7].map((protocol) => times.map((pair) => claims(protocol, ...pair))),
    [Array(4).fill(false), [true, true, false, false], Array(4).fill(false)],
  );
});

test("older submissions: they have no header, and an attested time is taken only if the log would move them", () => {
  const { m, live, log } = nodeOf(6);
  assert.deepEqual(
    [log, newLog()].map((each) => hasRightHeader(m, live, each.source(ANN).body, ANN.id)),
    [true, false],
  );
  const { id } = log.at(10).submit(ANN);
  assert.deepEqual(
    [takesTime(live, NEW_PROFILE, minute(10)), takesTime(live, id, minute(9)), takesTime(live, id, minute(10))],
    [true, true, false],
  );
  const first = nodeOf(2);
  assert.deepEqual([receiptTime(first.live, 7), hasMissedReceipt(first.m), cutOffSince(m, live)], [7, true, 0]);
});

const believed = ({ live }) => {
  live.ledger.history.recoveries.push("by sages");
  live.ledger.history.replacements.push("by members");
  return believedReplacements(live);
};

const times = ({ m, live, log }) => {
  log.at(30).commit();
  log.at(10);
  return [nextBlockTime(m, live), lastBlockTime(m, live), log.at(40) && nextBlockTime(m, live)];
};

test("older councils: the sages believe every replaced one since protocol 4, and a block's time never goes back", () => {
  assert.deepEqual(inEach([3, 4], believed), [[], ["by sages", "by members"]]);
  assert.deepEqual(inEach([6, 7], times), [
    [minute(30), minute(30), minute(40)],
    [minute(10), 0, minute(40)],
  ]);
});

test("protocol 2: only members serve, a recovery's first block has leaders, and a fork is permanent", () => {
  const { m, live } = nodeOf(2);
  assert.deepEqual(
    [[ANN, SAGE].map(({ id }) => mayServe(m, live, id)), leadersInFirstBlock(live, true, 1) > 0],
    [[true, false], true],
  );
  assert.deepEqual(
    [onOtherBranch(m, live), onDroppedBlocks(m, live)].map(({ outcome, code }) => `${outcome} ${code}`),
    ["reject wrong-previous", "ignore no-fork"],
  );
  assert.deepEqual(
    [attemptTimeoutMs(m, live), reassignAgainMs(m, live), leftOnOldTests(m, live), openRivalList(m, live)],
    [60_000, 60_000, [], "known"],
  );
  const task = (phase, cluster) => needsCluster(live, { phase, assignments: [{ cluster }] });
  assert.deepEqual([task("accepted", 0), task("assigned", 0), task("assigned", TRUSTED)], [false, true, false]);
});

test("protocol 3: a team that signs in on its own node is told that it stays a guest", () => {
  const { m, live } = nodeOf(3, STRANGER);
  assert.equal(mandateStatus(m), null);
  m.joining.teamProof = {};
  assert.deepEqual(
    [mandateStatus(m), teamProofOf(m), onMandateClaim(m, live).code],
    ["no-seats", null, "old-protocol"],
  );
});

test("protocol 6: a false receipt is amended where the rules allow it, and that finding lapses when they no longer do", () => {
  const { m, live, log } = nodeOf(6);
  const logged = log.judged(ANN, "AC");
  live.confirming.isTrusted = true;
  const rejection = { statement: logged.verdict.statement };
  const blame = (signer, source) => blameFor(m, logged, { signer: signer.id, source, rejection });
  const amendment = { submitter: BOB.id, problem: "b", language: "cpp" };
  const finding = blame(BOB, amendment);
  assert.deepEqual(
    [finding, changeFor(m, live, logged, finding), changeFor(m, live, logged, { agrees: true })],
    [{ ...rejection, agrees: false, amendment }, { amendment }, {}],
  );
  assert.deepEqual(
    [blame(ANN, { problem: "z" }), blame(ANN, undefined)],
    [
      { ...rejection, agrees: false },
      { ...rejection, agrees: false },
    ],
  );
  const findings = [
    rejection,
    finding,
    { ...finding, amendment: { ...amendment, problem: "z" } },
    { statement: { attempt: 2 } },
  ];
  assert.deepEqual(
    findings.map((each) => isFindingOutdated(m, live, logged.id, each)),
    [false, false, true, true],
  );
});

test("merges: one part is sent at a time, by a machine that may merge, and whatever it could change waits", () => {
  const { m, live, log } = nodeOf(6);
  const waiting = () => [isMerging(m, live), mustWaitForLog(m, live)];
  live.leader = { leader: ANN.id };
  const before = waiting();
  const parts = [1, 2].map((minutes) => log.at(minutes) && signMerge(m, 1, [], null)[0]);
  const facts = [...parts, log.command(NOTICE)].map((message) => m.requests.get(keepFact(m, message)));
  assert.deepEqual(
    [before[0], waiting(), facts.map((fact) => statusOfValid(m, live, fact))],
    [false, [true, true], ["due", "held", "due"]],
  );
  log.carry(log.transfer(STANDBY, { serial: 1000 }));
  const messages = [parts[0], { ...parts[0], signer: ANN.id }, log.command(NOTICE)];
  assert.deepEqual(
    messages.map((message) => validateAuthority(m, live, message)),
    [undefined, "not-an-organizer", "not-an-organizer"],
  );
  assert.deepEqual(
    ["merge", "order"].map((type) => mayBringFreeze(live, { type })),
    [true, false],
  );
});

test("merges: guests' vouchers come back as a branch that began after the last block before the earliest of them", () => {
  const { m, live, log, unlogged } = nodeOf(6);
  for (const minutes of [5, 10, 15]) log.at(minutes).commit();
  for (const facts of [[], [12, 10].map((minutes) => log.lostReceipt(GUS, minutes))]) takeReturned(m, live, facts);
  assert.equal([...m.requests.values()][0].isAutomatic, true);
  assert.deepEqual(
    unlogged()
      .map(bodyOf)
      .map(({ fork, facts }) => [fork, facts.length]),
    [[3, 2]],
  );
});

const start = (signer, minutes) => lost(minutes, sign(signer, "start", { at: minute(minutes) }));

test("merges: a dropped branch is kept until a sage has ruled on its fork and has dealt with each of its facts", () => {
  const { live, log } = nodeOf(6, ANN, { windowMs: 20 * MINUTE });
  const receipt = log.lostReceipt(ANN, 9);
  const failed = log.lostCommand(5, { type: "withdraw", problem: "z", out: true, reason: "" });
  log.at(10).merge([start(ANN, 6), receipt, failed], { fork: 2 });
  const dealtWith = [{ ...receipt, at: minute(8) }, start(ANN, 7), failed, lost(5, log.transfer(JUDGE, { serial: 7 }))];
  const unseen = [
    log.lostReceipt(BOB, 9),
    start(BOB, 7),
    log.lostCommand(5, NOTICE),
    lost(5, log.transfer(JUDGE, { standby: true })),
  ];
  const awaited = (fork) =>
    [receipt, ...dealtWith, ...unseen].filter((fact) => lacksFacts(live, { fork, awaited: [receipt, fact] }));
  assert.deepEqual([awaited(1), awaited(2)], [[...dealtWith, ...unseen], unseen]);
  log.judge(live.ledger.submissions.get(receipt.submission), "AC");
  log.at(61).finalize();
  assert.deepEqual(awaited(2), [unseen[0]]);
});

/** A member of protocol 4 that has been restarted with a new release. */
function upgraded(signer = ANN, protocol = 4, size = 3) {
  return loggedNode(
    signer,
    { protocol, judgeProfile: RELEASED_PROFILE },
    { size, sandbox: "wasm", capabilities: { languages: ["cpp"], judgeProfile: NEW_PROFILE, slots: 1 } },
  );
}

test("upgrades before protocol 5: a member judges with its new sandbox only the tasks from after everyone had it", () => {
  const { m, live, log, take } = upgraded();
  const assigned = () => {
    const submission = log.submit(GUS);
    log.assign(submission);
    return { submission: submission.id, attempt: 1, cluster: 0 };
  };
  function reportWith(...others) {
    m.upgrades.reports.clear();
    for (const { id } of others) m.upgrades.reports.set(id, { judgeProfile: NEW_PROFILE, at: m.now });
    reportSandbox(m, live, { judgeProfile: NEW_PROFILE, at: m.now });
    return upgradeStatus(m);
  }
  const earlier = assigned();
  const status = { languages: ["cpp"], needs: "all" };
  assert.deepEqual([reportWith(BOB), mustAbstain(m, live, earlier, ["cpp"])], [{ ...status, isJudging: false }, true]);
  assert.deepEqual(
    [take("publish").map(({ message }) => message.kind), reportWith(BOB, CAT)],
    [["sandbox"], { ...status, isJudging: true }],
  );
  const later = assigned();
  reportWith(BOB, CAT);
  assert.deepEqual(
    [earlier, later].map((task) => mustAbstain(m, live, task, ["cpp"])),
    [true, false],
  );
  reportWith(CAT);
  assert.deepEqual([mustAbstain(m, live, later, ["cpp"]), mustAbstain(m, live, later, [])], [true, false]);
});

test("upgrades before protocol 5: a sage publishes no report, and in protocol 2 only the drawn members count", () => {
  const { m, live, take } = upgraded(SAGE, 2);
  reportSandbox(m, live, { judgeProfile: NEW_PROFILE, at: m.now });
  assert.deepEqual([take("publish"), upgradeStatus(m).isJudging, countMachines(m, live).all], [[], true, 3]);
  live.sessions = [{ drawn: { map: { clusterOf: new Map([[ANN.id, 0]]) } } }];
  assert.deepEqual([countMachines(m, live).all, upgradeStatus(nodeOf(4).m)], [1, undefined]);
});

test("upgrades before protocol 5: a member with a new sandbox does not contradict a verdict", () => {
  const challenges = [PROFILE, NEW_PROFILE].map((judgeProfile) => {
    const { m, live, log } = loggedNode(
      ANN,
      { protocol: 4 },
      { size: 3, capabilities: { languages: ["cpp"], judgeProfile, slots: 1 } },
    );
    const submission = log.submit(GUS);
    log.assign(submission);
    log.settle(submission, "AC", {}, idsOf([BOB, CAT]));
    const statement = log.statement(submission, "WA");
    const message = signResult(ANN, statement);
    challengeVerdict(m, live, submission, { message, statement });
    return m.requests.has(requestIdOf(message));
  });
  assert.deepEqual(challenges, [true, false]);
});
