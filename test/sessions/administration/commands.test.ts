/** What a node signs for a command, what it refuses at once, and how it reacts when the log has the command. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, requestIdOf } from "../../../protocol/model/index.ts";
import { prepareAction } from "../../../sessions/administration/command.ts";
import { asDecision, factsToAccept } from "../../../sessions/administration/deciding.ts";
import { blockersAt, settlingCommands } from "../../../sessions/administration/finishing.ts";
import { afterBlock, onOrdered, onQuestionLogged, onTransferLogged } from "../../../sessions/administration/logged.ts";
import { overrideActionOf } from "../../../sessions/administration/overriding.ts";
import {
  isCommandWaiting,
  onRequest,
  openLetter,
  signAdminCommand,
} from "../../../sessions/administration/requests.ts";
import { keepTransfers, logTransfers } from "../../../sessions/administration/transfers.ts";
import { giveTimeBack, unheardResume } from "../../../sessions/administration/unheard-resume.ts";
import { onStartLogged, onStatementRequest, requestStatements } from "../../../sessions/administration/windows.ts";
import { keepFact } from "../../../sessions/unlogged/set.ts";
import {
  ANN,
  BOB,
  CAT,
  contest,
  enrolled,
  GUS,
  idsOf,
  JUDGE,
  keyOf,
  LOGIN,
  manifestWith,
  MINUTE,
  minute,
  problemsWith,
  RECOVERY_KEY,
  repeated,
  replacement,
  rulesWith,
  SAGE,
  secretLevel,
  sign,
  STANDBY,
  STRANGER,
  verifier,
  withFinalTests,
} from "../../protocol/ledger/support/log.ts";
import { bodyOf, loggedNode } from "../support/logged-node.ts";

const UNKNOWN = hashOfText("unknown");
const PAUSE = { type: "pause", reason: "" };
const NOTICE = { type: "notice", problem: null, text: "Hello" };
const extend = (minutes) => ({ type: "extend", byMs: minutes * MINUTE });
const order = ({ command }, wish, more = {}) => command({ type: "order", wish, ...more });
const forced = (node, wish) => order(node, wish, { force: true });
const readersIn = ({ box }) => JSON.parse(new TextDecoder().decode(box))[0];
const codeOf = ({ code, type }) => code ?? type;

/** Logs what the node has signed, and lets it react. */
function logRequests({ m, live, log }) {
  const messages = [...m.requests.values()].map(({ message }) => message);
  for (const message of messages) {
    for (const change of log.carry(message, message.kind === "findings" ? "fact" : message.kind)) {
      if (change.type === "ordered") onOrdered(m, live, change);
      if (change.type === "asked") onQuestionLogged(m, change);
      if (change.type === "started") onStartLogged(m, live, change);
    }
  }
}

test("asking: the text is checked first, and the question is encrypted for the organizers and its author", () => {
  const node = loggedNode(ANN);
  const ask = (text, problem = "a") => node.command({ type: "ask", problem, text });
  assert.deepEqual(ask(" \n", "z"), { type: "failed", code: "empty", reason: "the text is empty", final: true });
  assert.deepEqual(ask("x".repeat(4001)), {
    type: "failed",
    code: "too-long",
    reason: "the text has 4001 characters; at most 4000 are allowed",
    details: { charactersMax: 4000 },
    final: true,
  });
  assert.partialDeepStrictEqual(ask("Why?", "z"), { code: "unknown-problem", final: true });
  const { id, ...sent } = ask("x".repeat(4000));
  assert.deepEqual(
    [sent, readersIn(bodyOf(node.m.requests.get(id).message).content)],
    [{ type: "sent", final: false }, idsOf([ANN, SAGE, RECOVERY_KEY]).sort()],
  );
  logRequests(node);
  assert.deepEqual(node.replies(), [{ request: "request", type: "asked", id, at: minute(0), final: true }]);
  assert.deepEqual(node.notices(), [{ type: "question-asked", question: id, asker: ANN.id, problem: "a" }]);
  assert.partialDeepStrictEqual(loggedNode().command({ type: "ask", problem: null, text: "Why?" }), {
    code: "not-a-member",
    final: true,
  });
});

