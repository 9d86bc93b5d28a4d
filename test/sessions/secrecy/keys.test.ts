/** Who becomes a judge, who gets which keys, what a node can read with them, and what a sage orders unasked. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { peerOf } from "../../../sessions/liveness/state.ts";
import { boardOf } from "../../../protocol/contest/index.ts";
import { hashOf, hashOfText, TRUSTED } from "../../../protocol/model/index.ts";
import { openRuling, sealRuling } from "../../../protocol/model/sealed-ruling.ts";
import { openFinding, resultKeyOf, sealStatement } from "../../../protocol/model/sealed-verdict.ts";
import { judgeProofOf, judgeTokenOf, openDetail, sourceKeyOf, testsKeyOf } from "../../../protocol/model/secrecy.ts";
import { judgeTokenFor, onJudgeRequest, planJudge, requestApproval } from "../../../sessions/secrecy/approval.ts";
import { allowFinalTests, sendAutomaticCommand } from "../../../sessions/secrecy/automatic-orders.ts";
import {
  evaluationOf,
  mayAskDirectly,
  NO_KEY,
  protectDetail,
  protectStatement,
  publicReason,
  sealOwnSubmission,
  UNREADABLE_SOURCE,
} from "../../../sessions/secrecy/judging.ts";
import {
  lockedProblems,
  onKeyRequest,
  onKeys,
  requestKeys,
  restoreKey,
} from "../../../sessions/secrecy/key-exchange.ts";
import { channelFor, holdRootKeys, lockedBundlesOf } from "../../../sessions/secrecy/keyring.ts";
import { dropPlannedApprovals } from "../../../sessions/secrecy/lock-out.ts";
import { MappedView } from "../../../sessions/secrecy/mapped-view.ts";
import {
  readableLedger,
  readableRejudging,
  readableSubmission,
  resultKeyFor,
} from "../../../sessions/secrecy/readable.ts";
import { judgesView, secrecyStatus } from "../../../sessions/secrecy/view.ts";
import { keepFact } from "../../../sessions/unlogged/set.ts";
import {
  ANN,
  BOB,
  CAT,
  contest,
  EVERYTHING,
  GUS,
  idsOf,
  JUDGE,
  keyOf,
  lockedBundle,
  LOGIN,
  MEMBERS,
  minute,
  override,
  repeated,
  replacement,
  ROOT_KEY,
  rulesWith,
  SAGE,
  secretLevel,
  STANDBY,
  STRANGER,
  verifier,
  withFinalTests,
} from "../../protocol/ledger/support/log.ts";
import { loggedNode } from "../support/logged-node.ts";

const TOKEN = judgeTokenOf(ROOT_KEY);
const trust = ({ id }, trusted = true, name = "judge") => ({ type: "judge", node: id, trusted, name });
const testsKey = (name) => testsKeyOf(ROOT_KEY, lockedBundle(name).content);
const newTests = replacement("a", { secretTests: lockedBundle("new") });

function sageWithKeys(overrides = secretLevel(), signer = SAGE, config = {}) {
  const node = loggedNode(signer, overrides, config);
  holdRootKeys(node.m, [{ problem: "a", key: ROOT_KEY }]);
  return node;
}

const apply = (m, { id }, name = "judge", proof = judgeProofOf(TOKEN, id)) =>
  onJudgeRequest(m, { name, proof }, id).code;

test("approval: a machine with the judges' invite asks the sages until the log has decided", () => {
  const { m, log, sent } = loggedNode(JUDGE, secretLevel(), { token: TOKEN });
  assert.deepEqual([requestApproval(m), secrecyStatus(m).judge], [true, "requested"]);
  const [request, greeting] = sent();
  assert.deepEqual(
    [request, greeting.kind],
    [{ to: SAGE.id, kind: "judge-request", name: "this machine", proof: judgeProofOf(TOKEN, JUDGE.id) }, "hello"],
  );
  log.order(trust(JUDGE, false));
  assert.deepEqual([requestApproval(m), secrecyStatus(m).judge], [false, "no"]);
  const late = loggedNode(JUDGE, secretLevel(), { token: TOKEN });
  late.log.at(61).finalize();
  assert.deepEqual(
    [requestApproval(late.m), requestApproval(loggedNode(JUDGE, secretLevel(), { token: "other" }).m)],
    [false, false],
  );
});

test("approval: a sage orders it once, for the holder of the invite, unless that is a contestant", () => {
  const { m, log, actions, notices } = sageWithKeys();
  log.order(trust(LOGIN, false));
  assert.deepEqual(
    [
      apply(m, JUDGE, "judge", judgeProofOf(TOKEN, ANN.id)),
      apply(m, ANN),
      apply(m, LOGIN),
      apply(m, JUDGE),
      apply(m, JUDGE),
    ],
    ["wrong-token", "contestant", "known", "ok", "known"],
  );
  assert.deepEqual([actions(), notices()], [[{ ...trust(JUDGE), invite: 0 }], [{ type: "judges-changed" }]]);
  assert.deepEqual(
    [loggedNode(SAGE, secretLevel()), sageWithKeys(secretLevel(), BOB)].map((other) => apply(other.m, JUDGE)),
    ["not-a-sage", "not-a-sage"],
  );
});

test("approval: before the start it is planned, but not by a node that does not know the seats yet", () => {
  const { m } = sageWithKeys();
  m.live = null;
  assert.deepEqual([apply(m, JUDGE), apply(m, JUDGE)], ["ok", "known"]);
  m.joining.seats = null;
  assert.equal(apply(m, LOGIN), "not-a-sage");
});

test("approval: a standby puts it off for the first seconds, and forgets applicants that have gone", () => {
  const { m, log, actions, notices } = sageWithKeys(secretLevel(), STANDBY);
  log.addStandby();
  log.now += 4999;
  assert.deepEqual([apply(m, JUDGE), apply(m, JUDGE), apply(m, LOGIN)], ["ok", "known", "ok"]);
  peerOf(m, LOGIN.id);
  apply(m, STRANGER);
  assert.deepEqual([[...m.secrets.applicants.keys()], actions(), notices().length], [idsOf([JUDGE, STRANGER]), [], 3]);
  log.now += 1;
  apply(m, JUDGE);
  assert.deepEqual([[...m.secrets.applicants.keys()], actions().length], [[STRANGER.id], 1]);
});

test("approval: an open contest has its own invite, and a new recovery key ends every old one", () => {
  const open = loggedNode(SAGE).m;
  open.secrets.inviteSecret = keyOf(1);
  assert.equal(judgeTokenFor(open), judgeTokenOf(keyOf(1)));
  const { m, log } = sageWithKeys();
  log.carry(log.transfer(SAGE, { serial: 1000, recoveryKey: LOGIN.id }));
  assert.equal(judgeTokenFor(m), undefined);
});

test("approval: a planned order replaces the earlier one, and a lock-out drops only unattended approvals", () => {
  const { m, log, actions, notices } = sageWithKeys();
  for (const action of [trust(JUDGE), trust(JUDGE, false), trust(LOGIN)]) planJudge(m, action);
  keepFact(m, log.command(trust(STRANGER)), { waitingCommands: ["request"] });
  keepFact(m, log.command({ type: "freeze" }));
  dropPlannedApprovals(m);
  assert.deepEqual(
    [actions(), notices()],
    [[trust(JUDGE, false), trust(STRANGER), { type: "freeze" }], repeated(4, { type: "judges-changed" })],
  );
  assert.equal(planJudge(loggedNode(ANN).m, trust(JUDGE)), undefined);
});

const lines = (views) =>
  views.map(({ state, name, slots }) => `${state}: ${name}${slots === null ? "" : ` (${slots})`}`);

test("the judges' list: it is ordered by state, and those that have left are apart", () => {
  const { m, live, log, hear } = sageWithKeys(secretLevel("solvers"));
  const { judges, lockedOut, away } = live.ledger.secrecy;
  log.judged(ANN, "AC");
  for (const standby of [STANDBY, BOB]) log.addStandby(standby);
  for (const juror of [JUDGE, LOGIN]) log.carry(log.admission(juror, { role: "juror", displayName: "juror" }));
  live.ledger.attendance.departed.set(LOGIN.id, 1);
  for (const name of ["removed", "locked out", "locked out and online", "working", "hidden", "away"])
    judges.set(name, { name, trusted: !/removed|locked/.test(name) });
  for (const name of ["locked out", "locked out and online"]) lockedOut.add(name);
  for (const name of ["hidden", "away"]) away.add(name);
  for (const [name, languages] of [
    ["working", ["cpp"]],
    ["hidden", ["cpp"]],
    ["away", []],
  ])
    m.secrets.judges.set(name, { at: log.now, slots: 2, languages });
  for (const name of ["applicant", "gone applicant"]) m.secrets.applicants.set(name, name);
  for (const action of [
    trust(STRANGER, true, "planned"),
    trust(GUS, true, "planned and gone"),
    trust(CAT, false, "barred"),
  ])
    planJudge(m, action);
  hear("locked out and online");
  for (const node of ["gone applicant", GUS.id]) peerOf(m, node);
  const { judges: listed, left, ...rest } = judgesView(m, [{ node: "new", displayName: "registered" }]);
  assert.deepEqual(lines(listed.slice(0, 3)).sort(), ["sage: sage", "sage: team 1", "sage: this machine"]);
  assert.deepEqual(lines(listed.slice(3)), [
    "trusted: working (2)",
    "trusted: hidden (2)",
    "planned: applicant",
    "planned: planned",
    "candidate: registered",
    "candidate: juror",
    "candidate: locked out and online",
    "removed: removed",
    "removed: barred",
  ]);
  assert.deepEqual(left, [
    { node: "away", name: "away", state: "trusted", slots: null },
    { node: GUS.id, name: "planned and gone", state: "planned", slots: null },
  ]);
  assert.deepEqual(rest, { level: "solvers", token: TOKEN, solvers: [{ problem: "a", count: 1 }] });
  const other = loggedNode(ANN, secretLevel()).m;
  assert.deepEqual(judgesView(other).solvers, []);
  Object.assign(other, { live: null, manifest: null, joining: { seats: null } });
  assert.deepEqual(judgesView(other), { level: "all", judges: [], left: [], token: null, solvers: [] });
});

test("the secrecy status: it follows the keys from secret to withheld to published", () => {
  const { m, log } = sageWithKeys();
  const status = { level: "organizers", judge: "trusted", pretests: [], keys: "secret" };
  assert.deepEqual(secrecyStatus(m), status);
  for (const trusted of [true, false]) log.order(trust(JUDGE, trusted));
  log.at(61).finalize({ withholdKeys: true });
  assert.deepEqual(secrecyStatus(m), { ...status, sourceKeys: { a: 1 }, keys: "withheld" });
  log.order({ type: "publish-keys", keys: [{ problem: "a", key: ROOT_KEY }] });
  assert.deepEqual([secrecyStatus(m).keys, secrecyStatus(loggedNode().m)], ["published", undefined]);
});

test("the secrecy status: it names the problems with pretests, also before the start", () => {
  for (const [signer, judge] of [
    [SAGE, "trusted"],
    [ANN, "no"],
  ]) {
    const { m } = loggedNode(signer, { ...withFinalTests(), ...rulesWith({ feedback: "samples" }) });
    const status = { level: "all", judge, pretests: ["a"], samplesOnly: true, keys: "published" };
    assert.deepEqual(
      [secrecyStatus(m), secrecyStatus({ ...m, live: null }), secrecyStatus({ ...m, manifest: null })],
      [status, status, undefined],
    );
  }
});

const contestOf = (node) => {
  for (const [signer, trusted] of [
    [LOGIN, true],
    [LOGIN, false],
    [JUDGE, true],
  ])
    node.log.order(trust(signer, trusted));
  node.log.order(newTests);
  return node;
};

test("keys: a trusted judge gets those of all revisions, and no spare key", () => {
  const sage = contestOf(sageWithKeys());
  const { m, live, take, notices } = contestOf(loggedNode(JUDGE, secretLevel()));
  assert.equal(onKeyRequest(m, live, { problems: ["a"] }, SAGE.id).code, "not-entitled", "it has none to give yet");
  onKeyRequest(sage.m, sage.live, { problems: ["a", "a", "z"] }, JUDGE.id);
  const [delivery] = sage.sent();
  assert.deepEqual([lockedProblems(m, live), delivery.box.length], [["a"], 16 + 32 * 4]);
  assert.deepEqual(
    [BOB, SAGE, SAGE].map(({ id }) => onKeys(m, live, delivery, id).code),
    ["malformed", "ok", "known"],
  );
  assert.deepEqual([notices(), lockedProblems(m, live)], [[{ type: "keys-received" }], []]);
  const restarted = loggedNode(JUDGE).m;
  for (const { key, value } of [...take("store").flatMap(({ writes }) => writes), { key: "other", value: keyOf(1) }])
    restoreKey(restarted, key, value);
  const sourceKeys = [0, 1].map((index) => sourceKeyOf(ROOT_KEY, index));
  assert.deepEqual([...restarted.secrets.keys.keys()], [...sourceKeys, testsKey("tests"), testsKey("new")].map(hashOf));
  assert.equal(onKeyRequest(sage.m, sage.live, { problems: ["a"] }, BOB.id).code, "not-entitled");
});

test("keys: a node asks a sage first, and then also other judges in turn", () => {
  const { m, live, log, sent } = loggedNode(ANN, secretLevel("solvers"));
  assert.equal(requestKeys(m, live), false);
  log.order(trust(JUDGE));
  for (const solver of [ANN, BOB, CAT]) log.judged(solver, "AC");
  const asked = () => requestKeys(m, live) && sent().map(({ to }) => to);
  assert.deepEqual([asked(), asked(), asked()], [[SAGE], [SAGE, JUDGE], [SAGE, JUDGE]].map(idsOf));
  assert.deepEqual(lockedProblems({ ...m, config: { ...m.config, capabilities: { slots: 0 } } }, live), []);
  holdRootKeys(m, [{ problem: "a", key: ROOT_KEY }]);
  assert.deepEqual([asked(), m.secrets.keyRequests], [false, 0]);
});

const bundle = (name, key) => ({
  problem: "a",
  bundle: lockedBundle(name).bundle,
  content: lockedBundle(name).content,
  key,
});

test("keys: every locked bundle is fetched, but the final tests are opened only once they have begun", () => {
  const { m } = sageWithKeys(secretLevel("organizers", { finalTests: lockedBundle("final") }));
  for (const state of [m, { ...m, live: null }])
    assert.deepEqual(lockedBundlesOf(state), [bundle("tests", testsKey("tests")), bundle("final")]);
  const member = loggedNode(ANN, withFinalTests());
  member.log.at(61).order({ type: "final-tests", problem: "a", key: testsKey("final") });
  assert.deepEqual(
    [structuredClone(lockedBundlesOf(member.m)), lockedBundlesOf({ manifest: null })],
    [[bundle("final"), bundle("final", testsKey("final"))], []],
  );
});

test("judging: a source opens only with the problem's keys, and only as its own submitter's", () => {
  const [team, sage, keyless] = [loggedNode(ANN, secretLevel()), sageWithKeys(), loggedNode(JUDGE, secretLevel())];
  for (const trusted of [true, false]) team.log.order(trust(JUDGE, trusted));
  const plain = team.log.source(ANN).body;
  const submission = sealOwnSubmission(team.m, plain);
  const evaluation = ({ m, live }, submitter = ANN.id) =>
    structuredClone(evaluationOf(m, live, "task", { submission, submitter, revision: 0 }));
  const request = {
    task: "task",
    problem: "a",
    revision: 0,
    language: "cpp",
    files: [{ filename: "a.cpp", source: Uint8Array.of(1) }],
  };
  assert.deepEqual(
    [submission.filename, evaluation(sage)],
    ["sealed.1", { ...request, bundle: lockedBundle("tests").bundle }],
  );
  assert.deepEqual(evaluation(sage, BOB.id), { type: "judged", result: UNREADABLE_SOURCE });
  assert.partialDeepStrictEqual(UNREADABLE_SOURCE, { verdict: "CE", digest: hashOfText("dikast/3/unreadable-source") });
  for (const key of [sourceKeyOf(ROOT_KEY, 1), testsKey("tests")]) {
    keyless.m.secrets.keys = new Map([[hashOf(key), key]]);
    assert.deepEqual(evaluation(keyless), { type: "abstained", reason: NO_KEY });
  }
  const { m, live } = loggedNode(ANN);
  assert.deepEqual(
    evaluationOf(m, live, "task", { submission: sealOwnSubmission(m, plain), submitter: ANN.id, revision: 0 }),
    request,
  );
  assert.deepEqual(
    [publicReason(m, "test 3 is 42"), publicReason(sage.m, NO_KEY), publicReason(sage.m, "test 3 is 42")],
    ["test 3 is 42", NO_KEY, "the judge failed; the jury can open the submission for the details"],
  );
});

test("judging: while tests are secret, a judge runs only what the leader asks and its own log assigns", () => {
  const { m, live, log } = loggedNode(SAGE, secretLevel());
  live.leader = { leader: ANN.id };
  const [settled, assigned] = [log.judged(BOB, "AC"), log.submit(BOB)];
  log.assign(assigned);
  const task = { submission: assigned.id, attempt: 1, session: 0, cluster: TRUSTED };
  const answer = (change, node = m, signer = ANN.id) =>
    mayAskDirectly(node, node.live, { ...task, ...change }, signer)?.code;
  const changes = [
    {},
    { attempt: 2 },
    { submission: hashOfText("?") },
    { session: 1 },
    { cluster: 0 },
    { submission: settled.id },
  ];
  assert.deepEqual(
    changes.map((change) => answer(change)),
    [undefined, "not-logged-yet", "not-logged-yet", "not-assigned", "not-assigned", "not-pending"],
  );
  assert.deepEqual([answer({}, m, BOB.id), answer({}, { ...m, self: CAT.id })], ["not-the-leader", "not-a-judge"]);
  const [open, solver] = [loggedNode(), loggedNode(BOB, secretLevel("solvers"))];
  solver.log.judged(BOB, "AC");
  const foreign = solver.log.submit(CAT);
  solver.log.assign(foreign);
  for (const node of [open, solver]) node.live.leader = live.leader;
  assert.deepEqual(
    [
      answer({}, open.m),
      answer({ submission: hashOfText("?") }, solver.m),
      answer({ submission: foreign.id }, solver.m),
    ],
    [undefined, "not-logged-yet", "not-assigned"],
  );
});

const figures = ({ verdict, costMax, memoryBytesMax }) => [verdict, costMax, memoryBytesMax];

test("judging: a secret result has rounded figures unless they rank a solution, and is encrypted in the freeze", () => {
  const { m, live, log } = sageWithKeys({ ...secretLevel(), ...rulesWith({ rankBy: "time" }) });
  const protect = (verdict, node = m) => {
    const submission = log.submit(ANN);
    log.assign(submission);
    const said = log.statement(submission, verdict, { costMax: 123, memoryBytesMax: 123 });
    return { submission, said, signed: protectStatement(node, live, said, { cost: 1000, memoryBytes: 500 }) };
  };
  assert.deepEqual(
    ["AC", "WA"].map((verdict) => figures(protect(verdict).signed)),
    [
      ["AC", 123, 150],
      ["WA", 200, 150],
    ],
  );
  assert.equal(protect("AC", loggedNode(JUDGE, secretLevel()).m).signed, undefined);
  log.at(1).order({ type: "freeze" });
  const { submission, said, signed } = protect("AC");
  assert.deepEqual(
    [figures(signed), figures(openFinding(signed.sealed, resultKeyFor(m, submission))), signed.digest === said.digest],
    [["JE", 0, 0], ["AC", 123, 150], false],
  );
});

test("judging: a team is told only of the samples while tests are secret or hidden, and a guest in ciphertext", () => {
  const tests = ["sample/1", "secret/1"].map((id) => ({ id, verdict: "AC", cost: 1, memoryBytes: 1 }));
  const told = ({ m, live, log }, team) => {
    const submission = log.judged(team, "AC");
    const detail = protectDetail(m, live, submission, { submission: submission.id, attempt: 1, tests, compileLog: "" });
    return [
      detail.tests.length,
      detail.sealed && openDetail(channelFor(m, submission), submission.id, detail.sealed).tests.length,
    ];
  };
  const [secret, hidden] = [sageWithKeys(), loggedNode(SAGE, rulesWith({ feedback: "verdict" }))];
  assert.deepEqual(
    [told(secret, ANN), told(secret, GUS), told(hidden, GUS), told(loggedNode(), ANN)],
    [
      [1, undefined],
      [0, 1],
      [1, undefined],
      [2, undefined],
    ],
  );
  hidden.log.at(61).finalize();
  assert.deepEqual(told(hidden, ANN), [2, undefined]);
});

/** Judges a frozen submission as a judge with the keys would. */
function judgeFrozen(log, submission, verdict) {
  const key = resultKeyFor(sageWithKeys().m, submission);
  log.assign(submission);
  log.settle(submission, verdict, sealStatement(log.statement(submission, verdict), key, "icpc"));
  return Object.assign(submission, { key });
}

