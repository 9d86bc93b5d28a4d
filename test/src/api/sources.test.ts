/** Who can read a submission's files, and what is left of them after an erasure. */
import assert from "node:assert/strict";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { completeNode } from "../../../compat/partial-node.ts";
import { codec, encodeMessage, signMessage, STORED, submission } from "../../../protocol/model/index.ts";
import { eraseWork } from "../../../src/api/handlers/erase-work.ts";
import { sourceFiles, sourceOf, submitterOf, waitForSource } from "../../../src/api/handlers/source.ts";
import { RESULTS_PREFIX } from "../../../src/node/runtime/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { instantWaits } from "../../support/instant-waits.ts";
import { MemoryStore } from "../../support/memory-store.ts";
import { contest } from "../../support/signers.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const ANN = guestNamed("ann");
const FILE = { filename: "a.py", source: new TextEncoder().encode("pass") };
const BODY = { problem: "sum", language: "python3", ...FILE, companions: [], nonce: new Uint8Array(16).fill(1), at: 1 };
const SIGNED = encodeMessage(signMessage(ANN, contest, "submission", codec.encode(submission, BODY)));
const REPLY = { type: "source", files: [{ filename: "a.py", text: "pass", bytes: 4 }] };

/** Ann's submission "logged" is in the store, "queued" is in the outbox, and "lost" is only in the log. */
function nodeOf({ id = "host", isOrganizer = false, sourceKey } = {}) {
  const store = new MemoryStore();
  store.records.set(`${STORED.body}logged`, SIGNED);
  const submissions = new Map(["logged", "lost"].map((each) => [each, { id: each, submitter: ANN.id, at: 1000 }]));
  const state = {
    now: 1000,
    manifest: { problems: [{ id: "sum", sourceKey }] },
    config: { signer: { id } },
    secrets: { rootKeys: new Map(), keys: new Map() },
    live: { ledger: { submissions, secrecy: { rootKeys: new Map() } } },
    outbox: new Map([["queued", { message: { signer: ANN.id }, submission: BODY }]]),
  };
  return completeNode({ id, state, archived: { store }, organizing: { isOrganizer } });
}

for (const [reader, node, guest, mayRead] of [
  ["her own node", { id: ANN.id }, null, true],
  ["she as a guest", {}, ANN.id, true],
  ["the owner of her host", {}, null, false],
  ["another guest at her own node", { id: ANN.id }, "bob", false],
] as const) {
  test(`sources: ${reader} ${mayRead ? "can" : "cannot"} read Ann's program`, async () => {
    for (const id of ["logged", "queued"]) {
      const reading = sourceOf(nodeOf(node), id, guest);
      if (mayRead) assert.deepEqual(await reading, REPLY);
      else
        await assert.rejects(reading, { code: "DIKAST_NOT_YOURS", message: /only the submitter and the organizers/ });
    }
  });
}

test("sources: an unknown submission and a missing source are told apart", async () => {
  const node = nodeOf();
  await assert.rejects(sourceOf(node, "other", ANN.id), { code: "DIKAST_UNKNOWN_SUBMISSION", message: /no such/ });
  const missing = { code: "DIKAST_NO_SOURCE", message: /try again in a moment/ };
  await assert.rejects(sourceOf(node, "lost", ANN.id), missing);
  await assert.rejects(sourceFiles(completeNode({ ...node, archived: undefined }), "logged"), missing);
  node.state.live = null;
  assert.deepEqual([submitterOf(node, "queued"), submitterOf(node, "logged")], [ANN.id, undefined]);
});

test("sources: a host that cannot decrypt a guest's program hands it to her browser as it is", async () => {
  const node = nodeOf({ sourceKey: { id: "key" }, isOrganizer: true });
  const encrypted = { problem: "sum", nonce: "01".repeat(16), source: "70617373" };
  assert.deepEqual(await sourceOf(node, "logged", ANN.id), { type: "source", files: [], encrypted });
  await assert.rejects(sourceOf(node, "logged", null), { code: "DIKAST_NO_SOURCE" });
});

test("sources: a program for local practice belongs to the node's owner", async () => {
  const practice = { submissions: { has: (id) => id === "local", files: async () => [FILE] } };
  const node = completeNode({ ...nodeOf(), practice });
  assert.deepEqual([await sourceOf(node, "local", null), await sourceOf(node, "logged", ANN.id)], [REPLY, REPLY]);
  await assert.rejects(sourceOf(node, "local", ANN.id), { code: "DIKAST_NOT_YOURS" });
});

test("sources: one that was received in the last two minutes is waited for, up to 15 s", async (t) => {
  const clock = instantWaits(t);
  const waitedMs = async (id, ageMs, change = {}) => {
    const node = completeNode({ ...nodeOf(), ...change });
    node.state.now += ageMs;
    const startMs = clock.ms;
    await waitForSource(node, id);
    return clock.ms - startMs;
  };
  assert.deepEqual([await waitedMs("lost", 120_000), await waitedMs("lost", 120_001)], [15_000, 0]);
  assert.deepEqual([await waitedMs("logged", 0), await waitedMs("other", 0)], [0, 0]);
  assert.equal(await waitedMs("lost", 0, { state: { live: null } }), 0);
  const store = new MemoryStore();
  clock.onWait = () => store.records.set(`${STORED.body}lost`, SIGNED);
  assert.equal(await waitedMs("lost", 0, { archived: { store } }), 100);
});

