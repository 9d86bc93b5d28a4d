import assert from "node:assert/strict";
import { test } from "node:test";
import { CommittedLog } from "../../../sim/checkers/committed-log.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";
import { encodeBody, hashOf, signMessage, verifyMessage } from "../../../protocol/model/index.ts";

const { contest, keys } = new ContestWorld(plainScenario(), idealKeys(1));
const newLog = () => new CommittedLog((message) => verifyMessage(keys.verifier, contest, message));
const blockAfter = (parent, index, at) => {
  const content = { index, term: 0, previous: hashOf(parent?.body ?? new Uint8Array()), at, entries: [] };
  return signMessage(keys.signer(1), contest, "block", encodeBody("block", content));
};
const acks = [{ member: keys.signer(1).id, signature: new Uint8Array(64) }];
const diskWith = (...blocks) => ({ range: () => [{ value: encodeBody("committed", { blocks, acks }) }] });
const messagesOf = (blocks) => blocks.map(({ message }) => message);

test("simulator: a leader's block is stored under another name: only the leader's own counts as committed", () => {
  const [log, genuine] = [newLog(), blockAfter(undefined, 0, 0)];
  assert.equal(log.commit(diskWith({ ...genuine, signer: keys.signer(2).id }), 0, hashOf(genuine.body)), undefined);
  assert.deepEqual(messagesOf(log.commit(diskWith(genuine), 0, hashOf(genuine.body))), [genuine]);
});

test("simulator: the log forks: each block is reported once, and both branches are kept", () => {
  const [log, first] = [newLog(), blockAfter(undefined, 0, 0)];
  const [left, right] = [blockAfter(first, 1, 1), blockAfter(first, 1, 2)];
  assert.deepEqual(messagesOf(log.commit(diskWith(first, left), 1, hashOf(left.body))), [first, left]);
  assert.deepEqual(messagesOf(log.commit(diskWith(first, right), 1, hashOf(right.body))), [right]);
  for (const end of [left, right]) assert.deepEqual(messagesOf(log.upTo(hashOf(end.body))), [first, end]);
});