const verdicts = (submissions) =>
  submissions.map(({ verdict, phase }) => verdict?.statement.verdict ?? phase).join(" ");

test("reading: a sage reads all frozen verdicts, a team its own, and the ledger stays encrypted", () => {
  const seen = [sageWithKeys(), loggedNode(ANN, secretLevel())].map(({ m, live, log }) => {
    assert.equal(readableLedger(m, live), live.ledger);
    log.order({ type: "freeze" });
    const made = [ANN, BOB].map((team) => judgeFrozen(log, log.submit(team), "AC"));
    const pending = log.submit(CAT);
    const solved = () => boardOf(readableLedger(m, live).standings, null).rows.filter((row) => row.solved > 0).length;
    const before = [
      verdicts([...made, pending].map((each) => readableSubmission(m, each))),
      verdicts([...readableLedger(m, live).submissions.values()]),
      solved(),
    ];
    assert.equal(readableLedger(m, live), readableLedger(m, live));
    judgeFrozen(log, pending, "AC");
    const afterVerdict = solved();
    log.order({
      ...override(made[0]),
      ruling: { type: "sealed", box: sealRuling(override(made[0], "WA").ruling, made[0].key) },
    });
    log.order({ type: "disqualify", node: BOB.id, out: true, reason: "" });
    assert.deepEqual([readableSubmission(m, made[0]).override.verdict, verdicts(made)], ["WA", "JE JE"]);
    const afterRulings = solved();
    log.order({ type: "withdraw", problem: "a", out: true, reason: "" });
    return [...before, afterVerdict, afterRulings, solved()];
  });
  assert.deepEqual(seen, [
    ["AC AC accepted", "AC AC accepted", 2, 3, 1, 0],
    ["AC JE accepted", "assigned assigned accepted", 0, 0, 0, 0],
  ]);
});

