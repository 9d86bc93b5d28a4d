/** One bad line slows only its owner, and large transfers depose no one. The timing is the product's default. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { statusOf } from "../../../sessions/index.ts";
import { begin } from "../forks/script.ts";

const PARTICIPANTS = 8;
const CONTESTANTS = Array.from({ length: PARTICIPANTS }, (_, index) => 1 + index);
const BAD = { upBitsPerSecond: 250_000, downBitsPerSecond: 1_000_000, delayMicros: 100_000 };

function onLines(mbit, options = {}) {
  const line = { upBitsPerSecond: mbit * 1e6, downBitsPerSecond: 50e6, delayMicros: 10_000 };
  const lines = [0, ...CONTESTANTS].map(() => line);
  const seed = Number(process.env.DIKAST_TEST_SEED ?? 1);
  const s = begin({ seed, participants: PARTICIPANTS, clusterSize: 5, timing: {}, problems: 2, lines, ...options });
  const random = s.world.randomness.stream(-1, "sources");
  const now = () => s.world.now / 1e6;
  const judgedAt = new Map();
  const warned = new Set();
  s.world.observers.push({
    noticed(host, { type, submitter, submission }) {
      if (type === "verdict-settled" && submitter === host.id) judgedAt.set(submission, now());
    },
  });
  /** Returns a function that says how many seconds the verdict took. */
  function submit(node, bytes, task = { problem: "p0", language: "cpp" }) {
    const source = new TextEncoder().encode(`// WA 50 ${random.integer(1e9)}`);
    const companions = [{ filename: "more", source: random.bytes(bytes) }];
    const [sentAt, replies] = [now(), s.command(node, { type: "submit", ...task, filename: "a", source, companions })];
    return () => (judgedAt.get(replies[0].submission) ?? Infinity) - sentAt;
  }
  /** These nodes submit one program a second between them. Returns the waits. */
  function work(nodes, seconds, bytes = 3000) {
    const waits = Array.from({ length: seconds }, (_, turn) => {
      const wait = submit(nodes[turn % nodes.length], bytes);
      s.until(now() + 1);
      for (const node of CONTESTANTS) if (s.state(node) && statusOf(s.state(node)).isConnectionSlow) warned.add(node);
      return wait;
    });
    s.until(now() + 10);
    return waits.map((wait) => wait());
  }
  const elections = () =>
    new Set(s.notices.filter(({ type }) => type === "leader-elected").map(({ scope, round }) => `${scope}/${round}`))
      .size;
  return { ...s, now, submit, work, warned, elections, others: (node) => CONTESTANTS.filter((each) => each !== node) };
}

function assertWithin(t, waits, seconds) {
  t.diagnostic(`waits: ${waits.map((wait) => wait.toFixed(1)).join(" ")}`);
  assert.ok(Math.max(...waits) <= seconds, `a verdict took more than ${seconds} s`);
}

const leadsCluster = (s, node) => statusOf(s.state(node)).isClusterLeader;
const bystander = (s) => s.near.find((node) => !leadsCluster(s, node));

for (const [role, choose, options] of [
  ["a judge", bystander, {}],
  ["a council member", (s) => s.far.find((node) => !leadsCluster(s, node)), {}],
  ["a cluster's leader", (s) => s.others(s.leader()).find((node) => leadsCluster(s, node)), { clusterSize: 3 }],
  ["the central leader", (s) => s.leader(), {}],
] as const)
  test(`bad lines: ${role} has one: the others are soon as fast as before, and only its owner is warned`, (t) => {
    const s = onLines(20, options);
    const owner = choose(s);
    s.world.network.lines.change(owner, BAD);
    const own = s.submit(owner, 60_000);
    const waits = s.work(s.others(owner), 30, 10_000);
    assertWithin(t, waits.slice(0, 10), 6);
    assertWithin(t, waits.slice(10), 2);
    assertWithin(t, [own()], 40);
    assert.deepEqual([...s.warned], [owner]);
    s.until(s.now() + 20);
    assert.equal(statusOf(s.state(owner)).isConnectionSlow, undefined);
  });

test("bad lines: 4 MB of answers at 5 Mbit/s: no leader is replaced, and small programs pass them", (t) => {
  const s = onLines(5, { scoring: { rules: { type: "ioi" }, kinds: ["program", "answers"] } });
  const [before, owner] = [s.elections(), bystander(s)];
  const answers = s.submit(owner, 4_000_000, { problem: "p1", language: "text" });
  const waits = s.work(s.others(owner), 90);
  assertWithin(t, waits, 3);
  assertWithin(t, [answers()], 100);
  assert.equal(s.elections(), before);
});

test("bad lines: a node catches up at 1 Mbit/s: no leader is replaced, and verdicts keep coming", (t) => {
  const s = onLines(1);
  const owner = bystander(s);
  s.world.crash(owner);
  s.work(s.others(owner), 120, 100);
  const before = s.elections();
  s.world.start(owner);
  assertWithin(t, s.work(s.others(owner), 15), 3);
  assert.equal(s.ledger(owner).submissions.size, 135);
  assert.equal(s.elections(), before);
});
