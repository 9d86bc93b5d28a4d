/** A browser chooses its host, watches it, and fails over to the next one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeMessage } from "../../../protocol/model/index.ts";
import { CarriedPeriods } from "../../../src/guest-client/carried-periods.ts";
import { HostConnection } from "../../../src/guest-client/host.ts";
import { reportNow, watchHost } from "../../../src/guest-client/host-watch.ts";
import { Hosts, isUnknown } from "../../../src/guest-client/hosts.ts";
import { keyIn, knownKey, newKey } from "../../../src/guest-client/key.ts";
import { UNREACHABLE } from "../../../src/guest-client/transport.ts";
import { contest, sign, signerNamed } from "../../support/signers.ts";
import { hallOf, KEY, newStore, refuse, SAGE } from "./hall.ts";

function browserOf(t, { names = ["home", "spare"], lastResort } = {}) {
  const hall = hallOf(t, ...names);
  const store = newStore();
  const announced = [];
  const hosts = new Hosts("home", store, ({ address }) => announced.push(address), lastResort);
  const reconnect = async () => {
    hosts.disconnect();
    hall.entered.length = 0;
    return (await hosts.connect()).address;
  };
  return { ...hall, store, hosts, announced, reconnect };
}

const NO_WEBRTC = { channelFault: "no-webrtc" };

test("hosts: the page's own host is entered once, with the browser's key, and names the contest and the others", async (t) => {
  const { hosts, store, entered, announced, listed, home } = browserOf(t);
  assert.deepEqual(hosts.status.value, { host: null, others: [], hasSwitchedHost: false });
  store.contest = null;
  reportNow(hosts, { hasUndelivered: true, isLeaving: true });
  const [first, second] = await Promise.all([hosts.connect(), hosts.known()]);
  assert.deepEqual([first === second, entered, announced, store.contest], [true, ["home"], ["home"], contest]);
  assert.deepEqual([home.key.text, home.wanted, home.device], [KEY.text, null, store.memory.device()]);
  assert.deepEqual([store.hosts, first.contest.authorities], [listed, []]);
  assert.deepEqual(hosts.status.value, { host: listed[0], others: [listed[1]], hasSwitchedHost: false });
  home.answer = () => refuse(UNREACHABLE);
  reportNow(hosts, { hasUndelivered: true, isLeaving: true });
  assert.deepEqual(home.asked, [["hosts", { hasUndelivered: true, isLeaving: true, ...NO_WEBRTC }]]);
});

test("hosts: after a fail-over, the host that worked last is tried first, and the page's own one next", async (t) => {
  const { hosts, home, spare, third, entered, reconnect, listed } = browserOf(t, { names: ["home", "spare", "third"] });
  await hosts.connect();
  home.state = "off";
  assert.deepEqual([await reconnect(), entered], ["spare", ["home", "spare"]]);
  assert.deepEqual(hosts.status.value, { host: listed[1], others: [listed[0], listed[2]], hasSwitchedHost: true });
  home.state = "on";
  assert.deepEqual([await reconnect(), entered], ["spare", ["spare"]]);
  [spare.state, third.state] = ["off", "off"];
  assert.deepEqual(
    [await reconnect(), entered, hosts.status.value.hasSwitchedHost],
    ["home", ["spare", "home"], false],
  );
});

test("hosts: none answers: each one's best address is tried first, the first cause is told, and a retry starts afresh", async (t) => {
  const { hosts, home, store, entered } = browserOf(t, { names: ["home"] });
  const others = ["a", "b"].map((node) => ({ node, addresses: [`${node}1`, `${node}2`] }));
  store.saveHosts(others);
  home.state = "off";
  await assert.rejects(hosts.connect(), { code: UNREACHABLE, message: "home is off" });
  assert.deepEqual(entered, ["home", "a1", "b1", "a2", "b2"]);
  assert.deepEqual(hosts.status.value, { host: null, others, hasSwitchedHost: true });
  for (const name of ["from before the reload", "a later one"]) hosts.assume({ name, readers: () => [] });
  assert.equal((await hosts.known()).name, "from before the reload");
  home.state = "on";
  assert.equal(await hosts.connect(), await hosts.known());
});

test("hosts: a silent host gets 20 s at first and 3 s later, and may still answer before the last resort", async (t) => {
  const { hosts, home, spare, store, listed, entered, wait, reconnect } = browserOf(t, {
    lastResort: async () => "nearby",
  });
  store.saveHosts(listed);
  home.state = "silent";
  const connecting = hosts.connect();
  await wait(19_999);
  assert.deepEqual(entered, ["home"]);
  await wait(1);
  assert.equal((await connecting).address, "spare");

  [spare.state, home.state] = ["silent", "off"];
  const reconnecting = reconnect();
  await wait(2999);
  assert.deepEqual(entered, ["spare"]);
  await wait(1);
  spare.wake();
  assert.deepEqual([await reconnecting, [...new Set(entered)]], ["spare", ["spare", "home", "nearby"]]);
});

test("hosts: the last resort, or an address that the guest gives, leads to a host that none has named", async (t) => {
  const { hosts, home, found, typed, announced } = browserOf(t, {
    names: ["home", "found", "typed"],
    lastResort: async () => "found",
  });
  home.state = "off";
  assert.equal((await hosts.connect()).address, "found");
  typed.invitation.host = { node: "typed", addresses: ["its other address"] };
  assert.deepEqual(await hosts.switchTo("typed"), { node: "typed", addresses: ["typed", "its other address"] });
  assert.deepEqual([(await hosts.connect()).address, announced, found.wanted], ["typed", ["found", "typed"], contest]);
});

for (const [code, attempts] of [
  [UNREACHABLE, 2],
  ["DIKAST_GUEST_UNKNOWN", 2],
  ["DIKAST_FINALIZED", 1],
] as const) {
  test(`hosts: a request that fails with ${code} is made in ${attempts} of the sessions`, async (t) => {
    const { hosts, entered } = browserOf(t);
    const used = new Set();
    await assert.rejects(
      hosts.ask((host) => used.add(host) && refuse(code)),
      { code },
    );
    assert.deepEqual([used.size, entered.length], [attempts, attempts]);
    await assert.rejects(
      hosts.ask(() => refuse(code), AbortSignal.abort(new Error("stopped"))),
      /stopped/,
    );
    assert.deepEqual([await hosts.ask(({ address }) => address), entered.length], ["home", attempts]);
    assert.equal(isUnknown({ code }), false);
  });
}

test("hosts: a late report of a lost connection does not end the one that replaced it", async (t) => {
  const { hosts, entered } = browserOf(t);
  const old = await hosts.connect();
  await hosts.lost(old);
  await hosts.lost(old);
  const current = await hosts.connect();
  await hosts.lost(old);
  assert.deepEqual([(await hosts.connect()) === current, entered.length], [true, 2]);
});

test("hosts: a second host is any other with an address, and a full host is left for one", async (t) => {
  const { hosts, store, listed, reconnect, announced } = browserOf(t, { names: ["home", "a", "b"] });
  assert.equal(await hosts.another(), undefined);
  hosts.moveOn();
  assert.equal(await reconnect(), "home");
  store.saveHosts([{ node: "hidden", addresses: [] }, ...listed]);
  for (const [lot, address] of [
    [0.49, "a"],
    [0.5, "b"],
  ]) {
    Math.random.mock.mockImplementationOnce(() => lot);
    assert.equal((await hosts.another()).address, address);
  }
  hosts.moveOn();
  assert.deepEqual([await reconnect(), announced], ["b", ["home", "b"]]);
});

async function watching(t, reply, work = () => ({ hasUndelivered: false })) {
  const browser = browserOf(t);
  const { hosts, home, listed, wait } = browser;
  const connection = await hosts.connect();
  const closed = [];
  home.answer = (operation) => ({ host: listed[0], others: [], closed: null, at: 7.5, ...reply(operation) });
  const watch = watchHost(browser, connection, (reason) => closed.push(reason), work);
  /** Asserts that the next poll comes after exactly this time. */
  async function pollAfter(ms) {
    await wait(ms - 1);
    assert.deepEqual(home.asked, [], `not before ${ms} ms`);
    await wait(1);
    assert.equal(home.asked[0]?.[0], "hosts", `after ${ms} ms`);
    return home.asked.splice(0);
  }
  return { ...browser, connection, closed, watch, pollAfter };
}

