/** A browser delivers its submissions for one problem in the order in which they were made. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { GuestOutbox } from "../../../src/guest-client/outbox.ts";
import { GuestStore } from "../../../src/guest-client/store.ts";
import { NodeError, UNREACHABLE } from "../../../src/guest-client/transport.ts";
import { decodeBody, decodeMessage, submissionIdOf } from "../../../protocol/model/index.ts";
import { openHeader } from "../../../protocol/model/messages/evaluation.ts";
import { newKey } from "../../../src/guest-client/key.ts";

test("guest order: neither a retry nor a new submission overtakes one whose request was lost", async () => {
  const contest = { id: "c".repeat(64), manifest: { problems: [{ id: "sum" }] } };
  const received = [];
  let losses = 3;
  const ask = async (_operation, { message }) => {
    if ((losses -= 1) >= 0) throw new NodeError(UNREACHABLE, "the request was lost");
    received.push(submissionIdOf(decodeMessage(Buffer.from(message, "base64"))));
  };
  const host = { contest, offsetMs: 0, ask };
  // Without a storage, the client keeps everything in memory.
  const store = new GuestStore(null, contest.id);
  const hosts = { known: async () => host, ask: async (work) => await work(host), state: { peek: () => ({}) } };
  const outbox = new GuestOutbox(hosts, store);
  const submit = async () =>
    (await outbox.submit({ problem: "sum", language: "python3", filename: "a.py", source: "" })).submission;
  const made = [await submit()];
  host.offsetMs = -5000;
  made.push(await submit());
  await outbox.presentAgain(host);
  made.push(await submit());
  assert.deepEqual(received, made);
  for (const id of made) store.logged(id);
});

test("guest resends: the contest changes: a failed submission is sent again, and an accepted one is not", async () => {
  const contest = { id: "c".repeat(64), manifest: { problems: [{ id: "sum" }] } };
  let requests = 0;
  const ask = async () => {
    if ((requests += 1) === 1) throw new NodeError(UNREACHABLE, "the request was lost");
  };
  const host = { contest, offsetMs: 0, ask };
  const store = new GuestStore(null, contest.id);
  const outbox = new GuestOutbox(
    { known: async () => host, ask: async (work) => await work(host), state: { peek: () => ({}) } },
    store,
  );
  const { submission } = await outbox.submit({ problem: "sum", language: "python3", filename: "a.py", source: "" });
  for (let change = 0; change < 3; change += 1) {
    outbox.handle({ type: "changed", what: ["life"] }, host);
    await new Promise(setImmediate);
  }
  assert.equal(requests, 2);
  store.logged(submission);
});

test("guest order: a header names this guest's last submission for the problem, unless that was refused", async () => {
  const contest = { id: "c".repeat(64), manifest: { protocol: 8, problems: [{ id: "sum" }, { id: "max" }] } };
  let named;
  let refusal;
  const ask = async (_operation, { message }) => {
    named = openHeader(decodeBody("submission", decodeMessage(Buffer.from(message, "base64")).body).header).previous;
    if (refusal !== undefined) throw new NodeError(refusal, "no");
  };
  const host = { contest, offsetMs: 0, ask };
  const items = new Map();
  const storage = {
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, text) => items.set(name, text),
    removeItem: (name) => items.delete(name),
  };
  const store = new GuestStore(storage, contest.id);
  const hosts = { known: async () => host, ask: async (work) => await work(host), state: { peek: () => ({}) } };
  const outbox = new GuestOutbox(hosts, store);
  const submit = async (problem, previous) => {
    const { submission } = await outbox.submit({ problem, language: "python3", filename: "a.py", source: "" });
    assert.equal(named, previous);
    return submission;
  };
  const first = await submit("sum", undefined);
  const second = await submit("sum", first);
  for (const id of [first, second, await submit("max", undefined)]) store.received(id);
  refusal = "DIKAST_SOURCE_TOO_LARGE";
  await assert.rejects(submit("sum", second));
  refusal = undefined;
  store.received(await submit("sum", second));
  // The next pupil signs in at the same computer.
  store.saveKey(newKey());
  store.logged(await submit("sum", undefined));
});
