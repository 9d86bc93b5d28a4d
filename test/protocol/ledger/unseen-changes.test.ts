/** Changes to the results that take the organizer several steps, each of which looks harmless. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isUnexplained } from "../../../protocol/contest/index.ts";
import { compareResults } from "../../../protocol/ledger/comparison/compare.ts";
import { testsKeyOf } from "../../../protocol/model/secrecy.ts";
import { standingsView } from "../../../sessions/standings-view.ts";
import { claimedVerdicts } from "../../../src/archive/final-results.ts";
import { loggedNode } from "../../sessions/support/logged-node.ts";
import { dice } from "../../support/dice.ts";
import { answeredContest } from "./support/answered-contests.ts";
import * as written from "./support/log.ts";
import { signResults, stamp } from "./support/rigging.ts";

const { ANN, BOB, EVERYTHING, JUDGE, MINUTE, newLog, rulesWith, SAGE, sign, STANDBY } = written;

const contest = (overrides = {}) => newLog({ sessionMs: 600 * MINUTE, ...rulesWith({ freezeMs: null }), ...overrides });
const aboutAnn = (revision, details) => ({
  type: "teams",
  teams: [{ id: ANN.id, revision, displayName: "team 0", ...details }],
});
const disqualification = { type: "disqualify", node: ANN.id, out: true, reason: "" };
const withoutDecisions = (findings) => (findings.decisions = []);

function finalized(log, ...rest) {
  signResults(log.at(70), ...rest)();
  return compareResults(log.ledger).differences.map(({ type, basis }) => `${type} ${basis}`);
}

/** Each logs an entry that makes Ann unofficial, but that no scoreboard shows. It returns what activates it. */
const DORMANT = {
  "an outdated entry": (log) => {
    for (const action of [aboutAnn(2), aboutAnn(1, { unofficial: true })]) log.order(action);
    return () => void log.order(aboutAnn(3, { unofficial: true }));
  },
  "an entry for the wrong kind of team": (log) => {
    log.order(aboutAnn(1, { unofficial: true, enrolled: true }));
    return () => undefined;
  },
  "a void entry": (log) => {
    const message = log.command(aboutAnn(1, { unofficial: true }), STANDBY);
    log.carry(message);
    return () => {
      log.at(65).addStandby();
      log.carry(message);
    };
  },
  "a removed standby's entry": (log) => {
    log.addStandby();
    log.removeStandby();
    const id = log.order(aboutAnn(1, { unofficial: true }), STANDBY);
    return () => (findings) => findings.decisions.push(id);
  },
  "the entry of a removed standby that returns": (log) => {
    log.addStandby();
    log.removeStandby();
    log.order(aboutAnn(1, { unofficial: true }), STANDBY);
    return () => void log.at(65).addStandby();
  },
};

for (const [name, prepare] of Object.entries(DORMANT))
  test(`comparison: ${name} from before the winner's first submission takes her rank: that is listed`, () => {
    const log = contest();
    const activate = prepare(log);
    log.at(10).judged(ANN, "AC");
    assert.equal(log.row(ANN).rank, 1);
    assert.deepEqual([new Set(finalized(log, activate())), log.row(ANN).rank], [new Set(["team-changed decision"]), 0]);
  });

test("comparison: a team that was unofficial from the start is no difference", () => {
  const log = contest();
  log.order(aboutAnn(1, { unofficial: true }));
  log.at(10).judged(ANN, "AC");
  assert.deepEqual(finalized(log), []);
});

test("comparison: a standby returns, and then describes a team that has not submitted yet: that is no difference", () => {
  const log = contest();
  log.addStandby();
  log.removeStandby();
  log.addStandby();
  log.order(aboutAnn(1, { unofficial: true }), STANDBY);
  log.at(10).judged(ANN, "AC");
  assert.deepEqual(finalized(log), []);
});

test("comparison: an entry precedes a late joiner's admission: everyone sees it before she can submit", () => {
  const log = contest();
  const latecomer = written.STRANGER;
  log.order(aboutAnn(1, { id: latecomer.id, unofficial: true }));
  assert.equal(log.at(5).submit(latecomer), undefined);
  log.carry(log.admission(latecomer));
  assert.equal(log.row(latecomer).rank, 0);
  log.at(10).judged(latecomer, "AC");
  assert.deepEqual(finalized(log), []);
});

for (const role of ["participant", "guest"])
  for (const [displayName, expected] of [
    ["Latecomer", []],
    ["Another", ["team-changed decision"]],
  ])
    test(`comparison: a late ${role}'s first entry calls her ${String(displayName)}: only a new name is listed`, () => {
      const log = contest();
      const latecomer = written.STRANGER;
      log.at(5).carry(log.admission(latecomer, { role }));
      log.at(10).judged(latecomer, "AC");
      log.at(20).order(aboutAnn(1, { id: latecomer.id, displayName, ...(role === "guest" && { enrolled: true }) }));
      assert.deepEqual(finalized(log), expected);
    });