test("watching a host: each poll reports the clock and the last reply's time, and updates the list of hosts", async (t) => {
  const others = [{ node: "new", addresses: ["new"] }];
  const { pollAfter, hosts, store, home, closed, listed } = await watching(t, () => ({ others, closed: "over" }));
  assert.deepEqual(await pollAfter(2000), [
    ["hosts", { clock: 1_002_000, hasUndelivered: false, heardAt: 5, ...NO_WEBRTC }],
  ]);
  assert.deepEqual([store.hosts, home.reading, closed], [[listed[0], ...others], [1_002_000, 7.5], ["over"]]);
  assert.deepEqual(hosts.status.value, { host: listed[0], others, hasSwitchedHost: false });
  assert.deepEqual(await pollAfter(30_000), [
    ["hosts", { clock: 1_032_000, hasUndelivered: false, heardAt: 7, ...NO_WEBRTC }],
  ]);
});

test("watching a host: a page that arrives with undelivered work says soon that it has delivered it", async (t) => {
  let hasUndelivered = true;
  const others = [{ node: "new", addresses: ["new"] }];
  const { pollAfter } = await watching(
    t,
    () => ({ others }),
    () => ({ hasUndelivered }),
  );
  await pollAfter(2000);
  await pollAfter(4000);
  hasUndelivered = false;
  await pollAfter(4000);
  hasUndelivered = true;
  await pollAfter(30_000);
  await pollAfter(30_000);
});

