/** What the nodes of protocols 3 to 6 do with the losing branch of a fork, and what the organizer is shown. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, requestIdOf } from "../../../protocol/model/index.ts";
import { blockersAt } from "../../../sessions/administration/finishing.ts";
import { failureOf } from "../../../sessions/administration/legacy/held.ts";
import { mergeSummary, mergeViews } from "../../../sessions/administration/legacy/merge-view.ts";
import { giveTimeBack, unheardResume } from "../../../sessions/administration/unheard-resume.ts";
import { administrationView } from "../../../sessions/administration/view.ts";
import {
  contradictsDroppedResult,
  rememberDroppedResults,
} from "../../../sessions/evaluation/legacy/dropped-results.ts";
import { onLedgerChange } from "../../../sessions/ledger-changes.ts";
import {
  awaitsMerge,
  expectMerge,
  nextMergePart,
  noteMerged,
  signMerge,
} from "../../../sessions/log/legacy/merging.ts";
import { isPremature, resendCommands } from "../../../sessions/log/legacy/resending.ts";
import { repairFork } from "../../../sessions/log/legacy/salvage.ts";
import { isBeingMerged } from "../../../sessions/log/merging.ts";
import { mayAskDirectly } from "../../../sessions/secrecy/judging.ts";
import { keepFact } from "../../../sessions/unlogged/set.ts";
import {
  ANN,
  BOB,
  CAT,
  enrolled,
  EVERYTHING,
  forged,
  GUS,
  GWEN,
  LOGIN,
  lost,
  MEMBERS,
  MINUTE,
  minute,
  override,
  problemsWith,
  replacement,
  rulesWith,
  SAGE,
  secretLevel,
  sign,
  signerOf,
  STANDBY,
  STRANGER,
} from "../../protocol/ledger/support/log.ts";
import { bodyOf, loggedNode } from "../support/logged-node.ts";

const UNKNOWN = hashOfText("unknown");
const PAUSE = { type: "pause", reason: "" };
const RESUME = { type: "resume" };
const NOTICE = { type: "notice", problem: null, text: "Hello" };
const extend = (minutes) => ({ type: "extend", byMs: minutes * MINUTE });
const olderNode = (overrides = {}, signer = SAGE, config = {}) =>
  loggedNode(signer, { protocol: 6, ...overrides }, config);
const lostStart = (signer, minutes) => lost(minutes, sign(signer, "start", { at: minute(minutes) }));
const findingsOf = ({ live }) => mergeViews(live.ledger).flatMap(({ findings }) => findings);
const minutesOf = (at) => (at - minute(0)) / MINUTE;

test("a merge's view: it has both sides' commands from the split, without automatic and failed ones", () => {
  const { m, live, log } = olderNode({ windowMs: 30 * MINUTE });
  log.at(2).order(NOTICE);
  log.at(8).order({ type: "freeze" });
  log.administration.orders.push(
    ...["open-verdicts", "final-tests"].map((type) => ({ id: type, at: minute(9), action: { type } })),
  );
  const receipt = log.lostReceipt(ANN, 7, { revision: 0 });
  const failed = log.lostCommand(6, { type: "withdraw", problem: "z", out: true, reason: "" });
  const facts = [
    lostStart(ANN, 3),
    receipt,
    { ...receipt, at: minute(6) },
    log.lostCommand(5, extend(5)),
    failed,
    log.lostCommand(9, override({ id: receipt.submission }, "AC")),
  ];
  log.at(10).merge([...facts, lost(4, log.question(ANN)), lost(4, log.question(BOB))], { fork: 2 });
  log.order({ type: "unfreeze" });
  log.at(11).order(NOTICE);
  const summary = { fork: 2, submissions: 1, commands: 4, decisions: 1 };
  const [view] = administrationView(m, live).merges;
  assert.deepEqual(view, {
    ...summary,
    forkedAt: minute(2),
    mergedAt: minute(10),
    starts: 1,
    questions: 2,
    admissions: 0,
    waiting: 1,
    merged: [
      ["extend", 5],
      ["freeze", 8],
      ["override", 9],
      ["unfreeze", 10],
    ].map(([command, at]) => ({ command, at: minute(at) })),
    findings: [
      { type: "command-failed", at: minute(6), command: "withdraw", reason: "the contest has no such problem" },
    ],
  });
  const [merge] = log.administration.merges;
  assert.deepEqual(
    [m, { ...m, self: ANN.id }].map((viewer) => mergeSummary(viewer, live, merge)),
    [summary, { ...summary, decisions: 0 }],
  );
  assert.deepEqual(
    [failureOf(m, requestIdOf(failed.message)).code, failureOf(m, UNKNOWN), failureOf({ live: null }, UNKNOWN)],
    ["unknown-problem", undefined, undefined],
  );
  log.merge([], { fork: 3 });
  assert.deepEqual(
    [mergeViews(live.ledger)[1].waiting, "merges" in administrationView(m, olderNode().live)],
    [0, false],
  );
});

test("a merge's findings: the end is worth a look only if both sides moved it during the split", () => {
  const isFound = (here, there) => {
    const node = olderNode();
    node.log.at(2).commit();
    if (here < 20) node.log.at(here).order(extend(1));
    node.log.at(20).merge([node.log.lostCommand(5, there)], { fork: 2 });
    if (here >= 20) node.log.at(here).order(extend(1));
    return findingsOf(node);
  };
  assert.deepEqual(isFound(10, extend(2)), [{ type: "both-moved-end", at: minute(20) }]);
  assert.deepEqual([isFound(2, extend(2)), isFound(20, extend(2)), isFound(10, NOTICE)].flat(), []);
});

for (const [type, action, receipt] of [
  ["during-pause", PAUSE, {}],
  ["after-end", extend(-50), {}],
  ["old-login", enrolled(GUS, { login: LOGIN.id, displayName: "guest 0" }), {}],
  ["old-tests", replacement(), { revision: 0 }],
] as const) {
  test(`a merge's findings: ${type}: a submission is listed if it came after the command, until the jury rules`, () => {
    const node = olderNode();
    const { log } = node;
    log.at(10).order(action);
    const [early, found, overridden] = [9, 10, 11].map((at) => log.lostReceipt(GUS, at, receipt));
    log.at(20).merge([early, found, overridden]);
    for (const { submission } of [early, found, overridden]) log.judge(log.ledger.submissions.get(submission), "AC");
    log.order(override({ id: overridden.submission }, "WA"));
    assert.deepEqual(findingsOf(node), [
      { type, at: minute(10), submission: found.submission, problem: "a", displayName: "guest 0" },
    ]);
  });
}

const typesIn = (node) => findingsOf(node).map(({ type, at }) => `${type} ${minutesOf(at)}`);

test("a merge's findings: a team is over its limit, or a verdict could be read during the freeze", () => {
  const limited = olderNode(problemsWith({ submissionsMax: 1 }));
  limited.log.at(1).submit(ANN);
  limited.log.at(2).commit();
  limited.log.at(20).merge([limited.log.lostReceipt(ANN, 10), limited.log.lostReceipt(BOB, 11)], { fork: 3 });
  assert.deepEqual(typesIn(limited), ["over-limit 10"]);
  const found = [secretLevel(), {}].map((overrides) => {
    const node = olderNode(overrides);
    for (const at of [9, 10]) node.log.at(at).judged(ANN, "AC");
    node.log.at(11).submit(BOB);
    node.log.at(20).merge([], { frozenFrom: minute(10) });
    return typesIn(node);
  });
  assert.deepEqual(found, [["not-frozen 10"], []]);
});

test("a merge's findings: a second start, and work that arrived after the finalization", () => {
  const node = olderNode({ windowMs: 20 * MINUTE });
  const { log } = node;
  log.at(10).start(ANN);
  log.merge([lostStart(ANN, 5)]);
  log.at(61).finalize();
  const late = log.lostReceipt(BOB, 30);
  log.merge([late]);
  assert.deepEqual(findingsOf(node), [
    { type: "started-twice", at: minute(5), displayName: "team 0" },
    { type: "after-finalization", at: minute(30), submission: late.submission, problem: "a", displayName: "team 1" },
  ]);
});

test("held commands: a decision merges the command again, and a pause takes the next resume along", () => {
  const node = olderNode();
  const { m, live, log, command, unlogged } = node;
  log.addStandby();
  log.removeStandby();
  const held = [RESUME, NOTICE, PAUSE, NOTICE, RESUME, PAUSE].map((action, index) =>
    log.lostCommand(1 + index, action, STANDBY),
  );
  const ids = held.map(({ message }) => requestIdOf(message));
  log.at(10).merge([]);
  log.merge(held, { fork: 2 });
  assert.deepEqual(findingsOf(node)[1], { type: "command-held", at: minute(2), command: "notice" });
  const decided = (place) => {
    command({ type: "decide-held", command: ids[place] ?? UNKNOWN, decision: "confirm" });
    return unlogged()
      .map(bodyOf)
      .map(({ fork, decision, facts }) => [
        fork,
        decision,
        ...facts.map(({ message }) => ids.indexOf(requestIdOf(message))),
      ]);
  };
  assert.deepEqual([1, 2, 5, 9].map(decided), [[[2, "confirm", 1]], [[2, "confirm", 2, 4]], [[2, "confirm", 5]], []]);
  const { id } = command({ type: "decide-held", command: ids[1], decision: "discard" });
  const [change] = log.carry(m.requests.get(id).message);
  onLedgerChange(m, live, change, log.head.index);
  assert.deepEqual(node.replies(), [
    { request: "request", type: "ordered", id, at: minute(10), action: "decide-held", final: true },
  ]);
  assert.deepEqual(node.notices(), [
    { type: "fork-merged", fork: 2, submissions: 0, commands: 0, decisions: 5 },
    { type: "board-changed", index: log.head.index },
  ]);
});

test("a logged merge: a sage reads the new sources from its store, and the leader waits for those that count", () => {
  const reactions = [SAGE, STRANGER].map((signer) => {
    const { m, live, log, lead, take } = olderNode({}, signer);
    const leading = lead();
    const known = log.at(20).submit(ANN);
    live.bodies.set(known.id, {});
    const facts = [
      log.lostReceipt(ANN, 5, { submission: known.id }),
      log.lostReceipt(BOB, 6),
      log.lostReceipt(CAT, 61, { practice: true }),
    ];
    const places = (ids) => ids.map((id) => facts.findIndex(({ submission }) => submission === id));
    onLedgerChange(m, live, log.at(70).merge(facts).at(-1), log.head.index);
    return [places(take("read").map(({ from }) => from.slice(-64))), places([...leading.missingBodies])];
  });
  assert.deepEqual(reactions, [
    [[1, 2], [1]],
    [[], [1]],
  ]);
});

test("signing a merge: it is cut at 1,024 facts or 128 KiB, and its parts go out in order", () => {
  const { m, live, log } = olderNode();
  const long = log.lostCommand(1, { ...NOTICE, text: "x".repeat(4000) });
  const sizes = (facts) => signMerge(m, 3, facts, null).map((part) => bodyOf(part).facts.length);
  assert.deepEqual([sizes([]), sizes(Array.from({ length: 31 }, () => long))], [[0], [30, 1]]);
  const [first, second] = signMerge(
    m,
    3,
    Array.from({ length: 31 }, () => long),
    minute(5),
  );
  assert.partialDeepStrictEqual(bodyOf(second), { fork: 3, at: minute(0), part: 1, frozenFrom: minute(5) });
  log.at(61);
  const [later] = signMerge(m, 1, [], null);
  keepFact(m, log.command(NOTICE));
  assert.deepEqual([nextMergePart(m), awaitsMerge(m, live), blockersAt(m, live)], [undefined, false, []]);
  const next = [later, second, first].map((part) => keepFact(m, part) && nextMergePart(m));
  assert.deepEqual(
    [next, awaitsMerge(m, live), blockersAt(m, live)[0].type],
    [[later, second, first].map(requestIdOf), true, "delivering"],
  );
});

test("expecting a merge: its submissions and secret tasks wait until the log has all of them, or for a while", () => {
  const { m, live, log } = olderNode(secretLevel());
  live.leader = { leader: ANN.id };
  const assigned = log.submit(CAT);
  log.assign(assigned);
  const task = { ...assigned.assignments[0], submission: assigned.id, attempt: 1 };
  const receipts = [log.lostReceipt(ANN, 0), log.lostReceipt(BOB, 0)];
  const waiting = () => [
    awaitsMerge(m, live),
    isBeingMerged(m, live, receipts[1].submission),
    isBeingMerged(m, live, UNKNOWN),
    mayAskDirectly(m, live, task, ANN.id)?.code,
  ];
  const [waits, isFree] = [
    [true, true, false, "not-pending"],
    [false, false, false, undefined],
  ];
  noteMerged(live);
  expectMerge(
    m,
    live,
    receipts.map(({ submission }) => submission),
  );
  const { until } = live.forks.expected;
  log.now = until;
  assert.deepEqual(waiting(), isFree);
  log.now = until - 1;
  const states = receipts.map((receipt) => {
    log.merge([receipt]);
    noteMerged(live);
    return waiting();
  });
  assert.deepEqual(states, [waits, isFree]);
});

/** The same contest on a branch where a team started, submitted and asked, and a sage acted. */
function lostBranch(overrides, { isBelieved = true, hadSage = false, size = 6 } = {}) {
  const { log } = olderNode(overrides, SAGE, { size });
  for (const team of [ANN, BOB]) log.at(1).start(team);
  const { id } = log.at(2).submit(ANN);
  for (const team of [ANN, BOB]) log.ask(team);
  log.order(NOTICE);
  log.order({ type: "freeze" });
  log.carry(log.admission(STRANGER, { role: "guest" }));
  log.ledger.history.recoveries.push({ index: hadSage ? 1 : 0 });
  return { id, ledger: log.ledger, blocks: log.blocks.slice(1), index: 1, isBelieved, isOwn: true };
}

