import assert from "node:assert/strict";
import { test } from "node:test";
import { signKeyReplacement, signTakeover } from "../../../../sage/index.ts";
import { Seats } from "../../../../protocol/model/index.ts";
import { fastSigner, fastVerifier } from "../../../../src/node/identity/index.ts";
import { Organizing } from "../../../../src/node/runtime/organizing.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

const [laptop, successor, key, newKey] = [1, 2, 3, 4].map((byte) => fastSigner(new Uint8Array(32).fill(byte)));
const contest = "0".repeat(64);

test("desk: a replaced laptop returns: its marks and logins are fetched only until it is locked out", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const sages = [{ id: laptop.id, addresses: [] }];
  const manifest = { protocol: 6, organizer: laptop.id, recoveryKey: key.id, sages };
  const seats = new Seats(manifest);
  const asksLaptop = () => {
    const host = { getConnections: t.mock.fn(() => []) };
    const organizing = new Organizing({
      contest,
      machine: { manifest: () => manifest, seats: () => seats },
      network: { id: successor.id, host, peers: () => [{ id: laptop.id, connected: true }] },
      store: new MemoryStore(),
      name: "successor",
      dataDirectory: "unused",
      onNotesChanged: () => {},
      predecessors: [laptop.id],
    });
    organizing.watch();
    t.mock.timers.tick(1);
    organizing.stop();
    return host.getConnections.mock.callCount() > 0;
  };
  const appointment = { key, contest, seats, seat: laptop.id, to: successor.id, addresses: [], now: 1 };
  assert.ok(seats.apply(signTakeover(appointment, null)[0], fastVerifier, contest));
  assert.equal(asksLaptop(), true);
  assert.ok(seats.apply(signKeyReplacement({ ...appointment, now: 2 }, newKey.id), fastVerifier, contest));
  assert.equal(asksLaptop(), false);
});
