/** What the check of a whole contest needs from the other layers. */
import { currentTime } from "../../../system/clock/index.ts";
import type { CheckOptions } from "../../../problems/packages/check/index.ts";
import { packageRules } from "../../../src/node/packing/index.ts";
import { medalFindings, rosterFindings } from "./roster-findings.ts";

export function checkRules(): CheckOptions {
  return {
    ...packageRules(),
    checkRoster: async (directory, contest) => [
      ...(await medalFindings(directory, contest?.medals)),
      ...(await rosterFindings(directory)),
    ],
    nowMs: currentTime(),
  };
}
