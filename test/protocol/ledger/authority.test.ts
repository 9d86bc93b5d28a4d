/** Who may sign a member list or replace a council, and the pairs of messages that an honest node can sign. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { cachingVerifier } from "../../../protocol/ledger/certificates/caching-verifier.ts";
import { evidenceHolds } from "../../../protocol/ledger/certificates/evidence.ts";
import {
  validateCentralCertificate,
  validateClusterCertificate,
} from "../../../protocol/ledger/certificates/leader.ts";
import {
  encodeCertificate,
  openMemberList,
  parseMemberList,
} from "../../../protocol/ledger/certificates/member-list.ts";
import { isByFormerSages, recoveryHolds } from "../../../protocol/ledger/certificates/recovery.ts";
import { validateVerdict } from "../../../protocol/ledger/certificates/verdict.ts";
import {
  codec,
  fromHex,
  hashOf,
  hashOfText,
  memberList,
  memberListVote,
  recoveryStatement,
  RESULT_KIND,
  Seats,
  signMessage,
  statement,
} from "../../../protocol/model/index.ts";
import { MEMBER_ATTEMPTS_MAX } from "../../../protocol/model/messages/recovery.ts";
import { memberListOf } from "../../sessions/support/contest.ts";
import { contest, forged, idsOf, sign, signersNamed, verifier } from "../../support/signers.ts";

const sages = signersNamed("sage", 3);
const members = signersNamed("member", 8);
const strangers = signersNamed("stranger", 2);
const [node] = members;
const other = hashOfText("other");
const check = { verifier, contest };
const head = { index: 4, term: 5, hash: other };
const reveals = sages.map(({ id }) => ({ sage: id, session: 0, preimage: hashOfText(id) }));
const manifest = {
  protocol: 6,
  sageMajority: true,
  sages: sages.map(({ id }) => ({ id, addresses: [] })),
  beacon: reveals.map(({ sage, preimage }) => ({ sage, tip: hashOf(fromHex(preimage)) })),
};
const seats = new Seats(manifest);
const votesOf = (voters, kind, body) =>
  voters.map((voter) => ({ sage: voter.id, signature: signMessage(voter, contest, kind, body).signature }));
const withForgedVote = (signed) => ({ ...signed, votes: signed.votes.with(0, forged(signed.votes[0])) });
const NO_MAJORITIES = [[sages[0]], [...sages, sages[0]], [...sages, strangers[0]]];

const list = memberListOf(members.slice(0, 2));
const opens = (certificate, protocol = 6) =>
  openMemberList(verifier, contest, { ...manifest, protocol }, seats, certificate) !== undefined;

function listBy(voters, change = {}) {
  const roster = codec.encode(memberList, { ...list, ...change });
  return {
    roster,
    ballot: 1,
    votes: votesOf(
      voters,
      "roster-vote",
      codec.encode(memberListVote, { epoch: 0, ballot: 1, roster: hashOf(roster) }),
    ),
  };
}

test("member list: it needs the votes of a majority of the sages, in one ballot", () => {
  const valid = listBy(sages.slice(1));
  assert.ok(opens(valid));
  for (const certificate of [
    ...NO_MAJORITIES.map((voters) => listBy(voters)),
    withForgedVote(valid),
    { ...valid, ballot: 2 },
    { ...valid, roster: new Uint8Array(3) },
  ])
    assert.ok(!opens(certificate));
  assert.equal(parseMemberList(valid.roster), parseMemberList(valid.roster), "nodes in one process share it");
  assert.equal(encodeCertificate(valid), encodeCertificate(valid));
});

const opensWith = (change, protocol = 6) => opens(listBy(sages, change), protocol);

test("member list: even the sages cannot sign one that is malformed", () => {
  const guests = strangers.map(({ id }) => ({ id, displayName: "guest" }));
  const seated = (teams) => ({
    guests,
    members: list.members.map((member, index) => ({ ...member, team: guests[teams[index]].id })),
  });
  for (const [field, sorted] of Object.entries({ members: list.members, guests, absent: idsOf(list.members), reveals }))
    assert.deepEqual(
      [sorted, sorted.toReversed(), [sorted[0], ...sorted]].map((value) => opensWith({ [field]: value })),
      [true, false, false],
      field,
    );
  for (const change of [{ session: 1 }, { preimage: other }])
    assert.ok(!opensWith({ reveals: reveals.with(1, { ...reveals[1], ...change }) }));
  assert.ok(!opensWith({ reveals: [{ ...reveals[0], sage: node.id }] }));
  assert.ok(!opensWith({ guests: [{ id: node.id, displayName: "both" }] }));
  assert.deepEqual([opensWith({}, 1), opensWith({ guests }, 1)], [true, false]);
  assert.deepEqual(
    [opensWith(seated([0, 1])), opensWith(seated([0, 1]), 3), opensWith(seated([0, 0]))],
    [true, false, false],
  );
});

function recoveryBy(voters, change = {}) {
  const said = { attempt: 1, base: head, council: [node.id], ...change };
  return { statement: said, votes: votesOf(voters, "recovery-vote", codec.encode(recoveryStatement, said)) };
}

const holds = (recovery) => recoveryHolds(verifier, contest, seats, recovery);

test("recovery: the sages need a majority", () => {
  assert.ok(holds(recoveryBy(sages.slice(1), { overrules: true })));
  for (const voters of [...NO_MAJORITIES, members]) assert.ok(!holds(recoveryBy(voters)));
  assert.ok(!holds(withForgedVote(recoveryBy(sages))));
  assert.ok(!holds(recoveryBy(members, { byMembers: true })));
});

for (const [situation, voters, present, change, holds] of [
  ["five of eight", members.slice(3), 8, { attempt: MEMBER_ATTEMPTS_MAX }, true],
  ["exactly half", members.slice(4), 8, {}, false],
  ["three of the five present", members.slice(0, 3), 5, {}, true],
  ["five who have come back", members.slice(3), 3, {}, true],
  ["two of the three present", members.slice(0, 2), 3, {}, false],
  ["a stranger among them", [...members, strangers[0]], 8, {}, false],
  ["a council of strangers", members, 8, { council: idsOf(strangers) }, false],
  ["a roll call", members, 8, { living: [] }, false],
  ["overruling", members, 8, { overrules: true }, false],
  ["an attempt that is reserved for sages", members, 8, { attempt: MEMBER_ATTEMPTS_MAX + 1 }, false],
] as const) {
  test(`recovery by members: ${situation}: ${holds ? "valid" : "invalid"}`, () => {
    assert.equal(
      recoveryHolds(verifier, contest, seats, recoveryBy(voters, { byMembers: true, ...change }), {
        order: idsOf(members),
        present,
      }),
      holds,
    );
  });
}

test("recovery: a former sage has no say, unless it has been appointed again", () => {
  const [former, current] = sages;
  const transfer = (from, to, serial, more = {}) =>
    sign(from, "authority", { seat: former.id, serial, to: to.id, addresses: [], at: 0, roster: null, ...more });
  const logged = new Seats(manifest);
  for (const each of [transfer(former, node, 1), transfer(node, former, 2), transfer(former, node, 3)])
    assert.ok(logged.apply(each, verifier, contest));
  const isVoid = (recovery, ...unlogged) =>
    isByFormerSages(recovery, logged, { chain: [...logged.chain, ...unlogged] });
  const alone = recoveryBy([former]);
  const unrelated = [transfer(node, current, 4), transfer(node, former, 4, { standby: false })];
  assert.deepEqual([isByFormerSages(alone, logged, {}), isVoid(alone, ...unrelated)], [true, true]);
  assert.ok(!isVoid(alone, ...unrelated, transfer(node, former, 4)));
  assert.ok(!isVoid(recoveryBy([former, current])));
  assert.ok(!isVoid(recoveryBy([former], { byMembers: true })));
});

const ballot = { cluster: null, session: 0, round: 7, candidate: node.id, head };
const said = {
  submission: other,
  attempt: 1,
  session: 2,
  cluster: 1,
  verdict: "AC",
  scoreMicros: 1,
  groupScoresMicros: [],
  costMax: 1,
  memoryBytesMax: 1,
  testsDone: 1,
  witness: null,
  digest: other,
};
const vote = (change = {}) => sign(node, "vote", { ...ballot, ...change });
const ack = (change = {}) => sign(node, "ack", { ...head, ...change });
const result = (change = {}, signer = node) =>
  signMessage(signer, contest, RESULT_KIND, codec.encode(statement, { ...said, ...change }));
const proves = (offence, ...messages) => evidenceHolds(check, true, { offence, accused: node.id, messages });

const block = (at) => sign(node, "block", { index: 1, term: 1, previous: other, at, entries: [] });

test("evidence: each offence needs both of its messages, of the right kind", () => {
  for (const [offence, one, two] of [
    ["double-vote", vote(), vote({ candidate: sages[0].id })],
    ["double-ack", ack(), ack({ hash: contest })],
    ["hidden-block", ack({ index: 5 }), vote()],
    ["double-result", result(), result({ verdict: "WA" })],
    ["fork", block(1), block(2)],
  ]) {
    const relabeled = ({ body }) => signMessage(node, contest, "hello", body);
    assert.ok(proves(offence, one, two), offence);
    for (const messages of [[], [one], [one, one], [relabeled(one), two], [one, relabeled(two)]])
      assert.ok(!proves(offence, ...messages), offence);
    for (const other of ["wrong-result", "wrong-assignment"]) assert.equal(proves(other, one, two), false);
  }
});

test("evidence: votes and acknowledgements that an honest node can sign prove nothing", () => {
  for (const change of [{ index: 5 }, { term: 6 }]) assert.ok(!proves("double-ack", ack(), ack(change)));
  assert.ok(!proves("double-vote", vote(), vote({ head: null })));
  assert.ok(proves("hidden-block", ack({ term: 6, index: 3 }), vote()));
  for (const change of [{}, { index: 3 }, { term: 4, index: 9 }, { term: 7 }])
    assert.ok(!proves("hidden-block", ack(change), vote()));
  for (const change of [{ cluster: 1 }, { head: null }])
    assert.ok(!proves("hidden-block", ack({ index: 5 }), vote(change)));
});

const lies = (one, two) => proves("double-result", result(one), result({ ...two, verdict: "WA" }));

test("evidence: two results are a lie only for the same task, profile and secrecy", () => {
  const sealed = new Uint8Array(1);
  const block = other;
  for (const [one, two, expected] of [
    ...[{ submission: contest }, { session: 3 }, { cluster: 2 }, { block }].map((change) => [{}, change, false]),
    [{ profile: other }, { profile: contest }, false],
    [{ profile: other }, { profile: other }, true],
    [{ profile: other }, {}, true],
    [{ block, sealed }, { block }, false],
    [{ block, sealed }, { block, sealed }, true],
    [{ block }, { block }, true],
    [{ sealed }, {}, true],
  ])
    assert.deepEqual([lies(one, two), lies(two, one)], [expected, expected]);
});

const changed = (signed, change) => ({ ...signed, votes: signed.votes.with(1, { ...signed.votes[1], ...change }) });

test("certificates: one bad vote among good ones spoils them", () => {
  const ids = idsOf(members);
  const elected = (cluster, head) => ({
    cluster,
    session: 0,
    round: 7,
    leader: node.id,
    votes: members.map((voter) => ({
      voter: voter.id,
      head,
      signature: sign(voter, "vote", { ...ballot, cluster, head }).signature,
    })),
  });
  const central = elected(null, head);
  const faults = [
    central,
    changed(central, central.votes[0]),
    changed(central, { head: null }),
    withForgedVote(central),
  ].map((each) => validateCentralCertificate(check, each, [ids]));
  assert.deepEqual(faults, [undefined, "duplicate-voter", "misplaced-head", "forged-vote"]);
  assert.equal(validateCentralCertificate({ verifier, contest: other }, central, [ids]), "forged-vote");
  for (const change of [{ dropped: true }, { head }])
    assert.equal(validateClusterCertificate(check, changed(elected(1, null), change), ids), "misplaced-head");
  assert.equal(validateClusterCertificate(check, { ...elected(1, null), leader: sages[0].id }, ids), "foreign-voter");
  const lie = sign(node, "leader", withForgedVote(central));
  for (const messages of [[], [vote()], [lie, vote()], [sign(node, "leader", { ...central, leader: ids[1] })]])
    assert.ok(!proves("false-announcement", ...messages));

  const verdict = {
    statement: said,
    votes: members.map((each) => ({ evaluator: each.id, signature: result({}, each).signature })),
  };
  assert.equal(validateVerdict(check, withForgedVote(verdict), ids, ""), "forged-result");
  assert.equal(validateVerdict(check, verdict, ids, "", { electors: ids.slice(4) }), "no-majority");
});

test("caching verifier: a shortened copy of a known signature is not a hit", () => {
  const cheap = { isCheap: true };
  assert.equal(cachingVerifier(cheap), cheap);
  const caching = cachingVerifier({ verify: () => false });
  caching.remember(new Uint8Array(32), new Uint8Array(64), "a");
  const known = ([digest, signature]) => caching.verify(new Uint8Array(digest), new Uint8Array(signature), "a");
  assert.deepEqual(
    [
      [32, 64],
      [32, 63],
      [31, 65],
    ].map(known),
    [true, false, false],
  );
});
