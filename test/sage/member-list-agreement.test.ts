/** How the sages agree on one member list, message by message (protocol.md §2). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeMemberList, encodeMemberList, hashOf, heardMarks, PROTOCOL } from "../../protocol/model/index.ts";
import { STARTS_AT } from "../sessions/support/contest.ts";
import { idsOf } from "../support/signers.ts";
import { A, ada, B, bea, BEGINS_AT, C, CAPABILITIES, CHAIN, cyd, dan, eve, LoneSage, named } from "./lone-sage.ts";

const CLOSING = ["store sage/ballots", "store sage/closed", "notice registration-closed 1"];
const PREPARING = ["roster-prepare → B", "roster-prepare → C", "timer sage/ballot"];
const PROPOSING = ["roster-propose → B", "roster-propose → C", "store sage/ballots"];

function oneOfThree(options = {}) {
  const sage = new LoneSage({ sages: [A, B, C], ...options });
  sage.register(ada);
  return sage;
}

const memberOf = ({ id }) => ({
  id,
  displayName: named(id),
  role: "participant",
  capabilities: CAPABILITIES,
  region: "",
});
const listOf = (member, epoch = 0) =>
  encodeMemberList({ epoch, startsAt: STARTS_AT, members: [memberOf(member)], absent: [], reveals: [] }, PROTOCOL);
const prepare = (sage, from, ballot, epoch = 0) => sage.hear(from, "roster-prepare", { epoch, ballot });
const promise = (sage, from, ballot, fields = {}) =>
  sage.hear(from, "roster-promise", { epoch: 0, ballot, accepted: null, reveal: null, heard: [], ...fields });
const propose = (sage, from, ballot, roster) => sage.hear(from, "roster-propose", { ballot, roster });
const voteOf = (sage, from, ballot, list) => sage.sign(from, "roster-vote", { epoch: 0, ballot, roster: hashOf(list) });
const proposed = (sage) => decodeMemberList(sage.sent("roster-propose").roster);

function certificateOf(sage, voters, roster, ballot = 1) {
  const votes = voters.map((voter) => ({ sage: voter.id, signature: voteOf(sage, voter, ballot, roster).signature }));
  return { roster, ballot, votes };
}

test("member list: one of three sages opens the contest: it needs one more promise and one more vote", () => {
  const sage = oneOfThree();
  assert.deepEqual(sage.open(), [...PREPARING, ...CLOSING]);
  assert.deepEqual(sage.reply, { type: "opening" });
  assert.deepEqual(sage.sent("roster-prepare"), { epoch: 0, ballot: 0 });

  const reveal = { sage: B.id, session: 0, preimage: CHAIN[2] };
  assert.deepEqual(promise(sage, B, 0, { reveal }), PROPOSING);
  const { roster } = sage.sent("roster-propose");
  assert.deepEqual(decodeMemberList(roster), {
    epoch: 0,
    startsAt: BEGINS_AT + 2000,
    members: [memberOf(ada)],
    absent: [],
    reveals: [{ sage: A.id, session: 0, preimage: CHAIN[1] }, reveal],
  });
  assert.deepEqual(promise(sage, C, 0), [], "a late promise does not change the proposal");

  assert.deepEqual(sage.receive(voteOf(sage, C, 0, roster)), [
    "store sage/roster",
    `notice roster-signed 0 1 ${BEGINS_AT + 2000}`,
    "roster → all",
    "roster → B",
    "roster → C",
    "roster → ada",
    "timer sage/keys in 2000 ms",
    "timer sage/reveal in 542000 ms",
  ]);
  assert.deepEqual(sage.sent("roster"), certificateOf(sage, [A, C], roster, 0));
  assert.deepEqual(sage.receive(voteOf(sage, B, 0, roster)), []);
  assert.deepEqual(sage.fire("ballot"), []);
});

test("member list: promises and votes for another ballot or list, or from a stranger, do not count", () => {
  const sage = oneOfThree();
  assert.deepEqual(promise(sage, B, 0), []);
  assert.deepEqual(sage.receive(voteOf(sage, B, 0, listOf(ada))), []);
  sage.open();
  assert.deepEqual(sage.receive(voteOf(sage, B, 0, listOf(ada))), []);
  assert.deepEqual(promise(sage, B, 3), []);
  assert.deepEqual(promise(sage, ada, 0), []);
  assert.deepEqual(sage.validity, { outcome: "reject", code: "not-a-sage" });
  promise(sage, B, 0);
  const { roster } = sage.sent("roster-propose");
  for (const vote of [voteOf(sage, B, 3, roster), voteOf(sage, B, 0, listOf(bea)), voteOf(sage, ada, 0, roster)])
    assert.deepEqual(sage.receive(vote), []);
});

test("member list: each sage retries with its own next ballot, after 1.5 to 3 seconds", () => {
  for (const [self, ballots] of [
    [A, [0, 3, 9]],
    [B, [1, 4, 10]],
    [C, [2, 5, 11]],
  ]) {
    const sage = oneOfThree({ self });
    const used = [() => sage.open(), () => sage.fire("ballot"), () => sage.fire("ballot")].map((act, index) => {
      if (index === 2) prepare(sage, self === C ? A : C, 8);
      assert.equal(act().includes("contest-request → ada"), index > 0, "a member may have the list of a failed sage");
      assert.ok(sage.timerIn("ballot") >= 1500 && sage.timerIn("ballot") <= 3000);
      return sage.sent("roster-prepare").ballot;
    });
    assert.deepEqual(used, ballots);
  }
});

test("member list: a promise is stored before it is sent, closes the registration, and survives a restart", () => {
  const sage = oneOfThree();
  assert.deepEqual(prepare(sage, B, 4, 1), [], "another epoch");
  assert.deepEqual(prepare(sage, B, 4), [...CLOSING, "admissions → B", "roster-promise → B", "timer sage/ballot"]);
  const reveal = { sage: A.id, session: 0, preimage: CHAIN[1] };
  assert.deepEqual(sage.sent("roster-promise"), { epoch: 0, ballot: 4, accepted: null, reveal, heard: [ada.id] });
  assert.ok(sage.timerIn("ballot") >= 3000 && sage.timerIn("ballot") <= 6000, "the proposer gets time to finish");

  assert.deepEqual(sage.restart(), ["timer sage/sync in 1000 ms", "timer sage/ballot"]);
  assert.equal(sage.timerIn("ballot"), 1500);
  assert.deepEqual(sage.view, { holdsSeat: true, registered: 1, everybody: 1, closed: true });
  assert.deepEqual(prepare(sage, B, 4), []);
  assert.deepEqual(prepare(sage, C, 2), []);
  assert.deepEqual(propose(sage, C, 2, listOf(ada)), []);
  assert.equal(prepare(sage, C, 5)[0], "store sage/ballots");
});

test("member list: a promise names the machines that were heard in the last 15 seconds", () => {
  const sage = oneOfThree();
  sage.register(dan);
  sage.now += 1;
  sage.register(cyd);
  sage.register(bea, { role: "guest" });
  sage.now += 15_000;
  for (const { id } of [ada, eve]) sage.step({ type: "peer-connected", peer: id });
  prepare(sage, B, 1);
  assert.deepEqual(sage.sent("roster-promise").heard, [ada.id, cyd.id]);
});

test("member list: a sage accepts a proposal only from the ballot's owner, and reports it in later promises", () => {
  const sage = oneOfThree();
  const roster = listOf(bea);
  assert.deepEqual(propose(sage, C, 4, roster), []);
  assert.deepEqual(propose(sage, B, 4, listOf(bea, 1)), []);
  assert.deepEqual(propose(sage, B, 4, new Uint8Array(3)), []);
  assert.deepEqual(propose(sage, B, 4, roster), ["store sage/ballots", "roster-vote → B"]);
  assert.deepEqual(sage.sent("roster-vote"), { epoch: 0, ballot: 4, roster: hashOf(roster) });
  sage.restart();
  assert.deepEqual(prepare(sage, C, 2), []);
  prepare(sage, C, 5);
  assert.deepEqual(sage.sent("roster-promise").accepted, { ballot: 4, roster });
});

test("member list: the list that was accepted in the highest ballot is proposed again", () => {
  for (const [ballot, winner] of [
    [1, bea],
    [4, cyd],
  ]) {
    const sage = oneOfThree();
    propose(sage, C, 2, listOf(bea));
    prepare(sage, C, 5);
    sage.fire("ballot");
    promise(sage, B, 6, { accepted: { ballot, roster: listOf(cyd) } });
    assert.deepEqual(proposed(sage).members, [memberOf(winner)]);
  }
});

test("member list: where one sage may act alone, it first waits eight seconds for the others", () => {
  const sage = oneOfThree({ sages: [A, B], needsMajority: false });
  sage.open(30_000);
  assert.ok(!sage.fire("ballot", BEGINS_AT + 7999).includes("roster-propose → B"));
  assert.ok(sage.fire("ballot", BEGINS_AT + 8000).includes("roster → all"));
  assert.equal(proposed(sage).startsAt, BEGINS_AT + 38_000);
});

test("member list: it has the admitted nodes and guests without the banned, and the earlier keeps a shared name", () => {
  const sage = oneOfThree();
  sage.register(eve, { role: "guest" });
  sage.register(dan, { role: "guest" });
  sage.register(cyd);
  sage.command({ type: "ban", node: cyd.id, reason: "" });
  sage.hear(B, "admissions", { messages: [sage.admission(B, bea, { displayName: "ada", at: BEGINS_AT - 1 })] });
  sage.open();
  promise(sage, B, 0);
  const { members, guests } = proposed(sage);
  assert.deepEqual(
    [...members, ...guests].map(({ id, displayName }) => `${named(id)}: ${displayName}`),
    ["ada: ada (2)", "bea: ada", "dan: dan", "eve: eve"],
  );
});

for (const [situation, { heard = [], marked, stopped = [], returned = [], silentMs = 15_001 }, absent] of [
  ["a node that no sage has heard is absent", { heard: [ada, bea, cyd] }, [dan]],
  ["a large contest's marks count like ids", { heard: [ada], marked: [cyd, dan] }, [bea]],
  ["a node that has just registered is present", { heard: [ada, bea, cyd], silentMs: 15_000 }, []],
  ["sages that hear almost no one presume that all are present", { heard: [ada, bea] }, []],
  ["a node that said goodbye is absent", { stopped: [bea] }, [bea]],
  ["a node that spoke after its goodbye is present", { stopped: [bea], returned: [bea] }, []],
] as const)
  test(`member list: ${situation}`, () => {
    const sage = new LoneSage({ sages: [A, B, C] });
    sage.hear(B, "admissions", { messages: [ada, bea, cyd, dan].map((node) => sage.admission(B, node)) });
    for (const node of stopped) sage.hear(node, "goodbye", { index: -1 });
    for (const node of returned) sage.hear(node, "contest-request", { nonce: new Uint8Array(16) });
    sage.now += silentMs;
    sage.open();
    promise(sage, B, 0, { heard: idsOf(heard), ...(marked && { marks: heardMarks.encode(idsOf(marked)) }) });
    assert.deepEqual(proposed(sage).absent, idsOf(absent));
  });

test("member list: a certificate from anyone is adopted only with a majority of genuine votes", () => {
  const sage = oneOfThree();
  const genuine = certificateOf(sage, [B, C], listOf(bea));
  for (const certificate of [
    certificateOf(sage, [B], listOf(bea)),
    certificateOf(sage, [B, C, ada], listOf(bea)),
    { ...genuine, ballot: 2 },
    { ...genuine, roster: listOf(cyd) },
    { ...genuine, votes: [genuine.votes[0], { ...genuine.votes[0], sage: C.id }] },
  ])
    assert.deepEqual(sage.hear(ada, "roster", certificate), []);
  const adopting = sage.hear(ada, "roster", genuine);
  assert.deepEqual(adopting.slice(0, 2), ["store sage/roster", `notice roster-signed 0 1 ${STARTS_AT}`]);
  assert.ok(adopting.includes("roster → all"));
  assert.deepEqual(sage.hear(ada, "roster", genuine), []);

  assert.deepEqual(sage.restart(), [
    "timer sage/sync in 1000 ms",
    "timer sage/keys in 60000 ms",
    "timer sage/reveal in 600000 ms",
    "roster → all",
  ]);
  assert.deepEqual(prepare(sage, C, 5), ["roster → C"]);
  assert.deepEqual(sage.sent("roster"), genuine);
});

test("member list: a sage follows its node to another list, and keeps its certificate for the same one", () => {
  const sage = oneOfThree();
  const follow = (certificate) => sage.command({ type: "follow-member-list", certificate });
  const timers = ["timer sage/keys in 60000 ms", "timer sage/reveal in 600000 ms"];
  const adopting = ["store sage/roster", `notice roster-signed 0 1 ${STARTS_AT}`, ...timers];
  assert.deepEqual(follow(certificateOf(sage, [B, C], listOf(bea))), adopting);
  assert.deepEqual(sage.reply, { type: "done" });
  assert.deepEqual(follow(certificateOf(sage, [A, C], listOf(bea))), timers);
  assert.deepEqual(follow(certificateOf(sage, [B, C], listOf(cyd))), adopting);
});

/** The only sage has passed its seat to ada, and has just reclaimed it. */
function afterReclaim() {
  const sage = new LoneSage();
  sage.register(ada);
  sage.command({ type: "transfer", to: ada.id, addresses: [] });
  sage.command({ type: "reclaim", addresses: [] });
  return sage;
}

