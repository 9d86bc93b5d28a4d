/** When a sage or the members give the council up, and what they then propose. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { onHello } from "../../sessions/liveness/heartbeats.ts";
import { peerOf } from "../../sessions/liveness/state.ts";
import { electorsAfter } from "../../protocol/ledger/clusters/electors.ts";
import { hashOfText } from "../../protocol/model/index.ts";
import { checkReplacement, countMemberVote, onMemberPoll } from "../../sessions/recovery/by-members.ts";
import {
  checkForTakeover,
  checkIntervalMs,
  councilHeardAt,
  silenceLimitMs,
  takeoverCauseOf,
} from "../../sessions/recovery/takeover.ts";
import { idsOf, sign } from "../support/signers.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const LIMIT = 120_000;
const sages = idsOf(SAGES);
const members = idsOf(MEMBERS);
const council = members.slice(0, 3);

/** A sage that last heard its council and saw a block `LIMIT` ago. */
function watching(rank = 0, manifest = {}) {
  const node = loneNode(SAGES[rank], manifest);
  const { m, live } = node;
  const then = m.now;
  const hear = (nodes, agoMs = 0) => nodes.forEach((id) => (peerOf(m, id).heardAt = m.now - agoMs));
  hear(council);
  m.now += LIMIT;
  live.chain.committed = { ...live.chain.committed, councils: [council], at: then };
  live.ledger.term = 0;
  Object.assign(live.recovery, { lotFollowedAt: m.now, lookedAt: m.now });
  const look = (laterMs) => {
    m.now += laterMs;
    return checkForTakeover(m, live, sages);
  };
  return { ...node, ...live, past: then, hear, look };
}

/** Each of these changes one thing about that sage. */
const FACTS = {
  "a submission waits": ({ ledger }) => ledger.pending.set("a", {}),
  "a guest waits": ({ m }) => m.guests.admissions.set("a", {}),
  "a command waits": ({ m }) =>
    (m.requests = new Map([
      [
        "a",
        {
          message: sign(SAGES[0], "order", {
            nonce: new Uint8Array(16),
            at: 0,
            action: { type: "finalize", board: m.contest },
          }),
        },
      ],
    ])),
  "it was greeted": ({ recovery, past }) => (recovery.greetedAt = past + 1),
  "it was greeted long ago": ({ recovery, past }) => (recovery.greetedAt = past),
  "it slept": ({ recovery, past }) => (recovery.watchedSince = past + 1),
  "a block came": ({ chain }) => (chain.committed.at += 1),
  "its clock is in doubt": ({ m }) => (m.clock.check = { isWaiting: true }),
  "the log does not name it": ({ m }) => (m.self = "successor"),
  "it was appointed": ({ m }) => (m.config.authorities = []),
  "confirmations are awaited": ({ confirming }) => (confirming.isAwaited = true),
  "it may confirm": ({ confirming }) => (confirming.isTrusted = true),
  "it has a report": ({ confirming }) => (confirming.report = {}),
  "a removal is unlogged": ({ m }) =>
    (m.joining.seats.departureOf = (id) => (id === sages[1] ? { head: {} } : undefined)),
  "a hand-over is unlogged": ({ m }) => (m.joining.seats.departureOf = () => ({ at: 0 })),
  "a sage is the council": ({ chain }) => (chain.committed.councils = [[sages[1]]]),
  "a peer is connected": ({ m }) => (peerOf(m, members[5]).connected = true),
  "the council answers": ({ hear }) => hear(council),
  "it was out of reach": ({ recovery, past }) => (recovery.unreachableAt = past + 1),
  "members replaced it": ({ recovery }) => (recovery.falseReplacement = 0),
  "they were overruled": ({ ledger }) => ledger.history.recoveries.push({ index: 0 }),
  "no term began": ({ ledger }) => (ledger.term = -1),
  "the lot is ignored": ({ recovery, past }) => (recovery.lotFollowedAt = past),
  "the leader answers": ({ live }) => (live.leader = { leader: council[0] }),
  "the leader is dead": ({ live }) => (live.leader = { leader: members[5] }),
  "an old request is unlogged": ({ watched, past }) => watched.set("old", { since: past }),
  "a new request is unlogged": ({ watched, past }) => watched.set("new", { since: past + 1 }),
};

const CAUSES = {
  silent: [
    "a submission waits",
    "a guest waits",
    "a command waits",
    "it was greeted",
    "a removal is unlogged",
    "the log does not name it, it was appointed",
    "the log does not name it, confirmations are awaited",
    "confirmations are awaited, it may confirm, it has a report",
    "a sage is the council, a peer is connected",
  ],
  failing: [
    "the council answers, members replaced it",
    "the council answers, no term began",
    "the council answers, the lot is ignored",
    "the council answers, a submission waits",
    "the council answers, a submission waits, the leader is dead",
    "the council answers, an old request is unlogged, a new request is unlogged",
  ],
  none: [
    "it was greeted long ago, it was appointed, it has a report, a hand-over is unlogged, a peer is connected",
    "the log does not name it",
    "confirmations are awaited, it may confirm",
    "a sage is the council",
    "a submission waits, it slept",
    "a submission waits, a block came",
    "a submission waits, its clock is in doubt",
    "the council answers, a new request is unlogged",
    "the council answers, members replaced it, they were overruled",
    "the council answers, no term began, it was out of reach",
    "the council answers, a submission waits, the leader answers",
  ],
};

