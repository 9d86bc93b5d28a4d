/** The edges of the result's rules: what each decision is about, exact bounds of times, and a finalization's parts. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../protocol/model/index.ts";
import { lastFacts } from "../../../protocol/result/authority.ts";
import { affectsRanking, subjectOf } from "../../../protocol/result/decisions.ts";
import { finalSetOf, findingsOf, missingFor } from "../../../protocol/result/finalization.ts";
import { resultOf } from "../../../protocol/result/result.ts";
import {
  basisWith,
  councilStamp,
  decision,
  endsAt,
  minute,
  MINUTE,
  outcomesOf,
  SECOND,
  stamp,
  start,
  submission,
} from "./facts.ts";

const decidedBy = (actions, basis = basisWith()) =>
  resultOf(
    basis,
    actions.map(([at, action]) => decision(`${action.type} at ${at}`, at, action)),
  ).decided;
const period = (from, until) => ({ from: minute(from), until: until === null ? null : minute(until) });

test("decisions: each has a subject unless it adds up, and only some of them affect the ranking", () => {
  const about = { submission: "s", node: "n", problem: "p", machine: "m", from: 1 };
  const subjects = (types, more = {}) =>
    types
      .split(" ")
      .map((type) => subjectOf({ type, ...about, ...more }) ?? "none")
      .join(" ");
  assert.equal(
    subjects("extend finalize schedule pause resume freeze unfreeze"),
    "extend finalize schedule pause pause freeze freeze",
  );
  assert.equal(
    subjects("override dismiss accept-time extra-time disqualify adjust judge withdraw replace"),
    "override/s dismiss/s accept-time/s extra-time/n disqualify/n adjust/n judge/n withdraw/p replace/p",
  );
  assert.equal(
    subjects("reject-outage correct-clock judge", { invite: 0 }),
    "reject-outage/m/1 correct-clock/m/1 none",
  );
  const addingUp =
    "answer close-disputes discard final-tests message missing-sources notice open-verdicts publish-keys rejudge rejudge-apply rejudge-cancel replay restart-window switch-sandbox teams";
  assert.equal(subjects(addingUp), addingUp.replaceAll(/\S+/g, "none"));
  const ranking =
    "accept-time adjust correct-clock dismiss disqualify extend extra-time override pause reject-outage restart-window resume teams withdraw".split(
      " ",
    );
  assert.deepEqual(
    [...ranking, "freeze", "judge", "notice", "replace"].filter((type) => affectsRanking({ type })),
    ranking,
  );
});

const PAUSE = { type: "pause", reason: "" };
const resume = (from, until) => ({ type: "resume", from: minute(from), ...(until && { until: minute(until) }) });

for (const [situation, actions, pauses] of [
  [
    "two pauses that touch are one",
    [
      [10, PAUSE],
      [12, resume(10)],
      [20, resume(12, 15)],
    ],
    [period(10, 15)],
  ],
  [
    "a pause within another adds nothing",
    [
      [20, resume(10)],
      [30, resume(12, 15)],
    ],
    [period(10, 20)],
  ],
  [
    "an earlier pause that arrives later takes its place",
    [
      [20, resume(15)],
      [30, resume(5, 6)],
    ],
    [period(5, 6), period(15, 20)],
  ],
  [
    "a second pause does not end the first",
    [
      [10, PAUSE],
      [12, PAUSE],
    ],
    [period(10, null)],
  ],
  ["a resume without a pause leaves no trace", [[10, { type: "resume" }]], []],
  [
    "a pause that begins as the last one ends continues it",
    [
      [11, resume(10, 12)],
      [12, PAUSE],
    ],
    [period(10, null)],
  ],
] as const) {
  test(`pauses: ${situation}`, () => assert.deepEqual(decidedBy(actions).timeline.pauses, pauses));
}

test("freezes: a second one changes nothing, and an unfreeze after the end lifts the scheduled one too", () => {
  const basis = basisWith();
  basis.manifest.rules.freezeMs = 10 * MINUTE;
  const [FREEZE, UNFREEZE] = [{ type: "freeze" }, { type: "unfreeze" }];
  const histories = [
    [
      [5, FREEZE],
      [6, FREEZE],
    ],
    [[55, FREEZE]],
    [[55, UNFREEZE]],
    [[55, { ...UNFREEZE, isOver: true }]],
    [[5, { ...UNFREEZE, isOver: true }]],
    [
      [52, endsAt(61)],
      [55, UNFREEZE],
    ],
  ];
  assert.deepEqual(
    histories.map((actions) => decidedBy(actions, basis).freeze),
    [
      { type: "on", from: minute(5) },
      { type: "auto" },
      { type: "auto" },
      { type: "off", from: minute(50), at: minute(55) },
      { type: "off", from: minute(5), at: minute(5) },
      { type: "auto" },
    ],
  );
});

const teams = (revision, login) => ({ type: "teams", teams: [{ id: "ann", revision, login }] });

test("teams: only a higher revision counts, and only a new login is a reset", () => {
  const decided = decidedBy([
    [1, teams(1)],
    [2, teams(2, "new")],
    [3, teams(2, "same revision")],
    [4, teams(3, "new")],
  ]);
  assert.deepEqual(
    [decided.logins.get("ann"), decided.teams.get("ann").revision],
    [[{ at: minute(2), key: "new" }], 3],
  );
  const facts = [
    decision("reset", 10, teams(1, "new")),
    ...[
      ["old", 9.99],
      ["reset", 10],
      ["unknown", 11, "other"],
      ["valid", 12, "new"],
    ].flatMap(([id, at, login]) => [submission(id, at, { login }), councilStamp(id, at, false)]),
  ];
  assert.deepEqual(outcomesOf(facts), [
    "old counts 9.99",
    "reset old-login 10",
    "unknown old-login 11",
    "valid counts 12",
  ]);
});

const extra = (id, at, node, minutes) => decision(id, at, { type: "extra-time", node, extraMs: minutes * MINUTE });

test("extra time: like an extension, it makes only later work count, and only that team's", () => {
  const made = [
    ["before", 62],
    ["same instant", 63],
    ["within the first", 64],
    ["between", 66],
    ["after", 68],
  ].flatMap(([id, at]) => [submission(id, at), councilStamp(id, at)]);
  assert.deepEqual(
    outcomesOf([...made, extra("rival", 61, "bob", 30), extra("first", 63, "ann", 5), extra("second", 67, "ann", 10)]),
    [
      "after counts 68",
      "before practice 62",
      "between practice 66",
      "same instant counts 63",
      "within the first counts 64",
    ],
  );
});

const timeOf = (councilAt, options = {}) => {
  const { time } = resultOf(basisWith(), [
    submission("s", 1),
    councilStamp("s", councilAt),
    stamp("s", 10, options),
  ]).outcomes.get("s");
  return [time.source, time.at];
};

test("times: the council's stamp may lead the organizer's by five seconds, and an outage includes both of its ends", () => {
  assert.deepEqual(
    [timeOf(10 - 5 * SECOND), timeOf(10 - 5.001 * SECOND)],
    [
      ["organizer", minute(10) - 5000],
      ["organizer", minute(10)],
    ],
  );
  const named = (councilAt) => timeOf(councilAt, { councilAt, outage: [4, 6] });
  assert.deepEqual([3.99, 4, 6, 6.01].map(named), [
    ["organizer", minute(10)],
    ["vouched", minute(4)],
    ["vouched", minute(6)],
    ["organizer", minute(10)],
  ]);
});

const correction = (id, at, from, minutes, machine = "laptop") =>
  decision(id, at, { type: "correct-clock", machine, from: minute(from), until: minute(20), byMs: minutes * MINUTE });

test("times: a correction covers one machine's stamps from its first to its last instant, and the latest one counts", () => {
  const made = [9, 10, 15, 20, 21].flatMap((at) => [submission(`s${at}`, 0, { team: `${at}` }), stamp(`s${at}`, at)]);
  const corrections = [
    correction("first", 30, 10, -5),
    correction("second", 31, 15, 2),
    correction("other", 32, 0, 9, "standby"),
  ];
  assert.deepEqual(outcomesOf([...made, ...corrections]), [
    "s10 counts 5",
    "s15 counts 17",
    "s20 counts 22",
    "s21 counts 21",
    "s9 counts 9",
  ]);
});

const accept = (id, at) => decision(`accept ${id}`, 30, { type: "accept-time", submission: id, at: minute(at) });

test("times: an accepted one counts only if it is earlier, and no two of a team's submissions share one", () => {
  const facts = ["a", "b", "c"].flatMap((id) => [submission(id, id === "a" ? 2 : 1), councilStamp(id, 10)]);
  const { outcomes } = resultOf(basisWith(), [
    ...facts,
    accept("b", 10),
    accept("c", 11),
    submission("unstamped", 1),
    accept("unstamped", -1),
  ]);
  assert.deepEqual(
    ["unstamped", "b", "c", "a"].map((id) => [outcomes.get(id).at, outcomes.get(id).time.source]),
    [[minute(0), "accepted"], ...[0, 1, 2].map((ms) => [minute(10) + ms, "council"])],
  );
});

const notice = (id, at, options) => decision(id, at, { type: "notice" }, options);

test("authority: the last facts are the ends of the chains that count, the newest first", () => {
  const facts = [
    notice("first", 1),
    notice("second", 2, { previous: "first" }),
    notice("b", 3, { by: "standby" }),
    notice("a", 3),
    notice("stolen", 9, { by: "thief" }),
  ];
  const { authority } = resultOf(basisWith(), facts, new Map([["thief", { at: 0, accepts: [] }]]));
  assert.deepEqual(
    lastFacts(authority, [facts[2], notice("unlogged", 4, { previous: "second" })]).map(({ id }) => id),
    ["unlogged", "a", "b"],
  );
});

test("a finalization: it names the ranking's decisions, the teams, their windows and what counts", () => {
  const basis = basisWith({ windowMs: 20 * MINUTE });
  const [counted, late] = ["counted", "late"].map(hashOfText);
  const facts = [
    decision("restart", 5, { type: "restart-window", node: "ann" }),
    decision("notice", 6, { type: "notice" }),
    ...[1, 7].flatMap((at) => [start(`start ${at}`, at), councilStamp(`start ${at}`, at)]),
    submission(counted, 8),
    councilStamp(counted, 8),
    submission(late, 61),
    councilStamp(late, 61),
  ];
  const parts = findingsOf(resultOf(basis, facts), [{ id: "ann", displayName: "Ann", room: "1" }], () => undefined);
  const starts = [1, 7].map((at) => ({ team: "ann", at: minute(at) }));
  assert.deepEqual(parts, [
    {
      decisions: ["restart"],
      teams: [{ id: "ann", displayName: "Ann" }],
      starts,
      submissions: [{ submission: counted, at: minute(8) }],
    },
  ]);
  const finalization = decision("final", 62, { type: "finalize", parts: ["part"] });
  const part = { type: "findings", id: "part", ...parts[0] };
  const missing = (known) => missingFor(resultOf(basis, known), finalization);
  assert.deepEqual(
    [missing(facts), missing([part, start(counted, 1)]), missing([...facts, part])],
    [["part"], ["restart", counted], []],
  );
  const { timeline } = finalSetOf(resultOf(basis, [...facts, part]), finalization);
  assert.deepEqual(
    [timeline.starts, timeline.laterStarts, timeline.restarts],
    [{ ann: minute(1) }, { ann: [minute(7)] }, { ann: [minute(5)] }],
  );
});

const sizes = (count) =>
  findingsOf(
    resultOf(basisWith(), []),
    Array.from({ length: count }, () => ({})),
    () => undefined,
  ).map(({ teams }) => teams.length);

test("a finalization: it is cut into parts that fit into a message, and has at least one", () => {
  assert.deepEqual([0, 511, 1023].map(sizes), [[0], [511], [511, 511, 1]]);
  const outcomes = new Map(
    Array.from({ length: 2048 }, (_, index) => [index.toString(16).padStart(64, "0"), { status: "counts", at: 0 }]),
  );
  assert.deepEqual(
    findingsOf({ ...resultOf(basisWith(), []), outcomes }, [], () => undefined).map(
      ({ submissions }) => submissions.length,
    ),
    [2047, 1],
  );
});