/** Ann has the submissions "done" and "busy", and Bob has "his". `busyIn` names where "busy" is waiting. */
async function erasure(t, { busyIn, isReadOnly, finalized = null }) {
  const ids = ["done", "busy", "his"];
  const waiting = (place) => new Set(busyIn === place ? ["busy"] : []);
  const logged = ids.filter((id) => id !== "busy" || busyIn !== "outbox");
  const submissions = new Map(logged.map((id) => [id, { id, submitter: id === "his" ? "bob" : ANN.id }]));
  const disputes = { open: waiting("disputes") };
  const ledger = { submissions, pending: waiting("pending"), disputes, administration: { finalized } };
  const live = { ledger, bodies: new Set(ids), uncollected: new Set(ids) };
  const outbox = Object.assign(waiting("outbox"), { of: () => waiting("outbox") });
  const store = Object.assign(new MemoryStore(), { purge: t.mock.fn() });
  for (const prefix of [STORED.body, STORED.outbox, STORED.attested, RESULTS_PREFIX])
    for (const id of ids) store.records.set(prefix + id, SIGNED);
  const state = { live, outbox, details: new Map() };
  const node = completeNode({ state, isReadOnly, archived: { store }, manifest: () => ({ name: "Quiz" }) });
  const dataDirectory = await temporaryDirectory(t);
  const sizesOf = (id) => [...store.records].filter(([key]) => key.endsWith(id)).map(([, value]) => value.length);
  return { node, live, store, dataDirectory, sizesOf, erase: () => eraseWork({ node, dataDirectory }, [ANN.id]) };
}

const WHOLE = Array(4).fill(SIGNED.length);

for (const [situation, given, waitMs] of [
  ["has no verdict", { busyIn: "pending" }, 15_000],
  ["is disputed", { busyIn: "disputes" }, 15_000],
  ["has no receipt", { busyIn: "outbox" }, 15_000],
  ["has no verdict in a running contest that is finalized", { busyIn: "pending", finalized: {} }, 15_000],
  ["has no verdict in a stopped contest", { busyIn: "pending", isReadOnly: true }, 0],
] as const) {
  test(`erasing work: a program that ${situation} stays after a wait of ${waitMs} ms, and the others go`, async (t) => {
    const clock = instantWaits(t);
    const { erase, sizesOf, live } = await erasure(t, given);
    await assert.rejects(erase(), { code: "DIKAST_UNJUDGED", message: /^a program in "Quiz" is still waiting/ });
    assert.deepEqual([clock.ms, ...["done", "busy", "his"].map(sizesOf)], [waitMs, [0], WHOLE, WHOLE]);
    assert.deepEqual([...live.bodies, ...live.uncollected], ["busy", "his", "busy", "his"]);
  });
}

for (const [situation, given] of [
  ["has its verdict", {}],
  ["was never sent, in a stopped contest,", { busyIn: "outbox", isReadOnly: true }],
  ["has no verdict in a stopped and finalized contest", { busyIn: "pending", isReadOnly: true, finalized: {} }],
] as const) {
  test(`erasing work: a program that ${situation} goes at once, also from old files and downloads`, async (t) => {
    const clock = instantWaits(t);
    const { erase, sizesOf, store, dataDirectory } = await erasure(t, given);
    const downloads = path.join(dataDirectory, "downloads");
    await mkdir(downloads);
    await writeFile(path.join(downloads, "quiz-website.zip"), "");
    await erase();
    assert.deepEqual([clock.ms, ...["done", "busy", "his"].map(sizesOf)], [0, [0], [0], WHOLE]);
    assert.deepEqual([store.purge.mock.callCount(), await readdir(downloads)], [1, []]);
  });
}

test("erasing work: a contest that has not started, and stores nothing, has nothing to wait for", async (t) => {
  const { node, erase, sizesOf } = await erasure(t, { busyIn: "outbox", isReadOnly: true });
  node.state.live = null;
  await erase();
  assert.deepEqual([sizesOf("done"), sizesOf("busy")], [WHOLE, [0]]);
  Object.assign(node, { archived: undefined, manifest: () => null });
  await erase();
});

test("sources: the organizer and the author read a program until it is erased, which waits for its verdict", async (t) => {
  const laptop = await memoryNode(t, "name: Quiz\nduration: 5m\nevaluators: organizers\n");
  const { node, call, settle, browserOf } = laptop;
  const bob = guestNamed("bob");
  await laptop.start({ Ann: ANN, Bob: bob });
  const text = "// @FAKE@ delay 3000";
  const [hers, his] = [await (await browserOf(ANN)).submit(text), await (await browserOf(bob)).submit(text)];
  const read = async (id) => (await call("source", { submission: id })).files[0].text;
  assert.deepEqual([await read(hers), (await sourceOf(node, hers, ANN.id)).files[0].text], [text, text]);
  await assert.rejects(sourceOf(node, hers, bob.id), { code: "DIKAST_NOT_YOURS" });
  const isJudged = () => node.state.live.ledger.submissions.get(hers)?.phase === "settled";
  assert.equal(isJudged(), false);
  await settle(eraseWork(laptop, [ANN.id]));
  assert.equal(isJudged(), true);
  await assert.rejects(read(hers), { code: "DIKAST_NO_SOURCE" });
  assert.equal(await read(his), text);
});
