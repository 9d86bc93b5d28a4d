import assert from "node:assert/strict";
import { test } from "node:test";
import { ifStopped, ifStoppedText } from "../../../protocol/model/if-stopped.ts";

const SIX_NODES = {
  standbys: [],
  stage: "running",
  hasCouncil: true,
  hasJudge: false,
  guests: "carried",
  dependents: 0,
};

for (const [situation, facts, expected] of [
  ["secret tests", {}, /keep their times, and their verdicts would wait for it\.$/],
  ["public tests", { hasJudge: true }, /judging would continue/],
  ["browsers alone", { hasCouncil: false, hasJudge: true, guests: "stranded" }, /no time and no verdict\.$/],
  ["a standby", { standbys: ["Spare"], hasCouncil: false }, /^If this machine stopped now, Spare would take over\.$/],
  [
    "a standby that guests cannot reach",
    { standbys: ["Spare"], guests: "stranded" },
    /over, but browsers would be cut off/,
  ],
  ["a browser without a channel", { guests: "partly-stranded" }, /but some browsers would be cut off/],
  [
    "no browser has tried",
    { guests: "untested" },
    /wait for it\. Whether browsers can reach another machine is not tested yet\.$/,
  ],
  ["a newcomer", { standbys: ["Spare"], guests: "partly-tested" }, /over\. For some browsers, .* is not tested yet/],
  ["relayed nodes", { dependents: 2 }, /but some nodes would be cut off/],
  ["before the start", { stage: "before" }, /could not start/],
  ["after the end", { stage: "ended" }, /could not be finalized/],
] as const)
  test(`if this machine stopped: ${situation}: one sentence says what would happen`, () => {
    assert.match(ifStoppedText(ifStopped({ ...SIX_NODES, ...facts })), expected);
  });
