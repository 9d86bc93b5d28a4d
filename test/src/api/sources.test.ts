/** Who can read a submission's files. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { STORED, toHex } from "../../../protocol/model/index.ts";
import { sourceFiles, sourceOf, submitterOf, waitForSource } from "../../../src/api/handlers/source.ts";
import { storedSubmission } from "../../../src/archive/index.ts";
import { guestNamed, memoryNode, overrideState } from "../../support/memory-node.ts";

const [ANN, BOB] = ["ann", "bob"].map(guestNamed);
const UNKNOWN = "0".repeat(64);
const REPLY = { type: "source", files: [{ filename: "a.cpp", text: "pass", bytes: 4 }] };

test("sources: Ann has one program in the store and one in the outbox, and Bob's is only in the log", async (outer) => {
  const laptop = await memoryNode(outer, "name: Quiz\nevaluators: organizers\nmin_submission_interval: 10m\n");
  const { node, browserOf, settle, pass } = laptop;
  const { store } = node.archived;
  await laptop.start({ Ann: ANN, Bob: BOB });
  const submit = async (guest) => await (await browserOf(guest)).submit("pass");
  const [logged, lost] = [await submit(ANN), await submit(BOB)];
  for (const id of [logged, lost]) await laptop.judged(id);
  const queued = await submit(ANN);
  await pass(1000);
  assert.deepEqual([[...node.state.outbox.keys()], node.state.live.ledger.submissions.has(queued)], [[queued], false]);
  const [record] = await store.read({ from: STORED.body + lost, to: `${STORED.body}${lost}~` });
  const lose = async () => await store.write([{ key: record.key, value: undefined }]);
  await lose();

  for (const [reader, owner, guest, mayRead] of [
    ["her own node", ANN.id, null, true],
    ["she as a guest", node.id, ANN.id, true],
    ["the owner of her host", node.id, null, false],
    ["another guest at her own node", ANN.id, BOB.id, false],
  ] as const)
    await outer.test(`${reader} ${mayRead ? "can" : "cannot"} read Ann's program`, async (t) => {
      t.mock.property(node, "id", owner);
      t.mock.getter(node.organizing, "isOrganizer", () => false);
      for (const id of [logged, queued]) {
        const reading = sourceOf(node, id, guest);
        if (mayRead) assert.deepEqual(await reading, REPLY);
        else
          await assert.rejects(reading, { code: "DIKAST_NOT_YOURS", message: /only the submitter and the organizers/ });
      }
    });

  await outer.test("an unknown submission and a missing source are told apart", async (t) => {
    await assert.rejects(sourceOf(node, UNKNOWN, ANN.id), { code: "DIKAST_UNKNOWN_SUBMISSION", message: /no such/ });
    const missing = { code: "DIKAST_NO_SOURCE", message: /try again in a moment/ };
    await assert.rejects(sourceOf(node, lost, BOB.id), missing);
    await assert.rejects(sourceFiles(node, lost), missing);
    overrideState(t, node, { live: null });
    assert.deepEqual([submitterOf(node, queued), submitterOf(node, logged)], [ANN.id, undefined]);
  });

  await outer.test("a host that cannot decrypt a guest's program hands it to her browser as it is", async (t) => {
    overrideState(t, node, { secrets: { ...node.state.secrets, rootKeys: new Map(), keys: new Map() } });
    const { nonce, source } = (await storedSubmission(store, logged)).body;
    const encrypted = { problem: "sum", nonce: toHex(nonce), source: toHex(source) };
    assert.deepEqual(await sourceOf(node, logged, ANN.id), { type: "source", files: [], encrypted });
    await assert.rejects(sourceOf(node, logged, null), { code: "DIKAST_NO_SOURCE" });
  });

  await outer.test("a program for local practice belongs to the node's owner", async (t) => {
    const files = [{ filename: "a.cpp", source: new TextEncoder().encode("pass") }];
    const local = await settle(node.practice.submissions.submit("sum", "cpp", files, Date.now()));
    t.mock.getter(node.organizing, "isOrganizer", () => false);
    assert.deepEqual([await sourceOf(node, local, null), await sourceOf(node, logged, ANN.id)], [REPLY, REPLY]);
    await assert.rejects(sourceOf(node, local, ANN.id), { code: "DIKAST_NOT_YOURS" });
  });

  async function waitedMs(id) {
    const startMs = Date.now();
    await waitForSource(node, id);
    return Date.now() - startMs;
  }

  await outer.test("without a log, nothing is waited for", async (t) => {
    overrideState(t, node, { live: null });
    assert.equal(await waitedMs(lost), 0);
  });

  await outer.test("one that was received in the last two minutes is waited for, up to 15 s", async () => {
    assert.deepEqual([await waitedMs(logged), await waitedMs(UNKNOWN)], [0, 0]);
    const arriving = waitedMs(lost);
    await setImmediate();
    await store.write([record]);
    assert.equal(await settle(arriving), 100);
    await lose();
    const receivedMs = node.state.live.ledger.submissions.get(lost).at - node.status().startsAt;
    await laptop.passTo(receivedMs + 120_000);
    const waiting = waitedMs(lost);
    await laptop.passTo(receivedMs + 120_001);
    assert.equal(await waitedMs(lost), 0);
    assert.equal(Math.floor((await settle(waiting)) / 100) * 100, 15_000);
  });
});
