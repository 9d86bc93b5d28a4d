import assert from "node:assert/strict";
import { test } from "node:test";
import { STORED } from "../../../protocol/model/index.ts";
import { eraseWork } from "../../../src/api/handlers/erase-work.ts";
import { AdministeredContest } from "../../sessions/administration/network.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { MemoryStore } from "../../support/memory-store.ts";

/** Ada and Ben have a verdict each, and Ada's second program is waiting for one. */
async function contestWithWork(t, isReadOnly) {
  const network = new AdministeredContest(3);
  const ids = [network.submit(0, "first"), network.submit(1, "Ben's")];
  network.wait(2000);
  ids.push(network.submit(0, "second"));
  const state = network.state(network.sage);
  while (!state.live.ledger.pending.has(ids[2])) network.wait(1);
  const store = new MemoryStore();
  await store.write(ids.map((id) => ({ key: STORED.body + id, value: Buffer.from("source") })));
  const node = { state, isReadOnly, archived: { store }, manifest: () => state.manifest };
  const dataDirectory = await temporaryDirectory(t);
  const stored = async (id) => (await store.read({ from: STORED.body + id, to: `${STORED.body}${id}~` }))[0].value;
  return {
    network,
    eraseAda: () => eraseWork({ node, dataDirectory }, [network.machines[0].signer.id]),
    areKept: async () => (await Promise.all(ids.map(stored))).map((source) => source.length > 0),
  };
}

test("erasing work: a program is still being judged: it is erased once it has its verdict", async (t) => {
  const { network, eraseAda, areKept } = await contestWithWork(t, false);
  // The verdict comes only after the erasure has found the program waiting.
  const { outbox } = network.state(network.sage);
  const lookUp = outbox.of.bind(outbox);
  let judging;
  outbox.of = (team) => {
    judging ??= setImmediate(() => network.wait(2000));
    return lookUp(team);
  };
  await eraseAda();
  assert.deepEqual(await areKept(), [false, true, false]);
});

test("erasing work: a stopped contest has a program without a verdict: that one stays, and the caller is told", async (t) => {
  const { eraseAda, areKept } = await contestWithWork(t, true);
  await assert.rejects(eraseAda(), { code: "DIKAST_UNJUDGED" });
  assert.deepEqual(await areKept(), [false, true, true]);
});