test("asking: an open question is encrypted again by its author when a new organizer cannot read it", () => {
  const { m, live, log, unlogged } = loggedNode(ANN);
  const [open, answered] = [log.ask(ANN), log.ask(ANN), log.ask(BOB)];
  log.order({ type: "answer", question: answered, toAll: false, asked: null, content: { type: "open", text: "No" } });
  onQuestionLogged(m, { question: log.administration.questions.get(open) });
  assert.deepEqual(unlogged(), []);
  const [{ message }] = log.addStandby();
  onTransferLogged(m, live, message);
  const again = unlogged().map(bodyOf);
  assert.deepEqual(
    again.map((each) => [each.again, openLetter(m, each.content), readersIn(each.content).includes(STANDBY.id)]),
    [[open, "Why?", true]],
  );
});

test("requests: a node holds at most 64 of its own for the log", () => {
  const node = loggedNode(ANN, { windowMs: MINUTE, organizer: ANN.id });
  for (let count = 0; count < 63; count += 1) keepFact(node.m, node.log.question(ANN));
  assert.equal(node.command({ type: "start" }).type, "sent");
  const commands = [
    { type: "start" },
    { type: "ask", problem: null, text: "Why?" },
    { type: "order", wish: NOTICE },
    { type: "decide-held", command: UNKNOWN },
  ];
  assert.partialDeepStrictEqual(commands.map(node.command), repeated(4, { code: "too-many", final: true }));
});

test("commands: each refusal is final, and nothing is signed for it", () => {
  const node = loggedNode();
  for (const [wish, code] of [
    [{ type: "schedule", startsAt: 0 }, "over"],
    [{ ...NOTICE, text: " " }, "empty"],
    [{ type: "resume" }, "not-paused"],
    [{ type: "answer", question: UNKNOWN, toAll: false, text: "No" }, "unknown-question"],
    [{ type: "message", to: Array(38).fill(ANN.id), text: "Hi" }, "too-many"],
    [{ type: "finalize" }, "not-over"],
    [{ type: "publish-keys" }, "no-secrets"],
  ])
    assert.partialDeepStrictEqual(order(node, wish), { type: "failed", code, final: true });
  assert.partialDeepStrictEqual(node.command({ type: "start" }), { code: "no-window", final: true });
  assert.deepEqual(node.command({ type: "decide-held", command: UNKNOWN }), {
    type: "failed",
    code: "nothing-selected",
    reason: "no such command is held",
    final: true,
  });
  assert.deepEqual(node.unlogged(), []);
});

test("commands: a contestant is told to use the organizer's node, and a former sage who has its seat", () => {
  assert.match(order(loggedNode(ANN), NOTICE).reason, /^this command needs the organizer's or a sage's node/);
  for (const [successor, name] of [
    [ANN, `team 0 (${ANN.id})`],
    [STANDBY, STANDBY.id],
  ] as const) {
    const node = loggedNode();
    node.log.carry(node.log.transfer(successor, { serial: 1000 }));
    for (const reply of [order(node, NOTICE), node.command({ type: "decide-held", command: UNKNOWN })] as const) {
      assert.partialDeepStrictEqual(reply, { code: "not-an-organizer", final: true });
      assert.ok(reply.reason.startsWith(`the authority of this sage is with ${name}; run`), reply.reason);
    }
  }
});

test("commands: an answer is private to the team that asked, or public with or without the question", () => {
  const node = loggedNode();
  const question = node.log.ask(ANN);
  for (const [toAll, quote] of [
    [false, true],
    [true, false],
    [true, true],
  ])
    order(node, { type: "answer", question, toAll, quote, text: "No" });
  order(node, {
    type: "message",
    message: UNKNOWN,
    to: Array(37).fill(BOB.id),
    audience: "",
    problem: null,
    text: "Hi",
  });
  const signed = node.actions().map(({ asked, content }) => [asked, content.text ?? readersIn(content)]);
  assert.deepEqual(signed, [
    [null, idsOf([ANN, SAGE, RECOVERY_KEY]).sort()],
    [null, "No"],
    ["Why?", "No"],
    [undefined, idsOf([BOB, SAGE, RECOVERY_KEY]).sort()],
  ]);
});

