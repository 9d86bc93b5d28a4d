/** Disputes, spot checks, quarantine and confirmations in the fold. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { compareText } from "../../../protocol/ledger/clusters/cluster-map.ts";
import { SOURCE_WITHHELD } from "../../../protocol/ledger/administration/settling.ts";
import {
  awaitsConfirmation,
  confirmationCounts,
  createRelevanceTest,
  isConfirmed,
  mayScore,
} from "../../../protocol/ledger/confirmation/status.ts";
import { sameFinding } from "../../../protocol/ledger/disputes/finding.ts";
import { disputeQuorum } from "../../../protocol/ledger/disputes/panel.ts";
import { electorate, isQuarantined } from "../../../protocol/ledger/disputes/quarantine.ts";
import { taintedVerdicts } from "../../../protocol/ledger/disputes/reopening.ts";
import { commitmentOf, DISPUTE_PANEL, hashOfText, TRUSTED } from "../../../protocol/model/index.ts";
import {
  ANN,
  BOB,
  CAT,
  enrolled,
  EVERYTHING,
  forged,
  GUS,
  GWEN,
  idsOf,
  keyOf,
  LOGIN,
  MEMBERS,
  minute,
  newLog,
  outcomes,
  override,
  problemsWith,
  repeated,
  replacement,
  rulesWith,
  SAGE,
  sign,
  signerOf,
  signResult,
  STRANGER,
} from "./support/log.ts";

const UNKNOWN = hashOfText("unknown");
const largeLog = (overrides = {}) => newLog(overrides, 15).at(1);
const rejudge = ({ id }) => ({ type: "rejudge", selection: { ...EVERYTHING, submission: id }, reason: "" });
const excludedIn = ({ ledger }) => [...ledger.excluded].sort(compareText);
const disputedIn = (changes) =>
  changes.flatMap(({ type, hearing }) => (type === "disputed" ? [hearing.submission] : []));

/** The member of the first cluster whose signature the verdict lacks. */
const thirdOf = ({ assignments }) => signerOf(assignments[0].members[2]);
const dissent = (log, submission, verdict, change = {}, signer = thirdOf(submission)) =>
  log.carry(
    signResult(
      signer,
      log.statement({ ...submission, assignments: submission.assignments.slice(0, 1) }, verdict, change),
    ),
    "dispute",
  );

function heardWith(log, verdict, disputer = GUS) {
  const submission = log.judged(GUS, "WA");
  const before = submission.verdict;
  log.dispute(disputer, submission, { reason: "it works here" });
  log.beginSession(log.ledger.scheduler.session + 1);
  return { submission, before, changes: log.settle(submission, verdict) };
}

function confirm(log, submission, verdict, { exact = true, signer = SAGE, change = {}, part = {} } = {}) {
  const {
    attempt,
    block: _,
    ...said
  } = log.statement(submission, verdict ?? "AC", { cluster: TRUSTED, witness: null });
  const correction = verdict && log.certificate({ ...said, attempt: attempt + 1, ...change }, [signer.id]);
  const checked = {
    submission: submission.id,
    attempt: submission.verdict.statement.attempt,
    exact,
    ...(correction && { correction }),
    ...part,
  };
  return log.carry(sign(signer, "confirmation", { head: log.head, verdicts: [checked, checked] }));
}

test("findings: two results agree only if every figure does, or else their ciphertexts", () => {
  const one = {
    verdict: "AC",
    digest: "a",
    scoreMicros: 3,
    groupScoresMicros: [1, 2],
    testValues: [1],
    costMax: 1,
    memoryBytesMax: 1,
    testsDone: 1,
  };
  const changes = [
    { verdict: "WA" },
    { digest: "b" },
    { scoreMicros: 4 },
    { groupScoresMicros: [1, 3] },
    { groupScoresMicros: [1, 2, 0] },
    { testValues: [2] },
    { testValues: undefined },
    { costMax: 2 },
    { memoryBytesMax: 2 },
    { testsDone: 2 },
  ];
  assert.deepEqual(
    changes.filter((change) => sameFinding(one, { ...one, ...change }) || sameFinding({ ...one, ...change }, one)),
    [],
  );
  const sealed = { ...one, sealed: keyOf(1) };
  assert.deepEqual(
    [{ verdict: "JE" }, { sealed: undefined }, { sealed: keyOf(2) }, { digest: "b" }].map((change) =>
      sameFinding(sealed, { ...sealed, ...change }),
    ),
    [true, true, false, false],
  );
  assert.deepEqual(
    [
      [0, 0],
      [7, 2],
      [9, 2],
      [7, 5],
    ].map(([size, votes]) => disputeQuorum(size, votes)),
    [3, 5, 6, 6],
  );
});

