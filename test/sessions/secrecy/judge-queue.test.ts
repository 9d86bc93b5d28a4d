/** How the central leader shares tasks among trusted judges, and what judges report to it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, TRUSTED } from "../../../protocol/model/index.ts";
import { duties, onSecrecyEvent, onSecrecyTimer, reportStatus } from "../../../sessions/secrecy/duties.ts";
import {
  expireJudges,
  onJudgeAbstained,
  onJudgeFinished,
  onJudgeStatus,
  watchJudges,
} from "../../../sessions/secrecy/judge-queue.ts";
import { updateJudgeRoll } from "../../../sessions/secrecy/judge-roll.ts";
import { holdRootKeys } from "../../../sessions/secrecy/keyring.ts";
import { hasJudgeFor } from "../../../sessions/secrecy/online-judges.ts";
import { restartSecrecy } from "../../../sessions/secrecy/state.ts";
import { WaitingLine } from "../../../sessions/secrecy/waiting-line.ts";
import {
  ANN,
  BOB,
  CAT,
  GUS,
  idsOf,
  JUDGE,
  LOGIN,
  MEMBERS,
  repeated,
  ROOT_KEY,
  SAGE,
  secretLevel,
  STRANGER,
} from "../../protocol/ledger/support/log.ts";
import { loggedNode } from "../support/logged-node.ts";

const OTHER_JUDGE = LOGIN;
const NAMES = new Map([
  [JUDGE.id, "first"],
  [OTHER_JUDGE.id, "second"],
  [SAGE.id, "sage"],
]);
const trust = ({ id }, trusted = true) => ({ type: "judge", node: id, trusted, name: "judge" });
/** Twice the expected cost of a task, and five seconds. */
const OVERDUE_MS = 6000;

const taskOf = ({ id, assignments }) => ({ submission: id, attempt: assignments.length });

function leader(overrides = secretLevel(), signer = STRANGER, size = 6) {
  const node = loggedNode(signer, overrides, { size });
  const { m, live, log } = node;
  const leading = node.lead();
  const made = [];
  for (const judge of [JUDGE, OTHER_JUDGE]) log.order(trust(judge));
  /** What each judge was asked since the last call, with the submissions numbered in their order. */
  const asked = () =>
    node
      .sent()
      .flatMap(({ kind, to, assignments }) =>
        kind === "ask"
          ? assignments.map(({ submission }) => `${NAMES.get(to)} ${idsOf(made).indexOf(submission)}`)
          : [],
      );
  function submit(team) {
    const source = log.source(team);
    const [{ submission }] = log.commit(log.receiptFor(source));
    log.assign(submission, { cluster: TRUSTED });
    live.bodies.set(submission.id, source.message);
    made.push(submission);
    return submission;
  }
  function report({ id }, held = [], more = {}) {
    const tasks = held.map((each) =>
      typeof each === "number" ? taskOf(made[each]) : { ...taskOf(made[each.long]), long: true },
    );
    onJudgeStatus(m, live, { slots: 1, languages: ["cpp"], locked: [], tasks, ...more }, id);
    return asked();
  }
  function watch(ms = 0) {
    log.now += ms;
    watchJudges(m, live);
    return asked();
  }
  const abstain = ({ id }, number) => onJudgeAbstained(m, live, { ...taskOf(made[number]), reason: "crashed" }, id);
  return { ...node, leading, made, asked, submit, report, watch, abstain };
}

test("the line: overdue tasks come first, then those who have not been served, and background work last", () => {
  const line = new WaitingLine();
  for (const entry of [
    "z ann background",
    "a1 ann live",
    "a2 ann live",
    "b1 bob live",
    "b2 bob live",
    "c1 cat live",
    "a1 ann live",
  ])
    line.add(...entry.split(" "));
  const order = (...passedOver) => [...line.candidates(new Set(passedOver))].join(" ");
  assert.equal(order(), "a1 a2 b1 b2 c1 z");
  line.serve("a1", "ann");
  line.serve("b1", "bob");
  assert.deepEqual([order(), order("ann")], ["c1 a2 b2 z", "c1 b2 z"]);
  line.serve("a2", "ann");
  line.add("a3", "ann", "live");
  line.add("d1", "dan", "live");
  line.add("z", "ann", "overdue");
  assert.equal(order(), "z c1 d1 b2 a3");
  line.remove("b2");
  assert.equal(order(), "z c1 d1 a3");
  line.add("b3", "bob", "live");
  assert.equal(order(), "z c1 d1 b3 a3", "a team with nothing in the line is a newcomer again");
});

