/** A host passes a browser's login to an organizer's machine. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, hashOfText } from "../../../../protocol/model/index.ts";
import { loginRequest } from "../../../../protocol/model/login.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { Logins } from "../../../../src/node/roster/logins.ts";
import { defaultDetails } from "../../../../src/node/roster/records.ts";
import { TeamStore } from "../../../../src/node/roster/store.ts";
import { delay } from "../../../../system/clock/index.ts";
import { instantWaits } from "../../../support/instant-waits.ts";
import { linkedHosts } from "../../../support/linked-hosts.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { contest, idsOf, signersNamed } from "../../../support/signers.ts";
import { virtualTime } from "../../../support/virtual-time.ts";

const [HOST, LAPTOP, STANDBY] = idsOf(signersNamed("machine", 3));
const LOGIN = { username: "ada", password: "k7mp-x2qa-9dne", isGenerated: true, key: "01".repeat(32), loginKey: null };
const adaWith = (login) => ({ id: "Ada", name: "Ada", ...defaultDetails("Ada", null), login });
const requestWith = (password) =>
  codec.encode(loginRequest, { username: "ada", password, replyKey: new Uint8Array(32) });

function hall() {
  const links = linkedHosts();
  async function start(self, logins = [], options = {}) {
    const store = new TeamStore(new LwwMap(new MemoryStore(), () => {}));
    await store.write(logins.map(adaWith));
    const given = { contest, self, host: links.hostOf(self), store, open: (box) => box };
    const started = new Logins({ ...given, organizers: () => [LAPTOP, STANDBY], ...options });
    await started.serve();
    return Object.assign(started, { store });
  }
  return { ...links, start, asked: () => links.opened.splice(0).map(([, to]) => to) };
}

test("login relay: connected organizers are asked first, and the next one if the first does not answer", async () => {
  const { start, asked, disconnected, opened } = hall();
  const host = await start(HOST);
  const signIn = async () => [(await host.signIn(requestWith(LOGIN.password)))?.type, asked()];
  assert.deepEqual(await signIn(), [undefined, [LAPTOP, STANDBY]]);
  await start(STANDBY, [LOGIN]);
  assert.deepEqual(await signIn(), ["accepted", [LAPTOP, STANDBY]]);
  disconnected.add(LAPTOP);
  assert.deepEqual(await signIn(), ["accepted", [STANDBY]]);
  disconnected.add(STANDBY);
  assert.deepEqual(await signIn(), ["accepted", [LAPTOP, STANDBY]]);
  await host.signIn(requestWith(""));
  assert.equal(opened[0][2], "/dikast/login/1", "released nodes ask under this name");
});

test("login relay: the organizer's answers arrive unchanged", async (t) => {
  instantWaits(t);
  const { start } = hall();
  const [host, laptop] = [await start(HOST), await start(LAPTOP, [LOGIN])];
  const request = requestWith(LOGIN.password);
  assert.deepEqual([...(await host.signIn(request)).box], [...(await laptop.signIn(request)).box]);
  for (let guess = 0; guess < 5; guess += 1) assert.equal((await host.signIn(requestWith("guess"))).type, "wrong");
  assert.deepEqual(await host.signIn(requestWith("guess")), { type: "locked", seconds: 30 });
});

test("login relay: a machine of another contest, or one that is no longer an organizer's, checks no password", async () => {
  for (const options of [{ contest: hashOfText("another") }, { organizers: () => [STANDBY] }]) {
    const { start } = hall();
    await start(LAPTOP, [LOGIN], options);
    assert.equal(await (await start(HOST)).signIn(requestWith(LOGIN.password)), undefined);
  }
});

test("login relay: a host remembers for 2 s that there are no logins, and for good that there are some", async (t) => {
  const clock = instantWaits(t);
  const { start, asked, disconnected } = hall();
  const [host, laptop] = [await start(HOST), await start(LAPTOP, [null])];
  const offerAt = async (ms) => {
    clock.ms = ms;
    return [await host.areOffered(), asked()];
  };
  assert.deepEqual(await offerAt(0), [false, [LAPTOP]]);
  await laptop.store.write([{ ...adaWith(LOGIN), id: "Ben" }]);
  assert.deepEqual(await offerAt(2000), [false, []]);
  disconnected.add(LAPTOP).add(STANDBY);
  assert.deepEqual(await offerAt(2001), [false, []], "opening the page does not wait for a machine to be dialled");
  disconnected.clear();
  assert.deepEqual(await offerAt(4002), [true, [LAPTOP]]);
  assert.deepEqual(await offerAt(60_000), [true, []]);
});

async function hostOnSlowLink(t, latencyMs) {
  const time = virtualTime(t);
  const { start, hostOf } = hall();
  await start(LAPTOP, [LOGIN], { terms: () => ({ divisions: ["Europe"], hasMail: false }) });
  const direct = hostOf(HOST);
  const dialProtocol = async (peer, protocol, options) => {
    await delay(latencyMs);
    return await direct.dialProtocol(peer, protocol, options);
  };
  // The system's own timeouts would not follow the test's clock.
  t.mock.method(AbortSignal, "timeout", (ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), ms);
    return controller.signal;
  });
  const host = await start(HOST, [], { host: { ...direct, dialProtocol } });
  const visit = async () => {
    const [hasLogins, { divisions }] = await time.until(Promise.all([host.areOffered(), host.terms()]));
    return [hasLogins, divisions];
  };
  return { ...time, visit };
}

test("login relay: the organizer takes a second to answer: the first visitor gets the right form", async (t) => {
  const { visit } = await hostOnSlowLink(t, 1000);
  assert.deepEqual(await visit(), [true, ["Europe"]]);
});

test("login relay: an answer that is too late for one visitor serves the next", async (t) => {
  const { visit, until, elapsedMs } = await hostOnSlowLink(t, 4000);
  assert.deepEqual(await visit(), [false, []]);
  assert.ok(elapsedMs() < 3000, "a page would have tried another host");
  await until(delay(2000));
  const beforeMs = elapsedMs();
  assert.deepEqual(await visit(), [true, ["Europe"]]);
  assert.ok(elapsedMs() - beforeMs < 1000, "only the first question is worth a long wait");
});
