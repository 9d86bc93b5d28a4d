/** `npm start -- --once` as people run it, in the real sandbox. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { start } from "../../support/command.ts";

test("demo --once: the short story has two languages, five verdicts, a killed leader and an outvoted liar", async (t) => {
  const { code, stdout, stderr } = await start(["demo", "--once"], {}, 400_000).ended;
  t.diagnostic(stdout);
  assert.equal(code, 0, stderr);
  for (const result of ["js +AC", "js +CE", "py +AC", "py +WA", "py +RE", "py +OLE"])
    assert.match(stdout, new RegExp(result));
  assert.match(stdout, /killed the central leader.* was elected in .*nothing was lost/s);
  assert.match(stdout, /(\w+) lies, and signs AC .* \1 was outvoted: .* signed WA/s);
  assert.match(stdout, /11 of 11 verdicts as expected.*all 10 scoreboards match.*the archive is valid/s);
});