test("commands: a second finalization keeps the keys withheld", () => {
  const node = loggedNode(SAGE, secretLevel());
  const late = node.log.at(59).source(ANN);
  node.log.at(61).finalize({ withholdKeys: true });
  const [{ submission }] = node.log.at(62).commit(node.log.receiptFor(late));
  node.log.judge(submission, "AC");
  node.log.order({ type: "accept-time", submission: submission.id, at: minute(59), reason: "" });
  const { withholdKeys, cleared, parts } = prepareAction(node.m, node.live, { type: "finalize" }, true);
  assert.deepEqual([withholdKeys, cleared, parts.length], [true, true, 1]);
});

test("decisions: each is absolute, follows its signer's last one, and replaces those that it knows on its subject", () => {
  const { m, log } = loggedNode();
  log.addStandby();
  const theirs = log.at(10).order(extend(10), STANDBY);
  const first = signAdminCommand(m, extend(5));
  keepFact(m, first);
  assert.partialDeepStrictEqual(bodyOf(first), {
    action: { durationMs: 75 * MINUTE },
    decision: { counter: minute(10), previous: null, replaces: [theirs] },
  });
  assert.deepEqual(asDecision(m, extend(-70), [UNKNOWN]), {
    action: { ...extend(-70), durationMs: 10 * MINUTE, startsAt: minute(0) },
    decision: { counter: minute(10) + 1, previous: requestIdOf(first), replaces: [UNKNOWN, requestIdOf(first)] },
  });
  assert.equal(asDecision(m, NOTICE, Array(17).fill(UNKNOWN)).decision.replaces.length, 16);
  assert.deepEqual(asDecision(m, { type: "final-tests" }), undefined);
});

test("decisions: a resume names its pause, and an unfreeze says whether the contest was over", () => {
  const { m, log } = loggedNode();
  const absolute = (type) => asDecision(m, { type }).action;
  log.at(10).order(PAUSE);
  log.at(12);
  assert.deepEqual(absolute("resume"), { type: "resume", from: minute(10) });
  keepFact(m, signAdminCommand(m, { type: "resume" }));
  assert.deepEqual(absolute("resume"), { type: "resume", from: minute(10) });
  log.at(61.99);
  assert.deepEqual(
    [absolute("resume"), absolute("unfreeze")],
    [{ type: "resume", from: minute(10), until: minute(12) }, { type: "unfreeze" }],
  );
  log.at(62);
  assert.deepEqual(
    [absolute("unfreeze"), absolute("freeze")],
    [{ type: "unfreeze", isOver: true }, { type: "freeze" }],
  );
});

test("decisions: a removal accepts only the ends of unbroken chains, and no counter that a thief has used up", () => {
  const { m, log } = loggedNode();
  for (const standby of [STANDBY, JUDGE]) log.addStandby(standby);
  log.order(NOTICE, STANDBY);
  const whole = log.order(NOTICE, STANDBY);
  log.command(PAUSE, STANDBY);
  log.order(NOTICE, STANDBY);
  const decision = { counter: Number.MAX_SAFE_INTEGER, previous: null, replaces: [] };
  log.carry(sign(JUDGE, "order", { nonce: log.nonce(), at: log.now, action: NOTICE, decision }));
  const own = keepFact(m, signAdminCommand(m, NOTICE));
  assert.deepEqual([factsToAccept(m), asDecision(m, NOTICE).decision.counter], [[own, whole], minute(0) + 1]);
});

test("decisions: a removal that the log lacks already takes the removed machine's extension out of the sum", () => {
  const { m, log } = loggedNode();
  log.addStandby();
  log.order(extend(10), STANDBY);
  m.joining.seats.apply(log.transfer(STANDBY, { standby: false, head: log.head, accepts: [] }), verifier, contest);
  assert.equal(asDecision(m, extend(1)).action.durationMs, 61 * MINUTE);
});

