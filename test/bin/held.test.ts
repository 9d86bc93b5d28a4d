/** `dikast contest held` when two of the organizer's machines have decided the same thing. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { reviewOf } from "../../sessions/index.ts";
import { saveMembership } from "../../src/node/config/index.ts";
import { lockDirectory } from "../../src/node/store/index.ts";
import { serveApi } from "../../src/servers/socket/index.ts";
import { extendedTwice } from "../sim/rules/extended-twice.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { dikast } from "../support/in-process.ts";
import { simulatedNode } from "../support/simulated-node.ts";

test("contest held: an overruled extension: `all` discards it, but does not confirm it", async (t) => {
  const { s, planned } = extendedTwice();
  const [{ overruled }] = reviewOf(s.state()).conflicts;
  const { node } = await simulatedNode(t, s.contest);
  const dataDirectory = await temporaryDirectory(t);
  await saveMembership(dataDirectory, { role: "sage", contest: node.contest, sages: [], token: null });
  const lock = await lockDirectory(dataDirectory);
  const server = await serveApi({ node, dataDirectory, version: "1", onStop() {} });
  t.after(async () => await Promise.all([server.close(), lock.release()]));
  const held = async (...args) => await dikast(["contest", "held", ...args, "--data-dir", dataDirectory]);

  assert.match((await held("--confirm", "all")).stderr, /confirm each by its id/);
  const { json, stderr } = await held("--discard", "all", "--json");
  assert.deepEqual(json, [{ type: "decided", decision: "discard", commands: [overruled[0].id] }], stderr);
  assert.deepEqual([s.end() - planned, reviewOf(s.state()).conflicts], [300, []]);
});