const verdictsIn = (map) => [...map.values()].map((verdict) => verdict?.statement.verdict);

test("reading: a sage sees the old and the new verdicts of a rejudging in the freeze", () => {
  const { m, log } = sageWithKeys();
  const open = log.judged(CAT, "WA");
  log.at(1).order({ type: "freeze" });
  const made = [ANN, BOB, GUS].map((team) => judgeFrozen(log, log.submit(team), "WA"));
  const rejudging = log.administration.rejudgings.get(
    log.order({ type: "rejudge", selection: EVERYTHING, reason: "" }),
  );
  log.judge(open, "TLE");
  judgeFrozen(log, made[0], "AC");
  log.giveUp(made[1]);
  const { before, results } = readableRejudging(m, rejudging);
  assert.deepEqual([before, results, rejudging.results].map(verdictsIn), [
    Array(4).fill("WA"),
    ["TLE", "AC", undefined],
    ["TLE", "JE", undefined],
  ]);
});

const read = (map) => {
  const visited = [];
  map.forEach((value, key) => visited.push([key, value]));
  return [
    map.size,
    map.has("b"),
    map.has("c"),
    map.get("b"),
    map.get("c"),
    [...map],
    [...map.keys()],
    [...map.values()],
    [...map.entries()],
    visited,
  ];
};

