/** Two copies of one data directory, and a third node that is connected to both. Streams and time are simulated. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { CopyWatch } from "../../../../src/node/runtime/copy-watch.ts";
import { connectionTo, hostWith } from "../../../support/memory-streams.ts";
import { signerNamed } from "../../../support/signers.ts";
import { virtualTime } from "../../../support/virtual-time.ts";

async function started(t, connections = []) {
  const node = { ...hostWith(connections), handle: (_name, serve) => (node.serve = serve) };
  node.watch = new CopyWatch(node);
  await node.watch.start();
  t.after(() => node.watch.stop());
  return node;
}

/** A connection of the node named `from` to a process that runs with the key `name`. Without one, no one answers. */
function connection(from, name, node) {
  const made = connectionTo(name, (stream) =>
    node
      ? node.serve(stream, { remotePeer: signerNamed(from).id })
      : queueMicrotask(() => stream.abort(new Error("gone"))),
  );
  return { ...made, remotePeer: made.id };
}

test("copy watch: both copies are told, name the first node that told them, and forget it 20 s after the last report", async (t) => {
  const time = virtualTime(t);
  const copies = [await started(t), await started(t)];
  const witnesses = [];
  for (const name of ["first", "second"])
    witnesses.push(
      await started(
        t,
        copies.map((copy) => connection(name, "copied", copy)),
      ),
    );
  const warnings = () => copies.map(({ watch }) => watch.warning());
  await time.pass(4_999);
  assert.deepEqual(warnings(), [undefined, undefined]);
  for (const ms of [1, 5_000]) await time.pass(ms);
  for (const { watch } of witnesses) watch.stop();
  await time.pass(19_999);
  const warning = `another copy of this data directory is running with the same key, as node ${signerNamed("first").id.slice(-6)} reports; each copy gets only some of the messages, so stop one of them`;
  assert.deepEqual(warnings(), [warning, warning]);
  await time.pass(1);
  assert.deepEqual(warnings(), [undefined, undefined]);
});

test("copy watch: connections to one process are compared once, a dead one is no copy, and 16 peers are asked at a time", async (t) => {
  const time = virtualTime(t);
  const node = await started(t);
  const pairs = Array.from({ length: 17 }, (_, number) =>
    [node, number === 0 ? undefined : node].map((end) => connection("witness", `peer ${number}`, end)),
  );
  const connections = [connection("witness", "single", node), ...pairs.flat()];
  await started(t, connections);
  const asked = () => connections.map(({ streams }) => streams.length).join("");
  await time.pass(5_000);
  assert.equal(asked(), `0${"1".repeat(32)}00`);
  connections.push(connection("witness", "peer 16", node), connection("witness", "peer 15", node));
  await time.pass(5_000);
  assert.deepEqual([asked(), node.watch.warning()], [`0${"1".repeat(30)}221111`, undefined]);
});
