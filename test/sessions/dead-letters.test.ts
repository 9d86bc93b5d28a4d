/** A submitter who will get no verdict is told so. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { AdministeredContest } from "./administration/network.ts";

function unjudgeable() {
  const network = new AdministeredContest(3, { durationMs: 5000 });
  network.judge = () => undefined;
  const told = [];
  network.onNotice((node, notice) => node === 0 && notice.type === "dead-letter" && told.push(notice));
  const submission = network.submit(0, "int main() {}");
  network.wait(4000);
  assert.deepEqual(told, []);
  const notice = { type: "dead-letter", submission, submitter: network.machines[0].signer.id, problem: "hello" };
  const dismiss = () => assert.equal(network.order({ type: "dismiss", submission, reason: "x" }).type, "ordered");
  return { network, told, notice, dismiss };
}

test("dead letters: every attempt fails: the submitter is told, and not again when it is dismissed", () => {
  const { network, told, notice, dismiss } = unjudgeable();
  network.wait(60_000);
  assert.deepEqual(told, [notice]);
  dismiss();
  assert.deepEqual(told, [notice]);
});

test("dead letters: the organizer dismisses a submission that is still waiting after the end: the submitter is told", () => {
  const { told, notice, dismiss } = unjudgeable();
  dismiss();
  assert.deepEqual(told, [notice]);
});
