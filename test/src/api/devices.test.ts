/** `one_device` and `login_addresses`, and what the organizer can do about a refusal. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Devices } from "../../../src/api/handlers/devices.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const DESK = { device: "desk", address: "192.0.2.1" };
const PHONE = { device: "phone", address: "192.0.2.2" };
const HOME = { device: "home", address: "198.51.100.1" };

const GUEST = guestNamed("ada");
const ADA = GUEST.id;

async function devicesWith(t, limits = "one_device: true\nlogin_addresses: 192.0.2.0/24\n") {
  const laptop = await memoryNode(t, `name: Lesson\nduration: 1m\nevaluators: organizers\n${limits}`);
  await (await laptop.browserOf(GUEST)).register("Ada");
  const devices = new Devices(laptop.node);
  const refusals = () => [DESK, PHONE, HOME].map((origin) => devices.reasonAgainst(ADA, origin) ?? "allowed");
  return { ...laptop, devices, refusals };
}

test("devices: the first device keeps the login, until the organizer releases it for another one", async (t) => {
  const { devices, refusals } = await devicesWith(t);
  await assert.rejects(devices.move(ADA, null), /not tied to a device/);
  for (const origin of [DESK, PHONE]) await devices.claim(ADA, origin);
  assert.deepEqual(refusals(), ["allowed", "device", "address"]);
  await devices.move(ADA, null);
  assert.deepEqual(refusals(), ["device", "allowed", "address"]);
});

test("devices: the organizer moves a team to a refused device, and only that device may use its address", async (t) => {
  const { devices, refusals } = await devicesWith(t);
  await assert.rejects(devices.move(ADA, "home"), /has not tried/);
  await devices.noteRefusal(ADA, HOME, "address");
  await devices.move(ADA, "home");
  assert.deepEqual(refusals(), ["device", "device", "allowed"]);
  assert.equal(devices.reasonAgainst(ADA, { ...HOME, address: "198.51.100.2" }), "address");
  const [{ holder, refusals: attempts }] = devices.view().teams;
  assert.deepEqual([holder.device, attempts.map(({ isAllowed }) => isAllowed)], ["home", [true]]);
});

test("devices: the last five refusals are kept, at most one a second, and one a minute from the same device", async (t) => {
  const { devices, pass } = await devicesWith(t);
  async function notedAfter(ms, device) {
    await pass(ms);
    await devices.noteRefusal(ADA, { ...HOME, device }, "address");
    return devices.view().teams[0].refusals[0].at === Date.now();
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

test("devices: the addresses can be corrected, but only in a contest that has limits and is not over", async (t) => {
  const { devices, start, passTo, refusals } = await devicesWith(t);
  await start();
  await assert.rejects(devices.setAddresses("the hall"), /is invalid/);
  await devices.setAddresses("198.51.100.0/24");
  assert.deepEqual(refusals(), ["address", "address", "allowed"]);
  await passTo(60_000);
  assert.deepEqual(refusals(), Array(3).fill("allowed"));
  for (const unlimited of [devices, (await devicesWith(t, "")).devices]) {
    await assert.rejects(unlimited.setAddresses(""), /not limited/);
    await assert.rejects(unlimited.move(ADA, null), /not limited/);
  }
});