const LATE = { windowMs: 20 * MINUTE, registration: { late: true, closesAt: null } };

const kindOf = (fact) => fact.message?.kind ?? fact.type;

function salvagedBy(signerOfNode, overrides, branchOptions = {}) {
  const contest = { ...LATE, ...overrides };
  const branch = lostBranch(contest, branchOptions);
  const node = olderNode(contest, signerOfNode(branch));
  node.log.at(10);
  repairFork(node.m, node.live, branch);
  const sent = node
    .unlogged()
    .map((message) =>
      message.kind === "merge" ? `merge(${bodyOf(message).facts.map(kindOf).join(" ")})` : message.kind,
    );
  return {
    ...node,
    branch,
    sent: sent.join(" "),
    isAttested: node.live.attested.has(branch.id),
    reads: node.take("read").length,
  };
}

test("salvaging: a sage merges a branch that it believes, and otherwise sends starts and submissions as new ones", () => {
  const believed = salvagedBy(() => SAGE, {});
  assert.deepEqual(
    [believed.sent, believed.reads, believed.live.forks.droppedCouncils.councils.length],
    ["merge(start start receipt question question order order admission)", 0, 1],
  );
  const doubted = salvagedBy(() => SAGE, {}, { isBelieved: false });
  assert.deepEqual(
    [doubted.sent, doubted.reads, doubted.isAttested, doubted.live.forks.droppedCouncils],
    ["merge(question question order order admission) start start", 1, false, null],
  );
});

