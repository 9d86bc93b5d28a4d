/** Many drawn exams. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sized } from "../../../support/forms.ts";
import { checkExam } from "./model.ts";

test("open items: whenever the list is empty, every grade follows from the work and the answers", async (all) => {
  const answers = new Set();
  for (let seed = 1; seed <= sized(20, 1000); seed += 1)
    await all.test(`exam ${seed}`, async (t) => {
      for (const answer of await checkExam(t, seed)) answers.add(answer);
    });
  for (const kind of ["absent", "claimed-times", "drafts", "late-work", "lost-time"])
    for (const answer of ["accept", "decline"]) assert.ok(answers.has(`${answer} ${kind}`), `${answer} ${kind}`);
});