test("a mapped view behaves like the map of its converted values, and follows its source", () => {
  const source = new Map([["a", 1]]);
  const view = new MappedView(source, (value) => `${value}`);
  source.set("b", 2);
  assert.deepEqual(
    read(view),
    read(
      new Map([
        ["a", "1"],
        ["b", "2"],
      ]),
    ),
  );
});

/** Logs what the sage orders at that minute, and returns the types. */
function automatic({ m, live, log, unlogged, hear }, minutes) {
  log.at(minutes);
  hear(...idsOf(MEMBERS));
  sendAutomaticCommand(m, live);
  return unlogged().flatMap((message) =>
    log.carry(message).flatMap(({ order, fault }) => fault ?? order?.action.type ?? []),
  );
}

test("automatic orders: a sage opens the verdicts after the freeze, and publishes the keys unless they are withheld", () => {
  for (const [withholdKeys, expected] of [
    [{}, ["publish-keys"]],
    [{ withholdKeys: true }, []],
  ] as const) {
    const node = sageWithKeys();
    const { log } = node;
    log.at(1).order({ type: "freeze" });
    const early = judgeFrozen(log, log.submit(ANN), "AC");
    assert.deepEqual(automatic(node, 2), []);
    log.order({ type: "unfreeze" });
    log.at(3).order({ type: "freeze" });
    const late = judgeFrozen(log, log.submit(BOB), "AC");
    assert.deepEqual([automatic(node, 4), log.row(ANN).solved, log.row(BOB).solved], [["open-verdicts"], 1, 0]);
    log.at(61).finalize({ cleared: true, ...withholdKeys });
    log.order({ type: "unfreeze" });
    assert.deepEqual(
      [automatic(node, 62), automatic(node, 62), automatic(node, 62)],
      [["open-verdicts"], expected, []],
    );
    assert.deepEqual(
      [early.resultKey, late.resultKey].map((key) => [...key]),
      [[...early.key], [...late.key]],
    );
  }
});

