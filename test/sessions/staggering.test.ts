/** Thousands of nodes take turns at the sage and at the central leader. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { reportLeadership } from "../../sessions/election/cluster-election.ts";
import { centralTimeoutMs } from "../../sessions/election/timeouts.ts";
import { isClusterLost } from "../../sessions/liveness/dead-nodes.ts";
import { preparationDelayMs } from "../../sessions/liveness/staggering.ts";
import { onTimer } from "../../sessions/timer.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

/** The leader of one cluster among so many nodes, at the start. */
function among(nodes, cluster = 1, sessionMs = 600_000) {
  const node = loneNode(MEMBERS[0], { sessionMs });
  const { m, live } = node;
  m.line = { ...m.line, bytesPerSecond: 1e6 };
  live.roster = { ...live.roster, members: Array.from({ length: nodes }) };
  const map = { clusters: Array.from({ length: nodes / 5 }) };
  live.sessions = [{ session: 0, cluster, enteredAt: m.now, drawn: { map } }];
  live.leader = { cluster: null, session: 0, round: 0, leader: MEMBERS[1].id };
  const votes = [{ voter: m.self, head: null, signature: new Uint8Array(64) }];
  const certificate = { cluster, session: 0, round: 0, leader: m.self, votes };
  live.clusterElection = { role: { type: "settled", certificate } };
  return node;
}

function secondOfReport({ m, live, sent }) {
  return Array.from({ length: 30 }).findIndex(() => {
    reportLeadership(m, live, false);
    m.now += 1000;
    return sent().length > 0;
  });
}

test("staggering: the clusters of 3,000 nodes report over 20 s, or over a quarter of a short session", () => {
  const nodes = [among(3000, 30), among(3000, 330), among(3000, 599), among(3000, 599, 20_000)];
  assert.deepEqual(nodes.map(secondOfReport), [1, 11, 20, 5]);
});

test("staggering: first candidates, and all clusters of 1,000 nodes, report at once", () => {
  assert.deepEqual([among(3000, 300), among(1000, 199)].map(secondOfReport), [0, 0]);
});

test("staggering: a cluster that has a task does not wait for its turn", () => {
  const node = among(3000, 599);
  const scheduler = { session: 0, clusters: { 599: { tasks: 1 } } };
  node.live.ledger = { ...node.live.ledger, scheduler };
  assert.equal(secondOfReport(node), 0);
});

test("staggering: a cluster and the central leader do not give each other up before its turn", () => {
  const { m, live } = among(3000, 330);
  assert.equal(centralTimeoutMs(m, live), 16_000);
  live.leading = { openedAt: m.now };
  const isLostAfter = (ms) => isClusterLost({ ...m, now: m.now + ms }, live, 330);
  assert.deepEqual([18_500, 18_501].map(isLostAfter), [false, true]);
});

function longestDelaySeconds(nodes, leftMs) {
  const { m, live } = among(nodes);
  m.now -= leftMs;
  return Math.round(Math.max(...Array.from({ length: 100 }, () => preparationDelayMs(m, live))) / 1000);
}

test("staggering: nodes spread their questions to the sages, and finish well before the start", () => {
  assert.deepEqual(
    [15_000, 5500, 0].map((leftMs) => longestDelaySeconds(3000, leftMs)),
    [10, 3, 0],
  );
  assert.equal(longestDelaySeconds(1000, 15_000), 0);
  const { m, sent } = among(3000);
  onTimer(m, "preparation");
  assert.equal(sent().filter(({ kind }) => kind === "time-request").length, SAGES.length);
});
