/** In a rush, a node that neither orders nor judges gets several blocks with one proof, and no other node waits. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { signed } from "../../../sessions/effects.ts";
import { BULK_TIMER } from "../../../sessions/log/bulk.ts";
import { handleEvent } from "../../../sessions/machine.ts";
import { LOG_KEY_PREFIX } from "../../../sessions/log/catch-up.ts";
import { begin } from "../forks/script.ts";
import { range, wait } from "./liars.ts";

/** The sage judges everything. Heartbeats keep their default, because they report blocks that a node lacks. */
const OPTIONS = {
  participants: 16,
  evaluators: "organizers",
  reruns: "none",
  problems: 4,
  machines: { 0: { slots: 16, speed: 1 } },
  timing: { submissionRefillMs: 10 },
};

/**
 * Nodes outside the council submit for six seconds. Asserts that no one waits for her receipt or verdict, and neither
 * the council nor the sage for any block. Returns the counts of the other nodes.
 */
function rush(perSecond, senders, atEnd = (_script) => {}) {
  const s = begin(OPTIONS);
  const submitters = s.near.filter((node) => node !== s.leader()).slice(0, senders);
  const bystanders = s.near.filter((node) => node !== s.leader() && !submitters.includes(node));
  const send = (fromS, toS) => {
    for (const serial of range(fromS * perSecond, toS * perSecond - 1)) {
      s.until(20 + serial / perSecond);
      const source = new TextEncoder().encode(`// AC 20 ${serial}`);
      const problem = `p${Math.floor(serial / senders) % OPTIONS.problems}`;
      s.command(submitters[serial % senders], { type: "submit", problem, language: "cpp", filename: "a.cpp", source });
    }
  };
  // The log shows a rush after two seconds.
  send(0, 3);
  const nodes = s.world.hosts.map(() => ({ blocks: 0, writes: 0, requests: 0, lateMs: 0 }));
  const committedAt = new Map();
  /** When the leader and the submitter first had each receipt and each verdict. */
  const [logged, heard] = [new Map(), new Map()];
  const noteSubmissions = (node, times) => {
    for (const { id, submitter, verdict } of s.ledger(node).submissions.values()) {
      const news = `${id}/${verdict === null}`;
      if (!times.has(news) && (times === logged || submitter === s.id(node))) times.set(news, s.world.now);
    }
  };
  s.world.observers.push({
    stepped({ index }, _event, effects) {
      const counts = nodes[index];
      for (const { type, notice, writes, message } of effects) {
        if (type === "store" && writes.some(({ key }) => key.startsWith(LOG_KEY_PREFIX))) counts.writes += 1;
        if (type === "send" && message.kind === "log-request") counts.requests += 1;
        if (type !== "notify" || notice.type !== "block-committed") continue;
        counts.blocks += 1;
        if (index === s.leader()) committedAt.set(notice.index, s.world.now);
        if (index === s.leader()) noteSubmissions(index, logged);
        if (submitters.includes(index)) noteSubmissions(index, heard);
        const lateMs = (s.world.now - (committedAt.get(notice.index) ?? s.world.now)) / 1000;
        counts.lateMs = Math.max(counts.lateMs, lateMs);
      }
    },
  });
  send(3, 6);
  atEnd(s, bystanders);
  wait(s, 2);
  const of = (list) => list.map((node) => nodes[node]);
  for (const node of bystanders) assert.equal(s.ledger(node).judged, 6 * perSecond);
  // The first look finds everything from before the counting began.
  const delaysMs = [...heard].flatMap(([news, at]) =>
    logged.get(news) > 23.5e6 ? (at - logged.get(news)) / 1000 : [],
  );
  assert.ok(delaysMs.length > 4 * perSecond && Math.max(...delaysMs) < AT_ONCE_MS, `${Math.max(...delaysMs)} ms`);
  assert.ok(worst(of([0, ...s.far]), "lateMs") < AT_ONCE_MS);
  return of(bystanders);
}

const worst = (nodes, field) => Math.max(...nodes.map((node) => node[field]));
/** Longer than any way through this network, and far shorter than a batch. */
const AT_ONCE_MS = 300;

test("following in bulk: 16 members in a rush: the bystanders get five blocks or more with one proof and one write", () => {
  const bystanders = rush(40, 2);
  for (const { blocks, writes } of bystanders)
    assert.ok(blocks >= 15 && 5 * writes <= blocks, `${writes} for ${blocks}`);
  assert.equal(worst(bystanders, "requests"), 0);
  assert.ok(worst(bystanders, "lateMs") < 1000 + AT_ONCE_MS);
});

test("following in bulk: no rush: every node gets every block at once", () => {
  assert.ok(worst(rush(4, 2), "lateMs") < AT_ONCE_MS);
});

/** A bystander passes it on once, and no one follows it or blames her. */
function announceFalseProof(s, [bystander]) {
  const m = s.state(bystander);
  const { live } = m;
  wait(s, 1.5);
  const { head } = live.chain.committed;
  const leader = s.state(s.leader());
  const block = { index: head.index + 1, term: head.term, previous: head.hash, at: m.now, entries: [] };
  const acks = [{ member: leader.self, signature: new Uint8Array(64) }];
  const announced = (each) => signed(leader, "committed", { blocks: [signed(leader, "block", each)], acks });
  const receive = (node, message = announced(block)) => {
    const state = s.state(node);
    const event = { type: "message-received", at: state.clock.localMs, from: s.id(0), via: "gossip", message };
    return handleEvent(state, event).validity.outcome;
  };
  const member = s.far.find((node) => node !== s.leader());
  // Such a block would never be verified, so the leader could have any number of them passed on.
  assert.equal(receive(bystander, announced({ ...block, index: head.index - 1 })), "ignore");
  assert.deepEqual([receive(bystander), receive(member)], ["accept", "ignore"]);
  handleEvent(m, { type: "timer-fired", at: m.clock.localMs, timer: BULK_TIMER });
  assert.deepEqual([live.chain.committed.head, receive(bystander)], [head, "ignore"]);
}

test("following in bulk: most members submit: the others pass each block on, and still follow in bulk", () => {
  const bystanders = rush(40, 8, announceFalseProof);
  for (const { blocks, writes } of bystanders)
    assert.ok(blocks >= 15 && 4 * writes <= blocks, `${writes} for ${blocks}`);
  assert.equal(worst(bystanders, "requests"), 0);
  assert.ok(worst(bystanders, "lateMs") < 1000 + AT_ONCE_MS);
});

test("following in bulk: an announcement to the contestants does not wait for the batch", () => {
  rush(40, 2, (s, bystanders) => {
    for (const text of ["one", "two", "three"]) {
      const before = s.ledger().administration.orders.length;
      s.command(0, { type: "order", wish: { type: "notice", problem: null, text }, force: false });
      s.world.runWhile(() => s.ledger().administration.orders.length === before, s.world.now + 2e6, 1000);
      wait(s, AT_ONCE_MS / 1000);
      for (const node of bystanders) assert.equal(s.ledger(node).administration.orders.length, before + 1);
    }
  });
});

test("following in bulk: a bystander and a council member restart: each has its whole log", () => {
  rush(40, 2, (s, [bystander]) => {
    for (const node of [bystander, s.far.find((each) => each !== s.leader())]) {
      const { index } = s.state(node).live.chain.committed.head;
      s.world.crash(node);
      s.world.start(node);
      s.world.runWhile(() => s.state(node)?.live == null, s.world.now + 2e6, 100);
      assert.ok(s.state(node).live.chain.committed.head.index >= index - 1);
    }
    wait(s, 3);
  });
});
