/** Function problems: generates the starter code and the grader of each language from a signature. */
import type { FunctionCode, FunctionTask } from "../../../protocol/model/functions/grader-contract.ts";
import {
  formatType,
  NotationError,
  parseSignature,
  type Signature,
  typesOf,
} from "../../../protocol/model/functions/signature.ts";
import { type Language, LANGUAGE_NAMES } from "../../../protocol/model/language-table.ts";
import { cCode, existsInC } from "./c.ts";
import { cppCode } from "./cpp.ts";
import { goCode } from "./go.ts";
import { javaCode } from "./java.ts";
import { javaScriptCode, typeScriptCode } from "./javascript.ts";
import { kotlinCode } from "./kotlin.ts";
import { pythonCode } from "./python.ts";
import { KEYWORDS, LIBRARY_NAMES } from "./reserved-words.ts";

export { mistakesInTests } from "./tests.ts";

const GENERATORS = {
  c: cCode,
  cpp: cppCode,
  python3: pythonCode,
  javascript: javaScriptCode,
  typescript: typeScriptCode,
  java: javaCode,
  kotlin: kotlinCode,
  go: goCode,
};

type FunctionLanguage = keyof typeof GENERATORS;
export const FUNCTION_LANGUAGES = Object.keys(GENERATORS) as readonly FunctionLanguage[];

/** @param allowed the problem's languages. The name may be reserved in others. @throws NotationError */
export function functionTaskOf(text: string, allowed: readonly Language[] = FUNCTION_LANGUAGES): FunctionTask {
  const signature = parseSignature(text);
  const { name } = signature;
  if (/^(?:main$|Solution$|ListNode$|TreeNode$|dikast)/.test(name))
    throw new NotationError(`the function cannot be named "${name}"`);
  const isReserved = (language: FunctionLanguage): boolean =>
    KEYWORDS[language].has(name) || LIBRARY_NAMES[language]?.has(name) === true;
  const able = FUNCTION_LANGUAGES.filter((language) => obstacleIn(language, signature) === undefined);
  const obstacles = allowed.flatMap((language) => obstacleIn(language, signature) ?? []);
  if (obstacles.length > 0 && !able.some((language) => allowed.includes(language)))
    throw new NotationError(obstacles.join("; "));
  const clashing = able.filter((language) => allowed.includes(language) && isReserved(language));
  if (clashing.length > 0) {
    const names = clashing.map((language) => LANGUAGE_NAMES[language]).join(", ");
    throw new NotationError(`"${name}" is reserved in ${names}; give the function another name`);
  }
  const usable = able.filter((language) => !isReserved(language));
  return {
    version: 3,
    signature,
    obstacles,
    code: Object.fromEntries(usable.map((language) => [language, codeOf(signature, language)])),
  };
}

/** Why a language cannot express a signature, or undefined if it can. */
function obstacleIn(language: Language, signature: Signature): string | undefined {
  const lacking = language === "c" ? typesOf(signature).find((type) => !existsInC(type)) : undefined;
  return lacking && `${LANGUAGE_NAMES[language]} has no type for ${formatType(lacking)}`;
}

/** Arguments are passed by position, so a parameter that is named like a keyword can be renamed. */
function codeOf(signature: Signature, language: FunctionLanguage): FunctionCode {
  const parameters = signature.parameters.map(({ name, type }) => ({
    name: KEYWORDS[language].has(name) ? `${name}_` : name,
    type,
  }));
  return GENERATORS[language]({ ...signature, parameters });
}