test("disputes: each fault makes the entry void", () => {
  const log = largeLog();
  const [judged, pending, rejudged] = [log.judged(GUS, "WA"), log.submit(GUS), log.judged(GUS, "WA")];
  log.order(rejudge(rejudged));
  log.order(enrolled(GWEN, { login: LOGIN.id }));
  log.ledger.excluded.add(BOB.id);
  const dispute = (signer, { id }, more = {}) =>
    sign(signer, "dispute", { submission: id, attempt: 1, at: log.now, reason: "", ...more });
  const valid = dispute(GUS, judged);
  for (const [message, fault] of [
    [log.question(GUS), "malformed"],
    [dispute(STRANGER, judged), "not-in-roster"],
    [dispute(GWEN, judged), "login-reset"],
    [dispute(BOB, judged), "excluded"],
    [dispute(GUS, { id: UNKNOWN }), "unknown-submission"],
    [dispute(GUS, pending), "not-settled"],
    [dispute(GUS, rejudged), "being-judged"],
    [dispute(GUS, judged, { attempt: 2 }), "other-attempt"],
    [forged(valid), "forged"],
    [dispute(GWEN, judged, { login: { key: LOGIN.id, signature: new Uint8Array(64) } }), "forged"],
  ])
    assert.deepEqual(log.carry(message, "dispute"), [{ type: "void", entry: "dispute", fault }]);
  assert.deepEqual(
    [valid, valid, dispute(ANN, judged)].flatMap((message) => outcomes(log.carry(message))),
    ["disputed", "duplicate", "heard-already"],
  );
  log.at(61).finalize();
  assert.deepEqual([outcomes(log.dispute(GUS, judged)), log.ledger.disputes.open.size], [["finalized"], 0]);
});

const outcomeIn = (overrides, size, byMember = false) => {
  const log = newLog(overrides, size);
  const submission = log.submit(GUS);
  log.assign(submission, overrides.evaluators ? { cluster: TRUSTED } : {});
  log.settle(submission, "WA");
  const outsider = MEMBERS.find(({ id }) => !log.judgesOf(submission).includes(id));
  return outcomes(log.dispute(byMember ? outsider : GUS, submission))[0];
};

test("disputes: they need a deterministic sandbox, and three judges who were not involved", () => {
  assert.deepEqual(
    [
      outcomeIn({}, 6),
      outcomeIn({}, 6, true),
      outcomeIn({}, 5),
      outcomeIn({ evaluators: "jurors" }, 6),
      outcomeIn({ deterministic: false }, 6),
    ],
    ["disputed", "no-jury", "no-jury", "no-jury", "not-deterministic"],
  );
});

test("disputes: a panel of seven outsiders hears one in the first session whose beacon was unknown", () => {
  const log = largeLog();
  const [early, late] = [0, 1].map(() => log.judged(GUS, "WA"));
  log.at(8.74).dispute(ANN, early);
  log.at(8.75).dispute(GUS, late);
  const [{ hearing, jury }, ...others] = log.beginSession(1);
  assert.deepEqual(
    [hearing.submission, others, { ...jury, members: jury.members.length }],
    [early, [], { session: 1, attempt: 2, members: 7, quorum: 5 }],
  );
  assert.deepEqual(
    jury.members.filter((node) => [ANN.id, ...early.assignments[0].members].includes(node)),
    [],
  );
  assert.deepEqual(
    [early.assignments[1], early.triesFrom],
    [{ session: 1, cluster: DISPUTE_PANEL, at: minute(10), revision: 0, index: log.head.index, jury: jury.members }, 1],
  );
  assert.deepEqual(
    [2, 3, 4, 5].map((session) => outcomes(log.beginSession(session))),
    [["jury", "jury"], ["jury", "jury"], ["heard", "jury"], ["heard"]],
  );
  assert.partialDeepStrictEqual(
    log.ledger.disputes.heard,
    repeated(2, { outcome: "undecided", after: null, liars: [] }),
  );
  assert.equal(log.ledger.disputes.lost.size, 0);
});

test("disputes: each fault makes a panel's verdict void", () => {
  const log = largeLog();
  const submission = log.judged(GUS, "WA");
  log.dispute(GUS, submission);
  assert.deepEqual(outcomes(log.settle(submission, "AC", { cluster: DISPUTE_PANEL })), ["no-hearing"]);
  log.beginSession(1);
  const panel = log.judgesOf(submission);
  log.ledger.attendance.barred.add(panel[6]);
  for (const [change, fault, voters] of [
    [{ submission: UNKNOWN }, "no-hearing"],
    [{ session: 0 }, "other-hearing"],
    [{ attempt: 1 }, "other-hearing"],
    [{ block: UNKNOWN }, "other-branch"],
    [{ witness: null }, "no-witness"],
    [{ sealed: keyOf(1) }, "wrongly-sealed"],
    [{ profile: UNKNOWN }, "other-profile"],
    [{ testValues: [1] }, "wrong-figures"],
    [{}, "no-majority", panel.slice(0, 4)],
    [{}, "no-majority", panel.slice(2)],
    [{}, "foreign-evaluator", [...panel, thirdOf(submission).id]],
  ])
    assert.deepEqual(log.settle(submission, "AC", change, voters), [{ type: "void", entry: "verdict", fault }]);
  assert.equal(log.settle(submission, "AC", {}, panel.slice(0, 5))[0].heard.outcome, "overturned");
});

