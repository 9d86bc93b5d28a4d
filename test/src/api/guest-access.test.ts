/** Which browsers get a session, which contests an exam closes, and which notices a guest's page is sent. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { completeNode } from "../../../compat/partial-node.ts";
import { codec, encodeMessage, GUEST_ENTRY_KIND, guestEntry, signMessage } from "../../../protocol/model/index.ts";
import { countersign } from "../../../protocol/model/messages/countersignature.ts";
import { guestAudience, ownerAudience } from "../../../src/api/service/audiences.ts";
import { ANYONE } from "../../../src/api/service/events.ts";
import { isInAnotherExam, servedContests, wasAddedByMistake } from "../../../src/api/service/exams.ts";
import { GuestSessions } from "../../../src/api/service/guest-sessions.ts";
import { contest, forged, signerNamed, verifier } from "../../support/signers.ts";

const [HOST, ANN, BOB, LOGIN] = ["host", "ann", "bob", "login"].map(signerNamed);
const NOW = 1_800_000_000_000;

function entryOf(guest, fields = {}, kind = GUEST_ENTRY_KIND) {
  return signMessage(guest, contest, kind, codec.encode(guestEntry, { host: HOST.id, at: NOW, ...fields }));
}

const countersigned = (fields = {}) => countersign(LOGIN, contest, guestEntry, { host: HOST.id, at: NOW, ...fields });

function newHost(checker = verifier) {
  const sessions = new GuestSessions(contest, HOST.id, checker);
  return { sessions, enter: (entry, device) => sessions.enter(encodeMessage(entry), NOW, device).session };
}

test("guest sessions: an entry is signed by the guest, for this host, within a minute of its clock", () => {
  const { sessions, enter } = newHost();
  for (const at of [NOW - 60_000, NOW + 60_000]) assert.equal(sessions.guestOf(enter(entryOf(ANN, { at }))), ANN.id);
  for (const [entry, refusal] of [
    [entryOf(ANN, { at: NOW - 60_001 }), { code: "DIKAST_GUEST_CLOCK" }],
    [entryOf(ANN, { at: NOW + 60_001 }), { code: "DIKAST_GUEST_CLOCK" }],
    [forged(entryOf(ANN)), { code: "DIKAST_GUEST_FORGED" }],
    [entryOf(ANN, { ...countersigned({ at: NOW - 1 }), at: NOW }), { code: "DIKAST_GUEST_FORGED" }],
    [entryOf(ANN, { host: BOB.id }), /another host/],
    [entryOf(ANN, {}, "start"), /is invalid/],
  ])
    assert.throws(() => enter(entry), refusal);
  for (const session of [null, "", "made up"])
    assert.throws(() => sessions.guestOf(session), { code: "DIKAST_GUEST_UNKNOWN" });
});

test("guest sessions: a device is known only by a hash, which is the same in each of its tabs", () => {
  const { sessions, enter } = newHost();
  const [one, again, other, none] = ["laptop", "laptop", "phone", undefined].map((device) =>
    sessions.deviceOf(enter(entryOf(ANN), device)),
  );
  assert.match(one, /^[0-9a-f]{32}$/);
  assert.deepEqual([again === one, other === one, none, sessions.deviceOf(null)], [true, false, "", ""]);
});

test("guest sessions: a reset ends the old login's at once, and the new login's begin once it is logged", () => {
  const { sessions, enter } = newHost();
  const both = [enter(entryOf(ANN)), enter(entryOf(ANN, countersigned()))];
  const areReset = (logged, newer) => {
    const teams = new Map([[ANN.id, { login: logged }]]);
    const node = completeNode({
      state: { live: { ledger: { administration: { teams } } } },
      organizing: { logins: { newerKeyOf: () => newer }, roster: { recordOf: () => null } },
    });
    return both.map((session) => sessions.isReset(session, node));
  };
  assert.equal(areReset(undefined, undefined)[0], false);
  assert.equal(areReset(undefined, LOGIN.id)[0], true);
  assert.deepEqual(areReset(LOGIN.id, undefined), [true, false]);
  assert.deepEqual(areReset(BOB.id, LOGIN.id), [true, true]);
});

test("guest sessions: a guest is present for two minutes after a request", (t) => {
  let nowMs = 0;
  t.mock.method(performance, "now", () => nowMs);
  const { sessions, enter } = newHost();
  const [session] = [ANN, ANN, BOB].map((guest) => enter(entryOf(guest)));
  nowMs = 120_000;
  assert.deepEqual(sessions.present, [ANN.id, BOB.id]);
  sessions.guestOf(session);
  nowMs += 1;
  assert.deepEqual(sessions.present, [ANN.id]);
  sessions.clear();
  assert.throws(() => sessions.guestOf(session), { code: "DIKAST_GUEST_UNKNOWN" });
});

/** It runs from second 0 to second 100, and Ann is its only pupil. */
function served({ exam = true, now = 50_000, root = "school", timeline, departure, ...rest } = {}) {
  const { isReadOnly, finalized = null, guests = [], pupil = "ann" } = rest;
  const basis = { startsAt: 0, roster: { guests } };
  const administration = { finalized, timeline: { startsAt: 0, durationMs: 100_000, ...timeline } };
  const roster = {
    recordOf: (team) => (team === "stranger" ? null : { person: team }),
    teamsLike: ({ person }) => (person === pupil ? [pupil] : []),
  };
  const node = completeNode({
    isReadOnly,
    manifest: () => ({ registration: { exam } }),
    state: { now, live: { basis, ledger: { basis, administration } } },
    organizing: { roster, classLink: { departureOf: () => departure } },
  });
  return { node, root };
}