const due = (signer = SAGE) => {
  const node = sageWithKeys(secretLevel(), signer);
  node.log.addStandby();
  node.log.order({ type: "freeze" });
  judgeFrozen(node.log, node.log.submit(ANN), "AC");
  node.log.order({ type: "unfreeze" });
  return node;
};

test("automatic orders: a second sage waits for its turn, and none orders while its log may lack something", () => {
  const second = due(STANDBY);
  assert.deepEqual(
    [1, 1.083, 1 + 1 / 12].map((minutes) => automatic(second, minutes)),
    [[], [], ["open-verdicts"]],
  );
  assert.deepEqual([automatic(due(), 1), automatic(due(JUDGE), 1)], [["open-verdicts"], []]);
  for (const hinder of [
    ({ m }) => (m.repair = {}),
    ({ m }) => (m.clock.check = { isWaiting: true }),
    ({ m, log }) => keepFact(m, log.command({ type: "discard" })),
    ({ m, log }) => m.joining.seats.apply(log.transfer(JUDGE, { standby: true }), verifier, contest),
  ] as const) {
    const node = due();
    hinder(node);
    assert.equal(automatic(node, 1).includes("open-verdicts"), false, String(hinder));
  }
});

test("automatic orders: final tests start a minute after the end, are applied, and are repeated less and less often", () => {
  const node = sageWithKeys(withFinalTests());
  const submission = node.log.judged(ANN, "AC");
  assert.deepEqual(
    [60.99, 61, 62].map((minutes) => automatic(node, minutes)),
    [[], ["final-tests"], []],
  );
  node.log.giveUp(submission);
  assert.deepEqual(
    [62, 62].map((minutes) => automatic(node, minutes)),
    [["rejudge-apply"], ["final-tests"]],
  );
  node.log.giveUp(submission);
  assert.deepEqual(
    [62, 63.99, 64].map((minutes) => automatic(node, minutes)),
    [["rejudge-apply"], [], ["final-tests"]],
  );
});