test("disputes: an overturned verdict is replaced and its signers are excluded, for good only before protocol 6", () => {
  for (const protocol of [5, 7]) {
    const log = largeLog({ protocol });
    const { submission, before, changes } = heardWith(log, "AC");
    const liars = before.voters.toSorted();
    const heard = {
      submission: submission.id,
      by: GUS.id,
      reason: "it works here",
      dissenters: [],
      openedAt: minute(1),
      at: minute(10),
      before,
      after: submission.verdict,
      outcome: "overturned",
      liars,
    };
    assert.deepEqual(changes, [
      { type: "heard", submission, heard },
      ...liars.map((node) => ({ type: "excluded", node, offence: "wrong-result" })),
    ]);
    assert.deepEqual([log.row(GUS).solved, log.ledger.verdicts.length, log.ledger.disputes.lost.size], [1, 2, 0]);
    assert.deepEqual(
      [...log.ledger.disputes.provisional],
      protocol === 5 ? [] : liars.map((node) => [node, [submission.id]]),
    );
    assert.deepEqual(outcomes(log.dispute(GWEN, submission)), ["heard-already"]);
  }
});

test("disputes: a team may have three that are lost or open, and gets one back if a correction proves it right", () => {
  const log = largeLog();
  const { submission, before, changes } = heardWith(log, "WA");
  assert.deepEqual([outcomes(changes), changes[0].heard.outcome, submission.verdict], [["heard"], "upheld", before]);
  const others = [0, 1, 2].map(() => log.judged(GWEN, "AC"));
  assert.deepEqual(
    [...others.flatMap((each) => outcomes(log.dispute(GUS, each))), ...outcomes(log.dispute(GWEN, others[2]))],
    ["disputed", "disputed", "spent", "disputed"],
  );
  confirm(log, submission, "AC", { exact: false });
  assert.deepEqual([log.ledger.disputes.lost.get(GUS.id), excludedIn(log)], [0, []]);
});

const upgrade = (log) => log.order({ type: "switch-sandbox", judgeProfile: UNKNOWN, languages: [] });

test("disputes: a panel decides nothing if the sandbox or the tests have changed, or a rejudging has begun", () => {
  const upgraded = largeLog();
  const first = upgraded.judged(GUS, "WA");
  upgraded.dispute(GUS, first);
  upgrade(upgraded);
  upgraded.beginSession(1);
  const replaced = largeLog();
  const [second, third] = [0, 1].map(() => replaced.judged(GUS, "WA"));
  for (const submission of [second, third]) replaced.dispute(GUS, submission);
  replaced.order(replacement());
  const rejudging = replaced.order(rejudge(second));
  replaced.judge(second, "TLE");
  replaced.order({ type: "rejudge-apply", rejudging });
  replaced.order(rejudge(third));
  assert.deepEqual([outcomes(replaced.beginSession(1)), second.assignments.at(-1).revision], [["jury", "heard"], 0]);
  for (const [log, submission, verdict] of [
    [upgraded, first, "WA"],
    [replaced, second, "TLE"],
  ]) {
    const [{ heard }] = log.settle(submission, "AC");
    assert.deepEqual(
      [heard.outcome, submission.verdict.statement.verdict, excludedIn(log)],
      ["undecided", verdict, []],
    );
  }
  assert.deepEqual(
    [outcomes(upgraded.dispute(GWEN, first)), outcomes(replaced.dispute(GWEN, second))],
    [["heard-already"], ["disputed"]],
  );
});

test("dissents: a result counts only if it differs, and its signer was given that task", () => {
  const log = largeLog();
  const submission = log.judged(GUS, "WA");
  const [{ cluster, members }] = submission.assignments;
  const outsider = MEMBERS.find(({ id }) => !members.includes(id));
  const changes = [
    { attempt: 2 },
    { session: 1 },
    { cluster: cluster + 1 },
    { block: UNKNOWN },
    { profile: UNKNOWN },
    { sealed: keyOf(1) },
  ];
  const invalid = [
    dissent(log, submission, "WA"),
    dissent(log, submission, "AC", {}, outsider),
    ...changes.map((change) => dissent(log, submission, "AC", change)),
  ];
  assert.deepEqual(invalid.flatMap(outcomes), Array(8).fill("no-dissent"));
  const [contradicted, { hearing }] = dissent(log, submission, "AC");
  assert.deepEqual(
    [contradicted.type, contradicted.node, hearing.by, [...hearing.dissents.keys()]],
    ["contradicted", members[2], null, [members[2]]],
  );
  log.order(replacement());
  const other = log.judged(GUS, "WA");
  log.order(replacement("a", { reason: "again" }));
  const rejudging = log.order(rejudge(other));
  log.judge(other, "WA");
  log.order({ type: "rejudge-apply", rejudging });
  assert.deepEqual(outcomes(dissent(log, other, "AC")), ["no-dissent"], "it judged other tests");
});

