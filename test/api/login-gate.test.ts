import assert from "node:assert/strict";
import { test } from "node:test";
import { LoginGate } from "../../src/api/service/login-gate.ts";
import { LwwMap } from "../../src/node/desk/index.ts";
import { AdministeredContest } from "../sessions/administration/network.ts";
import { MemoryStore } from "../support/memory-store.ts";

test("login gate: an exam: only a login at its place reads it, and afterwards only those who were there", () => {
  const network = new AdministeredContest(3, {}, 0, 2);
  const [ada, ill] = network.guests.map(({ id }) => id);
  const node = {
    state: { ...network.machines[0].state },
    manifest: () => ({ registration: { exam: true, oneDevice: true, loginAddresses: "192.0.2.0/24" } }),
    organizing: { isOrganizer: true, desk: new LwwMap(new MemoryStore(), () => {}), roster: { recordOf: () => null } },
  };
  const gate = new LoginGate({ node, dataDirectory: "unused" });
  const open = (guest, device = "desk", address = "192.0.2.1") => gate.admit(guest, { device, address }, "work");
  open(ada);
  assert.throws(() => open("stranger"), /sign in/);
  assert.throws(() => open(ada, "phone"), /another device/);
  assert.throws(() => open(ill, "home", "198.51.100.1"), /network address/);
  node.state.now += node.state.manifest.durationMs;
  open(ada, "phone", "198.51.100.1");
  assert.throws(() => open(ill), /later sitting/);
  assert.throws(() => open("stranger"), /sign in/);
  node.organizing.isOrganizer = false;
  assert.throws(() => open(ada), /organizers' address/);
});