test("member list: a sage that has reclaimed its seat signs the former holder's list again", () => {
  const sage = afterReclaim();
  const former = certificateOf(sage, [ada], listOf(bea), 4);
  assert.deepEqual(sage.hear(bea, "roster", { ...former, ballot: 5 }), []);
  assert.deepEqual(sage.hear(bea, "roster", former).slice(0, 3), CLOSING);
  assert.deepEqual(sage.sent("roster"), certificateOf(sage, [A], listOf(bea), 5));
});

test("member list: eight seconds after a reclaim, the former holder's list no longer counts", () => {
  const sage = afterReclaim();
  sage.now += 8000;
  assert.deepEqual(sage.hear(bea, "roster", certificateOf(sage, [ada], listOf(bea))), []);
});

test("member list: after another seat's reclaim, a sage takes the renewed certificate, and reports another list", () => {
  const sage = oneOfThree();
  sage.hear(C, "roster", certificateOf(sage, [B, C], listOf(bea)));
  const reclaim = { seat: B.id, serial: 1000, to: B.id, addresses: [], at: sage.now, roster: null };
  const transfer = { ...reclaim, serial: 1, to: ada.id };
  sage.command({ type: "follow-member-list", certificate: certificateOf(sage, [C, ada], listOf(cyd)) });
  sage.hear(B, "authorities", { messages: [transfer, reclaim].map((body) => sage.sign(B, "authority", body)) });

  prepare(sage, B, 4);
  assert.deepEqual(sage.sent("roster-promise").accepted, { ballot: 1, roster: listOf(cyd) });
  assert.deepEqual(sage.hear(B, "roster", certificateOf(sage, [B], listOf(cyd), 4)), []);
  assert.deepEqual(sage.hear(B, "roster", certificateOf(sage, [B, C], listOf(dan), 4)), ["notice roster-superseded"]);
  const renewed = certificateOf(sage, [B, C], listOf(cyd), 4);
  assert.equal(sage.hear(B, "roster", renewed)[0], "store sage/roster");
  assert.deepEqual(sage.hear(B, "roster", renewed), []);
  prepare(sage, B, 7);
  assert.deepEqual(sage.sent("roster"), renewed);
});

test("member list: a postponement opens the registration again, unless a list has been accepted", () => {
  for (const hasAccepted of [false, true]) {
    const sage = oneOfThree();
    prepare(sage, B, 1);
    if (hasAccepted) propose(sage, B, 1, listOf(ada));
    sage.state.decidedStart = sage.now + 10_001;
    const reopening = hasAccepted ? [] : ["delete sage/closed"];
    assert.deepEqual(sage.fire("reschedule"), [...reopening, "timer sage/open in 5001 ms"]);
    assert.equal(sage.view.closed, hasAccepted);
    assert.equal(prepare(sage, B, 4).includes("roster-promise → B"), hasAccepted);
    sage.now += 1;
    assert.ok(prepare(sage, B, 7).includes("roster-promise → B"));
  }
});