test("judges: each gets one task more than it has slots, the least loaded first, and the teams take turns", () => {
  const { log, made, submit, report, watch } = leader();
  report(JUDGE);
  report(OTHER_JUDGE, [], { slots: 2 });
  for (const team of [ANN, ANN, ANN, ANN, BOB, CAT]) submit(team);
  assert.deepEqual(watch(), ["first 0", "first 1", "second 4", "second 5", "second 2"]);
  assert.deepEqual(watch(), []);
  log.settle(made[0], "AC");
  assert.deepEqual(watch(), ["first 3"]);
});

test("judges: one is asked only if it has the language and the keys, is trusted, and has reported lately", () => {
  const { m, live, log, submit, report, watch, leading } = leader();
  const submission = submit(ANN);
  assert.equal(onJudgeStatus(m, live, { tasks: [] }, BOB.id).code, "not-a-judge");
  assert.deepEqual(
    [
      report(JUDGE, [], { locked: ["a"] }),
      report(OTHER_JUDGE, [], { languages: ["c"] }),
      watch(),
      hasJudgeFor(m, live, submission),
    ],
    [[], [], [], false],
  );
  leading.settling.add(submission.id);
  assert.deepEqual(
    [report(JUDGE), watch(), hasJudgeFor(m, live, { ...submission, submitter: JUDGE.id })],
    [[], [], false],
  );
  log.now += 5000;
  assert.equal(hasJudgeFor(m, live, submission), true);
  log.now += 1;
  assert.equal(hasJudgeFor(m, live, submission), false);
  report(JUDGE);
  log.order(trust(JUDGE, false));
  assert.equal(hasJudgeFor(m, live, submission), false);
});

test("judges: the request carries the task's revision and source, and waits for a source that is missing", () => {
  const { m, live, log, submit, report, watch, sent } = leader();
  report(JUDGE);
  log.administration.revisions.set("a", [{}]);
  const { id } = submit(ANN);
  const message = live.bodies.get(id);
  live.bodies.delete(id);
  assert.deepEqual(watch(), []);
  live.bodies.set(id, message);
  onSecrecyEvent(m, { type: "body-kept", submission: id });
  assert.deepEqual(sent(), [
    {
      to: JUDGE.id,
      kind: "ask",
      assignments: [
        { submission: id, attempt: 1, session: 0, cluster: TRUSTED, revision: 1, message: structuredClone(message) },
      ],
    },
  ]);
});

test("judges: a task goes out again if its judge has lost it, is stopping, or has fallen silent", () => {
  const { log, submit, report, watch } = leader();
  report(JUDGE);
  submit(ANN);
  assert.deepEqual(watch(), ["first 0"]);
  log.now += 2500;
  assert.deepEqual(report(JUDGE), []);
  log.now += 1;
  assert.deepEqual([report(JUDGE, [0]), report(OTHER_JUDGE), report(JUDGE)], [[], [], ["first 0"]]);
  assert.deepEqual(
    [report(OTHER_JUDGE, [], { languages: [] }), report(OTHER_JUDGE), report(JUDGE, [], { languages: [] })],
    [[], [], ["second 0"]],
  );
  log.now += 5001;
  assert.deepEqual(report(JUDGE), ["first 0"]);
});

test("judges: a new leader does not hand out again what they already hold", () => {
  const { live, submit, report, watch } = leader();
  for (const team of [ANN, BOB, CAT]) submit(team);
  live.leading.status = "opening";
  assert.deepEqual([report(JUDGE, [0]), watch()], [[], []]);
  live.leading.status = "active";
  assert.deepEqual([report(OTHER_JUDGE, [1]), watch()], [[], ["first 2"]]);
  live.leading.term += 1;
  assert.deepEqual(watch(), ["first 2"]);
});

