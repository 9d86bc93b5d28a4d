/** A logo or a thousand logins make the escrow too large for the organizer to send to everyone. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../../../support/eventually.ts";
import { hall } from "./hall.ts";

test("escrow: a large copy comes from a neighbour, and from the sage if the neighbour's is false", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized } = await hall(t);
  const laptop = await start("laptop", { own: { ...organized, medals: "x".repeat(130_000) } });
  const uploads = t.mock.method(laptop.escrow, "copy");
  async function join(name, ...neighbours) {
    const node = await start(name);
    for (const other of [...neighbours, laptop]) await node.dial(other);
    await eventually("it has the copy", () => {
      t.mock.timers.tick(500);
      return node.escrow.digest() === laptop.escrow.digest();
    });
    return node;
  }
  const ann = await join("ann");
  await join("bo", ann);
  assert.equal(uploads.mock.callCount(), 1);

  const forged = { ...(await ann.escrow.copy()), box: Uint8Array.of(1) };
  t.mock.method(ann.escrow, "copy", async () => forged);
  const cy = await join("cy", ann);
  assert.deepEqual([uploads.mock.callCount(), cy.onStored.mock.callCount()], [2, 1]);
});
