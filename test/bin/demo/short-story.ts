/** What `demo --once` prints with the real sandbox. */
import assert from "node:assert/strict";

export function assertShortStory(stdout) {
  for (const result of ["js +AC", "js +CE", "py +AC", "py +WA", "py +RE", "py +OLE"])
    assert.match(stdout, new RegExp(result));
  assert.match(stdout, /killed the central leader.* was elected in .*nothing was lost/s);
  assert.match(stdout, /(\w+) lies, and signs AC .* \1 was outvoted: .* signed WA/s);
  assert.match(stdout, /11 of 11 verdicts as expected.*all 10 scoreboards match.*the archive is valid/s);
}
