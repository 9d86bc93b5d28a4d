/** Invariant 24 in a few worlds. `bench/slow-contestant.ts` runs many. */
import assert from "node:assert/strict";
import { registerHooks } from "node:module";
import { test } from "node:test";
import { applyEdit } from "../../../sim/mutants/index.ts";

// The mutant finds no one slow. It is behind a switch, so that one process can run both.
const MUTANT = {
  file: "sessions/sending/delays.ts",
  find: "return SLOW_FACTOR",
  replace: "return globalThis.isMutant ? 1e6 : SLOW_FACTOR",
};
registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    if (url.endsWith(MUTANT.file))
      loaded.source = applyEdit("no-one-is-slow", MUTANT, Buffer.from(loaded.source).toString());
    return loaded;
  },
});
const { compareWithSlowContestant } = await import("../../../sim/index.ts");

function compare(seed, isMutant) {
  globalThis.isMutant = isMutant;
  return compareWithSlowContestant(seed);
}

test("invariant 24: a world that breaks it while no one is found slow keeps it otherwise", () => {
  const seed = [91240023, 91240037, 91240025, 91240010].find((each) => compare(each, true).holds === false);
  assert.ok(seed, "no world catches the mutant");
  assert.equal(compare(seed, false).holds, true);
});

test("invariant 24: a world that cannot be used says why", () => {
  assert.equal(compare(91240008, false), "too few contestants");
});
