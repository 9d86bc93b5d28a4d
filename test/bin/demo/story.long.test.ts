/** `npm start -- --once` as people run it, in the real sandbox. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { start } from "../../support/command.ts";
import { assertShortStory } from "./short-story.ts";

test("demo --once: the short story has two languages, five verdicts, a killed leader and an outvoted liar", async (t) => {
  const { code, stdout, stderr } = await start(["demo", "--once"], {}, 400_000).ended;
  t.diagnostic(stdout);
  assert.equal(code, 0, stderr);
  assertShortStory(stdout);
});
