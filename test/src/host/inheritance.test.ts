/** What passes to the contest that replaces another before the start. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, decodeMessage, hashOfText, MESSAGE_BYTES_MAX, ORDER_KIND } from "../../../protocol/model/index.ts";
import { LwwMap } from "../../../src/node/desk/index.ts";
import { inheritedOrders } from "../../../src/node/organizer/index.ts";
import { sign, signerNamed } from "../../support/signers.ts";

const ORGANIZER = signerNamed("organizer");

test("changed problems: the contest's choices are kept, and a weight only with its problem", async () => {
  const [old, next] = [LwwMap.unstored(), LwwMap.unstored()];
  await old.setting("stun").set("");
  await old.setting("late-work").set(20);
  await old.section("place").set("ada", "Row 1");
  await old.setting("points-per-test").set(true);
  for (const problem of ["", "kept", "replaced"]) await old.section("weight").set(problem, 2);

  await next.merge(old.inheritance((problem) => problem === "kept"));
  assert.deepEqual(
    next.entries().map(({ key }) => key),
    ["stun", "late-work", "place/ada", "weight/", "weight/kept"],
  );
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
