/** Which guests a complete node lets in, from which device and address, and what it notes about them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { signMessage } from "../../../protocol/model/index.ts";
import { Devices } from "../../../src/api/handlers/devices.ts";
import { presenceAt, visitsOf } from "../../../src/api/handlers/presence.ts";
import { memoryNode } from "../../support/memory-node.ts";
import { signerNamed } from "../../support/signers.ts";

const [ANN, BOB, STRANGER] = ["ann", "bob", "stranger"].map(signerNamed);
const [HALL, HOME] = ["192.0.2.5", "198.51.100.5"];
const DESK = { device: "0123456789", address: HALL };
const LESSON = "name: Lesson\nduration: 2m\nevaluators: organizers\n";
const LIMITED = "one_device: true\nlogin_addresses: 192.0.2.0/24\n";

/** A running contest with the guests Ann and Bob, whose browsers are in the hall. */
async function hostOf(t, settings = "") {
  const laptop = await memoryNode(t, LESSON + settings);
  await laptop.start({ Ann: ANN, Bob: BOB });
  return { ...laptop, browserOf: (guest, device, address = HALL) => laptop.browserOf(guest, device, address) };
}

const openProblem = async (browser) => await browser.call("problem-page", { problem: "sum" });
const refusedFor = (message) => ({ code: "DIKAST_LOGIN_REFUSED", status: 403, message });

test("guest service: only registered keys count as guests, and only reading the problems is a visit", async (t) => {
  const { guests, node, browserOf, activity } = await hostOf(t);
  const touch = t.mock.method(activity, "touch").mock;
  const [ann, bob, stranger] = [await browserOf(ANN), await browserOf(BOB), await browserOf(STRANGER)];
  assert.deepEqual([ann.entered, stranger.entered.name], [{ type: "entered", isReset: false, name: "Ann" }, null]);
  assert.deepEqual([guests.count, touch.callCount(), presenceAt(node).online], [2, 3, []]);
  assert.equal((await bob.call("status")).status.node, BOB.id);
  for (const browser of [ann, stranger]) await openProblem(browser);
  assert.deepEqual(presenceAt(node).online, [BOB.id, ANN.id]);
  assert.deepEqual(
    [ANN, BOB, STRANGER].map(({ id }) => visitsOf(node, id).length),
    [1, 0, 0],
  );
  await assert.rejects(guests.call("status", {}, { signal: t.signal, session: null, address: HALL }), {
    code: "DIKAST_GUEST_UNKNOWN",
  });
  for (const name of ["order", "made-up"]) await assert.rejects(ann.call(name), /there is no operation/);
});

test("limited logins: reading the problems takes the place, and other devices and addresses are refused", async (t) => {
  const { browserOf, node } = await hostOf(t, LIMITED);
  const early = await browserOf(ANN, "phone");
  for (const name of ["status", "clarifications"]) await early.call(name);
  await openProblem(await browserOf(ANN));
  const [phone, home] = [await browserOf(ANN, "phone"), await browserOf(BOB, "desk", HOME)];
  const { device, ...refusal } = phone.entered.refusal;
  assert.deepEqual([early.entered.refusal, refusal], [undefined, { reason: "device", address: HALL }]);
  const refusals = () => new Devices(node).view().teams.map((team) => team.refusals.map(({ reason }) => reason));
  const isTied = refusedFor(
    `this login is tied to another device; ask the organizers to move it here (device ${device}, address ${HALL})`,
  );
  for (const name of ["status", "clarifications"]) await assert.rejects(phone.call(name), isTied);
  assert.deepEqual(refusals(), [[]], "a page that only looks at the results has made no attempt");
  await assert.rejects(phone.call("present"), isTied);
  await assert.rejects(openProblem(home), refusedFor(/^logins do not work from this network address/));
  assert.deepEqual(refusals(), [["device"], ["address"]]);

  assert.equal((await phone.call("hosts")).type, "hosts");
  for (const name of ["register", "deliver", "save-drafts"])
    await assert.rejects(phone.call(name), { code: "DIKAST_API_MALFORMED" }, `${name} is not limited`);
});