test("dissents: the panel excludes the side that was wrong, and so does a dissent after its decision", () => {
  for (const [found, liarsOf] of [
    ["WA", (members) => members.slice(2)],
    ["AC", (members) => members.slice(0, 2)],
    ["TLE", (members) => members],
  ]) {
    const log = largeLog();
    const submission = log.judged(GUS, "WA");
    log.dispute(GUS, submission);
    assert.deepEqual(outcomes(dissent(log, submission, "AC")), ["contradicted"]);
    log.beginSession(1);
    const [{ heard }] = log.settle(submission, found);
    const liars = liarsOf(submission.assignments[0].members).toSorted();
    assert.deepEqual([heard.dissenters, heard.liars, excludedIn(log)], [[thirdOf(submission).id], liars, liars]);
    assert.deepEqual(
      [...log.ledger.quarantine.faults.values()].flatMap((faults) => [...faults]),
      [],
    );
  }
  const log = largeLog();
  assert.deepEqual(outcomes(dissent(log, heardWith(log, "WA").submission, "AC")), ["contradicted", "excluded"]);
});

/** One cluster of five, whose last member has contradicted two verdicts. No panel is left to hear that. */
function withQuarantine() {
  const log = newLog({ clusterSize: 5 }, 5).at(1);
  const judge = () => log.judged(GUS, "WA");
  const earlier = [judge(), judge(), judge()];
  const { members } = earlier[0].assignments[0];
  const node = signerOf(members[4]);
  const changes = earlier.slice(0, 2).map((submission) => outcomes(dissent(log, submission, "AC", {}, node)));
  function trial(
    submission,
    { verdict = "WA", committers = members, leader = signerOf(members[0]), task = {}, signer = node, commitment } = {},
  ) {
    const result = signResult(signer, log.statement(submission, verdict));
    const commitments = committers.map((evaluator) => ({
      evaluator,
      commitment: commitment ?? commitmentOf(result),
      signature: new Uint8Array(64),
    }));
    const set = sign(leader, "commitment-set", {
      submission: submission.id,
      attempt: 1,
      session: 0,
      cluster: 0,
      commitments,
      ...task,
    });
    return { type: "trial", set, result };
  }
  return { log, node, members, earlier, changes, judge, trial };
}

test("quarantine: a second dissent suspends the node's votes for later tasks, and three right results end that", () => {
  const { log, node, members, earlier, changes, judge, trial } = withQuarantine();
  const { index } = log.head;
  assert.deepEqual(changes, [["contradicted"], ["contradicted", "quarantined"]]);
  assert.deepEqual(
    [index, index + 1].map((at) => electorate(log.ledger, members, GUS.id, at)),
    [members, members.slice(0, 4)],
  );
  const pass = () => log.commit(trial(judge()));
  assert.deepEqual(
    [pass(), pass(), outcomes(dissent(log, earlier[2], "AC", {}, node)), pass(), pass()],
    [[], [], ["contradicted"], [], []],
  );
  assert.deepEqual(pass(), [{ type: "released", node: node.id, index: log.head.index }]);
  assert.deepEqual(
    Object.values(log.ledger.quarantine).map(({ size }) => size),
    [0, 0, 0],
  );
});

test("quarantine: a result on probation counts only if it was committed with those that decided the verdict", () => {
  const { log, node, members, earlier, judge, trial } = withQuarantine();
  const [submission, unjudged] = [judge(), log.submit(GUS)];
  log.assign(unjudged);
  const valid = trial(submission);
  for (const [entry, fault] of [
    [trial(submission, { signer: signerOf(members[3]) }), "not-quarantined"],
    [{ ...valid, set: valid.result }, "malformed"],
    [{ ...valid, result: log.question(node) }, "malformed"],
    ...[{ submission: UNKNOWN }, { attempt: 2 }, { session: 1 }, { cluster: 1 }].map((task) => [
      trial(submission, { task }),
      "other-task",
    ]),
    [trial(earlier[2]), "known"],
    [trial(submission, { leader: STRANGER }), "not-a-member"],
    [trial(submission, { leader: node }), "not-a-member"],
    [trial(unjudged), "not-on-trial"],
    [trial(submission, { verdict: "AC" }), "other-result"],
    [trial(submission, { committers: members.slice(1) }), "not-committed"],
    [trial(submission, { commitment: UNKNOWN }), "not-committed"],
    [{ ...valid, set: forged(valid.set) }, "forged"],
  ])
    assert.deepEqual(log.commit(entry), [{ type: "void", entry: "trial", fault }]);
  assert.deepEqual(outcomes(log.commit(valid, valid)), ["known"]);
});

