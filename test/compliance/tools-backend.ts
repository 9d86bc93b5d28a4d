/** What the server for tools may rely on; run on a running node and on a contest that tests make up. */
import assert from "node:assert/strict";
import { boardOf } from "../../protocol/contest/index.ts";
import type { ToolsBackend } from "../../src/servers/integrations/index.ts";
import { eventually } from "../support/eventually.ts";

/** `happen`: something that comes into the log. */
export async function checkToolsBackend(backend: ToolsBackend, happen: () => Promise<void>): Promise<void> {
  const before = backend.contest();
  assert.ok(before !== null && before.blocks > 0);
  let heard = 0;
  const leave = backend.listen(() => (heard += 1));
  await happen();
  await eventually("the log grows", () => (backend.contest()?.blocks ?? 0) > before.blocks && heard > 0);
  leave();
  const now = backend.contest();
  assert.ok(now !== null && now.at >= now.ledger.blockAt);
  // A running node's log grows meanwhile.
  const board = boardOf(now.ledger.standings, null);
  // The log up to here is the same whenever it is folded.
  const past = await backend.past(now.blocks);
  assert.deepEqual([past?.head, past?.blocks], [now.head, now.blocks]);
  assert.deepEqual(past && boardOf(past.ledger.standings, null), board);
  assert.equal((await backend.past(before.blocks))?.head, before.head);
  assert.equal((await backend.past(0))?.ledger.submissions.size, 0);
  assert.equal(await backend.past(now.blocks + 1000), undefined);
  assert.ok((backend.knowledge().costPerVirtualMs ?? 0) > 0);
  assert.equal(await backend.sources("0".repeat(64) as never), undefined);
}
