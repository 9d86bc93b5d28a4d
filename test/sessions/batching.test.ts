/** A busy node works in cycles, and an idle one does not wait (load.md, "Batches"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, idealKeys, plainScenario, runScenario } from "../../sim/index.ts";
import { parseBlock } from "../../protocol/ledger/linked-block.ts";
import { hasBatchSignature } from "../../protocol/model/batch-signature.ts";
import { decodeBody, encodeBody, signMessage } from "../../protocol/model/index.ts";

const FROM_MS = 5000;

function rush(count, everyMs, rest = {}) {
  const workload = Array.from({ length: count }, (_, index) => ({
    atMs: FROM_MS + index * everyMs,
    node: 1 + (index % (rest.participants ?? 5)),
    problem: Math.floor(index / 5) % 10,
    verdict: index % 3 === 0 ? "WA" : "AC",
    costMs: 1,
  }));
  return plainScenario({ participants: 5, clusterSize: 5, problems: 10, sessionMs: 600_000, workload, ...rest });
}

function play(scenario) {
  const contest = new ContestWorld(scenario, idealKeys(1));
  const sent = [];
  const settledAt = [];
  contest.world.observers.push({
    sent: (_, message) => ["heartbeat", "echo"].includes(message.kind) || sent.push(message),
    noticed: (host, { type }) => host.index === 0 && type === "verdict-settled" && settledAt.push(contest.world.now),
  });
  contest.begin();
  contest.world.runWhile(() => settledAt.length < scenario.workload.length, 20_000_000);
  assert.equal(settledAt.length, scenario.workload.length);
  const verdicts = sent
    .flatMap(({ kind, body }) => (kind === "committed" ? decodeBody(kind, body).blocks : []))
    .flatMap((message) => parseBlock(message).block.entries.filter(({ type }) => type === "verdict"));
  return { contest, sent, settledAt, verdicts };
}

const sign = (contest, kind, body, node = 2) =>
  signMessage(contest.keys.signer(node), contest.contest, kind, encodeBody(kind, body));

function receive({ world }, message) {
  const { machine, clock } = world.hosts[1];
  const event = { type: "message-received", at: clock.read(world.now), from: message.signer, via: "direct", message };
  return machine.step(event).validity.code;
}

const busy = play(rush(250, 2));
const batched = busy.verdicts.find(hasBatchSignature);

test("batching: a rush: a third of the messages, and most verdicts share their signatures", () => {
  const plain = play(rush(250, 2, { timing: { roundMaxMs: 0 } }));
  assert.ok(busy.sent.length < plain.sent.length / 3, `${busy.sent.length} against ${plain.sent.length}`);
  assert.ok(busy.verdicts.filter(hasBatchSignature).length > busy.verdicts.length / 2);
});

test("batching: five submissions a second: no verdict comes later than without cycles", () => {
  assert.deepEqual(play(rush(15, 200)).settledAt, play(rush(15, 200, { timing: { roundMaxMs: 0 } })).settledAt);
});

test("batching: a batch's signature covers no result, no submission and no part of another signer", () => {
  const { contest } = busy;
  const { statement } = batched.certificate;
  const { submission, attempt, session, cluster, digest } = statement;
  const body = encodeBody("commitment", {
    commitments: [{ submission, attempt, session, cluster, commitment: digest }],
  });
  const batchOf = (part) => sign(contest, "batch", { parts: [{ kind: "commitment", body, signed: null, ...part }] });
  assert.equal(receive(contest, batchOf({})), "unknown-task");
  const signature = new Uint8Array(64);
  const program = decodeBody("submission", busy.sent.find(({ kind }) => kind === "submission").body);
  const result = { body: encodeBody("result", statement), nonce: new Uint8Array(16) };
  const forgeries = [
    { ...batchOf({}), signature },
    batchOf({ signed: { signer: contest.keys.signer(3).id, signature } }),
    batchOf({ kind: "results", body: encodeBody("results", { results: [result], signature }) }),
    batchOf({ kind: "submission", body: encodeBody("submission", { ...program, at: program.at + 1 }) }),
  ];
  for (const message of forgeries) assert.equal(receive(contest, message), "forged");
});

test("batching: a wrong result that was signed in a batch: it is disputed alone, and its signer is excluded", () => {
  const scenario = rush(40, 2, {
    participants: 9,
    clusterSize: 3,
    sessionMs: 8000,
    evaluatorRoles: { 7: "wrong" },
    timing: { busyLoad: 0 },
    safetyMs: 8000,
  });
  const { contest, sent } = play(scenario);
  const liar = contest.keys.signer(7).id;
  const isExcluded = () => contest.stateOf(contest.world.hosts[0]).live.ledger.excluded.has(liar);
  contest.world.runWhile(() => !isExcluded(), 60_000_000);
  assert.ok(isExcluded());
  const blocks = sent.flatMap(({ kind, body }) => (kind === "committed" ? decodeBody(kind, body).blocks : []));
  const entries = blocks.flatMap((message) => parseBlock(message).block.entries);
  assert.ok(entries.some(({ message }) => message?.signer === liar && hasBatchSignature(message)));
  assert.equal(runScenario(scenario).failure, undefined);
});