test("quarantine: it ends when an organizer's machine finds that the node was right", () => {
  const { log, node, earlier } = withQuarantine();
  confirm(log, earlier[0], "AC", { exact: false });
  assert.equal(isQuarantined(log.ledger, node.id), false);
});

test("electors: if too few are left, nodes on probation count again, and proven liars only before protocol 7", () => {
  const members = idsOf(MEMBERS.slice(0, 5));
  const electors = [6, 7].map((protocol) => {
    const { ledger } = newLog({ protocol });
    for (const node of members.slice(1, 4)) ledger.quarantine.suspended.set(node, 0);
    for (const node of members.slice(2, 4)) ledger.excluded.add(node);
    ledger.attendance.barred.add(members[3]);
    return electorate(ledger, members, members[0], 1).map((node) => members.indexOf(node));
  });
  assert.deepEqual(electors, [
    [1, 2, 4],
    [1, 4],
  ]);
});

test("spot checks: the lot draws at most 16 verdicts that were signed before its beacon could be known", () => {
  const log = largeLog({ checksPercent: 100, scheduling: "lot" });
  const [disputed, rejudged, confirmed, ...made] = Array.from({ length: 20 }, () => log.judged(GUS, "AC"));
  log.dispute(GWEN, disputed);
  log.order(rejudge(rejudged));
  confirm(log, confirmed);
  const late = log.at(8.76).judged(GUS, "AC");
  assert.deepEqual([disputedIn(log.beginSession(1)), disputedIn(log.beginSession(2))], [made.slice(0, 16), [late]]);
});

test("spot checks: a verdict that a leader could have steered is always drawn, unless it is practice", () => {
  const log = largeLog();
  const delayed = [0.99, 1].map((minutes) => {
    const submission = log.at(1).submit(GUS);
    return log.at(1 + minutes).judge(submission, "AC");
  });
  const carried = log.at(9.9).submit(GUS);
  assert.deepEqual(disputedIn(log.beginSession(1)), [delayed[1]]);
  log.judge(carried, "AC");
  assert.deepEqual(disputedIn(log.beginSession(2)), [carried]);
  log.beginSession(6);
  const practice = log.submit(GUS);
  log.at(62).judge(practice, "AC");
  assert.deepEqual(disputedIn(log.beginSession(7)), []);
});

test("spot checks: of the verdicts that the loads diverted, five times as many are drawn, and those that score first", () => {
  const log = largeLog({ checksPercent: 20 });
  log.assign(log.submit(GUS));
  const made = Array.from({ length: 18 }, (_, index) => log.judged(GUS, index < 3 ? "WA" : "AC"));
  const drawn = disputedIn(log.beginSession(1));
  assert.deepEqual(
    [drawn.length, drawn.slice(0, 15).map((each) => made.indexOf(each) >= 3)],
    [16, Array(15).fill(true)],
  );
});

const drawnIn = (overrides, size = 15, isFinal = false) => {
  const log = newLog(overrides, size).at(1);
  for (let count = 0; count < 30; count += 1) {
    const submission = log.submit(GUS);
    log.assign(submission, { cluster: TRUSTED });
    log.settle(submission, "AC");
  }
  if (isFinal) log.at(61).finalize();
  return [disputedIn(log.beginSession(7)).length, log.ledger.disputes.unchecked.size];
};

test("spot checks: peers check some of a sage's verdicts, and nothing is drawn without determinism or after finalizing", () => {
  const [drawn] = drawnIn({});
  assert.ok(drawn >= 2 && drawn <= 12, `about a fifth, not ${drawn}`);
  assert.deepEqual(
    [drawnIn({}, 3), drawnIn({ deterministic: false }), drawnIn({}, 15, true)],
    [
      [0, 30],
      [0, 0],
      [0, 0],
    ],
  );
});

test("reopening: verdicts without a majority of signers in good standing are heard again, the most suspicious first", () => {
  const log = largeLog({ scheduling: "lot" });
  const signedBy = (verdict, places) => {
    const submission = log.submit(GUS);
    log.assign(submission);
    log.settle(
      submission,
      verdict,
      {},
      places.map((place) => submission.assignments[0].members[place]),
    );
    return submission;
  };
  const [rejected, accepted, unanimous, confirmed] = [
    signedBy("WA", [0, 1]),
    signedBy("AC", [0, 1]),
    signedBy("AC", [0, 1, 2]),
    signedBy("AC", [0, 1]),
  ];
  confirm(log, confirmed);
  const [first, second] = rejected.assignments[0].members;
  log.ledger.excluded.add(first);
  log.ledger.quarantine.suspended.set(first, 0);
  assert.deepEqual(
    taintedVerdicts(log.ledger),
    [accepted, rejected].map((submission) => ({ submission, attempt: 1, signersLeft: 1 })),
  );
  const messages = [UNKNOWN, accepted.id].map((hash) => sign(signerOf(second), "ack", { index: 1, term: 1, hash }));
  const changes = log.commit({ type: "evidence", offence: "double-ack", accused: second, messages });
  assert.deepEqual(disputedIn(changes), [accepted, rejected, unanimous]);
  assert.partialDeepStrictEqual(changes[1], {
    challenge: null,
    hearing: { by: null, isReopened: true, from: 1, reason: "A machine that signed it was excluded." },
  });
  assert.equal(log.ledger.scheduler.clusters[accepted.assignments[0].cluster].fit, false);
  log.at(60).order({ type: "close-disputes" });
  assert.deepEqual(taintedVerdicts(log.ledger), [], "each is reopened once");
});

