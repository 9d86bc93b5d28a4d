import assert from "node:assert/strict";
import { test } from "node:test";
import { otherTerminal } from "../../bin/support/output.ts";
import { awaitStartingNode } from "../../bin/support/starting-node.ts";
import { saveMembership } from "../../src/node/config/contests.ts";
import { lockDirectory } from "../../src/node/store/lock.ts";
import { temporaryDirectory } from "../support/directories.ts";

test("submit: the node holds its directory but does not answer yet: it waits and says so, until the node stops", async (t) => {
  const dataDir = await temporaryDirectory(t);
  await saveMembership(dataDir, { role: "participant", contest: "a".repeat(64), sages: [], token: null });
  const lock = await lockDirectory(dataDir);
  const note = Promise.withResolvers();
  const terminal = { isTerminal: false, write: (_stream, text) => note.resolve(text) };
  const waiting = otherTerminal.run(terminal, () => awaitStartingNode({ dataDir }));
  const first = await Promise.race([note.promise, waiting]);
  await lock.release();
  await waiting;
  assert.equal(first, "waiting for your node to start\n");
});
