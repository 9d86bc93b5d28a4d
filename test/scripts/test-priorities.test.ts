/** Which tests start first after a change. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { testsImporting } from "../../scripts/testing/priorities.ts";

test("test order: a change deep inside the core: the stored scenarios count as affected", () => {
  const affected = testsImporting(["sessions/recovery/closing.ts"]);
  assert.ok(affected.includes("test/sim/scenarios/fixed.long.test.ts"));
  assert.ok(!affected.includes("test/scripts/test-priorities.test.ts"));
});