test("judges: an overdue task goes to another one too, and the slow judge is asked last until it finishes", () => {
  const { m, live, log, made, submit, report, watch } = leader();
  const reportBoth = (ms, first, second) => {
    log.now += ms;
    report(JUDGE, first, { slots: 8 });
    report(OTHER_JUDGE, second);
  };
  reportBoth(0, [], []);
  submit(ANN);
  assert.deepEqual(watch(), ["first 0"]);
  reportBoth(OVERDUE_MS - 1, [0], []);
  assert.deepEqual([watch(), watch(1)], [[], ["second 0"]]);
  submit(BOB);
  assert.deepEqual(watch(), ["second 1"]);
  const finish = (number, { id }) => onJudgeFinished(m, live, log.certificate(log.statement(made[number], "AC"), [id]));
  log.now += 1000;
  finish(1, OTHER_JUDGE);
  assert.deepEqual([[...live.evaluator.hung], live.evaluator.tookMs.get("a/cpp")], [[JUDGE.id], 1000]);
  finish(0, JUDGE);
  assert.deepEqual([[...live.evaluator.hung], live.evaluator.tookMs.get("a/cpp")], [[], OVERDUE_MS + 1000]);
});

test("judges: a long task makes room for a new one, but background work takes only a free slot", () => {
  const { submit, report, watch } = leader();
  report(JUDGE);
  for (const team of [ANN, BOB, CAT, MEMBERS[3]]) submit(team);
  assert.deepEqual([watch(), report(JUDGE, [{ long: 0 }, 1]), watch()], [["first 0", "first 1"], ["first 2"], []]);
  const late = leader();
  late.log.at(61);
  for (const team of [ANN, BOB, CAT, GUS]) late.submit(team);
  late.report(JUDGE, [0]);
  assert.deepEqual([late.watch(), late.report(JUDGE, [{ long: 0 }, 1])], [["first 1"], []]);
});

test("judges: a dispute goes to another machine than the one that judged, if there is one", () => {
  for (const [online, expected] of [
    [[JUDGE, OTHER_JUDGE], "second 0"],
    [[JUDGE], "first 0"],
  ]) {
    const { m, live, log, submit, report, watch } = leader();
    const submission = submit(ANN);
    log.settle(submission, "WA", {}, [JUDGE.id]);
    log.dispute(ANN, submission);
    log.beginSession(1);
    for (const judge of online) report(judge);
    assert.deepEqual([watch(), watchJudges(m, live)], [[expected], false]);
  }
});

test("judges: once all of them have declined a task and had time to recover, it gets its next attempt", () => {
  const { log, leading, submit, report, watch, abstain, asked } = leader();
  const reportBoth = () => [JUDGE, OTHER_JUDGE].map((judge) => report(judge));
  reportBoth();
  const { id } = submit(ANN);
  assert.deepEqual(
    [watch(), abstain(OTHER_JUDGE, 0), abstain(JUDGE, 0), asked()],
    [["first 0"], false, true, ["second 0"]],
  );
  assert.deepEqual([abstain(OTHER_JUDGE, 0), asked()], [true, []]);
  const proposalsAfter = (ms) => {
    log.now += ms;
    reportBoth();
    watch();
    return leading.queue.splice(0);
  };
  const again = [{ type: "assign", id }];
  assert.deepEqual([14_999, 1, 14_999, 1].map(proposalsAfter), [[], again, [], again]);
});

test("judges: without one, a secret task waits and its team is told, while an open one goes back to the clusters", () => {
  for (const [overrides, proposals] of [
    [secretLevel(), 0],
    [{}, 1],
  ]) {
    const { m, live, log, leading, submit, sent } = leader(overrides);
    assert.equal(watchJudges(m, live), false);
    const { id } = submit(ANN);
    const warningsAfter = (ms) => {
      log.now += ms;
      assert.equal(watchJudges(m, live), true);
      return sent();
    };
    const warning = { to: ANN.id, kind: "shortage", submission: id, there: 0, needed: 1, trusted: true };
    assert.deepEqual([[2499, 1, 1].map(warningsAfter), leading.queue.length], [[[], [warning], []], 0]);
    warningsAfter(15_000);
    assert.equal(leading.queue.length, proposals);
  }
});