test("confirmations: only a trusted judge's word about the verdict in force, on this branch, counts", () => {
  const log = largeLog();
  const [submission, own] = [log.judged(GUS, "WA"), log.judged(ANN, "WA")];
  log.addStandby(ANN);
  const body = { head: log.head, verdicts: [{ submission: submission.id, attempt: 1, exact: true }] };
  // A member's word is only a vote in the reruns.
  const [member, guest, sage] = [BOB, GUS, SAGE].map((signer) => sign(signer, "confirmation", body));
  assert.deepEqual(
    [member, guest, forged(sage)].flatMap((message) => outcomes(log.carry(message))),
    ["voted", "not-entitled", "forged"],
  );
  const amendment = { submitter: BOB.id, problem: "a", language: "cpp" };
  const ineffective = [
    log.carry(sign(SAGE, "confirmation", { ...body, head: { ...log.head, hash: UNKNOWN } })),
    confirm(log, own, undefined, { signer: ANN }),
    ...[{ attempt: 2 }, { submission: UNKNOWN }, { amendment }].map((part) =>
      confirm(log, submission, undefined, { part }),
    ),
    ...[{ submission: own.id }, { cluster: 0 }, { attempt: 3 }, { sealed: keyOf(1) }, { testValues: [1] }].map(
      (change) => confirm(log, submission, "AC", { change }),
    ),
  ];
  assert.deepEqual(
    ineffective.flat().map(({ submissions }) => submissions),
    repeated(10, []),
  );
  assert.deepEqual([isConfirmed(submission), awaitsConfirmation(log.ledger, submission)], [false, true]);
  assert.partialDeepStrictEqual(confirm(log, submission), [
    { type: "confirmed", by: SAGE.id, submissions: [submission.id] },
  ]);
  assert.deepEqual(
    [submission.confirmation, awaitsConfirmation(log.ledger, submission)],
    [{ attempt: 1, by: SAGE.id, replaced: undefined }, false],
  );
});

test("confirmations: a correction replaces the verdict, and convicts its signers only if the runs are comparable", () => {
  for (const [overrides, options, isLie] of [
    [{}, {}, true],
    [{}, { exact: false }, false],
    [{ deterministic: false }, {}, false],
    [{}, { change: { profile: UNKNOWN } }, false],
  ]) {
    const log = largeLog(overrides);
    const submission = log.judged(GUS, "WA");
    const before = submission.verdict;
    const [{ heard }] = confirm(log.at(2), submission, "AC", options);
    const liars = isLie ? before.voters.toSorted() : [];
    assert.deepEqual(heard, {
      submission: submission.id,
      by: null,
      reason: "",
      dissenters: [],
      openedAt: minute(2),
      at: minute(2),
      before,
      after: submission.verdict,
      outcome: "overturned",
      liars,
      confirmedBy: SAGE.id,
    });
    assert.deepEqual(
      [excludedIn(log), log.row(GUS).solved, submission.triesFrom, submission.assignments[1].cluster],
      [liars, 1, 1, TRUSTED],
    );
    assert.deepEqual(confirmationCounts(log.ledger), { verdicts: 1, confirmed: 1, corrected: 1 });
  }
});

test("confirmations: one ends an open dispute, and no later panel can overturn it", () => {
  const log = largeLog();
  const [disputed, confirmed] = [0, 1].map(() => log.judged(GUS, "WA"));
  log.dispute(GWEN, disputed, { reason: "suspicious" });
  const [{ heard }] = confirm(log.at(2), disputed);
  assert.partialDeepStrictEqual(heard, {
    outcome: "upheld",
    by: GWEN.id,
    reason: "suspicious",
    openedAt: minute(1),
    liars: [],
  });
  assert.deepEqual([[...log.ledger.disputes.lost], log.ledger.disputes.open.size], [[[GWEN.id, 1]], 0]);
  confirm(log, confirmed);
  log.dispute(GUS, confirmed);
  assert.equal(awaitsConfirmation(log.ledger, confirmed), true);
  log.beginSession(1);
  assert.deepEqual([log.settle(confirmed, "AC")[0].heard.outcome, excludedIn(log)], ["undecided", []]);
});