test("held commands: confirming signs the same with its own time, and a pause takes its resume along", () => {
  const { log, command, unlogged } = loggedNode(SAGE, { windowMs: 20 * MINUTE });
  log.addStandby();
  const restart = { type: "restart-window", node: ANN.id, reason: "" };
  const actions = [
    { type: "resume" },
    PAUSE,
    { type: "resume" },
    restart,
    NOTICE,
    { type: "finalize", board: UNKNOWN, parts: [UNKNOWN] },
  ];
  const [, pause, resume, restarted, notice, finalize] = actions.map((action, index) =>
    log.at(10 + index).order(action, STANDBY),
  );
  log.at(20).removeStandby();
  const decide = (id, decision) => {
    assert.partialDeepStrictEqual(command({ type: "decide-held", command: id, decision }), {
      type: "sent",
      final: false,
    });
    const signed = bodyOf(unlogged()[0]);
    return [signed.action, signed.decision.replaces];
  };
  assert.deepEqual(decide(pause, "confirm"), [
    { type: "resume", from: minute(11), until: minute(12) },
    [pause, resume],
  ]);
  assert.deepEqual(decide(pause, "discard"), [{ type: "discard" }, [pause, resume]]);
  assert.deepEqual(decide(restarted, "confirm"), [{ ...restart, from: minute(13) }, [restarted]]);
  assert.deepEqual(decide(notice, "confirm"), [NOTICE, [notice]]);
  assert.deepEqual(decide(finalize, "confirm"), [{ type: "discard" }, [finalize]]);
});

test("overruled commands: the organizer can prefer or discard one, but not repeat one that meant its moment", () => {
  const { log, command, actions } = loggedNode();
  log.addStandby();
  const [extension, pause] = [extend(5), { ...PAUSE, reason: "flood" }].map((action) =>
    log.at(10).order(action, STANDBY),
  );
  log.order(extend(10));
  log.at(11).order({ type: "resume" });
  const replies = [
    [extension, "confirm"],
    [pause, "confirm"],
    [pause, "discard"],
  ].map(([id, decision]) => codeOf(command({ type: "decide-held", command: id, decision })));
  assert.deepEqual(
    [replies, actions()],
    [
      ["sent", "nothing-selected", "sent"],
      [{ ...extend(5), durationMs: 65 * MINUTE }, { type: "discard" }],
    ],
  );
});

const rulingFor = (problem, command, type = "ioi") => {
  const { m, live, log } = loggedNode(SAGE, {
    ...rulesWith({ type }),
    ...problemsWith({ pointsMicros: 100, ...problem }),
  });
  const { id } = log.judged(ANN, "TLE", {}, { scoreMicros: 30_000 });
  const action = overrideActionOf(m, live, { submission: id, reason: "checked", ...command });
  return action.ruling === undefined ? action : `${action.ruling.verdict} ${action.ruling.pointsMicros}`;
};

test("overrides: what the jury leaves out follows from the rest", () => {
  for (const [problem, command, expected, type] of [
    [{}, { verdict: "AC" }, "AC 100"],
    [{}, { verdict: "WA" }, "WA 0"],
    [{}, { pointsMicros: 100 }, "AC 100"],
    [{}, { pointsMicros: 99 }, "TLE 99"],
    [{}, { verdict: "WA", pointsMicros: 100 }, "WA 100"],
    [{}, { pointsMicros: 101 }, "bad-points"],
    [{}, {}, "not-overridden"],
    [{ fullScoreMicros: null }, { verdict: "AC" }, "AC 30000"],
    [{ fullScoreMicros: null }, { pointsMicros: 30_000 }, "TLE 30000"],
    [{ optimization: "max" }, { verdict: "AC" }, "bad-points"],
    [{ optimization: "max" }, { verdict: "WA" }, "WA 0"],
    [{ optimization: "max" }, { verdict: "AC", pointsMicros: 5 }, "AC 5"],
    [{}, { verdict: "AC" }, "AC null", "icpc"],
    [{}, { reason: " " }, "no-reason"],
    [{}, { submission: UNKNOWN }, "unknown-submission"],
  ])
    assert.equal(rulingFor(problem, command, type), expected, JSON.stringify([problem, command]));
  const { m, live, log } = loggedNode(SAGE, secretLevel());
  log.order({ type: "freeze" });
  const submissions = [log.submit(ANN), log.judged(ANN, "JE", {}, { sealed: keyOf(1) })];
  assert.deepEqual(
    submissions.map(({ id }) => overrideActionOf(m, live, { submission: id, verdict: "AC", reason: "x" })),
    ["not-judged", "wrong-key"],
  );
});

