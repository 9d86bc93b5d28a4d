import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { codesInSource, REFERENCE_FILE, referenceOf } from "../../scripts/error-reference.ts";
import { MEANINGS } from "../../scripts/error-reference/meanings.ts";

test("docs/reference/errors.md: it lists every code in the source (run `node scripts/error-reference.ts`)", () => {
  const codes = codesInSource();
  // A literal, a machine's refusal and a sage's rejection are found; an environment variable is not.
  assert.deepEqual(
    ["NOT_RUNNING", "NOT_PAUSED", "REJECTED_NAME_TAKEN", "LOG_LEVEL"].map((code) => codes.includes(code)),
    [true, true, true, false],
  );
  assert.deepEqual(
    Object.keys(MEANINGS).filter((code) => !codes.includes(code)),
    [],
    "remove these from scripts/error-reference/meanings.ts",
  );
  assert.equal(readFileSync(REFERENCE_FILE, "utf8"), referenceOf(codes));
});
