/** `one_device` and `login_addresses`, and what the organizer can do about a refusal. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Devices } from "../../../src/api/handlers/devices.ts";
import { LwwMap } from "../../../src/node/desk/index.ts";
import { AdministeredContest } from "../../sessions/administration/network.ts";
import { MemoryStore } from "../../support/memory-store.ts";

const DESK = { device: "desk", address: "192.0.2.1" };
const PHONE = { device: "phone", address: "192.0.2.2" };
const HOME = { device: "home", address: "198.51.100.1" };

const network = new AdministeredContest(3, {}, 0, 1);
const ADA = network.guests[0].id;

function devicesWith(registration = { oneDevice: true, loginAddresses: "192.0.2.0/24" }) {
  const state = { ...network.state(0) };
  const desk = new LwwMap(new MemoryStore(), () => {});
  const devices = new Devices({
    state,
    stateNow: () => state,
    manifest: () => ({ registration }),
    organizing: { desk },
  });
  const refusals = () => [DESK, PHONE, HOME].map((origin) => devices.reasonAgainst(ADA, origin) ?? "allowed");
  return { devices, state, refusals };
}

test("devices: the first device keeps the login, until the organizer releases it for another one", async () => {
  const { devices, refusals } = devicesWith();
  await assert.rejects(devices.move(ADA, null), /not tied to a device/);
  for (const origin of [DESK, PHONE]) await devices.claim(ADA, origin);
  assert.deepEqual(refusals(), ["allowed", "device", "address"]);
  await devices.move(ADA, null);
  assert.deepEqual(refusals(), ["device", "allowed", "address"]);
});

test("devices: the organizer moves a team to a refused device, and only that device may use its address", async () => {
  const { devices, refusals } = devicesWith();
  await assert.rejects(devices.move(ADA, "home"), /has not tried/);
  await devices.noteRefusal(ADA, HOME, "address");
  await devices.move(ADA, "home");
  assert.deepEqual(refusals(), ["device", "device", "allowed"]);
  assert.equal(devices.reasonAgainst(ADA, { ...HOME, address: "198.51.100.2" }), "address");
  const [{ holder, refusals: attempts }] = devices.view().teams;
  assert.deepEqual([holder.device, attempts.map(({ isAllowed }) => isAllowed)], ["home", [true]]);
});

test("devices: the last five refusals are kept, at most one a second, and one a minute from the same device", async () => {
  const { devices, state } = devicesWith();
  async function notedAfter(ms, device) {
    state.now += ms;
    await devices.noteRefusal(ADA, { ...HOME, device }, "address");
    return devices.view().teams[0].refusals[0].at === state.now;
  }
  const attempts = [
    [0, "a"],
    [999, "b"],
    [1, "b"],
    [59_999, "b"],
    [1, "b"],
  ];
  for (const [index, attempt] of attempts.entries()) assert.equal(await notedAfter(...attempt), index % 2 === 0);
  for (const device of "cdef") await notedAfter(1000, device);
  assert.equal(
    devices
      .view()
      .teams[0].refusals.map(({ device }) => device)
      .join(""),
    "fedcb",
  );
});

test("devices: the addresses can be corrected, but only in a contest that has limits and is not over", async () => {
  const { devices, state, refusals } = devicesWith();
  await assert.rejects(devices.setAddresses("the hall"), /is invalid/);
  await devices.setAddresses("198.51.100.0/24");
  assert.deepEqual(refusals(), ["address", "address", "allowed"]);
  state.now += state.manifest.durationMs;
  assert.deepEqual(refusals(), Array(3).fill("allowed"));
  for (const unlimited of [devices, devicesWith({}).devices]) {
    await assert.rejects(unlimited.setAddresses(""), /not limited/);
    await assert.rejects(unlimited.move(ADA, null), /not limited/);
  }
});
