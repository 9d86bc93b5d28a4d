/** What nodes leave out when nothing happens, and when a crowd starts. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { DEFAULT_TIMING } from "../../../sessions/index.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";

function watched(options) {
  const scenario = plainScenario({ workload: [], timing: DEFAULT_TIMING, sessionMs: 600_000, ...options });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const { world } = contest;
  const [sent, notices] = [[], []];
  world.carried = (from, to, { kind }) => sent.push({ from, to, kind, seconds: world.now / 1e6 });
  world.observers.push({ noticed: ({ index }, { type }) => notices.push({ index, type, seconds: world.now / 1e6 }) });
  contest.begin();
  return { contest, world, sent, notices };
}

function block(host, isBlocked) {
  const receive = host.receive.bind(host);
  host.receive = (from, via, message, ...rest) =>
    isBlocked(via, message) ? undefined : receive(from, via, message, ...rest);
}

const blockGossip = (host) => block(host, (via) => via === "gossip");

test("quiet contest: half as many heartbeats, no one is suspected, and a killed leader is soon replaced", () => {
  const workload = [{ atMs: 20_000, node: 2, problem: 0, verdict: "AC", costMs: 8000 }];
  const { world, sent, notices } = watched({ participants: 10, clusterSize: 5, workload });
  world.runUntil(55e6);
  const beatsFrom = (second) =>
    sent.filter(({ kind, seconds }) => kind === "heartbeat" && seconds >= second && seconds < second + 3).length;
  assert.deepEqual([beatsFrom(15) / beatsFrom(25), beatsFrom(52) / beatsFrom(25)], [0.5, 0.5]);
  assert.deepEqual(
    notices.filter(({ type }) => ["suspected", "died", "re-election"].includes(type)),
    [],
  );
  world.crash(notices.find(({ type }) => type === "leading").index);
  world.runUntil(56e6);
  assert.equal(notices.filter(({ type }) => type === "leading").length, 2);
});

test("crowd: before the start, no one asks the sage for a leader", () => {
  const { contest, world, sent } = watched({
    participants: 30,
    joining: "sages",
    lobby: { startMs: 8000, arrivalsMs: 1 },
  });
  world.runUntil(8e6);
  assert.equal(contest.stateOf(world.hosts[1]).live.roster.members.length, 30);
  assert.deepEqual(
    sent.filter(({ kind, to }) => kind === "hello" && to === 0),
    [],
  );
});

test("crowd: nodes that miss a block's gossip get it from their neighbours, and not from the leader", () => {
  const workload = [{ atMs: 5000, node: 2, problem: 0, verdict: "AC", costMs: 100 }];
  const { contest, world, sent } = watched({ participants: 40, clusterSize: 5, workload });
  world.runUntil(4e6);
  const { leader, ledger, chain } = contest.stateOf(world.hosts[0]).live;
  const isBusy = ({ id }) => id === leader.leader || ledger.council.includes(id);
  const deaf = world.hosts.filter((host) => host.index > 2 && !isBusy(host)).slice(0, 4);
  deaf.forEach(blockGossip);
  world.runUntil(9e6);
  const asked = sent.filter(({ kind, from }) => kind === "log-request" && deaf.includes(world.hosts[from]));
  assert.ok(asked.length >= deaf.length && !asked.some(({ to }) => isBusy(world.hosts[to])));
  for (const host of deaf) assert.deepEqual(contest.stateOf(host).live.chain.committed.head, chain.committed.head);
});

test("crowd: a block whose announcement is lost soon reaches everyone through the cluster leaders", () => {
  const workload = [{ atMs: 6000, node: 2, problem: 0, verdict: "AC", costMs: 100 }];
  const { contest, world } = watched({ participants: 60, clusterSize: 7, workload });
  world.runUntil(5.9e6);
  world.hosts.forEach(blockGossip);
  world.runUntil(8.5e6);
  const behind = world.hosts.slice(1).filter((host) => contest.stateOf(host).live.ledger.submissions.size === 0);
  assert.equal(behind.length, 0);
});

test("crowd: a cluster's leader that speaks of a block and never sends it does not keep its members behind", () => {
  const workload = [{ atMs: 6000, node: 2, problem: 0, verdict: "AC", costMs: 100 }];
  const { contest, world } = watched({ participants: 40, clusterSize: 5, workload });
  world.runUntil(5.9e6);
  const { leader, ledger, sessions } = contest.stateOf(world.hosts[0]).live;
  const isBusy = (id) => id === leader.leader || ledger.council.includes(id);
  const mute = [...sessions[0].leaders.values()].find((each) => !isBusy(each.leader));
  const members = sessions[0].drawn.map.clusters[mute.cluster];
  const deaf = world.hosts.filter(({ id }) => members.includes(id) && id !== mute.leader && !isBusy(id));
  deaf.forEach(blockGossip);
  // The first requests to anyone else are lost too.
  for (const host of world.hosts)
    block(host, (_, { kind }) => kind === "log-request" && (host.id === mute.leader || world.now < 8e6));
  world.runUntil(20e6);
  assert.deepEqual(new Set(deaf.map((host) => contest.stateOf(host).live.ledger.submissions.size)), new Set([1]));
});

test("quiet crowd: every cluster reports to the leader well before its members would count as dead", () => {
  const timing = { ...DEFAULT_TIMING, standingClusters: 2 };
  const { contest, world } = watched({ participants: 24, clusterSize: 3, timing });
  world.runUntil(8e6);
  const leader = world.hosts.map((host) => contest.stateOf(host)).find(({ live }) => live.leading !== null);
  for (let micros = 8e6; micros < 14e6; micros += 1e5) {
    world.runUntil(micros);
    const ageMs = leader.now - Math.min(...leader.live.clusterNotified.values());
    assert.ok(ageMs > 0 && ageMs <= 0.6 * timing.deadMs, `a report is ${ageMs} ms old`);
  }
});