test("salvaging: in protocol 3 a sage sends everything again, and attests the submissions' times", () => {
  const { sent, isAttested, reads } = salvagedBy(() => SAGE, { protocol: 3 });
  assert.deepEqual([sent, isAttested, reads], ["start start question question admission order order", true, 1]);
});

const own = ({ sent, live }) => [sent.replace(" admission", ""), live.forks.expected?.submissions.size];

const onCouncil =
  (isMember) =>
  ({ ledger }) =>
    MEMBERS.slice(2).find(({ id }) => ledger.council.includes(id) === isMember);

test("salvaging: a member sends its own requests again, but no start if a sage's merge is coming", () => {
  const nodes = [
    [{}, {}],
    [{}, { hadSage: true }],
    [{ protocol: 3 }, { hadSage: true }],
  ].map(([overrides, branch]) => salvagedBy(() => ANN, overrides, branch));
  assert.deepEqual(nodes.map(own), [
    ["start question", undefined],
    ["question", 1],
    ["start question", undefined],
  ]);
  const others = [true, false].map((isMember) => salvagedBy(onCouncil(isMember), {}));
  assert.deepEqual(
    others.map(({ sent, isAttested, reads }) => [sent, isAttested, reads]),
    [
      ["admission", true, 1],
      ["", false, 1],
    ],
  );
});

