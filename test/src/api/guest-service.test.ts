/** A host's service for guests: sessions, limits on logins, cached pages, private files and open pages. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { completeNode } from "../../../compat/partial-node.ts";
import { LOGIN_RESET } from "../../../protocol/ledger/administration/teams.ts";
import { codec, encodeMessage, GUEST_ENTRY_KIND, guestEntry, signMessage } from "../../../protocol/model/index.ts";
import { sealedBox, sealPayload } from "../../../protocol/model/sealed-box.ts";
import { Activity } from "../../../src/api/handlers/activity.ts";
import { Devices } from "../../../src/api/handlers/devices.ts";
import { visitsOf } from "../../../src/api/handlers/presence.ts";
import { guestFolderOf } from "../../../src/api/handlers/problem-page.ts";
import { guestAudience, ownerAudience } from "../../../src/api/service/audiences.ts";
import { ANYONE } from "../../../src/api/service/events.ts";
import { servedContests, wasAddedByMistake } from "../../../src/api/service/exams.ts";
import { GuestService, isLargeOperation } from "../../../src/api/service/guest-service.ts";
import { LoginGate } from "../../../src/api/service/login-gate.ts";
import { LwwMap } from "../../../src/node/desk/index.ts";
import { AdministeredContest } from "../../sessions/administration/network.ts";
import { secretKeyFor } from "../../support/keys.ts";
import { MemoryStore } from "../../support/memory-store.ts";
import { signerNamed } from "../../support/signers.ts";

const [ANN, BOB, STRANGER, SELF] = ["ann", "bob", "stranger", "host"].map(signerNamed);
const PAGES = ["http://192.0.2.1:8080"];
const [HALL, HOME] = ["192.0.2.5", "198.51.100.5"];
const LIMITED = { oneDevice: true, loginAddresses: "192.0.2.0/24" };
const PICTURE = { path: "attachments/a.txt", bytes: Uint8Array.of(1) };

/** A running contest with the guests Ann and Bob. */
function contestWith(windowMs) {
  const network = new AdministeredContest(3);
  const { manifest, live } = network.state(0);
  live.ledger.maps.guests
    .set(ANN.id, { id: ANN.id, displayName: "Ann" })
    .set(BOB.id, { id: BOB.id, displayName: "Bob" });
  if (windowMs !== undefined)
    for (const each of [manifest, live.ledger.administration.timeline]) each.windowMs = windowMs;
  return network;
}

const ORDINARY = contestWith();
const WINDOWS = contestWith(60_000);

function hostOf(t, registration = {}, network = ORDINARY) {
  const state = Object.assign(Object.create(network.state(0)), { problemKeys: { body: Uint8Array.of(1) } });
  const listeners = new Set();
  const resets = new Map();
  const node = completeNode({
    id: state.self,
    contest: network.contest,
    state,
    manifest: () => ({ ...state.manifest, registration }),
    status: () => ({ evaluating: 0, queued: 0, registered: 2 }),
    problemNamed: () => undefined,
    statement: t.mock.fn(async (id) => ({ id, name: "Hello", files: [PICTURE] })),
    command: t.mock.fn(() => () => {}),
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    organizing: {
      isOrganizer: true,
      desk: new LwwMap(new MemoryStore(), () => {}),
      organizers: () => [],
      roster: { recordOf: () => null },
      logins: { newerKeyOf: (team) => resets.get(team), areOffered: async () => true },
    },
  });
  const options = { node, dataDirectory: "unused", version: "1", activity: new Activity() };
  const service = new GuestService(options);
  service.open(PAGES);
  t.after(() => service.close());
  const call = (name, request, session = null, address = HALL) =>
    service.call(name, request, { signal: t.signal, session, address });

  async function browserOf(guest, device = "desk", address = HALL) {
    const body = codec.encode(guestEntry, { host: node.id, at: state.now });
    const entry = Buffer.from(encodeMessage(signMessage(guest, node.contest, GUEST_ENTRY_KIND, body))).toString(
      "base64",
    );
    const { session, ...entered } = await call("enter", { entry, device }, null, address);
    const events = [];
    return {
      session,
      entered,
      events,
      call: (name, request = {}) => call(name, request, session, address),
      listen() {
        const stop = service.listen(session, (event) => events.push(event), false, address);
        t.after(stop);
        return stop;
      },
    };
  }

  const notify = (notice) => [...listeners].forEach((listener) => listener(notice));
  return { ...options, options, service, state, listeners, resets, call, browserOf, notify };
}