for (const [cause, situations] of Object.entries(CAUSES))
  for (const situation of situations)
    test(`takeover: ${situation}: the cause is ${cause}`, () => {
      const sage = watching();
      for (const fact of situation.split(", ")) FACTS[fact](sage);
      assert.equal(takeoverCauseOf(sage.m, sage.live) ?? "none", cause);
    });

test("takeover: silence is measured by the majority of each council, and sages are replaced sooner", () => {
  const { m, live, chain, hear } = watching();
  [10, 30, 20].forEach((agoMs, index) => hear([council[index]], agoMs));
  chain.committed.councils = [[m.self], council];
  assert.equal(councilHeardAt(m, live), m.now - 20);
  assert.deepEqual([silenceLimitMs(m, sages), silenceLimitMs(m, [...sages, ...council])], [15_000, LIMIT]);
  assert.equal(silenceLimitMs(watching(0, { sageMajority: true }).m, sages), LIMIT);
  assert.equal(silenceLimitMs({ ...m, timing: { recoveryMs: LIMIT, deadMs: 10_000 } }, sages), 20_000);
  assert.deepEqual(
    [8000, 60_000, 240_000].map((recoveryMs) => checkIntervalMs({ timing: { recoveryMs } })),
    [1000, 5000, 10_000],
  );
});

test("takeover: a look greets those in office and a few members, and notes sleep and outages", () => {
  const { m, live, ledger, recovery, hear, look, sent } = watching();
  live.leader = { leader: "leader" };
  hear(council);
  recovery.rollCall = { at: 0 };
  ledger.council = loneNode(SAGES[0]).live.chain.committed.councils[0];
  look(15_000);
  assert.partialDeepStrictEqual(recovery, { watchedSince: 0, unreachableAt: 0, lotFollowedAt: m.now, rollCall: null });
  const greeted = new Set(sent().map(({ to }) => to));
  for (const id of [...council, "leader", ...sages.slice(1)]) assert.ok(greeted.delete(id));
  assert.ok(greeted.size > 0 && greeted.size <= 4 && greeted.isSubsetOf(new Set(members)));
  ledger.council = [];
  look(15_001);
  assert.partialDeepStrictEqual(recovery, { watchedSince: m.now, unreachableAt: m.now, lotFollowedAt: m.now - 15_001 });
});

function afterRollCall(rank, answering, manifest = {}) {
  const sage = watching(rank, manifest);
  FACTS["a submission waits"](sage);
  assert.equal(sage.look(0), undefined);
  assert.deepEqual(new Set(sage.sent().map(({ to }) => to)).add(sage.m.self), new Set([...members, ...sages]));
  sage.hear(answering);
  return sage;
}

test("takeover: the living sages take turns after a roll call, and name those who answered", () => {
  for (const [rank, living, turnMs] of [
    [0, sages, 2500],
    [1, sages, 7500],
    [3, sages, 12_500],
    [3, [sages[3]], 2500],
  ]) {
    const { look } = afterRollCall(rank, [...living, ...members.slice(3)]);
    assert.deepEqual(
      [look(turnMs - 1), look(1)],
      [undefined, { council: living, living: [...living, ...members.slice(3)].map(String).sort() }],
    );
  }
});

test("takeover: an old roll call is repeated, and a new block disproves silence but not failure", () => {
  for (const [change, proposes] of [
    [({ at }) => ({ at: at - 57_500 }), true],
    [({ at }) => ({ at: at - 57_501 }), false],
    [() => ({ head: "earlier" }), false],
  ]) {
    const { recovery, look } = afterRollCall(0, []);
    Object.assign(recovery.rollCall, change(recovery.rollCall));
    assert.equal(look(2500) !== undefined, proposes);
  }
  const sage = afterRollCall(0, council);
  FACTS["members replaced it"](sage);
  sage.recovery.rollCall.head = "earlier";
  assert.equal(sage.look(2500).overrules, true);
});

test("takeover: it needs enough sages, and without a fallback three members or the contest's end", () => {
  for (const [manifest, answering, proposes] of [
    [{ sageMajority: true }, sages.slice(0, 2), false],
    [{ sageMajority: true }, sages.slice(0, 3), true],
    [{ fallback: false }, members.slice(-2), false],
    [{ fallback: false }, members.slice(-3), true],
    [{ fallback: false, durationMs: 1000 }, [], true],
  ])
    assert.equal(afterRollCall(0, answering, manifest).look(2500) !== undefined, proposes);
});

