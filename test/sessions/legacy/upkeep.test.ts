/** What leaders and sages of older contests do themselves: councils, clusters, freezes, upgrades and the guard. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../protocol/model/index.ts";
import { freezeOnSchedule } from "../../../sessions/administration/legacy/freezes.ts";
import { composeCouncil } from "../../../sessions/council/legacy/composition.ts";
import { replaceDeadMembers } from "../../../sessions/council/legacy/upkeep.ts";
import { refillCluster } from "../../../sessions/evaluation/legacy/refill.ts";
import { leftOut, namedDead } from "../../../sessions/evaluation/legacy/stand-ins.ts";
import { withOlderDoubts, withOlderWarnings } from "../../../sessions/guard/legacy/doubts.ts";
import { noteOlderReport } from "../../../sessions/guard/legacy/reports.ts";
import { isCouncilLost, olderCheckIntervalMs, replaceLostCouncil } from "../../../sessions/recovery/legacy/sages.ts";
import { duties } from "../../../sessions/secrecy/duties.ts";
import {
  ANN,
  BOB,
  CAT,
  idsOf,
  JUDGE,
  LOGIN,
  manifestWith,
  MEMBERS,
  MINUTE,
  minute,
  rulesWith,
  SAGE,
  signerOf,
  STANDBY,
  STRANGER,
} from "../../protocol/ledger/support/log.ts";
import { loggedNode } from "../support/logged-node.ts";

const SIX = idsOf(MEMBERS.slice(0, 6));
const SCHEDULED = rulesWith({ freezeMs: 10 * MINUTE });
const placesOf = (nodes) => nodes.map((node) => SIX.indexOf(node));

function withCouncil(signer, council, overrides = {}, size = 6) {
  const node = loggedNode(signer, { protocol: 2, ...overrides }, { size });
  node.live.chain.committed = { ...node.live.chain.committed, councils: [council] };
  node.live.sessions = [{ session: 0, leaders: new Map(), drawn: { map: { clusterOf: new Map() } } }];
  return node;
}

test("a council of protocol 2: it has its leader, then the clusters' leaders, then others, and no liar", () => {
  const { m, live } = withCouncil(ANN, [], { councilSize: 4 });
  const compose = (leaders, dead) => {
    const view = { session: 0, leaders: new Map(leaders.map((place) => [place, { leader: SIX[place] }])) };
    return placesOf(composeCouncil(m, live, view, new Set(dead.map((place) => SIX[place]))));
  };
  live.ledger.excluded.add(SIX[1]);
  assert.deepEqual(
    [compose([1, 3, 4, 5], []), compose([1, 2, 3, 4], [2]), compose([], [2])],
    [
      [0, 3, 4, 5],
      [0, 3, 4, 5],
      [0, 3, 4, 5],
    ],
  );
  assert.deepEqual(
    [compose([], [2, 3]), compose([2, 3, 4, 5], []).length, compose([], [2, 3, 4, 5]).length],
    [[0, 4, 5], 4, 3],
  );
});

test("a council of protocol 2: its leader replaces a member that is silent or has refused a block", () => {
  const { m, live, log, lead, hear } = withCouncil(ANN, SIX.slice(0, 3), {}, 4);
  const leading = lead();
  const proposedAfter = (ms, state = {}) => {
    log.now += ms;
    hear(BOB.id);
    Object.assign(leading, { status: "active", inFlight: null, cutAt: log.now }, state);
    replaceDeadMembers(m, live);
    return leading.queue.splice(0).map(({ entry }) => [entry.type, ...placesOf(entry.council)]);
  };
  const replaced = [["council", 0, 1, 3]];
  assert.deepEqual(
    [
      proposedAfter(2500),
      proposedAfter(1, { inFlight: {} }),
      proposedAfter(0, { status: "opening" }),
      proposedAfter(0),
      proposedAfter(0),
    ],
    [[], [], [], replaced, []],
  );
  leading.refusals.add(BOB.id);
  assert.deepEqual([proposedAfter(0), proposedAfter(0)], [[["council", 0, 2, 3]], []]);
  live.ledger.excluded.add(SIX[3]);
  assert.deepEqual(proposedAfter(2501), [], "there is no one to replace it with");
});

test("a lost council of protocol 2: after two minutes a sage proposes its survivors and other nodes that answer", () => {
  const { m, live, log, hear, sent } = withCouncil(SAGE, SIX.slice(0, 3));
  Object.assign(live.recovery, { watchedSince: log.now, councilHeardAt: log.now });
  const proposalAt = (minutes, ...heard) => {
    log.at(minutes);
    hear(...heard.map((place) => SIX[place]));
    const proposal = replaceLostCouncil(m, live);
    return proposal && placesOf(proposal.council);
  };
  assert.deepEqual([proposalAt(1, 0, 1), olderCheckIntervalMs(m)], [undefined, 15_000]);
  const greeted = placesOf(sent().map(({ to }) => to));
  assert.deepEqual([greeted.slice(0, 3), greeted.length > 3], [[0, 1, 2], true]);
  log.at(2.99);
  assert.deepEqual([isCouncilLost(m, live), proposalAt(3, 0, 4, 5), isCouncilLost(m, live)], [false, undefined, true]);
  live.ledger.excluded.add(SIX[3]);
  assert.deepEqual(
    [proposalAt(4.98, 0), proposalAt(5.5, 0, 3, 4), proposalAt(5.5, 5)],
    [undefined, undefined, [0, 4, 5]],
  );
  live.ledger.excluded.clear();
  const council = proposalAt(5.5);
  assert.deepEqual([council.length, council[0]], [3, 0]);
  live.catchUp.target = log.head.index + 1;
  assert.equal(proposalAt(5.5), undefined, "it first catches up");
  live.recovery.watchedSince = log.now - 2 * MINUTE + 1;
  assert.equal(isCouncilLost(m, live), false);
});

test("a map of protocol 2: it names the dead members, and the liars that are not needed to reach three", () => {
  const { m, live } = withCouncil(ANN, [], {}, 5);
  const { ledger } = live;
  for (const node of [SIX[4], STRANGER.id]) live.reportedDead.set(node, {});
  assert.deepEqual(placesOf(namedDead(m, live, 1)), [4]);
  ledger.excluded.add(SIX[1]);
  assert.deepEqual(
    [placesOf(leftOut(ledger, 1, [SIX[4]])), placesOf(leftOut(ledger, 1, [SIX[4], SIX[0]]))],
    [[4], [0, 4]],
  );
  for (const node of SIX.slice(2, 4)) ledger.excluded.add(node);
  const [spare, ...dead] = placesOf(leftOut(ledger, 1, [SIX[4]]));
  assert.deepEqual([ledger.excluded.has(SIX[spare]), dead, leftOut(ledger, 1, []).length], [true, [4], 2]);
});

const refill = ({ fillsClusters = true, size = 4, silentMs = 5000, profile = {} }) => {
  const registration = { ...manifestWith({}).registration, late: true, fillsClusters };
  const { m, live, log, lead, hear } = withCouncil(ANN, [], { registration }, size);
  for (const latecomer of [JUDGE, LOGIN]) log.carry(log.admission(latecomer, profile));
  hear(JUDGE.id);
  for (const { id } of [BOB, CAT]) live.dead.add(id);
  log.now += silentMs;
  refillCluster(m, live);
  const { queue } = lead();
  refillCluster(m, live);
  return queue.map(({ entry }) => entry);
};

test("a short cluster of protocol 2: nodes that are there join it, and as many dead ones leave", () => {
  const [{ dead, ...entry }] = refill({});
  assert.deepEqual(
    [entry, dead.length, dead.includes(LOGIN.id), dead.includes(BOB.id) || dead.includes(CAT.id)],
    [{ type: "map", session: 0, epoch: 0, reveals: [] }, 2, true, true],
  );
  const profile = { capabilities: { languages: ["cpp"], judgeProfile: hashOfText("other"), slots: 1 } };
  assert.deepEqual([{ fillsClusters: false }, { size: 6 }, { silentMs: 5001 }, { profile }].flatMap(refill), []);
});

const signedFor = (protocol, now, minutes, before = () => undefined) => {
  const { log, command, actions } = loggedNode(SAGE, { protocol, ...SCHEDULED });
  before(log);
  log.at(now);
  command({
    type: "order",
    wish: minutes === undefined ? { type: "pause", reason: "" } : { type: "extend", byMs: minutes * MINUTE },
  });
  return actions()
    .map(({ type }) => type)
    .join(" ");
};

const lifted = (log) => ["freeze", "unfreeze"].map((type) => log.order({ type }));

test("freezes before protocol 5: a sage freezes first if an earlier end would start the freeze in the past", () => {
  assert.deepEqual(
    [
      signedFor(4, 40, -10),
      signedFor(4, 40, -9),
      signedFor(4, 50, -5),
      signedFor(4, 40, -10, lifted),
      signedFor(4, 40),
      signedFor(5, 40, -10),
    ],
    ["freeze extend", "extend", "extend", "extend", "pause", "extend"],
  );
});

test("freezes before protocol 5: after an early unfreeze a sage freezes on schedule, once and never late", () => {
  const lifted = (signer, at = 20, overrides = SCHEDULED) => {
    const node = loggedNode(signer, { protocol: 4, ...overrides });
    node.log.order({ type: "freeze" });
    node.log.at(at).order({ type: "unfreeze" });
    return node;
  };
  const { m, live, log, actions } = lifted(SAGE);
  const callAt = (ms) => {
    log.now = minute(50) + ms;
    return [duties(m, live)[2], m.requests.size];
  };
  assert.deepEqual([-1251, -1250, 0].map(callAt), [
    [true, 0],
    [true, 1],
    [true, 1],
  ]);
  assert.deepEqual(actions(), [{ type: "freeze" }]);
  m.repair = {};
  assert.deepEqual(
    [callAt(0), callAt(10 * MINUTE)],
    [
      [true, 0],
      [false, 0],
    ],
  );
  const others = [lifted(ANN), lifted(SAGE, 50), lifted(SAGE, 20, {}), loggedNode(SAGE, { protocol: 4, ...SCHEDULED })];
  assert.deepEqual(
    others.map((node) => freezeOnSchedule(node.m, node.live, 0)),
    [false, false, false, false],
  );
});

const OWN = { type: "own" };
const doubtsOf = ({ m, live }, step = "finalize") => withOlderDoubts(m, live, step, m.now, [OWN]);
const typesOf = (doubts) => doubts.map(({ type }) => type);

function guardedContest(protocol = 6) {
  const node = loggedNode(SAGE, { protocol });
  const { council } = node.live.ledger;
  return { ...node, council, others: SIX.filter((id) => !council.includes(id)) };
}

test("the older guard: it doubts a finalization if most members or most of the council do not answer", () => {
  const node = guardedContest();
  const { m, live, log, hear, council, others } = node;
  log.at(60.49).commit();
  hear(council[0]);
  assert.deepEqual(
    [doubtsOf(node), doubtsOf(node, "unfreeze")],
    [[OWN, { type: "members", reachable: 1, members: 6 }], [OWN]],
  );
  assert.deepEqual(typesOf(withOlderWarnings(m, live, [OWN])), ["own", "members"]);
  hear(...others);
  assert.deepEqual(doubtsOf(node), [{ type: "council", count: 2, at: minute(60.49) }, OWN]);
  log.at(60.5).commit();
  hear(...others);
  assert.deepEqual(doubtsOf(node), [OWN], "that council had kept the log until well after the end");
});

const isMissing = (happen, protocol = 6, replacedAt = 30) => {
  const node = guardedContest(protocol);
  const { log, live, hear, council } = node;
  const { history, attendance } = live.ledger;
  log.at(replacedAt).commit();
  log.at(replacedAt + 1).commit();
  const recovery = { index: 2, at: log.now, living: [council[2]] };
  history.recoveries.push(recovery);
  for (const member of council.slice(0, 2)) attendance.absent.set(member, 2);
  log.at(70);
  hear(...SIX);
  happen({ ...attendance, history, recovery, log, member: council[0] });
  return withOlderWarnings(node.m, live, []);
};

test("the older guard: a council that was replaced is missing until most of it has come back", () => {
  const missing = [{ type: "council", count: 2, at: minute(31) }];
  for (const happen of [
    () => undefined,
    ({ returned, departed, member }) => [returned, departed].map((blocks) => blocks.set(member, 2)),
    ({ history }) => history.replacements.push(history.recoveries.pop()),
  ])
    assert.deepEqual(isMissing(happen), missing);
  for (const happen of [
    ({ absent, member }) => absent.delete(member),
    ({ returned, member }) => returned.set(member, 3),
    ({ departed, member }) => departed.set(member, 3),
    ({ history, recovery, member }) => history.replacements.push({ ...recovery, index: 3, living: [member] }),
    ({ log, member }) => log.addStandby(signerOf(member)),
    ({ log }) => log.finalize(),
    ({ log }) => log.at(59),
  ])
    assert.deepEqual(isMissing(happen), [], String(happen));
  assert.deepEqual([isMissing(() => undefined, 2), isMissing(() => undefined, 6, 60.5)], [[], []]);
});

test("the older guard: a removed machine and its held commands are reasons to wait until the contest is final", () => {
  const node = guardedContest();
  const { m, live, log, hear } = node;
  log.addStandby();
  log.at(10).removeStandby();
  log.merge([log.lostCommand(5, { type: "freeze" }, STANDBY)]);
  const doubtsAt = (minutes) => {
    log.at(minutes);
    hear(...SIX);
    return [doubtsOf(node), doubtsOf(node, "unfreeze"), withOlderWarnings(m, live, [OWN])].map((doubts) =>
      typesOf(doubts).join(" "),
    );
  };
  assert.deepEqual(
    [doubtsAt(30), doubtsAt(60)],
    [["removed own held", "removed own held", "own held"], Array(3).fill("removed own held")],
  );
  assert.deepEqual(doubtsOf(node).at(-1), { type: "held", count: 1 });
  log.finalize();
  assert.deepEqual(doubtsAt(61), ["own", "own", "own"]);
});

test("the older guard: before protocol 6 the answer to a greeting stands for a report", () => {
  const { m, live, log } = loggedNode(SAGE, { protocol: 5 });
  log.addStandby();
  noteOlderReport(m, live, log.at(5).head, STANDBY.id);
  assert.partialDeepStrictEqual(m.guard.reports.get(STANDBY.id), {
    askedAt: minute(5),
    unlogged: "nothing",
    followsSince: minute(0),
  });
});
