/** Individual windows and extra time on a simulated network, and against a leader that lies. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf, handleEvent, standingsView, statusOf } from "../../../sessions/index.ts";
import { idealKeys } from "../../../sim/index.ts";
import {
  boardOf as boardOfStandings,
  cellOf,
  isOverFor,
  newStandings,
  ownTimeline,
  record,
  replayFrom,
} from "../../../protocol/contest/index.ts";
import { validateStartMessage } from "../../../protocol/ledger/administration/windows.ts";
import { encodeBody, hashOfText, signMessage, validateManifest } from "../../../protocol/model/index.ts";
import { manifestOf, STARTS_AT } from "../support/contest.ts";
import { AdministeredContest } from "./network.ts";

const MINUTE = 60_000;
const { rules: RULES, problems: PROBLEMS } = manifestOf();
const hash = hashOfText("any");

/** Ten minutes with windows of two. The sage's node has the statement keys. */
function homework(overrides = {}) {
  const secrets = {
    rootKeyHash: hash,
    sourceKey: { id: idealKeys(1).signer(99).id, hash },
    secretTests: { bundle: hash, content: hash, keyHash: hash },
  };
  const problems = PROBLEMS.map((problem) => ({ ...problem, ...secrets }));
  const network = new AdministeredContest(
    4,
    { windowMs: 2 * MINUTE, evaluators: "organizers", problems, ...overrides },
    0,
    1,
  );
  const signed = (signer, kind, body) => signMessage(signer, network.contest, kind, encodeBody(kind, body));
  const deliver = (machine, message) =>
    network.feed(machine, { type: "message-received", at: network.now, from: message.signer, via: "direct", message });
  const { signer: sage } = network.machines[network.sage];
  const keys = signed(sage, "problem-keys", { keys: [{ problem: "hello", key: new Uint8Array(32) }] });
  deliver(network.sage, keys);
  const holders = () => network.machines.flatMap(({ state }, index) => (state.problemKeys === null ? [] : [index]));
  return { network, signed, deliver, keys, holders };
}

test("windows: the statement keys reach only those who have started, and everyone after the end", () => {
  const { network, signed, deliver, keys, holders } = homework();
  network.wait(30_000);
  assert.deepEqual(holders(), [network.sage]);
  assert.equal(boardOf(network.machines[1].state), null);
  assert.deepEqual(standingsView(network.machines[1].state).teams, []);
  assert.throws(() => network.submit(1, "x"), /not-started/);

  assert.equal(network.ask(1, { type: "start" }, 2000).at(-1).type, "started");
  assert.deepEqual(holders(), [1, network.sage]);
  assert.notEqual(boardOf(network.machines[1].state), null);
  assert.equal(network.ask(1, { type: "start" }).at(-1).code, "started-already");

  // A modified node asks every holder in both ways. Nothing is even sent to it.
  const { signer: curious } = network.machines[2];
  for (const holder of holders())
    for (const message of [
      signed(curious, "statement-request", { at: network.now }),
      signed(curious, "contest-request", { nonce: new Uint8Array(16) }),
    ]) {
      const event = { type: "message-received", at: network.now, from: curious.id, via: "direct", message };
      const { effects } = handleEvent(network.machines[holder].state, event);
      assert.ok(!effects.some((effect) => effect.message?.kind === "problem-keys"), message.kind);
    }
  deliver(2, keys);
  assert.deepEqual(holders(), [1, network.sage], "an honest node does not keep a leaked key");

  network.run(STARTS_AT + 10 * MINUTE + 5000);
  assert.deepEqual(holders(), [0, 1, 2, 3, network.sage]);
});

test("windows: a machine that takes over a sage's seat gets the statement keys", () => {
  const { network, holders } = homework();
  network.passSeat(1, network.sage, 3, [0, 1, 2, 3, network.sage]);
  network.wait(5000);
  assert.deepEqual(holders(), [3, network.sage]);
});

test("extra time: one team submits after the end, and nothing is revealed or final until its time is over", () => {
  const network = new AdministeredContest(4, { durationMs: 2 * MINUTE, rules: { ...RULES, freezeMs: 10_000 } });
  const extra = (extraMs) =>
    network.order({ type: "extra-time", node: network.machines[1].signer.id, extraMs, reason: "accommodation" });
  assert.equal(extra(2 * MINUTE).type, "ordered");
  network.run(STARTS_AT + 3 * MINUTE);
  const [counted, late] = [network.submit(1, "x"), network.submit(2, "x")];
  network.wait(3000);
  assert.equal(network.submission(1, counted).practice, false);
  assert.equal(network.submission(2, late).practice, true);
  assert.deepEqual(
    [1, 2, network.sage].map((machine) => statusOf(network.machines[machine].state).phase),
    ["running", "ended", "running"],
  );
  assert.equal(extra(0).code, "too-short");
  assert.equal(network.order({ type: "unfreeze" }).code, "not-over");
  assert.equal(network.order({ type: "finalize" }).code, "not-over");
  network.run(STARTS_AT + 4 * MINUTE);
  assert.equal(network.order({ type: "unfreeze" }).type, "ordered");
  assert.partialDeepStrictEqual(network.board().rows[0], { displayName: "team 1", solved: 1, penaltyMinutes: 3 });
  assert.equal(network.order({ type: "finalize" }).type, "ordered");
});