test("judges: a sage's user hears when one comes online or falls silent", () => {
  for (const [signer, overrides, count] of [
    [SAGE, secretLevel(), 1],
    [SAGE, {}, 0],
    [STRANGER, secretLevel(), 0],
  ]) {
    const { m, live, log, report, notices } = leader(overrides, signer);
    const expected = repeated(count, { type: "judges-changed" });
    report(JUDGE);
    report(JUDGE);
    expireJudges(m, live);
    assert.deepEqual(notices(), expected);
    log.now += 5001;
    report(OTHER_JUDGE);
    notices();
    expireJudges(m, live);
    assert.deepEqual([notices(), [...m.secrets.judges.keys()]], [expected, [OTHER_JUDGE.id]]);
    restartSecrecy(m.secrets);
    assert.deepEqual([m.secrets.judges.size, m.secrets.queue], [0, null]);
  }
});

test("the judges' roll: one has left after a long silence, or at once if it stops with nothing in hand", () => {
  const { m, live, log, leading, submit, report } = leader();
  log.order(trust(GUS, false));
  submit(ANN);
  const rollAfter = (ms, reports = () => undefined) => {
    log.now += ms;
    reports();
    updateJudgeRoll(m, live, leading);
    const entries = leading.queue.splice(0).map(({ entry }) => entry);
    log.commit(...entries);
    return entries.map(({ left, back }) => [left, back].map((nodes) => nodes.map((node) => NAMES.get(node)).join()));
  };
  const stopping = (held) => () => report(OTHER_JUDGE, held, { languages: [] });
  assert.deepEqual([rollAfter(0, stopping([0])), rollAfter(0, stopping([]))], [[], [["second", ""]]]);
  assert.deepEqual([rollAfter(7499), rollAfter(1), rollAfter(10_000)], [[], [["first", ""]], []]);
  assert.deepEqual([rollAfter(0, () => report(JUDGE)), rollAfter(0), rollAfter(5001)], [[["", "first"]], [], []]);
});

test("a judge's report: it goes to the leader and the sages, with its tasks and the problems that it lacks keys for", () => {
  const { m, live, log, sent } = loggedNode(JUDGE, secretLevel());
  assert.deepEqual([reportStatus(m, live), sent()], [false, []]);
  log.order(trust(JUDGE));
  live.leader = { leader: ANN.id };
  const [running, queued, unsigned] = ["running", "queue", "unsigned"].map((place, index) => {
    live.evaluator[place].set(`${hashOfText(place)}/${index + 1}`, {});
    return { submission: hashOfText(place), attempt: index + 1 };
  });
  live.evaluator.paused.set(`${running.submission}/1`, {});
  const status = {
    kind: "judge-status",
    slots: 1,
    languages: ["cpp"],
    locked: ["a"],
    tasks: [{ ...running, long: true }, queued, unsigned],
  };
  assert.deepEqual(
    [reportStatus(m, live), sent()],
    [
      true,
      [
        { to: ANN.id, ...status },
        { to: SAGE.id, ...status },
      ],
    ],
  );
  m.stopping = {};
  reportStatus(m, live);
  assert.deepEqual(sent()[0].languages, []);
  m.slots = 0;
  assert.equal(reportStatus(m, live), false);
});

const reports = (signer, overrides) => {
  const { m, live, log } = loggedNode(signer, overrides);
  log.order(trust(JUDGE));
  return reportStatus(m, live);
};

test("a judge's report: a sage sends none if the contest is open and forbids the fallback", () => {
  const off = { fallback: false };
  assert.deepEqual(
    [reports(SAGE, off), reports(JUDGE, off), reports(SAGE, {}), reports(SAGE, { ...off, ...secretLevel() })],
    [false, true, true, true],
  );
});

const ticks = (signer, overrides, isLeader = false) => {
  const { m, lead, timers } = loggedNode(signer, overrides, { capabilities: { languages: [], slots: 0 } });
  if (isLeader) lead();
  onSecrecyTimer(m);
  return [m.secrets.isTicking, timers().secrecy];
};