test("limited logins: a key without a login sees times and results, but nothing about the problems", async (t) => {
  const stranger = await (await hostOf(t, LIMITED)).browserOf(STRANGER);
  assert.equal(stranger.entered.refusal, undefined);
  await stranger.call("status");
  for (const name of ["clarifications", "test-detail", "problem-page", "present"])
    await assert.rejects(stranger.call(name), refusedFor(/^sign in to see this contest's problems/), name);
});

test("open pages: one whose team was released ends with the reason, and a closed one takes no place", async (t) => {
  const { browserOf, pass, node } = await hostOf(t, LIMITED);
  const [ann, bob] = [await browserOf(ANN), await browserOf(BOB)];
  ann.listen();
  bob.listen()();
  const devices = new Devices(node);
  for (const { id } of [ANN, BOB]) await devices.move(id, null);
  await pass(2000);
  const { type, code, message } = ann.events.at(-1);
  assert.deepEqual([type, code], ["ended", "DIKAST_LOGIN_REFUSED"]);
  assert.match(message, /tied to another device/);
  assert.deepEqual(
    devices.view().teams.map(({ refusals }) => refusals.length),
    [1, 0],
  );
});

test("open pages: a paged one is told so in its greeting", async (t) => {
  const { browserOf, guests } = await hostOf(t);
  const events = [];
  guests.listen((await browserOf(ANN)).session, (event) => events.push(event), true)();
  assert.equal(events[0].isPaged, true);
});

test("devices: the desk keeps places, refusals and addresses under the keys that released versions read", async (t) => {
  const { node } = await hostOf(t, LIMITED);
  const devices = new Devices(node);
  const at = node.stateNow().now;
  const home = { device: "home", address: HOME };
  for (const { id } of [ANN, STRANGER]) {
    await devices.claim(id, DESK);
    await devices.noteRefusal(id, home, "address");
  }
  await devices.setAddresses("192.0.2.0/25");
  assert.deepEqual(
    Object.fromEntries(
      node.organizing.desk
        .entries()
        .filter(({ key }) => /^(device|refused|login)/.test(key))
        .map(({ key, value, by }) => [key, [JSON.parse(value), by]]),
    ),
    {
      [`device/${ANN.id}`]: [{ holder: { ...DESK, at } }, ""],
      [`refused/${ANN.id}`]: [[{ ...home, at, reason: "address" }], ""],
      "login-addresses": ["192.0.2.0/25", ""],
    },
  );
  await node.organizing.desk.writeAll(
    new Map([
      ["device/erased", ""],
      ["my-device/1", ""],
    ]),
    "",
  );
  const refusals = [{ ...home, at, reason: "address", isAllowed: false }];
  assert.deepEqual(devices.view(), {
    areLimited: true,
    isOneDevice: true,
    addresses: "192.0.2.0/25",
    teams: [
      { team: ANN.id, displayName: "Ann", holder: { ...DESK, at }, refusals },
      { team: "erased", displayName: "erased", holder: null, refusals: [] },
    ],
  });
  await assert.rejects(devices.move(ANN.id, "phone"), { code: "DIKAST_NOT_FOUND" });
  await assert.rejects(devices.move(BOB.id, null), { code: "DIKAST_NOT_FOUND" });
  assert.equal(devices.reasonAgainst(BOB.id, { ...DESK, device: "" }), "device");
  assert.equal(devices.reasonAgainst(STRANGER.id, { ...DESK, device: "" }), undefined);
});

test("devices: only the latest attempt of a device is listed, and one from another address or for another reason is new", async (t) => {
  const { node, pass } = await hostOf(t, LIMITED);
  const devices = new Devices(node);
  const listedAfter = async (address, reason) => {
    await pass(1000);
    await devices.noteRefusal(ANN.id, { device: "phone", address }, reason);
    return devices.view().teams[0].refusals.map((each) => `${each.address} ${each.reason}`);
  };
  await listedAfter(HALL, "device");
  assert.deepEqual(await listedAfter(HALL, "address"), [`${HALL} address`]);
  assert.deepEqual(await listedAfter(HOME, "address"), [`${HOME} address`, `${HALL} address`]);
});

test("guest service: work that another guest left in the browser is refused if its author is tied elsewhere", async (t) => {
  const host = await hostOf(t, LIMITED);
  await openProblem(await host.browserOf(ANN, "phone"));
  const sealed = host.seal(signMessage(ANN, host.node.contest, "question", Uint8Array.of(0)));
  const bob = await host.browserOf(BOB);
  await assert.rejects(bob.call("deliver", { sealed, receipt: null }), refusedFor(/tied to another device/));
});

const holdersAt = (node) =>
  new Devices(node).view().teams.map(({ displayName, holder }) => [displayName, holder.address]);

for (const [situation, settings, elapsedMs, isTaken] of [
  ["at the start", LIMITED, 0, true],
  ["in an exam without other limits", "exam: true\n", 0, true],
  ["after the end", LIMITED, 120_000, false],
  ["before her own window", `${LIMITED}individual_window: 1m\n`, 0, false],
  ["in a contest that limits only addresses", `login_addresses: ${HALL}\n`, 0, false],
] as const)
  test(`limited logins: a guest who opens the page ${situation} ${isTaken ? "takes" : "does not take"} her place`, async (t) => {
    const { node, browserOf, pass } = await hostOf(t, settings);
    await pass(elapsedMs);
    (await browserOf(ANN)).listen();
    assert.deepEqual(holdersAt(node), isTaken ? [["Ann", HALL]] : []);
  });

test("limited logins: a page that is open during the countdown takes its place only at the start", async (t) => {
  const { node, browserOf, call, until } = await memoryNode(t, LESSON + LIMITED);
  const ann = await browserOf(ANN, "desk", HALL);
  await ann.register("Ann");
  await call("open-contest", { inMs: 10_000 });
  await until("the member list is signed", () => node.state.live !== null);
  ann.listen();
  assert.deepEqual(holdersAt(node), []);
  await until("she has her place", () => holdersAt(node).length > 0, 100);
  assert.ok(Date.now() >= node.status().startsAt);
});

test("exams: after the end, those who were there read the problems anywhere, and no one else does", async (t) => {
  const { browserOf, pass } = await hostOf(t, `${LIMITED}exam: true\n`);
  const open = async (...browser) => await openProblem(await browserOf(...browser));
  await open(ANN);
  await assert.rejects(open(BOB, "phone", HOME), /network address/);
  await pass(120_000);
  await open(ANN, "phone", HOME);
  await assert.rejects(open(BOB), /later sitting/);
  await assert.rejects(open(STRANGER), /sign in/);
});