test("settling: each blocker has its commands", () => {
  const { m, live, log } = loggedNode(SAGE, withFinalTests());
  const commands = (type, ...ids) => [...settlingCommands(m, live, { type, ids })];
  const [judged, pending] = [log.judged(ANN, "AC"), log.submit(BOB)];
  const dismissal = { type: "dismiss", submission: pending.id, reason: "It could not be judged." };
  assert.deepEqual(
    [commands("unjudged", judged.id, pending.id), commands("judge-errors", pending.id)],
    [[dismissal], [dismissal]],
  );
  assert.deepEqual(commands("questions", UNKNOWN), [
    { type: "answer", question: UNKNOWN, toAll: false, quote: false, text: "No comment." },
  ]);
  assert.deepEqual(
    ["rejudgings", "new-verdicts", "final-tests-running"].flatMap((type) => commands(type, UNKNOWN)),
    ["cancel", "apply", "apply"].map((end) => ({ type: `rejudge-${end}`, rejudging: UNKNOWN })),
  );
  assert.deepEqual(
    [commands("disputes", judged.id), commands("delivering", judged.id), commands("final-tests-due", "a")],
    [[{ type: "close-disputes" }], [], [{ type: "final-tests", problem: "a", key: null }]],
  );
  log.at(10).order(PAUSE);
  assert.deepEqual(commands("running"), [{ type: "end" }, { type: "resume" }]);
  log.order({ type: "resume" });
  log.order({ type: "extra-time", node: ANN.id, extraMs: 10 * MINUTE, reason: "" });
  log.now = minute(60) - 5000;
  assert.deepEqual(commands("running"), []);
  log.at(61);
  assert.deepEqual(commands("extra-time", ANN.id, BOB.id), [
    { type: "extra-time", node: ANN.id, extraMs: 65_000, reason: "The organizers ended the contest." },
  ]);
  log.now = minute(70) - 5000;
  assert.deepEqual(commands("extra-time", ANN.id), []);
});

test("settling: a submission that failed on the final tests keeps its result from the pretests", () => {
  const kept = [
    ["icpc", {}, "AC"],
    ["ioi", {}, "TLE"],
    ["ioi", {}, "JE"],
    ["ioi", { optimization: "max" }, "AC"],
  ].map(([type, problem, verdict]) => {
    const { m, live, log } = loggedNode(SAGE, { ...rulesWith({ type }), ...problemsWith(problem) });
    const { id } = log.judged(ANN, verdict, {}, { scoreMicros: verdict === "JE" ? 0 : 300_000 });
    const [command] = settlingCommands(m, live, { type: "final-test-errors", ids: [id] });
    assert.partialDeepStrictEqual(command, {
      type: "override",
      submission: id,
      reason: "It could not be judged on the final tests.",
    });
    return [command.verdict, command.pointsMicros];
  });
  assert.deepEqual(kept, [
    ["AC", null],
    ["TLE", 300_000],
    ["WA", 0],
    ["AC", 0],
  ]);
});

const waits = (messageOf, details, isFinal = false) => {
  const node = loggedNode();
  node.log.at(61);
  if (isFinal) node.log.finalize();
  keepFact(node.m, messageOf(node.log), details);
  return (
    blockersAt(node.m, node.live).length > 0 && [blockersAt(node.m, node.live), order(node, { type: "finalize" }).code]
  );
};

const noticeOfStandby = (log) => log.command(NOTICE, STANDBY);

test("settling: finalizing waits while commands or starts from another branch are on their way", () => {
  const carried = { isAutomatic: true, clearance: { type: "forced" } };
  const blocked = [[{ type: "delivering", ids: [], canSettle: false }], "unjudged"];
  assert.deepEqual(
    [waits(noticeOfStandby, carried), waits(() => sign(ANN, "start", { at: 0 }), carried)],
    [blocked, blocked],
  );
  assert.deepEqual(
    [
      waits((log) => log.question(ANN), carried),
      waits(noticeOfStandby, { isAutomatic: true }),
      waits(noticeOfStandby, { ...carried, isAutomatic: false }),
      waits(noticeOfStandby, carried, true),
    ],
    Array(4).fill(false),
  );
});