test("windows: after a restart, only a new Start opens a whole window, and earlier submissions keep their time", () => {
  const { network, signed } = homework();
  const { signer: team } = network.machines[1];
  const restart = () => network.order({ type: "restart-window", node: team.id, reason: "a seizure" });
  const status = () => statusOf(network.machines[1].state);
  assert.equal(restart().code, "no-start");
  const { at: firstAt } = network.ask(1, { type: "start" }, 2000).at(-1);
  network.order({ type: "extra-time", node: team.id, extraMs: MINUTE, reason: "" });
  network.run(firstAt + 4 * MINUTE);
  assert.equal(status().phase, "ended");

  assert.equal(restart().type, "ordered");
  const { action } = network.machines[1].state.live.ledger.administration.orders.at(-1);
  assert.deepEqual([action.type, action.reason, action.privateReason?.content.type], ["restart-window", "", "sealed"]);
  assert.equal(network.order({ type: "extra-time", node: team.id, extraMs: 0, reason: "" }).type, "ordered");
  assert.partialDeepStrictEqual(status(), { phase: "running", window: { startedAt: null, mayStart: true } });
  assert.throws(() => network.submit(1, "y"), /not-started/);
  const { ledger } = network.machines[0].state.live;
  assert.equal(validateStartMessage(ledger, signed(team, "start", { at: firstAt }), network.now), "started-already");

  network.wait(MINUTE);
  const { at: secondAt } = network.ask(1, { type: "start" }, 2000).at(-1);
  assert.equal(status().endsAt, secondAt + 2 * MINUTE);
  assert.equal(network.ask(1, { type: "start" }).at(-1).code, "started-already");
  const { rules } = network.machines[0].state.live.ledger.standings;
  const minutesOf = (at) =>
    cellOf(rules, PROBLEMS[0], [{ submitter: team.id, at, index: 0, verdict: "AC" }], null).minutes;
  assert.deepEqual([firstAt + 2.5 * MINUTE, secondAt + 1.5 * MINUTE].map(minutesOf), [2, 1]);
  const isPractice = (at) => isOverFor(rules, team.id, at);
  assert.deepEqual([secondAt - 1, secondAt, secondAt + 2 * MINUTE].map(isPractice), [true, false, true]);
  network.run(STARTS_AT + 10 * MINUTE);
  assert.equal(restart().code, "over");
});

test("windows: times count from the own start without pauses, and the closing cuts a window short", () => {
  const rules = {
    ...RULES,
    problems: PROBLEMS,
    startsAt: 0,
    durationMs: 100 * MINUTE,
    windowMs: 30 * MINUTE,
    pauses: [{ from: 60 * MINUTE, until: 70 * MINUTE }],
    starts: { early: 0, quick: 55 * MINUTE, last: 100 * MINUTE },
    extraMs: { last: 5 * MINUTE },
  };
  assert.equal(ownTimeline(rules, "last").durationMs, 15 * MINUTE);
  const standings = newStandings(
    rules,
    ["early", "quick", "last"].map((id) => ({ id, displayName: id })),
  );
  const made = Object.entries({ early: 20, quick: 72, last: 115 }).map(([submitter, minutes], index) => ({
    id: submitter,
    submitter,
    problem: "hello",
    at: minutes * MINUTE,
    index,
    verdict: "AC",
  }));
  for (const each of made) record(standings, each);
  assert.deepEqual(
    boardOfStandings(standings, null).rows.map(({ team, cells: [cell] }) => [team, cell.minutes, cell.first]),
    [
      ["quick", 7, true],
      ["early", 20, false],
      ["last", null, false],
    ],
  );
  const replay = replayFrom(rules, made, 0);
  assert.deepEqual([replay.endsAt, replay.submissions[0].at], [30 * MINUTE, 7 * MINUTE]);
});

test("windows: a manifest whose machines would all hold the problems is invalid", () => {
  assert.match(validateManifest(manifestOf({ windowMs: MINUTE })), /individual windows need/);
});