const openProblem = async (browser, problem = "hello") => (await browser.call("problem-page", { problem })).page;
const refusedFor = (message) => ({ code: "DIKAST_LOGIN_REFUSED", status: 403, message });

test("guest service: opening and closing it are announced, and closing ends every session", async (t) => {
  const { service, node, browserOf, listeners, options } = hostOf(t);
  const ann = await browserOf(ANN);
  const isServed = () => [...servedContests].some((each) => each.node === node);
  service.open(PAGES);
  assert.deepEqual([service.addresses, service.contest, listeners.size, isServed()], [PAGES, node.contest, 1, true]);
  service.close();
  assert.deepEqual([service.addresses, listeners.size, isServed()], [[], 0, false]);
  const isOff = { code: "DIKAST_GUESTS_OFF", message: "this node does not serve guests" };
  await assert.rejects(ann.call("status"), isOff);
  assert.throws(() => ann.listen(), isOff);
  service.open(PAGES);
  await assert.rejects(ann.call("status"), { code: "DIKAST_GUEST_UNKNOWN", message: /no session with this host/ });
  const silent = new GuestService(options, { isAnnounced: false });
  assert.deepEqual(silent.addresses, []);
  silent.close();
  assert.deepEqual(
    node.command.mock.calls.map(({ arguments: [command] }) => command),
    [PAGES, PAGES, [], PAGES].map((pages) => ({ type: "serve-guests", pages })),
  );
});

test("guest service: it describes its contest for the list at the guests' address", async (t) => {
  const { service, state, node, browserOf } = hostOf(t);
  const { hasLogins, ...described } = service.describe();
  assert.deepEqual([described, await hasLogins()], [{ name: state.manifest.name, stage: "running" }, true]);
  assert.deepEqual([service.others(), service.takesAnswers, await service.toolchain("c")], [[], false, undefined]);
  const { session } = await browserOf(ANN);
  const { startsAt } = state.live.basis;
  const stages = [-1, 0, 599_999, 600_000].map((ms) => {
    node.stateNow = () => Object.assign(Object.create(state), { now: startsAt + ms });
    return [service.describe().stage, service.isLastMinute(session)];
  });
  assert.deepEqual(stages, [
    ["upcoming", false],
    ["running", false],
    ["running", true],
    ["finished", false],
  ]);
  node.forBrowsers = { toolchain: async (language) => `files for ${language}` };
  node.manifest = () => ({ problems: [{}, { outputOnly: {} }] });
  assert.deepEqual([service.takesAnswers, await service.toolchain("c")], [true, "files for c"]);
  node.manifest = () => null;
  assert.equal(service.takesAnswers, false);
  assert.deepEqual(["present", "status", "made-up"].map(isLargeOperation), [true, false, false]);
});

test("guest service: a statement is rendered once for everyone, until it fails or its problem is replaced", async (t) => {
  const { node, browserOf, notify } = hostOf(t);
  const [ann, bob] = [await browserOf(ANN), await browserOf(BOB)];
  const reads = node.statement.mock;
  reads.mockImplementationOnce(() => Promise.reject(new Error("still sealed")));
  await assert.rejects(openProblem(ann), /still sealed/);
  assert.deepEqual(await openProblem(ann), await openProblem(bob));
  assert.deepEqual([(await openProblem(ann, "other")).id, reads.callCount()], ["other", 3]);
  for (const [type, count] of [
    ["notice-posted", 3],
    ["progress", 3],
    ["problem-replaced", 4],
  ]) {
    notify({ type });
    await openProblem(bob);
    assert.equal(reads.callCount(), count, type);
  }
  for (const browser of [ann, bob]) await browser.call("file", { problem: "hello", path: "a" });
  assert.equal(reads.callCount(), 6, "other replies are not cached");
});

