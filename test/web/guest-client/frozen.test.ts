/** The host cannot read a frozen verdict, and the guest's client still verifies it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf } from "../../../sessions/index.ts";
import { openGuest } from "../../../src/guest-client/index.ts";
import { eventually } from "../../support/eventually.ts";
import { RIGHT, Room, WRONG } from "../guests/room.ts";
import { openWorld } from "../../support/world/index.ts";

const verify = async (guest, count) => {
  await eventually("the verdicts are checked", async () => {
    await guest.ask("submissions", { of: guest.id, countMax: 9 }, () => {});
    return guest.checked.value.size === count;
  });
  for (const checked of guest.checked.value.values()) assert.deepEqual(checked, { signed: 1, of: 1, fault: null });
};

test("proofs: an encrypted verdict: it is verified without the log, during the freeze and after it", async (t) => {
  await openWorld(t);
  const room = await Room.open({ yaml: "evaluators: organizers\n" });
  t.after(async () => await room.close());
  const address = `http://127.0.0.1:${new URL(await room.serveGuests("p1")).port}`;
  const kept = new Map();
  const storage = {
    getItem: (name) => kept.get(name) ?? null,
    setItem: kept.set.bind(kept),
    removeItem: kept.delete.bind(kept),
  };
  const requests = t.mock.method(globalThis, "fetch");
  const ada = await openGuest({ address, storage });
  await ada.register("Ada", null);
  const sage = room.service("sage");
  await sage.ask("open-contest", { inMs: 0 });
  await room.network.elected();
  await sage.ask("order", { wish: { type: "freeze" } });
  const solvedAt = (name) => boardOf(room.network.node(name).state, true).rows[0].solved;
  for (const [solved, source] of [WRONG, RIGHT].entries()) {
    await ada.ask("submit", { problem: "sum", language: "python3", filename: "a.py", source: btoa(source) }, () => {});
    await verify(ada, solved + 1);
    assert.deepEqual([solvedAt("sage"), solvedAt("p1")], [solved, 0]);
  }
  await sage.ask("order", { wish: { type: "unfreeze" } });
  await eventually("the verdict is opened", () => solvedAt("p1") === 1);
  await verify(await openGuest({ address, storage }), 2);
  assert.ok(!requests.mock.calls.some((call) => call.arguments[0].includes("/guest/log")));
});