test("ending: the contest ends in five seconds, even if the log takes the command later", () => {
  const node = loggedNode(SAGE);
  const { log, m } = node;
  log.at(10);
  forced(node, { type: "end" });
  assert.deepEqual([isCommandWaiting(m, "extend"), isCommandWaiting(m, "pause")], [true, false]);
  log.at(11);
  logRequests(node);
  assert.partialDeepStrictEqual(node.replies(), [{ request: "request", type: "ordered", action: "extend" }]);
  assert.equal(log.administration.timeline.durationMs, 10 * MINUTE + 5000);
});

test("logged commands: each tells the node's users what has changed", () => {
  const { m, live, log, notices } = loggedNode(BOB);
  const [judged, question] = [log.judged(ANN, "WA"), log.ask(ANN)];
  const noticesOf = (action) => {
    const change = log.carry(log.command(action)).find(({ type }) => type === "ordered");
    onOrdered(m, live, change);
    return notices().map((notice) => (notice.id === change.order.id ? { ...notice, id: "its id" } : notice));
  };
  const changed = (change, more = {}) => [
    { type: "contest-changed", by: SAGE.id, at: minute(0), change, ...more },
    { type: "board-changed", index: log.head.index },
  ];
  assert.deepEqual(noticesOf({ ...NOTICE, problem: "a" }), [
    { type: "notice-posted", id: "its id", problem: "a", text: "Hello" },
  ]);
  assert.deepEqual(
    noticesOf({ type: "answer", question, toAll: true, asked: null, content: { type: "open", text: "No" } }),
    [{ type: "question-answered", question, toAll: true }],
  );
  assert.deepEqual(noticesOf({ type: "withdraw", problem: "a", out: true, reason: "" }), changed("withdraw"));
  const [revised, ...rest] = noticesOf(replacement("b"));
  assert.deepEqual([revised.problem, rest], ["b", changed("replace", { problem: "b" })]);
  const ruling = { type: "open", verdict: "AC", pointsMicros: null, reason: "x" };
  assert.deepEqual(noticesOf({ type: "override", submission: judged.id, ruling }), [
    ...changed("override"),
    { type: "verdict-overridden", submission: judged.id },
  ]);
  const foreign = log.submit(ANN);
  assert.deepEqual(noticesOf({ type: "dismiss", submission: foreign.id, reason: "" }), [
    ...changed("dismiss"),
    { type: "verdict-overridden", submission: foreign.id },
  ]);
});

test("logged commands: one from before the start is not announced again, unless it moves the end", () => {
  const { m, live, log, notices } = loggedNode(BOB);
  const types = [NOTICE, extend(5)].map((action) => {
    const message = log.command(action);
    m.lobby.facts.set(requestIdOf(message), message);
    onOrdered(m, live, log.carry(message)[0]);
    return notices().map(({ type }) => type);
  });
  assert.deepEqual(types, [["lobby-changed"], ["lobby-changed", "contest-changed", "board-changed"]]);
});

test("logged commands: closing the disputes resolves each of them for the node's users", () => {
  const { m, live, log, notices } = loggedNode(BOB, {}, { size: 12 });
  const close = (minutes) => {
    const submission = log.at(minutes).judged(ANN, "WA");
    log.dispute(BOB, submission);
    onOrdered(m, live, log.carry(log.command({ type: "close-disputes" }))[0]);
    assert.deepEqual(
      notices().flatMap((notice) => notice.submission ?? []),
      [submission.id],
    );
  };
  close(60);
  close(61);
});

const start = (signer, at, more = {}) => sign(signer, "start", { at, ...more });