test("guest service: with individual windows, the problems and their files are closed until Start", async (t) => {
  const { browserOf, service, node } = hostOf(t, {}, WINDOWS);
  const ann = await browserOf(ANN);
  await assert.rejects(openProblem(ann), { code: "DIKAST_NOT_STARTED", message: /press Start first/ });
  assert.equal((await ann.call("status")).type, "status");
  assert.equal(await service.file("hello", PICTURE.path), undefined);
  assert.equal(await service.file(guestFolderOf(node, "hello"), PICTURE.path), PICTURE);
  assert.equal(await hostOf(t).service.file("hello", PICTURE.path), PICTURE);
});

test("limited logins: a statement's files have an address of their own for each guest", async (t) => {
  const { browserOf, service, node, resets } = hostOf(t, LIMITED);
  const [own, other] = [await openProblem(await browserOf(ANN)), await openProblem(await browserOf(BOB))];
  assert.deepEqual([own.folder.split("~")[1], other.folder.split("~")[1]], [ANN.id, BOB.id]);
  assert.equal(await service.file(own.folder, PICTURE.path, HALL), PICTURE);
  for (const address of [HOME, undefined])
    await assert.rejects(service.file(own.folder, PICTURE.path, address), refusedFor(/network address/));
  resets.set(ANN.id, "new key");
  for (const folder of ["hello", guestFolderOf(node, "hello"), own.folder])
    assert.equal(await service.file(folder, PICTURE.path, HALL), undefined);
});

const ENDED = { type: "ended", code: "DIKAST_LOGIN_RESET", message: LOGIN_RESET };

test("open pages: they get the events with the class's names, and keep the contest in use until they close", async (t) => {
  const { browserOf, notify, node, activity, state, listeners } = hostOf(t);
  node.named = (value) => ({ ...value, isNamed: true });
  const ann = await browserOf(ANN);
  const stop = ann.listen();
  notify({ type: "contest-changed" });
  assert.deepEqual([activity.idleMs, visitsOf(node, ANN.id).length, ann.entered.isNamed], [0, 1, true]);
  stop();
  notify({ type: "contest-changed" });
  const [hello, { status }, ...notices] = ann.events;
  assert.deepEqual(hello, {
    type: "hello",
    state: "contest",
    node: ANN.id,
    version: "1",
    at: state.now,
    isNamed: true,
  });
  assert.deepEqual([status.node, notices.map(({ notice }) => notice)], [ANN.id, [{ type: "contest-changed" }]]);
  assert.deepEqual([activity.idleMs > 0, listeners.size], [true, 1]);
});

test("open pages: a reset ends them with the next event, or within 2 s, and the old login no longer works", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { browserOf, notify, resets } = hostOf(t);
  const [ann, bob] = [await browserOf(ANN), await browserOf(BOB)];
  for (const browser of [ann, bob]) browser.listen();
  t.mock.timers.tick(2000);
  for (const { events } of [ann, bob]) events.length = 0;
  resets.set(BOB.id, "new key");
  t.mock.timers.tick(1999);
  assert.deepEqual(bob.events, []);
  t.mock.timers.tick(1);
  assert.deepEqual([ann.events, bob.events], [[], [ENDED]]);
  resets.set(ANN.id, "new key");
  for (const type of ["contest-changed", "contest-changed"]) notify({ type });
  assert.deepEqual([ann.events, bob.events], [[ENDED], [ENDED]]);
  await assert.rejects(ann.call("status"), { code: ENDED.code, message: LOGIN_RESET });
  assert.deepEqual((await browserOf(ANN)).entered, { type: "entered", isReset: true, name: null });
});

const DESK = { device: "0123456789", address: HALL };