test("confirmations: a lying panel is excluded and its victims return, unless they were disqualified meanwhile", () => {
  const log = largeLog();
  const { submission, before } = heardWith(log, "AC");
  const panel = submission.verdict.voters;
  const [victim, disqualified] = before.voters;
  log.order({ type: "disqualify", node: disqualified, out: true, reason: "" });
  const released = confirm(log, submission, "WA").filter(({ type }) => type === "released");
  assert.deepEqual(released, [{ type: "released", node: victim, index: log.head.index, acquitted: true }]);
  assert.deepEqual(
    [excludedIn(log), [...log.ledger.attendance.barred]],
    [[...panel, disqualified].sort(compareText), [disqualified]],
  );
  assert.deepEqual(
    [log.ledger.disputes.provisional.size, log.ledger.quarantine.suspended.has(victim), submission.testimony],
    [0, false, undefined],
  );
});

for (const [ruling, verdict, reason, stayExcluded] of [
  ["has not ruled", undefined, "", 2],
  ["agrees with the panel", "AC", "checked", 2],
  ["has set the panel's verdict aside", "WA", "checked", 0],
  ["never saw the source", "AC", SOURCE_WITHHELD, 0],
]) {
  test(`finalizing: a panel's conviction is unconfirmed, and the jury ${ruling}: ${stayExcluded} nodes stay excluded`, () => {
    const log = largeLog();
    const { submission } = heardWith(log, "AC");
    if (verdict !== undefined) log.order(override(submission, verdict, null, reason));
    assert.equal(excludedIn(log).length, 2);
    log.at(61).finalize();
    assert.deepEqual([excludedIn(log).length, awaitsConfirmation(log.ledger, submission)], [stayExcluded, false]);
  });
}

test("relevance: a verdict cannot matter after a confirmed solution, an override, a withdrawal or a disqualification", () => {
  const log = largeLog();
  const made = ["WA", "AC", "WA"].map((verdict, index) => log.at(1 + index).judged(GUS, verdict));
  made.push(log.judged(GWEN, "WA"), log.judged(GUS, "WA", { problem: "b" }), log.judged(CAT, "WA"));
  log.at(61).judged(ANN, "AC");
  const relevant = () => made.map(createRelevanceTest(log.ledger));
  assert.deepEqual(relevant(), Array(6).fill(true));
  confirm(log, made[1]);
  assert.deepEqual(
    [relevant(), confirmationCounts(log.ledger)],
    [[true, true, false, true, true, true], { verdicts: 5, confirmed: 1, corrected: 0 }],
  );
  log.order(override(made[3], "AC"));
  log.order({ type: "withdraw", problem: "b", out: true, reason: "" });
  log.order({ type: "disqualify", node: CAT.id, out: true, reason: "" });
  assert.deepEqual(relevant(), [true, true, false, false, false, false]);
});

const matters = (overrides, scoreMicros = 1_000_000) => {
  const log = newLog(overrides).at(1);
  confirm(log, log.judged(GUS, "AC", {}, { scoreMicros }));
  return createRelevanceTest(log.ledger)(log.at(2).judged(GUS, "WA"));
};

test("relevance: a submission after a solution matters where it can still change the score", () => {
  const ioi = rulesWith({ type: "ioi" });
  assert.deepEqual(
    [matters(ioi), matters(rulesWith({ scoreMode: "last" })), matters(problemsWith({ fullScoreMicros: null }))],
    [false, false, false],
  );
  const open = [
    rulesWith({ type: "ioi", scoreMode: "last" }),
    rulesWith({ rankBy: "time" }),
    { ...ioi, ...problemsWith({ fullScoreMicros: null }) },
    { ...ioi, ...problemsWith({ optimization: "max" }) },
  ];
  assert.deepEqual([matters(ioi, 5), ...open.map((overrides) => matters(overrides))], Array(5).fill(true));
});

const scores = (change, more = {}) =>
  mayScore({ verdict: { statement: { verdict: "WA", scoreMicros: 0, groupScoresMicros: [0], ...change } }, ...more });

test("relevance: a verdict may score if any of its parts does, or if it is encrypted", () => {
  assert.deepEqual(
    [{ verdict: "AC" }, { scoreMicros: 1 }, { groupScoresMicros: [0, 1] }, { testValues: [null, 0] }].map((change) =>
      scores(change),
    ),
    Array(4).fill(true),
  );
  assert.deepEqual(
    [scores({}, { sealed: true }), scores({}), scores({ testValues: [null] }), mayScore({ verdict: null })],
    [true, false, false, false],
  );
});

