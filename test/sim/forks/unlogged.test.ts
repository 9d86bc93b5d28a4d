/** The set of unlogged facts: its quotas, and what a restart keeps. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { queuedCommandLines } from "../../../bin/support/queued-commands.ts";
import { administrationView, unloggedOf } from "../../../sessions/index.ts";
import { dropFact, keepFact, QUOTAS } from "../../../sessions/unlogged/set.ts";
import { codec, STORED } from "../../../protocol/model/index.ts";
import { fact } from "../../../protocol/model/messages/merge.ts";
import { signedMessage } from "../../../protocol/model/signing.ts";
import { begin } from "./script.ts";

function branchMessage(s, signer, weight) {
  const { rosterCertificate: certificate, live } = s.state();
  return s.sign(signer, "rival-list", {
    certificate,
    weight,
    head: live.chain.committed.head,
    isAnswer: true,
    hasLeft: true,
  });
}

test("unlogged facts: a full quota refuses its signer's next fact, and no one else's", () => {
  const s = begin({ participants: 3 });
  const m = { ...s.state(), effects: [] };
  const ids = Array.from({ length: QUOTAS.branch + 1 }, (_, index) => keepFact(m, branchMessage(s, 1, index)));
  const other = keepFact(m, branchMessage(s, 2, 0));
  assert.deepEqual([...m.requests.keys()], [...ids.slice(0, -1), other]);
  assert.deepEqual(
    m.effects.flatMap(({ notice }) => notice ?? []),
    [{ type: "fact-refused", fact: "branch" }],
  );
});

test("unlogged facts: queued commands are listed, and keep their order through a restart", () => {
  const s = begin({ participants: 3 });
  const texts = ["a", "b", "c", "d", "e", "f"];
  for (const node of s.far) s.world.crash(node);
  for (const [index, text] of texts.entries()) {
    s.command(0, { type: "order", wish: { type: "notice", problem: null, text } });
    s.until(21 + index);
  }
  s.world.crash(0);
  s.world.start(0);
  s.until(40);
  const lines = queuedCommandLines(administrationView(s.state(), s.state().live));
  assert.equal(lines.filter((line) => /"notice" from .* is still queued/.test(line)).length, texts.length);
  s.until(200);
  assert.deepEqual(
    s.ledger().administration.notices.map(({ text }) => text),
    texts,
  );
});

test("unlogged facts: a branch that version 0.5 stored is delivered, and then deleted", () => {
  const s = begin({ participants: 3 });
  const { disk } = s.world.hosts[1];
  const released = codec.struct({ message: signedMessage, awaited: codec.list(fact, 16) });
  s.world.crash(1);
  disk.write([
    { key: STORED.dropped, value: codec.encode(released, { message: branchMessage(s, 1, 0), awaited: [] }) },
  ]);
  disk.sync(1);
  s.world.start(1);
  s.until(22);
  assert.equal(unloggedOf(s.state(1), "branch")[0].attempts, 1);
  const m = { ...s.state(1), effects: [] };
  dropFact(m, keepFact(m, branchMessage(s, 1, 1), { branch: { fork: 1, awaited: [], isBystander: false } }));
  assert.ok(!m.effects.flatMap(({ writes = [] }) => writes).some(({ key }) => key === STORED.dropped));
  s.until(500);
  assert.ok(!disk.read().some(([key]) => key.startsWith(STORED.dropped)));
});