test("login gate: a page is told why it is refused, unless signing in comes first", (t) => {
  const { options, node } = hostOf(t, LIMITED);
  const gate = new LoginGate(options);
  const proxied = { ...DESK, address: "via 192.0.2.1" };
  assert.deepEqual(gate.refusalOf(ANN.id, proxied), { reason: "proxy", device: "012345", address: proxied.address });
  assert.throws(() => gate.admit(ANN.id, proxied, "work"), /--trusted-proxies/);
  assert.equal(new Devices(node).view().teams[0].refusals[0].reason, "proxy");
  node.organizing.roster.recordOf = () => ({});
  assert.equal(gate.refusalOf(STRANGER.id, proxied), undefined, "it has a login, but has not registered yet");
  gate.admit(STRANGER.id, DESK, "work");
  node.organizing.isOrganizer = false;
  assert.deepEqual(gate.refusalOf(STRANGER.id, DESK), { reason: "host", device: "012345", address: HALL });
  assert.throws(() => gate.admit(BOB.id, DESK, "work"), /only at the organizers' address/);
  assert.equal(new Devices(node).view().teams.length, 1);
});

test("login gate: during an exam, homework can be delivered but not read", (t) => {
  const [exam, homework] = [{ exam: true }, {}].map((registration) => hostOf(t, registration));
  for (const { node } of [exam, homework]) node.organizing.roster = { recordOf: () => ({}), teamsLike: () => [ANN.id] };
  const gate = new LoginGate(homework.options);
  gate.admit(ANN.id, DESK, "delivery");
  assert.throws(
    () => gate.admit(ANN.id, DESK, "overview"),
    refusedFor(/^this contest is closed while you take an exam/),
  );
});

test("devices: a place that the team took itself does not exempt it from the addresses, and a reset frees it", async (t) => {
  const { node, state } = hostOf(t, LIMITED);
  const devices = new Devices(node);
  await devices.claim(ANN.id, DESK);
  await devices.setAddresses(HOME);
  assert.equal(devices.reasonAgainst(ANN.id, DESK), "address");
  await devices.setAddresses("");
  const phone = { device: "phone", address: HOME };
  assert.equal(devices.reasonAgainst(ANN.id, phone), "device");
  const { ledger } = state.live;
  const administration = { ...ledger.administration, teams: new Map([[ANN.id, { login: "new key" }]]) };
  state.live = { ...state.live, ledger: { ...ledger, administration } };
  assert.equal(devices.reasonAgainst(ANN.id, phone), undefined);
  await devices.claim(ANN.id, phone);
  assert.equal(devices.reasonAgainst(ANN.id, DESK), "device");
});

test("devices: before the contest is known nothing is limited, and before it starts no one is absent", (t) => {
  const { node, state } = hostOf(t, { exam: true });
  const devices = new Devices(node);
  state.live = null;
  assert.deepEqual([devices.areLimited, devices.wasAbsent(ANN.id), devices.hasAttended(ANN.id)], [true, false, false]);
  node.manifest = () => null;
  assert.deepEqual(devices.view(), { areLimited: false, isOneDevice: false, addresses: "", teams: [] });
});

test("audiences: the owner's page learns whether its node organizes or only reads, and watches the desk", (t) => {
  t.mock.method(Date, "now", () => 5);
  const stopped = [];
  const organizing = { isOrganizer: false, watch: () => () => stopped.push("desk") };
  const node = completeNode({
    id: "node",
    state: {},
    status: () => "status",
    subscribe: () => () => stopped.push("notices"),
    organizing,
  });
  const owner = ownerAudience({ node, version: "1" });
  assert.deepEqual([owner.hello(), owner.roles()], [{ node: "node", version: "1", at: 5 }, ["owner"]]);
  [node.isReadOnly, organizing.isOrganizer] = [true, true];
  assert.deepEqual(owner.hello(), { node: "node", version: "1", at: 5, isReadOnly: true, organizes: true });
  assert.deepEqual([owner.roles(), owner.stateOf(), owner.status()], [["owner", "organizer"], node.state, "status"]);
  owner.subscribe(() => {})();
  assert.deepEqual([stopped, owner.volatile, owner.isStatusThrottled], [["desk", "notices"], { clock: null }, false]);
});

test("audiences: frequent notices are not sent to the owner, and make pages read again only after a delay", (t) => {
  const { options } = hostOf(t);
  const [owner, guests] = [ownerAudience(options), guestAudience(options)];
  const changes = ["board", "problem", "damage", "disk", "battery", "network", "desk"].map((each) => `${each}-changed`);
  for (const type of ["verdicts-confirmed", "progress", "block-committed", "refused", ...changes])
    assert.equal(owner.recipientOf({ type }), undefined, type);
  const delaysOf = (trigger) => [owner.staleDelayMs(trigger), guests.staleDelayMs(trigger)];
  for (const trigger of ["rejudged", "standings-changed"]) assert.deepEqual(delaysOf(trigger), [300, 150]);
  const rush = ["latecomer", "died", "returned", "leader-elected", "session-started"];
  for (const trigger of [...rush, "submission-retimed", "submission-delayed"])
    assert.deepEqual(delaysOf(trigger), [0, 5000], trigger);
  assert.deepEqual(guests.volatile, { clock: 0, blocks: 0, head: 0, pending: 0, judged: 0 });
  assert.deepEqual([guests.isStatusThrottled, guests.status(ANYONE).node], [true, options.node.id]);
  assert.equal(guests.recipientOf({ type: "verdict-overridden", submission: "unknown" }), undefined);
  assert.equal(guests.recipientOf({ type: "question-answered", question: "unknown" }), undefined);
  options.node.subscribeUnfiltered = () => "with the frozen verdicts";
  assert.equal(guests.subscribe(), "with the frozen verdicts");
});

const sealedOf = (bytes) => Buffer.from(sealPayload(SELF.id, bytes, randomBytes)).toString("base64");

/** The host can decrypt what `sealedOf` gives. */
function withLetterBox({ state }) {
  state.config = { ...state.config, letterBox: sealedBox(secretKeyFor("host"), randomBytes) };
}

test("guest service: a guest's own run waits while the node has something to judge, and the log is served", async (t) => {
  const host = hostOf(t);
  withLetterBox(host);
  const ann = await host.browserOf(ANN);
  assert.equal((await ann.call("log", { from: 0 })).type, "log");
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const request = { problem: "hello", language: "cpp", files: [{ filename: "a.cpp", source: "" }] };
  const loads = [
    { evaluating: 1, queued: 1 },
    { evaluating: 0, queued: 1 },
    { evaluating: 0, queued: 0 },
  ];
  Object.assign(host.node, { status: () => loads.shift(), testRun: async () => ({ left: loads.length }) });
  const running = ann.call("sealed-try", { sealed: sealedOf(Buffer.from(JSON.stringify(request))) });
  for (let polls = 0; polls < 2; polls += 1) {
    await new Promise(setImmediate);
    t.mock.timers.tick(100);
  }
  assert.deepEqual(await running, { left: 0 });
});

test("exams: a late joiner who has left the class was added by mistake, unless she has opened the exam", async (t) => {
  const { node, state } = hostOf(t, { exam: true });
  Object.assign(node.organizing, {
    roster: { recordOf: (person) => ({ person }) },
    classLink: { departureOf: () => "left" },
  });
  await new Devices(node).claim(ANN.id, DESK);
  const { ledger } = state.live;
  const areMistakes = (guests) => {
    state.live = { ledger: { ...ledger, basis: { roster: { guests } } } };
    return [ANN, BOB].map(({ id }) => wasAddedByMistake(node, id));
  };
  assert.deepEqual(
    [areMistakes(undefined), areMistakes([STRANGER, BOB])],
    [
      [false, true],
      [false, false],
    ],
  );
  state.live = null;
  assert.equal(wasAddedByMistake(node, BOB.id), false);
});