test("duties: the timer runs only at nodes that have something to do", () => {
  const [busy, idle] = [
    [true, 1250],
    [false, undefined],
  ];
  assert.deepEqual(
    [
      ticks(SAGE, secretLevel()),
      ticks(ANN, secretLevel(), true),
      ticks(ANN, secretLevel()),
      ticks(SAGE, {}),
      ticks(ANN, {}, true),
    ],
    [busy, busy, idle, idle, idle],
  );
});

const block = (change) => ({ type: "block-committed", changes: [change, { type: "map" }] });

test("duties: they are looked at when a block concerns this node, and on a change of leader", () => {
  const { m, live, log, take } = loggedNode(ANN, { ...secretLevel("solvers"), clusterSize: 1 });
  const [own] = MEMBERS.slice(0, 3).map((team) => log.judged(team, "AC"));
  const isDue = (event) => {
    onSecrecyEvent(m, event);
    return take("send").some(({ message }) => message.kind === "key-request");
  };
  const rival = { submitter: BOB.id };
  const due = [
    ...["ordered", "authority", "merged"].map((type) => block({ type })),
    ...["settled", "heard"].map((type) => block({ type, submission: own })),
    block({ type: "present", node: ANN.id }),
    ...["roster-known", "central-led", "term-opened", "judge-room-changed", "panel-work-started"].map((type) => ({
      type,
    })),
  ];
  const others = [
    block({ type: "settled", submission: rival }),
    block({ type: "present", node: BOB.id }),
    block({ type: "assigned", submission: own }),
    { type: "body-kept", submission: own.id },
    { type: "session-begun" },
  ];
  assert.deepEqual([due.filter((event) => !isDue(event)), others.filter(isDue)], [[], []]);
  holdRootKeys(m, [{ problem: "a", key: ROOT_KEY }]);
  assert.deepEqual(duties(m, live).includes(true), false);
});

test("duties: a solver asks for its share with the block that logs the third solve", () => {
  const { m, log, take } = loggedNode(ANN, { ...secretLevel("solvers"), clusterSize: 1 });
  const asks = MEMBERS.slice(0, 3).map((team) => {
    onSecrecyEvent(m, block({ type: "settled", submission: log.judged(team, "AC") }));
    return take("send").some(({ message }) => message.kind === "key-request");
  });
  assert.deepEqual(asks, [false, false, true]);
});

test("duties: the leader hands out a task with the block that assigns it", () => {
  const { m, submit, report, asked } = leader();
  report(JUDGE);
  for (const [number, team] of [ANN, BOB].entries()) {
    onSecrecyEvent(m, { type: "block-committed", changes: [{ type: "assigned", submission: submit(team) }] });
    assert.deepEqual(asked(), [`first ${number}`]);
  }
});

test("judges: the tasks behind 64 that no free judge can take wait for the next look at the whole line", () => {
  const { m, live, made, submit, report, watch, asked } = leader();
  for (let count = 0; count < 65; count += 1) submit(ANN);
  const sources = made.slice(0, 64).map(({ id }) => [id, live.bodies.get(id)]);
  for (const [id] of sources) live.bodies.delete(id);
  assert.deepEqual([watch(), report(JUDGE), watch()], [[], [], ["first 64"]]);
  live.bodies.set(...sources[63]);
  onSecrecyEvent(m, { type: "body-kept", submission: made[63].id });
  assert.deepEqual(asked(), ["first 63"]);
});

test("judges: one that declines what a cluster has declined too gets no time to recover, unless that cluster was busy", () => {
  const proposals = [{}, { isBusy: true }, { moved: false }, { attempt: 1 }].map((change) => {
    const { leading, submit, report, watch, abstain } = leader({});
    report(JUDGE);
    leading.abstained.set(submit(ANN).id, { attempt: 0, moved: true, isBusy: false, ...change });
    watch();
    abstain(JUDGE, 0);
    watch();
    return leading.queue.length;
  });
  assert.deepEqual(proposals, [1, 0, 0, 0]);
});
