import assert from "node:assert/strict";
import { test } from "node:test";
import { completeNode } from "../../../compat/partial-node.ts";
import { LoginGate } from "../../../src/api/service/login-gate.ts";
import { LwwMap } from "../../../src/node/desk/index.ts";
import { AdministeredContest } from "../../sessions/administration/network.ts";
import { MemoryStore } from "../../support/memory-store.ts";

test("login gate: a wrong import is undone during an exam: its people are kept out, and can do their own work", (t) => {
  const network = new AdministeredContest(3, {}, 0, 2);
  const [ada, stranger] = network.guests.map(({ id }) => id);
  const [exam, homework] = [{ exam: true }, {}].map((registration) => {
    const organizing = {
      isOrganizer: true,
      desk: new LwwMap(new MemoryStore(), () => {}),
      roster: { recordOf: (person) => ({ person }), teamsLike: ({ person }) => [person] },
      classLink: { departureOf: (person) => (person === stranger ? "undone" : undefined) },
    };
    const node = completeNode({ state: network.machines[0].state, manifest: () => ({ registration }), organizing });
    const gate = new LoginGate({ node, dataDirectory: "unused" });
    gate.setServed(true);
    t.after(() => gate.setServed(false));
    return (guest) => gate.admit(guest, { device: "desk", address: "192.0.2.1" }, "work");
  });
  exam(ada);
  assert.throws(() => homework(ada), /while you take an exam/);
  assert.throws(() => exam(stranger), /not taken this exam/);
  homework(stranger);
});