test("automatic orders: final tests do not wait for a hidden source, and do not start once their time is over", () => {
  const node = sageWithKeys(withFinalTests());
  const [hidden, shown] = [ANN, BOB].map((team) => node.log.judged(team, "AC"));
  node.live.uncollected.set(hidden.id, 9);
  allowFinalTests(node.m, minute(61) - minute(0));
  assert.deepEqual(automatic(node, 61), []);
  allowFinalTests(node.m, 1);
  assert.deepEqual(automatic(node, 61), ["final-tests"]);
  node.log.judge(shown, "AC");
  assert.deepEqual(
    [61.99, 62, 70].map((minutes) => automatic(node, minutes)),
    [[], ["rejudge-apply"], []],
  );
  node.live.uncollected.clear();
  assert.deepEqual(automatic(node, 70), ["final-tests"]);
});

test("automatic orders: a ruling that was encrypted with the key of another branch is given again", () => {
  const { m, live, log, actions } = sageWithKeys();
  log.order({ type: "freeze" });
  const submission = judgeFrozen(log, log.submit(ANN), "WA");
  const { ruling } = override(submission, "AC");
  const again = (key) => {
    log.order({ ...override(submission), ruling: { type: "sealed", box: sealRuling(ruling, key) } });
    sendAutomaticCommand(m, live);
    return actions().map((action) => ({ ...openRuling(action.ruling.box, submission.key) }));
  };
  const otherKey = resultKeyOf(channelFor(m, { ...submission, keyIndex: 2 }), submission.id);
  assert.deepEqual([again(submission.key), again(keyOf(1)), again(otherKey)], [[], [], [ruling]]);
});