test("the leader: it queues a valid request once, and drops what the log would not take", () => {
  const { m, live, log, lead } = loggedNode(ANN, { windowMs: 20 * MINUTE });
  const { queue } = lead();
  log.order(enrolled(GUS, { login: LOGIN.id }));
  const [logged, question, notice] = [log.question(BOB), log.question(BOB), log.command(NOTICE)];
  log.carry(logged);
  const login = { key: LOGIN.id, signature: new Uint8Array(64) };
  const routine = (signer) => log.command({ type: "final-tests", problem: "a", key: null }, signer);
  const rows = [
    [question, "ok"],
    [question, "known"],
    [logged, "known"],
    [log.question(STRANGER), "not-in-roster"],
    [log.question(GUS, { login }), "forged"],
    [notice, "ok"],
    [notice, "known"],
    [log.command(NOTICE, BOB), "not-entitled"],
    [routine(SAGE), "ok"],
    [routine(BOB), "not-entitled"],
    [start(BOB, 1), "ok"],
    [start(BOB, 2), "ok"],
    [start(CAT, 1), "ok"],
    [start(STRANGER, 1), "not-a-contestant"],
    [start(GUS, 1, { login }), "forged"],
    [sign(SAGE, "merge", { fork: 1, at: 0, part: 0, frozenFrom: null, facts: [] }), "not-entitled"],
    [{ ...routine(SAGE), body: Uint8Array.of(0) }, "malformed"],
    [{ ...question, body: Uint8Array.of(0) }, "malformed"],
  ];
  assert.deepEqual(
    rows.map(([message]) => codeOf(onRequest(m, live, message, message.signer, message.signer))),
    rows.map(([, expected]) => expected),
  );
  assert.deepEqual(
    queue.map(({ type, entry }) => [type, entry.type, entry.message.signer]),
    [
      ["question", BOB],
      ["order", SAGE],
      ["order", SAGE],
      ["start", BOB],
      ["start", CAT],
    ].map(([kind, { id }]) => ["entry", kind, id]),
  );
});

test("another node passes a request on to the leader, but only if it came from its signer", () => {
  const { m, live, log, take } = loggedNode(ANN);
  const message = log.question(BOB);
  const forwardedTo = (leader, from) => {
    live.leader = leader && { leader: leader.id };
    assert.equal(onRequest(m, live, message, BOB.id, from.id).outcome, "accept");
    return [...take("send").map(({ to }) => to), ...m.local];
  };
  assert.deepEqual(
    [forwardedTo(CAT, BOB), forwardedTo(CAT, CAT), forwardedTo(ANN, BOB), forwardedTo(null, BOB), live.watched.size],
    [[CAT.id], [], [], [], 0],
  );
});

test("transfers: the leader logs each one before the new organizer's command, and only sages keep them for it", () => {
  const [leader, sage] = [ANN, SAGE].map((signer) => loggedNode(signer));
  const transfer = leader.log.transfer(STANDBY, { standby: true });
  keepTransfers(sage.m, sage.live);
  assert.deepEqual(sage.unlogged(), []);
  for (const { m, live } of [leader, sage]) {
    m.joining.seats.apply(transfer, verifier, contest);
    logTransfers(m, live);
    keepTransfers(m, live);
  }
  assert.deepEqual(
    [leader.unlogged(), sage.unlogged().map((message) => bodyOf(message).messages.map(requestIdOf))],
    [[], [[requestIdOf(transfer)]]],
  );
  const { queue } = leader.lead();
  const merge = sign(STANDBY, "merge", { fork: 1, at: 0, part: 0, frozenFrom: null, facts: [] });
  for (const message of [merge, leader.log.command(NOTICE, STANDBY), { ...merge, signer: BOB.id }])
    onRequest(leader.m, leader.live, message, message.signer, message.signer);
  assert.deepEqual(
    queue.map(({ entry }) => entry.type),
    ["authority", "order"],
  );
  leader.log.carry(transfer);
  leader.live.leading.queued.clear();
  logTransfers(leader.m, leader.live);
  assert.equal(queue.length, 2);
});

/** The sage resumed at minute 11 while it was cut off, and the log heard of that at minute 15. */
function withUnheardResume(signer = SAGE, meanwhile = () => undefined, heardAt = 15) {
  const node = loggedNode(signer);
  const { log } = node;
  log.at(10).order(PAUSE);
  const resume = log.at(11).command({ type: "resume" });
  meanwhile(log);
  return { ...node, changes: log.at(heardAt).carry(resume) };
}

