/** The sandboxes' capabilities, which the package check needs. */
import type { CheckOptions } from "../../../problems/packages/check/index.ts";
import { EMBEDDED_LANGUAGES } from "../../../protocol/model/language-table.ts";
import { parseComparisonRules } from "../../../sandbox/judging/index.ts";
import { installedPacks } from "../../../sandbox/packs/using/index.ts";

export function packageRules(): CheckOptions {
  return {
    acceptsValidatorArgs: (args) => parseComparisonRules(args) !== undefined,
    embeddedLanguages: [...EMBEDDED_LANGUAGES, ...installedPacks().map(({ language }) => language)],
  };
}