const frozenFrom = (endedAt, isExtended, isBelieved = true) => {
  const [ours, theirs] = [0, 1].map(() => olderNode(rulesWith({ freezeMs: 10 * MINUTE })));
  if (isExtended) ours.log.order(extend(30));
  theirs.log.at(endedAt).order({ type: "switch-sandbox", judgeProfile: UNKNOWN, languages: [] });
  ours.log.at(55);
  repairFork(ours.m, ours.live, { ledger: theirs.live.ledger, blocks: theirs.log.blocks, index: 1, isBelieved });
  return ours.unlogged().map((message) => minutesOf(bodyOf(message).frozenFrom));
};

test("salvaging: a branch without facts is merged only for a scheduled freeze that this side lacks", () => {
  assert.deepEqual(
    [frozenFrom(50, true), frozenFrom(49, true), frozenFrom(50, false), frozenFrom(50, true, false)],
    [[50], [], [], []],
  );
});

test("salvaging: evidence and genuine disputes of the branch are sent again", () => {
  const { m, live, log, unlogged } = olderNode({}, SAGE, { size: 12 });
  const dispute = sign(ANN, "dispute", { submission: log.judged(GUS, "AC").id, attempt: 1, at: 0, reason: "" });
  const messages = [UNKNOWN, hashOfText("other")].map((hash) => sign(BOB, "ack", { index: 1, term: 1, hash }));
  const entries = [
    { type: "evidence", offence: "double-ack", accused: BOB.id, messages },
    ...[forged({ ...dispute, signer: CAT.id }), dispute].map((message) => ({ type: "dispute", message })),
  ];
  repairFork(m, live, { ledger: live.ledger, blocks: [{ at: 0, entries }], index: 1, isBelieved: false });
  assert.deepEqual(
    unlogged().map(({ kind, signer }) => [kind, signer]),
    [
      ["evidence", SAGE.id],
      ["dispute", ANN.id],
    ],
  );
});