test("an unheard resume: its signer gives the lost time back, once", () => {
  const { m, live, log, changes, notices, actions } = withUnheardResume();
  assert.deepEqual(unheardResume(m, live), { by: SAGE.id, resumedAt: minute(11), heardAt: minute(15) });
  afterBlock(m, live, changes);
  log.at(16);
  giveTimeBack(m, live);
  assert.deepEqual(
    [notices(), actions()],
    [repeated(2, { type: "resume-unheard" }), [{ ...extend(4), durationMs: 64 * MINUTE }]],
  );
  log.now += 1;
  giveTimeBack(m, live);
  assert.deepEqual([notices(), actions()], [[], []], "after a minute it is no news");
  log.order(extend(1));
  assert.equal(unheardResume(m, live), undefined);
});

const reaction = ({ m, live, notices, actions }) => {
  giveTimeBack(m, live);
  return [notices().length, actions().length];
};

const submitAt = (minutes) => (log) => log.at(minutes).submit(ANN);

test("an unheard resume: no time is given back by another machine, for a short delay, or if a team has competed", () => {
  const nodes = [
    withUnheardResume(STANDBY),
    withUnheardResume(SAGE, submitAt(12)),
    withUnheardResume(SAGE, submitAt(14.99)),
    withUnheardResume(SAGE, undefined, 11.05),
  ];
  assert.deepEqual(nodes.map(reaction), [
    [1, 0],
    [1, 0],
    [1, 1],
    [0, 0],
  ]);
  const { m, live, log } = withUnheardResume();
  log.at(62).finalize();
  assert.equal(unheardResume(m, live), undefined);
});

test("statements: a contestant asks for them once it has started, and then more holders at growing intervals", () => {
  const node = loggedNode(ANN, { windowMs: 20 * MINUTE });
  const { m, live, log, sent, take, timers } = node;
  for (const [now, wakeAt] of [
    [minute(-1), minute(0)],
    [minute(0) - 1, minute(0) + 249],
    [minute(5), minute(60)],
  ]) {
    log.now = now;
    requestStatements(m, live);
    assert.deepEqual([sent(), take("set-timer").map(({ at }) => at)], [[], [wakeAt]]);
  }
  for (const team of [GUS, BOB]) onStartLogged(m, live, log.start(team)[0]);
  assert.deepEqual(
    [sent(), node.notices()],
    [[], [GUS, BOB].map(({ id }) => ({ type: "window-opened", team: id, at: minute(5) }))],
  );
  const { id } = node.command({ type: "start" });
  logRequests(node);
  assert.deepEqual(
    [node.replies(), sent()],
    [
      [{ request: "request", type: "started", id, at: minute(5), final: true }],
      [{ to: SAGE.id, kind: "statement-request", at: minute(5) }],
    ],
  );
  assert.equal(timers().statements, 250);
  const turns = Array.from({ length: 6 }, () => {
    requestStatements(m, live);
    return [sent().map(({ to }) => to), timers().statements];
  });
  assert.deepEqual(
    turns,
    [500, 1000, 2000, 4000, 8000, 10_000].map((ms, index) => [idsOf([SAGE, index % 2 === 0 ? BOB : SAGE]), ms]),
  );
  m.problemKeys = {};
  requestStatements(m, live);
  assert.deepEqual([sent(), timers()], [[], {}]);
});

const answers = (overrides, isFinal = false) => {
  const { m, live, log, take } = loggedNode(SAGE, overrides);
  log.order({ type: "judge", node: JUDGE.id, trusted: true, name: "judge" });
  for (const team of [ANN, GUS]) log.start(team);
  assert.equal(onStatementRequest(m, live, JUDGE.id).code, "no-keys");
  if (isFinal) log.at(61).finalize();
  m.problemKeys = log.question(SAGE);
  const codes = [ANN, BOB, GUS, JUDGE].map(({ id }) => codeOf(onStatementRequest(m, live, id)));
  assert.equal(take("send").length, codes.filter((code) => code === "ok").length);
  return codes.join(" ");
};

test("statements: a holder gives them only to nodes that may read them, and in an exam only to judges", () => {
  const exam = { registration: { ...manifestWith({}).registration, exam: true } };
  assert.deepEqual(
    [answers({ windowMs: MINUTE }), answers(exam), answers(exam, true)],
    ["ok not-entitled not-entitled ok", "not-entitled not-entitled not-entitled ok", "ok ok not-entitled ok"],
  );
});
