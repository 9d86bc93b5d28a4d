/** What a complete node tells its owner and its guests about a contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { presentForAuthor } from "../../../src/api/handlers/delivery.ts";
import { submissionOf } from "../../../src/guest-client/messages.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const ANN = guestNamed("ann");
const lesson = (evaluators) => `name: Lesson\nduration: 2m\nevaluators: ${evaluators}\n`;

test("node: the organizer's laptop says that it stands in for the contestants' machines, and outlines the problems", async (t) => {
  const { call } = await memoryNode(t, lesson("all"));
  assert.equal((await call("node")).judge.isFallback, true);
  assert.deepEqual((await call("outline")).problems, [{ id: "sum", label: "A", name: "Sum" }]);
});

test("events: a guest closes one of her two tabs: the other one still gets the announcements", async (t) => {
  const { start, browserOf, call } = await memoryNode(t, lesson("organizers"));
  await start({ Ann: ANN });
  const tabs = [await browserOf(ANN), await browserOf(ANN)];
  const [close] = tabs.map((tab) => tab.listen());
  close();
  await call("order", { wish: { type: "notice", problem: null, text: "Ten minutes are left." } });
  assert.deepEqual(
    tabs.map(({ events }) => events.some(({ notice }) => notice?.type === "notice-posted")),
    [false, true],
  );
});

test("delivery: work of a login that was reset is refused for that reason, even while there is no log", async (t) => {
  const { node } = await memoryNode(t, lesson("organizers"));
  t.mock.method(node.organizing.logins, "newerKeyOf", () => guestNamed("new login").id);
  const key = { signer: ANN, secret: ANN.secret, readingSecrets: [ANN.secret] };
  const program = { problem: "sum", language: "cpp", filename: "a.cpp", source: btoa("int main() {}") };
  const { message } = submissionOf({ key, contest: node.contest, manifest: node.manifest(), at: Date.now() }, program);
  await assert.rejects(presentForAuthor(node, message, t.signal), { code: "DIKAST_LOGIN_RESET" });
});
