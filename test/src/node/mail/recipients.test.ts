import assert from "node:assert/strict";
import { test } from "node:test";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { batchAfter, recipientAt } from "../../../../src/node/mail/recipients.ts";
import { TeamStore } from "../../../../src/node/roster/index.ts";

// Siblings share an address, and a team has several.
const emailOf = (index) => `p${index >> 1}@example.org${index % 7 === 0 ? `, q${index}@example.org` : ""}`;

test("a mailing's order: it reaches each of many recipients once, and holds only a few at a time", async () => {
  const store = new TeamStore(LwwMap.unstored());
  const records = Array.from({ length: 3_000 }, (_, index) => ({
    id: `t${index}`,
    name: `Team ${index}`,
    login: null,
    email: emailOf(index),
  }));
  await store.write(records);

  const reached = [];
  for (let batch = batchAfter(store, ""); batch.length > 0; batch = batchAfter(store, batch.at(-1).position)) {
    assert.ok(batch.length < 500);
    reached.push(...batch.map((place) => `${place.team} ${recipientAt(store, place).address}`));
  }
  const expected = records.flatMap(({ id, email }) => email.split(", ").map((address) => `${id} ${address}`));
  assert.deepEqual([reached.length, new Set(reached)], [expected.length, new Set(expected)]);
});

const teamOf = (id, name) => ({ id, name, login: null, email: "coach@example.org" });

test("a mailing's recipient: after a reset it is her new team, and not another that shares the address", async () => {
  const store = new TeamStore(LwwMap.unstored());
  await store.write([teamOf("first", "Ants"), teamOf("second", "Bees")]);
  const place = batchAfter(store, "").find(({ team }) => team === "second");

  await store.write([teamOf("third", "Bees")], ["second"]);
  assert.equal(recipientAt(store, place).record.name, "Bees");
});
