/** What a rush adds to the log, and what the leader sends its council (protocol.md §5). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody } from "../../protocol/model/index.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../sim/index.ts";

const COUNT = 400;

function playRush() {
  const workload = Array.from({ length: COUNT }, (_, index) => ({
    atMs: 5000 + 3 * index,
    node: 1 + (index % 10),
    problem: Math.floor(index / 10) % 10,
    verdict: "AC",
    costMs: 1,
  }));
  const scenario = plainScenario({ participants: 10, clusterSize: 5, problems: 10, sessionMs: 600_000, workload });
  const contest = new ContestWorld(scenario, idealKeys(1));
  const sent = new Set();
  let settled = 0;
  contest.world.observers.push({
    sent: (_, message) => sent.add(message),
    noticed: (host, { type }) => host.index === 0 && type === "verdict-settled" && (settled += 1),
  });
  contest.begin();
  contest.world.runWhile(() => settled < COUNT, 20_000_000);

  assert.equal(settled, COUNT);
  return { contest, sent: Object.groupBy(sent, ({ kind }) => kind) };
}

const { contest, sent } = playRush();
const bytesEach = (messages) => messages.reduce((sum, { body }) => sum + body.length, 0) / COUNT;

test("log: a rush in clusters of five: each submission adds at most 700 bytes", () => {
  const bytes = bytesEach(sent.committed);
  assert.ok(bytes > 200 && bytes <= 700, `${bytes} bytes`);
});

test("log: a rush of short programs: the council gets no header twice, and has to ask for no source", () => {
  const bytes = bytesEach(sent.append) - bytesEach(sent.committed);
  assert.ok(bytes > 50 && bytes <= 250, `${bytes} bytes`);
  const council = new Set(sent.ack.map(({ signer }) => signer));
  assert.ok(!(sent["submission-request"] ?? []).some(({ signer }) => council.has(signer)));
});

const countIn = ({ body }) => decodeBody("batch", body).parts.filter(({ kind }) => kind === "submission").length;

test("log: a batch of submissions comes again: its sender is told once where the log is", () => {
  const message = sent.batch.find((each) => countIn(each) >= 3);
  const { world } = contest;
  world.runWhile(() => true, 20_000_000);

  const { machine, clock } = world.hosts[0];
  const event = { type: "message-received", at: clock.read(world.now), from: message.signer, via: "direct", message };
  const replies = machine.step(event).effects.filter((effect) => effect.message?.kind === "bearings");
  assert.equal(replies.length, 1);
});
