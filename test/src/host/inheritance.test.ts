/** What passes to the contest that replaces another before the start. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, decodeMessage, hashOfText, MESSAGE_BYTES_MAX, ORDER_KIND } from "../../../protocol/model/index.ts";
import { placeKeyOf } from "../../../src/api/handlers/machines.ts";
import { setLateWork, setWeight } from "../../../src/api/handlers/marks.ts";
import { chooseStun } from "../../../src/api/handlers/stun.ts";
import { isKeptEntry } from "../../../src/host/inheritance.ts";
import { inheritedOrders } from "../../../src/node/organizer/index.ts";
import { sign, signerNamed } from "../../support/signers.ts";

const ORGANIZER = signerNamed("organizer");

/** The key of the desk's entry that `change` writes. */
async function keyWrittenBy(change) {
  const keys = [];
  await change({ organizing: { desk: { write: async (key) => void keys.push(key) } } });
  assert.equal(keys.length, 1);
  return keys[0];
}

test("changed problems: the STUN server, the teams' places and the rule for late work are kept, but no weight", async () => {
  assert.ok(isKeptEntry(await keyWrittenBy((node) => chooseStun(node, "public"))));
  assert.ok(isKeptEntry(await keyWrittenBy((node) => setLateWork(node, 20))));
  assert.ok(isKeptEntry(placeKeyOf(ORGANIZER.id)));
  assert.ok(!isKeptEntry(await keyWrittenBy((node) => setWeight(node, null, 2))));
});

test("changed problems: an answer to everyone becomes an announcement, and an answer to one team does not", () => {
  const answers = [true, false].map((toAll, counter) => {
    const content = { type: "open", text: toAll ? "At ten." : "Only for you." };
    const action = { type: "answer", question: hashOfText("question"), toAll, asked: "When?", content };
    const decision = { counter, previous: null, replaces: [] };
    return [counter, { message: sign(ORGANIZER, ORDER_KIND, { nonce: new Uint8Array(16), at: 1, action, decision }) }];
  });
  const old = { joining: {}, lobby: { facts: new Map(answers) }, requests: new Map() };

  const records = inheritedOrders(old, { contest: hashOfText("next"), signer: ORGANIZER, keepsProblem: () => true });
  assert.deepEqual(
    records.map(({ value }) => decodeBody(ORDER_KIND, decodeMessage(value, MESSAGE_BYTES_MAX).body).action),
    [{ type: "notice", problem: null, text: "When?\n\nAt ten." }],
  );
});