const POLL_MS = LIMIT / 4;
const ELECTORS = electorsAfter(loneNode(MEMBERS[0]).live.ledger, -1).order;

/** The last member of the lot, in a contest whose council is the first three. */
function elector() {
  const node = loneNode(MEMBERS.find(({ id }) => id === ELECTORS.at(-1)));
  const { m, live, sent } = node;
  live.chain.committed = { ...live.chain.committed, councils: [ELECTORS.slice(0, 3)], at: m.now };
  /** Returns the councils that it votes for in that many polls. */
  function poll(count, answering) {
    return Array.from({ length: count }, () => {
      m.now += POLL_MS;
      for (const id of answering) peerOf(m, id).heardAt = m.now;
      onMemberPoll(m, live);
      return sent().find(({ kind }) => kind === "recovery-vote")?.council;
    });
  }
  return { ...node, poll };
}

const votesIn = (polls) => polls.filter((vote) => vote !== undefined).length;

test("members' takeover: it comes later than a sage's, and names the first members of the lot that answer", () => {
  const { poll } = elector();
  const answering = [ELECTORS[1], ...ELECTORS.slice(4)];
  assert.equal(votesIn(poll(5, answering)), 0);
  assert.deepEqual(
    poll(1, answering).map((vote) => new Set(vote)),
    [new Set(answering.slice(0, 3))],
  );
  assert.equal(
    votesIn([...poll(1, ELECTORS), ...poll(5, answering)]),
    0,
    "an answer of the council starts the count again",
  );
});

test("members' takeover: there is no vote for fewer than three, nor from an excluded or a damaged node", () => {
  const [lonely, excluded, damaged] = [elector(), elector(), elector()];
  excluded.live.ledger.excluded.add(excluded.m.self);
  excluded.live.ledger.history.electors.length = 0;
  damaged.m.repair = {};
  const others = ELECTORS.slice(3);
  assert.deepEqual(
    [lonely.poll(6, [others[0]]), excluded.poll(6, others), damaged.poll(6, others)].map(votesIn),
    [0, 0, 0],
  );
});

test("members' takeover: it takes a majority of the electors, for the same council on top of the same block", () => {
  const { live } = elector();
  const { head } = live.chain.committed;
  const statement = { attempt: 6, base: head, council: members.slice(3, 6), byMembers: true };
  const vote = (voter, changes) => countMemberVote(live, { ...statement, ...changes }, voter, new Uint8Array(64));
  for (const voter of [...members.slice(0, 4), members[0], sages[0]]) assert.equal(vote(voter), undefined);
  for (const changes of [{ attempt: 7 }, { council }, { base: { ...head, hash: hashOfText("other") } }])
    assert.equal(vote(members[4], changes), undefined);
  assert.deepEqual(
    vote(members[4]).votes.map(({ sage }) => sage),
    members.slice(0, 5),
  );
});

function isReplacementReported({ agoMs = 0, watchedMs = LIMIT, answering = 2 }) {
  const { m, live, hear, notices } = watching();
  const { history } = live.ledger;
  history.councils.push({ index: 0, council }, { index: 5, council: members.slice(3, 6) });
  history.replacements.push({ index: 5, at: m.now - agoMs, voters: members.slice(3) });
  live.recovery.watchedSince = m.now - watchedMs;
  hear(council.slice(0, answering));
  checkReplacement(m, live);
  checkReplacement(m, live);
  const isReported = live.recovery.falseReplacement === 5;
  assert.deepEqual(notices(), isReported ? [{ type: "false-recovery", voters: members.slice(3) }] : []);
  return isReported;
}

test("members' takeover: a sage reports its voters once, and only if it has heard the old council all along", () => {
  assert.deepEqual([{}, { agoMs: POLL_MS - 1 }].map(isReplacementReported), [true, true]);
  assert.deepEqual([{ agoMs: POLL_MS }, { watchedMs: LIMIT - 1 }, { answering: 1 }].map(isReplacementReported), [
    false,
    false,
    false,
  ]);
});

test("recovery: a hello is answered with it, unless the sender has later blocks and would only greet again", () => {
  const { m, live } = loneNode(SAGES[0]);
  const { head } = live.chain.committed;
  const votes = [{ sage: sages[0], signature: new Uint8Array(64) }];
  live.recovery.known = { statement: { attempt: 1, base: head, council: [sages[0]] }, votes };
  const isSentAt = (theirs) => {
    m.effects.length = 0;
    onHello(m, live, { session: 0, head: theirs }, members[0]);
    return m.effects.some(({ message }) => message?.kind === "recovery");
  };
  assert.deepEqual([head, { index: head.index + 1, hash: hashOfText("later") }].map(isSentAt), [true, false]);
});