test("disputes: at most 64 are open, and a spot check that must be heard waits for room", () => {
  const log = largeLog();
  const { open } = log.ledger.disputes;
  const [disputed, heldUp] = [log.judged(GUS, "WA"), log.submit(GUS)];
  log.at(3).judge(heldUp, "AC");
  for (let count = 0; count < 64; count += 1) open.set(`hearing ${count}`, { from: 9 });
  assert.deepEqual([outcomes(log.dispute(GUS, disputed)), disputedIn(log.beginSession(1))], [["too-many"], []]);
  open.get("hearing 0").isReopened = true;
  assert.deepEqual(outcomes(log.dispute(GUS, disputed)), ["disputed"], "a reopened verdict takes no room");
  for (const count of [0, 1]) open.delete(`hearing ${count}`);
  assert.deepEqual(disputedIn(log.beginSession(2)), [heldUp]);
});

test("disputes: a session with too few judges for a panel uses up one of a hearing's chances, and draws no spot check", () => {
  const log = newLog({ checksPercent: 100 }).at(1);
  const [disputed] = [0, 1].map(() => log.judged(GUS, "WA"));
  log.dispute(GUS, disputed);
  const outsider = MEMBERS.find(({ id }) => !log.judgesOf(disputed).includes(id));
  log.ledger.quarantine.suspended.set(outsider.id, 0);
  assert.deepEqual(
    [1, 2, 3, 4].map((session) => outcomes(log.beginSession(session))),
    [[], [], [], ["heard"]],
  );
});

test("convictions: a node that two panels have convicted returns only when both convictions are withdrawn", () => {
  const log = largeLog({ scheduling: "lot" });
  const made = [0, 1].map(() => log.judged(GUS, "WA"));
  const victims = made[0].verdict.voters;
  for (const submission of made) log.dispute(GUS, submission);
  log.beginSession(1);
  assert.deepEqual(
    made.map((submission) => outcomes(log.settle(submission, "AC"))),
    [["heard", "excluded", "excluded"], ["heard"]],
  );
  const areExcluded = (submission) =>
    confirm(log, submission, "WA", { exact: false }) && victims.map((node) => log.ledger.excluded.has(node));
  assert.deepEqual(made.map(areExcluded), [
    [true, true],
    [false, false],
  ]);
});

test("convictions: a sage is not excluded where it may have to rescue the contest", () => {
  const areExcluded = [true, false].map((fallback) => {
    const log = largeLog({ fallback });
    const submission = log.submit(GUS);
    log.assign(submission);
    const [sage] = log.judgesOf(submission);
    log.addStandby(signerOf(sage));
    log.settle(submission, "WA");
    confirm(log, submission, "AC");
    return log.ledger.excluded.has(sage);
  });
  assert.deepEqual(areExcluded, [false, true]);
});

test("confirmations: a correction needs its signer's own signature, and a dissent asks for a further run", () => {
  const log = largeLog();
  const submission = log.judged(GUS, "WA");
  const { certificate } = log.blocks.at(-1).entries[0];
  const correction = { ...certificate, statement: { ...certificate.statement, attempt: 2, cluster: TRUSTED } };
  assert.deepEqual(outcomes(confirm(log, submission, undefined, { part: { correction } })), [
    "foreign-evaluator",
    "foreign-evaluator",
    "confirmed",
  ]);
  confirm(log, submission, "AC", { exact: false });
  dissent(log, submission, "TLE");
  assert.equal(awaitsConfirmation(log.ledger, submission), true);
  confirm(log, submission);
  assert.deepEqual([awaitsConfirmation(log.ledger, submission), confirmationCounts(log.ledger).corrected], [false, 1]);
});

test("confirmations: in protocol 6 the signers of a verdict on a false receipt are convicted, whatever they found", () => {
  const log = largeLog({ protocol: 6 });
  const submission = log.judged(GUS, "AC");
  const amendment = { submitter: GWEN.id, problem: "a", language: "cpp" };
  confirm(log, submission, "AC", { part: { amendment } });
  assert.equal(submission.submitter, GUS.id, "a part either amends or corrects");
  confirm(log, submission, undefined, { part: { amendment } });
  confirm(log, submission, undefined, { exact: false });
  assert.deepEqual([submission.submitter, excludedIn(log)], [GWEN.id, submission.verdict.voters.toSorted(compareText)]);
});

test("confirmations: after finalizing, they are due only for work that another finalization would rest on", () => {
  const log = largeLog();
  const [final, erased] = [GWEN, GUS].map((team) => log.judged(team, "AC"));
  log.order(enrolled(GUS, { erased: true }));
  const late = log.at(61).judged(ANN, "AC", { at: minute(50) });
  const awaited = () => [final, erased, late].map((submission) => awaitsConfirmation(log.ledger, submission));
  assert.deepEqual(awaited(), [true, false, true]);
  log.finalize();
  assert.deepEqual(awaited(), [false, false, false]);
  log.order({ type: "accept-time", submission: late.id, at: minute(50), reason: "" });
  assert.deepEqual(awaited(), [true, false, true]);
});
