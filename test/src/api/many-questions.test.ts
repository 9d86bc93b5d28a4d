/** A long contest has thousands of questions. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { newKey } from "../../../src/guest-client/key.ts";
import { memoryNode } from "../../support/memory-node.ts";

const textsOf = ({ questions }) => questions.map(({ text }) => text);

test("many questions: the organizer reads the open and the latest ones, and searches the rest", async (t) => {
  const { node, call, start, browserOf, pass } = await memoryNode(t, "name: Open\nregistration: open\n");
  const [ann, bob] = [newKey(), newKey()].map(({ signer, secret, box }) => ({ ...signer, secret, box }));
  await start({ Ann: ann, Bob: bob });
  const browser = await browserOf(ann);
  for (const text of ["first", "second", "third", "open"]) {
    const { id: question } = await browser.askJury(text);
    const answer = { type: "answer", question, toAll: text === "second", text: `about the ${text} one` };
    if (text !== "open") await call("order", { wish: answer });
    await pass(2_000);
  }

  const latest = await call("clarifications", { answeredMax: 1 });
  assert.deepEqual([textsOf(latest), latest.omitted], [["third", "open"], 2]);
  const found = await call("clarifications", { answeredMax: 1, search: " THE FIRST" });
  assert.deepEqual(textsOf(found), ["first", "open"]);

  await t.test("a caller that sets no limit gets all, and no text is decrypted again", async (each) => {
    const open = each.mock.method(node.state.config.letterBox, "open");
    const all = await call("clarifications");
    assert.deepEqual([textsOf(all), all.omitted], [["first", "second", "third", "open"], undefined]);
    assert.equal(open.mock.callCount(), 0);
  });

  await t.test("a guest gets all her own, and of the others' only the public answers", async () => {
    assert.equal((await browser.call("clarifications", { answeredMax: 0 })).questions.length, 4);
    const { questions } = await (await browserOf(bob)).call("clarifications", { answeredMax: 0 });
    assert.deepEqual(
      questions.map(({ text, answers }) => [text, answers[0].text]),
      [[null, "about the second one"]],
    );
  });
});
