/** The short form of `bench/second-path.ts`. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { missedPromises, playRound } from "../../bench/second-path/round.ts";
import { missing } from "./contest.ts";

test("second path: behind home routers, with HTTPS: the laptop sleeps, and a page in Chromium gets its verdict", {
  skip: missing("openssl"),
}, async (t) => {
  const options = {
    row: "public",
    network: "homes",
    nodes: 3,
    guests: 2,
    chromium: 1,
    firefox: 0,
    outageMs: 0,
    sandbox: "fake",
    isShort: true,
  };
  const stages = await playRound(options, (line) => t.diagnostic(line));
  // A loaded machine may be slow, but without the second path there would be no verdict at all.
  assert.deepEqual(
    missedPromises(options, stages).filter((line) => line.includes("saw no")),
    [],
  );
});
