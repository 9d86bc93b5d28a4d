/** A browser keeps trying a busy host, and does not sleep through the end of the contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { GuestOutbox } from "../../../src/guest-client/outbox.ts";
import { GuestStore } from "../../../src/guest-client/store.ts";
import { NodeError, UNREACHABLE } from "../../../src/guest-client/transport.ts";

const STEP_MS = 100;

function guestAt(t, refusal) {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"], now: 1e12 });
  t.mock.method(Math, "random", () => 0.99);
  const contest = { id: "c".repeat(64), manifest: { problems: [{ id: "a" }, { id: "b" }] } };
  const host = { contest, offsetMs: 0, refusal, requests: 0, taken: 0 };
  host.ask = async () => {
    host.requests += 1;
    if (host.refusal !== null) throw new NodeError(host.refusal, "not now");
    host.taken += 1;
  };
  const store = new GuestStore(null, contest.id);
  t.after(() => store.unlogged().forEach(({ id }) => store.logged(id)));
  const hosts = { known: async () => host, another: async () => undefined, ask: async (work) => await work(host) };
  Object.assign(hosts, { connect: hosts.known, state: { peek: () => ({}) }, enterSpares: () => [], doubtCarrier() {} });
  host.readers = () => [store.key().signer.id];
  const outbox = new GuestOutbox(hosts, store);
  return {
    host,
    submit: (problem = "a") => outbox.submit({ problem, language: "python3", filename: "a.py", source: "" }),
    ask: (text) => outbox.ask({ text }, () => {}),
    endIn: (seconds) => outbox.handle({ type: "status", status: { endsAt: Date.now() + 1000 * seconds } }, host),
    wait: async (seconds) => {
      for (let ms = 0; ms < 1000 * seconds; ms += STEP_MS) {
        t.mock.timers.tick(STEP_MS);
        await new Promise(setImmediate);
      }
    },
  };
}

for (const code of ["DIKAST_HOST_BUSY", "DIKAST_GUEST_PACE", "DIKAST_API_BUSY", "DIKAST_OUTBOX_FULL"]) {
  test(`guest retries: ${code}: the submission is kept, and delivered later`, async (t) => {
    const { host, submit, wait } = guestAt(t, code);
    await submit();
    host.refusal = null;
    await wait(4);
    assert.equal(host.taken, 1);
  });
}

test("guest retries: a busy host drops a request: the retries continue", async (t) => {
  const { host, submit, wait } = guestAt(t, "DIKAST_HOST_BUSY");
  await submit();
  await wait(46);
  host.refusal = UNREACHABLE;
  await wait(16);
  host.refusal = null;
  await wait(16);
  assert.equal(host.taken, 1);
});

test("guest retries: the host has room a second before the end: it gets the submission in time", async (t) => {
  const { host, submit, wait, endIn } = guestAt(t, "DIKAST_GUEST_PACE");
  endIn(30);
  await submit();
  await wait(29);
  host.refusal = null;
  await wait(0.9);
  assert.equal(host.taken, 1);
  assert.ok(host.requests < 20, "a guest may send 20 at once");
});

test("guest retries: several problems wait: a full host is asked once in a round", async (t) => {
  const { host, submit, wait } = guestAt(t, "DIKAST_HOST_BUSY");
  await submit("a");
  await submit("b");
  await wait(4);
  assert.equal(host.requests, 2);
  host.refusal = null;
  await wait(7);
  assert.equal(host.taken, 2);
});

test("guest retries: a slow host gets each submission once", async (t) => {
  const { host, submit, wait } = guestAt(t, null);
  const answer = host.ask;
  host.ask = async () => await new Promise((resolve) => setTimeout(resolve, 1000)).then(answer);
  const all = Promise.all(Array.from({ length: 6 }, () => submit()));
  await wait(7);
  await all;
  assert.equal(host.requests, 6);
});

test("guest retries: a question fails several times at a connected host: it is sent once", async (t) => {
  const { host, ask, wait } = guestAt(t, UNREACHABLE);
  await assert.rejects(ask("Can a be 0?"), { code: UNREACHABLE });
  await wait(10);
  host.refusal = null;
  await wait(30);
  assert.equal(host.taken, 1);
});
