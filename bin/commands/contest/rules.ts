/** The sandboxes' capabilities, which the package check needs. */
import { parseComparisonRules } from "../../../sandbox/judging/index.ts";
import { installedPacks } from "../../../sandbox/packs/using/index.ts";
import type { CheckOptions } from "../../../problems/packages/check/index.ts";
import { EMBEDDED_LANGUAGES } from "../../../protocol/model/language-table.ts";
import { medalFindings, rosterFindings } from "./roster-findings.ts";

export function checkRules(): CheckOptions {
  return {
    acceptsValidatorArgs: (args) => parseComparisonRules(args) !== undefined,
    embeddedLanguages: [...EMBEDDED_LANGUAGES, ...installedPacks().map(({ language }) => language)],
    checkRoster: async (directory, contest) => [
      ...(await medalFindings(directory, contest?.medals)),
      ...(await rosterFindings(directory)),
    ],
    nowMs: Date.now(),
  };
}
