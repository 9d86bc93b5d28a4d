/** A node asks the sages about a peer whose proof it cannot check. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Vouching } from "../../../../src/node/readers/vouching.ts";
import { eventually } from "../../../support/eventually.ts";
import { connectionTo, hostWith } from "../../../support/memory-streams.ts";
import { signerNamed } from "../../../support/signers.ts";

const [SAGE, MEMBER, OBSERVER, STRANGER] = ["sage", "member", "observer", "stranger"].map(
  (name) => signerNamed(name).id,
);

async function nodeNamed(name) {
  let answer;
  const sage = new Vouching({ handle: async (_protocol, handler) => void (answer = handler) }, () => []);
  await sage.serve((peer) => peer === MEMBER || peer === OBSERVER);
  const toSage = connectionTo("sage", async (stream) => await answer(stream, connectionTo(name)));
  const vouching = new Vouching(hostWith([toSage, connectionTo("observer"), connectionTo("stranger")]), () => [SAGE]);
  const answered = async () => await eventually("the sage answers", () => toSage.streams.every((s) => s.isAborted));
  return { vouching, answered, questions: toSage.streams };
}

test("vouching: a sage's yes lasts until the peer leaves, and a no is not asked again at once", async () => {
  const { vouching, answered, questions } = await nodeNamed("member");
  const check = () => [OBSERVER, STRANGER].map((peer) => vouching.check(peer, false));
  assert.deepEqual(check(), [false, false]);
  await answered();
  await eventually("the observer is let in", () => check()[0]);
  assert.deepEqual([check(), questions.length], [[true, false], 2]);
  vouching.forget(OBSERVER);
  assert.deepEqual(check(), [false, false]);
});

test("vouching: a sage tells a stranger nothing", async () => {
  const { vouching, answered, questions } = await nodeNamed("stranger");
  vouching.check(OBSERVER, false);
  await answered();
  assert.deepEqual([vouching.check(OBSERVER, false), questions.length], [false, 1]);
});