for (const role of ["participant", "guest"])
  test(`comparison: a standby renames a late ${role}, and is then removed: the name stays, and that is listed`, () => {
    const log = contest();
    const latecomer = written.STRANGER;
    log.addStandby();
    log.at(5).carry(log.admission(latecomer, { role }));
    log.at(10).judged(latecomer, "AC");
    const entry = { id: latecomer.id, displayName: "Another", ...(role === "guest" && { enrolled: true }) };
    log.at(20).order(aboutAnn(1, entry), STANDBY);
    log.removeStandby();
    assert.deepEqual([finalized(log), log.row(latecomer).displayName], [["team-changed decision"], "Another"]);
  });

test("comparison: the results drop a team's entry that is numbered after them: that is unexplained", () => {
  const log = contest();
  const decision = { counter: written.minute(99), previous: null, replaces: [] };
  log.carry(sign(SAGE, "order", { nonce: log.nonce(), at: log.now, action: aboutAnn(1, { hidden: true }), decision }));
  log.at(10).judged(ANN, "AC");
  assert.deepEqual([finalized(log, withoutDecisions), log.row(ANN).rank], [["ignored none"], 1]);
});

test("comparison: the results drop a standby's disqualification: that is listed", () => {
  const log = contest();
  log.addStandby();
  log.order(disqualification, STANDBY);
  assert.deepEqual(finalized(log, withoutDecisions), ["disqualified decision", "ignored unseen"]);
});

test("comparison: the results name the block before a disqualification, and drop it: that is listed", () => {
  const log = contest();
  const { head } = log;
  log.order(disqualification);
  assert.deepEqual(finalized(log, withoutDecisions, head), ["disqualified decision", "ignored unseen"]);
});

test("comparison: the results name an older block: the decisions that they list show what their signer knew", () => {
  const log = contest();
  const { head } = log;
  log.at(59).judged(BOB, "AC");
  log.order(aboutAnn(1));
  assert.deepEqual(
    finalized(log, (findings) => findings.submissions.pop(), head),
    ["omitted none"],
  );
});

test("comparison: a team that is marked as erased skips the final tests: that is listed", () => {
  const log = contest(written.withFinalTests());
  const [, bob] = [log.at(10).judged(ANN, "AC"), log.judged(BOB, "AC")];
  log.at(65).order(aboutAnn(1, { erased: true }));
  const key = testsKeyOf(written.ROOT_KEY, written.lockedBundle("final").content);
  const rejudging = log.order({ type: "final-tests", problem: "a", key });
  log.judge(bob, "WA");
  log.order({ type: "rejudge-apply", rejudging });
  assert.deepEqual([finalized(log), log.row(ANN).solved, log.row(BOB).solved], [["unjudged decision"], 1, 0]);
});

const SECOND_VERDICTS = {
  dispute(log, submission, settle) {
    log.dispute(ANN, submission);
    log.beginSession(1);
    settle();
  },
  rejudging(log, submission, settle) {
    const rejudging = log.order({ type: "rejudge", selection: EVERYTHING, reason: "" });
    log.assign(submission);
    settle();
    log.order({ type: "rejudge-apply", rejudging });
  },
};

for (const [name, judgeAgain] of Object.entries(SECOND_VERDICTS))
  test(`comparison: two of the organizer's machines change a verdict in a ${name}: it is listed and run again`, () => {
    // Since protocol 8, a second signature makes a dispute's verdict void.
    const version = name === "dispute" ? { protocol: 7 } : {};
    const log = contest({ ...written.secretLevel(), ...version, sessionMs: 10 * MINUTE }).at(1);
    log.order({ type: "judge", node: JUDGE.id, trusted: true, name: "judge" });
    const submission = log.judged(ANN, "WA");
    judgeAgain(log, submission, () => log.settle(submission, "AC", {}, [SAGE.id, JUDGE.id]));
    const claims = claimedVerdicts(log.ledger, compareResults(log.ledger).differences);
    assert.deepEqual([log.row(ANN).solved, claims.get(submission.id)?.change], [1, "WA → AC"]);
  });

test("comparison: where points decide, two clocks that differ about the minute are no difference", () => {
  const log = contest(rulesWith({ type: "ioi", freezeMs: null }));
  const { id, at } = log.at(10).judged(ANN, "AC");
  stamp(log, { fact: id, at: at - 1 });
  assert.deepEqual(finalized(log), []);
});

test("comparison: an honest organizer makes several decisions, also after finalizing: nothing is unexplained", () => {
  const first = Number(process.env.DIKAST_TEST_SEED ?? 1);
  for (let seed = first; seed < first + 10; seed += 1)
    for (const { ledger } of answeredContest(dice(seed)))
      assert.deepEqual(compareResults(ledger).differences.filter(isUnexplained), [], `seed ${seed}`);
});

test("standings: the results are finalized during the freeze: a rival's frozen verdict stays hidden", () => {
  const { m, log } = loggedNode(ANN, { sessionMs: 600 * MINUTE, ...rulesWith({ freezeMs: 20 * MINUTE }) });
  for (const team of [ANN, BOB]) log.at(50).judged(team, "AC");
  finalized(log);
  assert.deepEqual(
    standingsView(m).submissions.map(({ verdict }) => verdict),
    ["AC", undefined],
  );
});
