/** Today's commands meet a process of an earlier release that has not been restarted. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { answersTo } from "../../bin/commands/roster/questions.ts";

test("released: an import through a running 0.5.0: --match is refused instead of ignored", async () => {
  assert.deepEqual(await answersTo(undefined, {}), {});
  await assert.rejects(answersTo(undefined, { match: { 2: "new" } }), /0\.5\.0 or earlier is running/);
});