test("salvaging: a replaced laptop with another member list admits its people, and no time precedes this start", () => {
  const { m, live, log, unlogged } = olderNode();
  log.carry(log.transfer(STANDBY, { serial: 1000 }));
  const other = olderNode({}, SAGE, { size: 7 });
  const branch = { ledger: other.live.ledger, blocks: other.log.blocks, index: 0, isBelieved: true };
  other.log.at(-0.5).submit(MEMBERS[6]);
  repairFork(m, live, branch);
  const [admission, receipt] = bodyOf(unlogged()[0]).facts;
  assert.partialDeepStrictEqual(bodyOf(admission.message), {
    node: MEMBERS[6].id,
    displayName: "team 6",
    role: "participant",
    at: minute(0),
  });
  assert.deepEqual([receipt.type, receipt.at], ["receipt", minute(0)]);
  const member = olderNode({}, ANN);
  assert.deepEqual(
    repairFork(member.m, member.live, branch).map(({ type }) => type),
    ["receipt"],
  );
});

for (const [situation, commands, expected, ifForeign] of [
  [
    "a pause that has ended becomes an extension",
    [
      [10, PAUSE],
      [11, NOTICE],
      [14, RESUME],
    ],
    [extend(4), NOTICE],
    [NOTICE],
  ],
  [
    "a pause that lasts is sent again",
    [
      [5, RESUME],
      [10, PAUSE],
    ],
    [RESUME, PAUSE],
    [RESUME, PAUSE],
  ],
  [
    "an end that is still ahead is sent again",
    [
      [10, extend(-29)],
      [11, extend(5)],
    ],
    [extend(-29), extend(5)],
    [extend(-29), extend(5)],
  ],
  [
    "an end that has passed becomes one in ten seconds",
    [
      [10, extend(10)],
      [11, extend(-45)],
    ],
    [extend(10), { type: "extend", byMs: 10_000 - 40 * MINUTE }],
    [extend(10)],
  ],
  [
    "a second end that has passed adds nothing",
    [
      [10, extend(-40)],
      [11, extend(-5)],
    ],
    [{ type: "extend", byMs: 10_000 - 30 * MINUTE }],
    [],
  ],
] as const) {
  test(`sending commands again in protocol 3: ${situation}`, () => {
    const sent = [
      [true, SAGE],
      [false, SAGE],
      [true, STANDBY],
    ].map(([isOwn, signer]) => {
      const { m, live, log, actions } = olderNode({ protocol: 3, organizer: STANDBY.id });
      log.at(30);
      resendCommands(
        m,
        live,
        commands.map(([at, action]) => log.lostCommand(at, action, signer)),
        isOwn,
      );
      return actions();
    });
    assert.deepEqual(sent, [expected, ifForeign, ifForeign]);
  });
}

