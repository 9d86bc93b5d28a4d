/** Who is present, who holds a team's mandate, and the councils and clusters that follow from that. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { absenceAllowance, councilByLot } from "../../../protocol/ledger/clusters/attendance.ts";
import { bySortition, sortitionRank } from "../../../protocol/ledger/clusters/cluster-map.ts";
import { electorsAfter } from "../../../protocol/ledger/clusters/electors.ts";
import {
  absentIn,
  beaconOf,
  displayNameOf,
  lotOrder,
  mapOf,
  participantIn,
} from "../../../protocol/ledger/clusters/history.ts";
import { contestantOf, mandateOf, nodeOf } from "../../../protocol/ledger/clusters/mandates.ts";
import { closingLeadMs, revealLeadMs, sessionAt } from "../../../protocol/ledger/clusters/session-clock.ts";
import { isValidCouncil } from "../../../protocol/ledger/log-rules.ts";
import { sharesOf } from "../../../protocol/ledger/scheduling/placement.ts";
import { fromHex, hashOf, hashOfText, TRUSTED } from "../../../protocol/model/index.ts";
import { proveTeamNode } from "../../../protocol/model/messages/mandates.ts";
import { PROFILE } from "../../sessions/support/contest.ts";
import {
  ANN,
  BOB,
  CAT,
  contest,
  enrolled,
  forged,
  GUS,
  GWEN,
  idsOf,
  JUDGE,
  LOGIN,
  MEMBERS,
  minute,
  newLog,
  outcomes,
  repeated,
  SAGE,
  sign,
  signerOf,
  STANDBY,
  STRANGER,
} from "./support/log.ts";
import { newLedger } from "../../../protocol/ledger/new-ledger.ts";

const drawnIn = ({ ledger }, session) => new Set(mapOf(ledger.maps, session).map.clusters.flat());
const absentOf = ({ ledger }) => [...ledger.attendance.absent.keys()];
const mapEntry = (session, more = {}) => ({ type: "map", session, epoch: 0, reveals: [], dead: [], ...more });
const depart = (log, signers, index = log.head.index) =>
  log.commit({ type: "departure", messages: signers.map((signer) => sign(signer, "departure", { index })) });
const comeBack = (log, signer, since = log.ledger.attendance.absent.get(signer.id)) =>
  log.carry(sign(signer, "presence", { since }));
const rollCall = (log, living, more = {}) =>
  log.commit({
    type: "recovery",
    recovery: {
      statement: { attempt: 1, base: log.head, council: [SAGE.id], living: living && idsOf(living), ...more },
      votes: [],
    },
  });

function reports(log, absent, { by = log.ledger.council.slice(0, 2), ...more } = {}) {
  return by.map((node) =>
    sign(signerOf(node), "absence", { term: log.head.term, index: log.head.index, nodes: idsOf(absent), ...more }),
  );
}

const reportAbsent = (log, absent, options = {}) =>
  log.commit({ type: "absence", messages: reports(log, absent, options) });

test("absences: one needs a majority of the council, in this term, about a member that is present", () => {
  const log = newLog({}, 9);
  const { council } = log.ledger;
  const outsider = idsOf(MEMBERS).find((node) => !council.includes(node));
  const unconfirmed = [
    { by: [council[0]] },
    { by: [council[0], council[0]] },
    { by: [council[0], outsider] },
    { term: 1 },
  ].map((options) => reportAbsent(log, [ANN], options));
  assert.deepEqual(
    [...unconfirmed, reportAbsent(log, [GUS, SAGE])].flat(),
    repeated(5, { type: "void", entry: "absence", fault: "not-confirmed" }),
  );
  const [genuine, other] = reports(log, [ANN]);
  assert.deepEqual(outcomes(log.commit({ type: "absence", messages: [genuine, forged(other)] })), ["forged"]);
  assert.deepEqual(reportAbsent(log, [BOB, ANN]), [{ type: "absent", nodes: idsOf([ANN, BOB]) }]);
  assert.deepEqual(
    [log.ledger.attendance.absent.get(ANN.id), outcomes(reportAbsent(log, [ANN]))],
    [log.head.index - 1, ["not-confirmed"]],
  );
});

test("absences: a council can record fewer than half of the members in a session, and three always remain", () => {
  const log = newLog({}, 9);
  const recorded = () => reportAbsent(log, MEMBERS.slice(0, 9))[0].nodes?.length;
  assert.deepEqual([recorded(), recorded()], [4, undefined]);
  assert.deepEqual(
    [1, 2].map((session) => log.beginSession(session) && recorded()),
    [2, undefined],
  );
  assert.deepEqual(absentOf(log), idsOf(MEMBERS.slice(0, 6)));
});

test("absences: only the member's own word about this absence ends it, and an earlier report cannot renew it", () => {
  const log = newLog({}, 9);
  reportAbsent(log, [ANN]);
  const since = log.head.index;
  const invalid = [
    comeBack(log, ANN, since - 1),
    comeBack(log, BOB, since),
    log.carry(log.question(ANN), "presence"),
    log.carry(forged(sign(ANN, "presence", { since }))),
  ];
  assert.deepEqual(
    invalid.flat(),
    ["not-absent", "not-absent", "not-absent", "forged"].map((fault) => ({ type: "void", entry: "presence", fault })),
  );
  assert.deepEqual([comeBack(log, ANN), absentOf(log)], [[{ type: "present", node: ANN.id }], []]);
  const { index } = log.head;
  assert.deepEqual(
    [index - 1, index].flatMap((at) => outcomes(reportAbsent(log, [ANN], { index: at }))),
    ["not-confirmed", "absent"],
  );
});

test("departures: a member's own word makes it absent, and does not change what the council may record", () => {
  const log = newLog({}, 9);
  const allowance = () => absenceAllowance(log.ledger);
  assert.deepEqual(depart(log, [ANN, BOB, ANN, GUS, SAGE]), [{ type: "absent", nodes: idsOf([ANN, BOB]) }]);
  assert.equal(allowance(), 3);
  for (const member of [ANN, BOB]) comeBack(log, member);
  const { index } = log.head;
  assert.deepEqual([allowance(), log.ledger.attendance.departed.size], [4, 0]);
  const invalid = [
    depart(log, [BOB], index - 1),
    log.commit({ type: "departure", messages: [forged(sign(CAT, "departure", { index })), log.question(CAT)] }),
  ];
  assert.deepEqual(
    [invalid.flat(), outcomes(depart(log, [BOB], index))],
    [repeated(2, { type: "void", entry: "departure", fault: "not-present" }), ["absent"]],
  );
});

test("departures: a sage may leave only if there is another, and without a fallback three members must stay", () => {
  const log = newLog({ fallback: false }, 4);
  log.addStandby();
  assert.deepEqual(
    [depart(log, [SAGE, STRANGER, ANN, BOB])[0].nodes, log.ledger.attendance.presentAtDraw],
    [idsOf([SAGE, ANN]), 3],
  );
  assert.equal(depart(newLog({}, 4), MEMBERS.slice(0, 4))[0].nodes.length, 4);
});

test("the council: it is the first members by lot who are present, or the sages if fewer than three are", () => {
  const log = newLog({ councilSize: 5 }, 7);
  const { ledger } = log;
  const order = lotOrder(ledger.maps, 0);
  const placesAfter = (change) => {
    change();
    return councilByLot(ledger)
      .map((node) => order.indexOf(node))
      .sort((a, b) => a - b);
  };
  const leave =
    (...places) =>
    () =>
      depart(
        log,
        places.map((place) => signerOf(order[place])),
      );
  assert.deepEqual([() => undefined, () => ledger.excluded.add(order[0]), leave(2), leave(3, 4)].map(placesAfter), [
    [0, 1, 2, 3, 4],
    [1, 2, 3, 4, 5],
    [1, 3, 4, 5, 6],
    [1, 5, 6],
  ]);
  log.addStandby();
  leave(5)();
  assert.deepEqual(councilByLot(ledger), idsOf([SAGE, STANDBY]));
  assert.deepEqual(
    [SAGE, STANDBY].map((sage) => depart(log, [sage]) && councilByLot(ledger)),
    [[STANDBY.id], idsOf([SAGE, STANDBY])],
  );
  assert.deepEqual(
    [councilByLot(newLog({ fallback: false }, 2).ledger), councilByLot(newLog({ councilSize: 1 }).ledger).length],
    [idsOf([ANN, BOB]), 3],
  );
});

test("the council: it must be a sorted list of members, no longer than the manifest says or three", () => {
  const { ledger } = newLog({ councilSize: 1 });
  const councils = [[ANN, BOB, CAT], [BOB, ANN], [ANN, ANN], [GUS], MEMBERS.slice(0, 4)];
  assert.deepEqual(
    councils.map((council) => isValidCouncil(ledger, idsOf(council))),
    [true, false, false, false, false],
  );
  const beacon = hashOfText("beacon");
  const ranks = bySortition(beacon, idsOf(MEMBERS)).map((node) => sortitionRank(beacon, node));
  assert.ok(ranks.every((rank, index) => index === 0 || ranks[index - 1] < rank));
});

test("the council: sages that overrule it a second time keep it for that session, and then for one more each time", () => {
  const log = newLog();
  const overrule = () => rollCall(log, [...MEMBERS.slice(0, 6), SAGE], { overrules: true });
  const keptSessions = () => [0, 1, 2].filter((session) => councilByLot(log.ledger, session)[0] === SAGE.id);
  assert.deepEqual(
    [0, 1, 2].map(() => overrule() && keptSessions()),
    [[], [0], [0, 1]],
  );
  rollCall(log, undefined, { byMembers: true, council: log.ledger.council });
  assert.deepEqual(keptSessions(), []);
});

test("recoveries: a roll call replaces who is absent, and the session's clusters are drawn again", () => {
  const log = newLog({}, 9);
  depart(log, [ANN]);
  reportAbsent(log, [BOB]);
  assert.deepEqual([rollCall(log, undefined), drawnIn(log, 0).size], [[{ type: "recovered", council: [SAGE.id] }], 9]);
  const submission = log.submit(GUS);
  log.assign(submission);
  const living = MEMBERS.slice(0, 4);
  const entry = {
    type: "recovery",
    recovery: { statement: { council: [SAGE.id], base: log.head, living: idsOf(living) }, votes: [] },
  };
  const changes = log.commit(entry, log.assignment(submission, { cluster: TRUSTED }));
  assert.deepEqual(outcomes(changes), ["recovered", "map", "clusters-changed"]);
  assert.deepEqual(
    [absentOf(log), drawnIn(log, 0), log.ledger.attendance.departed.size],
    [idsOf([...MEMBERS.slice(4, 9), SAGE]), new Set(idsOf(living)), 0],
  );
  assert.deepEqual(outcomes(log.settle(submission, "AC")), ["settled"], "the old cluster's result still counts");
});

test("recoveries: the electors are the members by lot, the absent last, and those that a new council passes over are absent", () => {
  const log = newLog({}, 9);
  const order = lotOrder(log.ledger.maps, 0);
  log.ledger.excluded.add(order[8]);
  depart(log, [signerOf(order[0])]);
  const { index } = log.head;
  log.judged(GUS, "AC");
  const electors = [index - 1, index, index + 9].map((at) => electorsAfter(log.ledger, at));
  const later = { index, order: [...order.slice(1, 8), order[0]], present: 7 };
  assert.deepEqual(
    [electors, log.ledger.history.electors.length],
    [[{ index: -1, order, present: 9 }, later, later], 2],
  );
  rollCall(log, undefined, { byMembers: true, council: [order[2], order[3], order[5]] });
  assert.deepEqual(new Set(absentOf(log)), new Set([order[0], order[1], order[4]]));
  assert.equal(electorsAfter(newLog({ protocol: 4 }).ledger, 0), undefined);
});

test("maps: several clusters are drawn again within a session only once half of their members have departed", () => {
  const log = newLog();
  const redraws = MEMBERS.slice(0, 3).map((member) => depart(log, [member]) && outcomes(log.commit(mapEntry(0)))[0]);
  assert.deepEqual(
    [redraws, drawnIn(log, 0)],
    [["session-begun", "session-begun", "map"], new Set(idsOf(MEMBERS.slice(3, 6)))],
  );
  log.carry(log.admission(STRANGER));
  assert.deepEqual([log.commit(mapEntry(0)), drawnIn(log, 0).has(STRANGER.id)], [[{ type: "map", session: 0 }], true]);
});

test("maps: the next session's is logged in its last 75 seconds, with the members as they were when those began", () => {
  const log = newLog({}, 9);
  const logAt = (minutes, entry) => outcomes(log.at(minutes).commit(entry))[0];
  depart(log, [ANN]);
  log.carry(log.admission(STRANGER));
  assert.deepEqual([logAt(8.74, mapEntry(1)), logAt(8.75, mapEntry(2))], ["too-early", "too-early"]);
  depart(log, [BOB]);
  log.carry(log.admission(JUDGE));
  log.ledger.excluded.add(CAT.id);
  const entries = [mapEntry(1, { dead: [BOB.id] }), mapEntry(1, { epoch: 1 }), mapEntry(1), mapEntry(1)];
  assert.deepEqual(
    [...entries.map((entry) => logAt(9, entry)), logAt(10, mapEntry(1))],
    ["dead-not-confirmed", "unknown-epoch", "map", "not-newer", "too-late"],
  );
  assert.deepEqual(
    [ANN, BOB, CAT, STRANGER, JUDGE].map(({ id }) => drawnIn(log, 1).has(id)),
    [false, true, false, true, false],
  );
  assert.deepEqual(
    [2, 3].map((session) => [...absentIn(log.ledger.maps, session)]),
    [idsOf([ANN, CAT]), [CAT.id]],
  );
  assert.equal(lotOrder(log.ledger.maps, 1).at(-1), JUDGE.id, "it could have chosen a key that suits the beacon");
  log.beginSession(1);
  assert.equal(logAt(11, mapEntry(0)), "session-begun");
});

const hashed = (hash) => hashOf(fromHex(hash));

test("maps: a further one can only add the sages' reveals, and a false reveal changes nothing", () => {
  const reveals = [SAGE, STANDBY].map(({ id }) => ({ sage: id, session: 1, preimage: hashOfText(id) }));
  const beacon = reveals.map(({ sage, preimage }) => ({ sage, tip: hashed(hashed(preimage)) }));
  const [log, atOnce] = [0, 1].map(() => newLog({ beacon }).at(9));
  const logged = (...added) => [outcomes(log.commit(mapEntry(1, { reveals: added })))[0], beaconOf(log.ledger.maps, 1)];
  const [, first] = logged(reveals[1]);
  const invalid = [
    { preimage: hashOfText("other") },
    { session: 0, preimage: hashed(reveals[0].preimage) },
    { sage: ANN.id },
  ];
  assert.deepEqual(
    [logged(reveals[1]), ...invalid.map((change) => logged({ ...reveals[0], ...change }))],
    [["not-newer", first], ...repeated(3, ["bad-reveal", first])],
  );
  atOnce.commit(mapEntry(1, { reveals }));
  assert.deepEqual(logged(reveals[0]), ["map", beaconOf(atOnce.ledger.maps, 1)]);
  assert.notEqual(beaconOf(log.ledger.maps, 1), first);
  assert.deepEqual(
    [3, 2].map((session) => beaconOf(log.ledger.maps, session)),
    [hashed(hashed(beaconOf(log.ledger.maps, 1))), hashed(beaconOf(log.ledger.maps, 1))],
  );
  assert.deepEqual(
    [beaconOf(log.ledger.maps, -1), mapOf(log.ledger.maps, 100_002), lotOrder(log.ledger.maps, -1)],
    [undefined, undefined, []],
  );
});

test("maps: the last 64 are kept", () => {
  const log = newLog({ protocol: 2, sessionMs: 1000 }, 3);
  for (let session = 1; session <= 64; session += 1) {
    assert.notEqual(beaconOf(log.ledger.maps, 0), undefined);
    log.commit(mapEntry(session));
    log.now += 1000;
  }
  assert.deepEqual(
    [0, 1].map((session) => beaconOf(log.ledger.maps, session) === undefined),
    [true, false],
  );
});

test("sessions: their clock begins with the contest, and a short one closes and reveals its inputs halfway", () => {
  const { basis } = newLog().ledger;
  assert.deepEqual(
    [-0.01, 0, 9.99, 10].map((minutes) => sessionAt(basis, minute(minutes))),
    [undefined, 0, 0, 1],
  );
  assert.deepEqual(
    [600_000, 60_000].flatMap((sessionMs) => [closingLeadMs({ sessionMs }), revealLeadMs({ sessionMs })]),
    [75_000, 60_000, 30_000, 30_000],
  );
});

test("clusters: one has the languages of a majority of its members, and the capacity of its fastest majority", () => {
  const log = newLog({}, 0);
  const joiners = [
    [ANN, ["c", "cpp"], 9],
    [BOB, ["c", "python3"], 3],
    [CAT, ["java"], 1],
  ];
  for (const [signer, languages, slots] of joiners)
    log.carry(log.admission(signer, { capabilities: { languages, judgeProfile: PROFILE, slots } }));
  log.commit(mapEntry(0));
  const { maps, scheduler } = log.ledger;
  assert.deepEqual([[...scheduler.clusters[0].languages], scheduler.shares], [["c", "text"], [300]]);
  assert.deepEqual(sharesOf(maps, new Map([[CAT.id, { speedPercent: 10 }]]), [[ANN.id], [CAT.id]]), [400, 450]);
});

test("cluster leaders: a certificate counts for a cluster of this session, and only with a later round", () => {
  const log = newLog();
  const [members] = mapOf(log.ledger.maps, 0).map.clusters;
  const elected = (change = {}, voters = members) => {
    const { leader, ...ballot } = { cluster: 0, session: 0, round: 1, leader: members[0], ...change };
    const votes = voters.map((voter) => ({
      voter,
      head: null,
      signature: sign(signerOf(voter), "vote", { ...ballot, candidate: leader, head: null }).signature,
    }));
    return outcomes(log.commit({ type: "cluster-leader", certificate: { ...ballot, leader, votes } }))[0];
  };
  log.ledger.excluded.add(members[1]);
  const invalid = [
    elected({ cluster: null }),
    elected({ session: 1 }),
    elected({ leader: members[1] }),
    elected({ cluster: 2 }),
    elected({}, members.slice(2)),
  ];
  assert.deepEqual(invalid, ["not-a-cluster", "wrong-session", "excluded", "unknown-cluster", "no-majority"]);
  assert.deepEqual(
    [1, 1, 2].map((round) => elected({ round })),
    ["cluster-leader", "not-newer", "cluster-leader"],
  );
  assert.deepEqual(
    log.ledger.scheduler.clusters.map(({ led }) => led),
    [true, false],
  );
  log.beginSession(1);
  assert.equal(log.ledger.leaders.size, 0);
});

const [FIRST, SECOND, THIRD] = MEMBERS.slice(12);

function claim(
  log,
  node,
  { team = GUS, login, serial = mandateOf(log.ledger, team.id).serial, provedFor = node } = {},
) {
  const capabilities = { languages: ["cpp"], judgeProfile: PROFILE, slots: 1 };
  return sign(node, "team-seat", {
    proof: proveTeamNode(contest, provedFor.id, team, login),
    serial,
    capabilities,
    region: "",
  });
}

function withTeam(size = 6, overrides = {}) {
  const log = newLog(overrides, size);
  log.order(enrolled(GUS));
  return { log, take: (node, options) => outcomes(log.carry(claim(log, node, options)))[0] };
}

test("mandates: nodes that have registered themselves sign in: they give up their rows, and one has the mandate", () => {
  const { log, take } = withTeam();
  const { ledger } = log;
  assert.deepEqual([take(ANN), take(BOB), take(BOB)], ["present", "absent", "taken"]);
  assert.deepEqual([log.row(ANN), log.row(BOB), nodeOf(ledger, GUS.id)], [undefined, undefined, ANN.id]);
  assert.deepEqual([participantIn(ledger.maps, BOB.id), ledger.attendance.absent.has(BOB.id)], [undefined, true]);
  assert.deepEqual(ledger.maps.latecomers, []);
});

for (const [situation, prepare, overrides] of [
  ["has submitted", (log) => log.submit(ANN)],
  ["is disqualified", (log) => log.order({ type: "disqualify", node: ANN.id, out: true, reason: "" })],
  ["is excluded", (log) => log.ledger.excluded.add(ANN.id)],
  ["is in a log of protocol 7", () => {}, { protocol: 7 }],
] as const)
  test(`mandates: a node that ${situation} keeps its own row`, () => {
    const { log, take } = withTeam(6, overrides);
    prepare(log);
    assert.equal(take(ANN), "other-role");
  });

test("mandates: a node takes its team's with the team's proof, and becomes a member that does not compete itself", () => {
  const { log, take } = withTeam();
  const { ledger } = log;
  log.submit(ANN);
  assert.deepEqual(
    [
      take(FIRST, { team: GWEN }),
      take(FIRST, { login: LOGIN }),
      take(FIRST, { serial: 1 }),
      take(FIRST, { provedFor: SECOND }),
    ],
    ["unknown-team", "login-reset", "stale", "forged"],
  );
  assert.deepEqual(
    [ANN, GWEN, SAGE].map((node) => take(node)),
    Array(3).fill("other-role"),
  );
  assert.deepEqual(
    [log.question(FIRST), forged(claim(log, FIRST))].flatMap((message) => log.carry(message, "team-seat")),
    ["malformed", "forged"].map((fault) => ({ type: "void", entry: "team-seat", fault })),
  );
  assert.deepEqual([take(FIRST), take(FIRST), take(SECOND)], ["present", "taken", "taken"]);
  assert.deepEqual(
    [nodeOf(ledger, GUS.id), contestantOf(ledger, FIRST.id), displayNameOf(ledger.maps, FIRST.id)],
    [FIRST.id, GUS.id, "Owls"],
  );
  assert.deepEqual(
    [participantIn(ledger.maps, FIRST.id), log.row(FIRST), ledger.maps.members.get(FIRST.id).displayName],
    [undefined, undefined, "Owls"],
  );
});

test("mandates: a teammate takes over from an absent holder, which stays out until it has the mandate again", () => {
  const { log, take } = withTeam();
  take(FIRST);
  depart(log, [FIRST]);
  assert.deepEqual(
    [take(FIRST), take(SECOND), outcomes(comeBack(log, FIRST))[0], contestantOf(log.ledger, FIRST.id)],
    ["taken", "present", "not-absent", FIRST.id],
  );
  rollCall(log, [...MEMBERS.slice(0, 6), FIRST, SECOND, SAGE]);
  assert.deepEqual(
    [absentOf(log), [0, 5].map((session) => drawnIn(log, session).has(FIRST.id))],
    [[FIRST.id], [false, false]],
  );
  const order = lotOrder(log.ledger.maps, 0);
  assert.equal(order.indexOf(SECOND.id) - order.indexOf(FIRST.id), 1, "they share one place in the lot");
  depart(log, [SECOND]);
  assert.deepEqual(
    [take(FIRST), absentOf(log), mandateOf(log.ledger, GUS.id)],
    [
      "present",
      [SECOND.id],
      { holder: FIRST.id, serial: 3, nodes: idsOf([FIRST, SECOND]), formerNodes: 0, silentSince: undefined },
    ],
  );
});

test("mandates: where no one can be recorded as absent, a holder is marked as silent since protocol 5", () => {
  for (const protocol of [4, 7]) {
    const { log, take } = withTeam(2, { protocol, fallback: false });
    take(FIRST);
    const isMarked = () => outcomes(reportAbsent(log, [FIRST]))[0] === "absent";
    assert.deepEqual([isMarked(), isMarked(), absentOf(log)], [protocol === 7, false, []]);
    if (protocol === 4) continue;
    comeBack(log, FIRST, log.head.index - 1);
    assert.deepEqual([take(SECOND), isMarked(), take(SECOND), absentOf(log)], ["taken", true, "present", [FIRST.id]]);
  }
});

test("mandates: a team cannot leave a penalty behind with its old node", () => {
  for (const penalize of [
    ({ ledger }) => ledger.excluded.add(FIRST.id),
    ({ ledger }) => ledger.quarantine.suspended.set(FIRST.id, 0),
    (log) => log.order({ type: "disqualify", node: GUS.id, out: true, reason: "" }),
  ]) {
    const { log, take } = withTeam();
    take(FIRST);
    depart(log, [FIRST]);
    penalize(log);
    assert.equal(take(SECOND), "excluded");
  }
});

test("mandates: one login can add eight nodes, and a reset ends the mandate and begins the count again", () => {
  const { log, take } = withTeam();
  const nodes = MEMBERS.slice(12, 21);
  const taken = nodes.map((node) => {
    const outcome = take(node);
    depart(log, [node]);
    return outcome;
  });
  assert.deepEqual([taken.slice(7), take(THIRD)], [["present", "full"], "present"]);
  log.order(enrolled(GUS, { revision: 2, login: LOGIN.id }));
  assert.deepEqual([nodeOf(log.ledger, GUS.id), log.ledger.attendance.absent.get(THIRD.id)], [GUS.id, log.head.index]);
  const impostor = { id: LOGIN.id, sign: (digest) => JUDGE.sign(digest) };
  assert.deepEqual(
    [undefined, impostor, LOGIN].map((login) => take(nodes[8], { login })),
    ["login-reset", "forged", "present"],
  );
});

test("attendance: a member that the member list calls absent is absent before the first block", () => {
  const { basis } = newLog().ledger;
  const [{ id }] = basis.roster.members;
  const roster = { ...basis.roster, absent: [id] };
  assert.deepEqual([...newLedger({ ...basis, roster }).attendance.absent], [[id, -1]]);
});
