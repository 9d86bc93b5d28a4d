/** A busy host delays a guest's submission, and never loses it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openGuest } from "../../../src/guest-client/index.ts";
import { eventually } from "../../support/eventually.ts";
import { RIGHT, Room } from "../guests/room.ts";
import { openWorld } from "../../support/world/index.ts";
import { newStorage } from "../../src/host/machine.ts";

const ignore = () => {};

async function classroom(t, limits) {
  const room = await Room.open({ machines: 0 });
  const { port } = new URL(await room.serveGuests("sage", limits));
  const guest = await openGuest({ address: `http://127.0.0.1:${port}`, storage: newStorage(), checks: false });
  t.after(guest.listen(ignore, ignore));
  t.after(async () => await room.close());
  await guest.register("Ada", null);
  await room.service("sage").ask("open-contest", { inMs: 0 });
  const node = room.network.node("sage");
  await eventually("the contest runs", () => node.status().blocks > 0, 60_000);
  const program = { problem: "sum", language: "python3", filename: "a.py", source: btoa(RIGHT) };
  return {
    node,
    submit: async () => (await guest.ask("submit", program, ignore)).submission,
    waiting: () => guest.unsent.value.filter(({ isHostBusy }) => isHostBusy).map(({ submission }) => submission),
  };
}

test("a full host: the client shows that its submissions wait, and delivers them in order", async (t) => {
  await openWorld(t);
  const { node, submit, waiting } = await classroom(t, {});
  node.state.outbox.bytes += 2 ** 30;
  const made = [await submit(), await submit()];
  assert.deepEqual(waiting(), made);
  node.state.outbox.bytes -= 2 ** 30;
  await eventually("both are judged", () => node.status().judged === 2 && waiting().length === 0, 60_000);
  assert.deepEqual([...node.state.live.ledger.submissions.keys()], made);
});

test("a team is over its rate until after the end: the submission still counts", async (t) => {
  await openWorld(t);
  const { node, submit, waiting } = await classroom(t, { messagesOfTeam: { burst: 1, perSecond: 0.0001 } });
  await submit();
  const delayed = await submit();
  assert.deepEqual(waiting(), [delayed]);
  node.command({ type: "order", wish: { type: "extend", byMs: -59 * 60_000 }, force: true }, () => {});
  await eventually("both are judged", () => node.status().judged === 2, 60_000);
  assert.equal(node.state.live.ledger.submissions.get(delayed).practice, false);
});