test("sending commands again in protocol 3: one waits up to five minutes for what came before it", () => {
  const { m, live, log } = olderNode({ protocol: 3, ...secretLevel() });
  const pending = log.submit(ANN);
  log.judged(BOB, "AC");
  const rejudging = log.order({ type: "rejudge", selection: EVERYTHING, reason: "" });
  resendCommands(m, live, [log.lostCommand(0, override(pending, "AC"))], true);
  const [kept] = m.requests.values();
  const waits = (action) => isPremature(m, live, { ...kept, message: log.command(action) });
  const answer = {
    type: "answer",
    question: UNKNOWN,
    toAll: false,
    asked: null,
    content: { type: "open", text: "No" },
  };
  const finalize = { type: "finalize", board: UNKNOWN };
  const awaiting = [
    override({ id: UNKNOWN }, "AC"),
    override(pending, "AC"),
    answer,
    { type: "rejudge-apply", rejudging: UNKNOWN },
    { type: "rejudge-apply", rejudging },
    finalize,
    { type: "publish-keys", keys: [{ problem: "a", key: new Uint8Array(32) }] },
  ];
  const refusing = [
    PAUSE,
    { type: "disqualify", node: ANN.id, out: true, reason: "" },
    enrolled(GUS, { login: LOGIN.id }),
  ];
  const others = [NOTICE, RESUME, enrolled(GWEN)];
  live.attested.set(pending.id, { submission: null });
  assert.deepEqual([...awaiting, ...refusing, ...others].filter(waits), awaiting);
  live.attested.set(UNKNOWN, { submission: null });
  assert.deepEqual([...refusing, ...others].filter(waits), refusing);
  assert.deepEqual(
    [4.99, 5].map((at) => log.at(at) && isPremature(m, live, kept)),
    [true, false],
  );
  log.at(60);
  assert.equal(isPremature(m, live, { message: log.command(finalize), heldUntil: minute(61) }), true);
});

const unheard = (fork) => {
  const { m, live, log, actions, unlogged } = olderNode();
  log.at(10).order(PAUSE);
  log.at(15).merge([log.lostCommand(11, RESUME)], { fork });
  keepFact(m, signMerge(m, 1, [], null)[0]);
  giveTimeBack(m, live);
  assert.equal(unlogged().length, 1, "no time is given back while another part waits");
  giveTimeBack(m, live);
  return [unheardResume(m, live)?.heardAt, actions()];
};

test("an unheard resume: a merged one was heard with its merge, unless the pause was on the other side too", () => {
  assert.deepEqual(
    [unheard(2), unheard(1)],
    [
      [minute(15), [extend(4)]],
      [undefined, []],
    ],
  );
});

test("dropped results: in protocol 3 a judge remembers what it signed there, so that it never contradicts that", () => {
  const old = olderNode({ protocol: 3 });
  const made = [0, 1, 2].map(() => old.log.judged(GUS, "AC"));
  const [logged, unlogged, foreign] = made.map(({ verdict }) => verdict.statement);
  const self = made[0].verdict.voters[0];
  const blocks = old.log.blocks.slice(0, 4);
  blocks.push({
    entries: [{ type: "verdict", certificate: { statement: foreign, votes: [{ evaluator: STRANGER.id }] } }],
  });
  old.live.evaluator.done.set("task", { statement: unlogged });
  const [fresh, fresher] = [0, 1].map(() => olderNode({ protocol: 3 }, signerOf(self)));
  rememberDroppedResults(fresh.m, old.live, fresh.live, blocks);
  rememberDroppedResults(fresh.m, fresh.live, fresher.live, []);
  const contradicts = (statement, change) =>
    contradictsDroppedResult(fresher.live, { ...statement, verdict: "WA", ...change });
  assert.deepEqual(
    [logged, unlogged, foreign].map((each) => contradicts(each)),
    [true, true, false],
  );
  assert.deepEqual(
    [{ verdict: "AC" }, { session: 1 }, { cluster: 9 }, { attempt: 2 }].filter((change) => contradicts(logged, change)),
    [],
  );
});