test("watching a host: a report between two polls does not take back the page's second path", async (t) => {
  const { hosts, home } = await watching(t, () => ({}));
  hosts.spares = { nodes: { peek: () => ["one", "two"] } };
  reportNow(hosts, { hasEdits: true });
  assert.deepEqual(home.asked, [["hosts", { hasEdits: true, spares: 2 }]]);
});

test("watching a host: a channel to that host itself is no second path", async (t) => {
  const { hosts, home, connection } = await watching(t, () => ({}));
  hosts.spares = { nodes: { peek: () => [connection.host] }, fault: { peek: () => undefined } };
  reportNow(hosts, { hasEdits: true });
  assert.deepEqual(home.asked, [["hosts", { hasEdits: true }]]);
});

test("watching a host: a page without a channel tries the address that it is given, and reports an answer", async (t) => {
  let spareAddress = "silent";
  const tried = t.mock.method(
    HostConnection,
    "isServedAt",
    async (address) => address === "standby" || refuse(UNREACHABLE),
  );
  const { pollAfter } = await watching(t, () => ({ spareAddress }));
  const reportAfter = async (ms) => (await pollAfter(ms)).at(-1)[1].hasSpareAddress;
  await pollAfter(2000);
  assert.deepEqual([await reportAfter(4000), tried.mock.callCount()], [undefined, 1]);
  spareAddress = "standby";
  await pollAfter(4000);
  assert.deepEqual([await reportAfter(2000), tried.mock.callCount()], [true, 2]);
});

test("carried periods: one ends when the page leaves the nodes, and only the last three are reported", () => {
  const periods = new CarriedPeriods();
  const states = ["home", "carried", "carried", "offline", "carried"];
  for (const [at, name] of states.entries()) periods.onState({ name }, at);
  assert.deepEqual(periods.report(), { carried: [{ from: 1, until: 3 }] });
  for (let at = 5; at < 10; at += 1) periods.onState({ name: at % 2 === 1 ? "home" : "carried" }, at);
  assert.deepEqual(
    periods.report().carried.map(({ from }) => from),
    [4, 6, 8],
  );
});

test("watching a host: a lone one is polled every 4 to 30 s, as it asks, until the watch is stopped", async (t) => {
  let waitMs;
  const { pollAfter, home, watch, wait } = await watching(t, () => ({ waitMs }));
  await pollAfter(2000);
  for (const [next, ms] of [
    [10_000, 4000],
    [99_000, 10_000],
    [0, 30_000],
  ]) {
    waitMs = next;
    await pollAfter(ms);
  }
  home.answer = () => refuse(UNREACHABLE);
  await pollAfter(4000);
  Math.random.mock.mockImplementation(() => 0);
  await pollAfter(4000);
  await pollAfter(2000);
  watch.stop();
  watch.report();
  await wait(60_000);
  assert.deepEqual(home.asked, []);
});

test("watching a host: a report comes sooner, as the crowd allows, and is repeated at once", async (t) => {
  const { pollAfter, watch, wait, home } = await watching(t, () => ({ waitMs: 99_000 }));
  await pollAfter(2000);
  watch.report();
  await pollAfter(15_000);
  await wait(1);
  assert.equal(home.asked.splice(0).length, 1);
  await wait(29_000);
  assert.deepEqual(home.asked, []);
});

test("watching a host: a new transfer of authority is fetched once", async (t) => {
  const body = { seat: SAGE.id, serial: 1, to: signerNamed("heir").id, addresses: [], at: 1, roster: null };
  const authorities = [Buffer.from(encodeMessage(sign(SAGE, "authority", body))).toString("base64")];
  const { pollAfter, connection } = await watching(t, () => ({ transfers: 1, authorities }));
  assert.deepEqual([(await pollAfter(2000))[1], connection.contest.authorities.length], [["invitation", {}], 1]);
  assert.equal((await pollAfter(4000)).length, 1);
});

test("guest keys: one is found amid other text and in capitals, with its login key, and anything else is refused", () => {
  const { text } = KEY;
  for (const file of [text, `Key: ${text.toUpperCase()}\r\n`, `http://a.test/#key=${text}&x`])
    assert.deepEqual([knownKey(file).signer.id, knownKey(file).login], [KEY.signer.id, undefined]);
  const other = newKey();
  const reset = keyIn(`${other.text}.${text}`);
  assert.deepEqual(
    [reset.text, reset.signer.id, reset.login.id],
    [`${other.text}.${text}`, other.signer.id, KEY.signer.id],
  );
  for (const file of ["", text.slice(1), `${text}0`, `0${text}`, "0".repeat(64)])
    assert.throws(() => knownKey(file), {
      code: "DIKAST_GUEST_KEY",
      message: "this file does not contain a guest key",
    });
});