function isClosed(exam, own = served({ exam: false }), team = "ann") {
  for (const each of [exam, own]) servedContests.add(each);
  try {
    return isInAnotherExam(own, team);
  } finally {
    for (const each of [exam, own]) servedContests.delete(each);
  }
}

for (const [what, exam, expected] of [
  ["has just begun", { now: 0 }, true],
  ["is in its last millisecond", { now: 99_999 }, true],
  ["gives her extra time", { now: 100_000, timeline: { extraMs: { ann: 1 } } }, true],
  ["has her window open", { timeline: { windowMs: 10_000, starts: { ann: 45_000 } } }, true],
  ["has not begun", { now: -1 }, false],
  ["is over", { now: 100_000 }, false],
  ["gives only another pupil extra time", { now: 100_000, timeline: { extraMs: { bob: 1 } } }, false],
  ["waits for her to press Start", { timeline: { windowMs: 10_000 } }, false],
  ["has closed her window", { timeline: { windowMs: 10_000, starts: { ann: 40_000 } } }, false],
  ["is another class's", { pupil: "bob" }, false],
  ["is in another data directory", { root: "club" }, false],
  ["is only open for reading", { isReadOnly: true }, false],
  ["had her by an import that was undone", { departure: "undone" }, false],
  ["is an ordinary contest", { exam: false }, false],
] as const) {
  test(`exams: one that ${what} ${expected ? "closes" : "does not close"} a pupil's other contests`, () => {
    assert.equal(isClosed(served(exam)), expected);
  });
}

test("exams: two at the same time do not close each other, and one does not concern a guest without a login", () => {
  assert.deepEqual([isClosed(served(), served()), isClosed(served(), undefined, "stranger")], [false, false]);
});

const isDropped = (options) => wasAddedByMistake(served(options).node, "ann");

test("exams: a pupil who leaves the class stays in a contest that she began in, or that is finalized", () => {
  assert.equal(isDropped({ departure: "undone", guests: [{ id: "ann" }] }), true);
  for (const options of [{}, { departure: "left", guests: [{ id: "ann" }] }, { departure: "left", finalized: {} }])
    assert.equal(isDropped(options), false, JSON.stringify(options));
});

test("audiences: a guest is sent announcements, and what concerns her own submissions and questions", () => {
  const submissions = new Map([["one", { submitter: ANN.id }]]);
  const administration = { questions: new Map([["why", { asker: BOB.id }]]) };
  const state = { lobby: { facts: new Map() }, live: { ledger: { submissions, administration } } };
  const { recipientOf, roles } = guestAudience({ node: { state } });
  for (const [notice, expected] of [
    [{ type: "notice-posted" }, ANYONE],
    [{ type: "contest-changed" }, ANYONE],
    [{ type: "verdict-overridden", submission: "one" }, ANN.id],
    [{ type: "question-answered", question: "why", toAll: false }, BOB.id],
    [{ type: "question-answered", question: "why", toAll: true }, ANYONE],
    [{ type: "question-asked", question: "why" }, undefined],
    [{ type: "keys-released" }, undefined],
  ])
    assert.equal(recipientOf(notice), expected, JSON.stringify(notice));
  assert.deepEqual(roles(), ["guest"]);
});

test("audiences: not even the owner is sent keys, or verdicts that do not count yet", () => {
  const { recipientOf } = ownerAudience({ node: {} });
  for (const type of ["keys-released", "problem-replaced", "evaluation-finished", "result-received", "rejudged"])
    assert.equal(recipientOf({ type }), undefined, type);
  assert.equal(recipientOf({ type: "notice-posted" }), ANYONE);
});
