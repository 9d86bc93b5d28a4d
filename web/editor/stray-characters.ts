/** Finds the characters that slides and word processors put into code, and that look like ordinary ones. */
import type { Language } from "../../protocol/model/language.ts";

export interface StrayCharacter {
  readonly at: number;
  readonly kind: "punctuation" | "invisible";
  readonly replacement: string;
}

const REPLACEMENTS = [
  [/[\u201c-\u201f\u00ab\u00bb\uff02]/, '"'],
  [/[\u2018-\u201b\uff07]/, "'"],
  [/[\u2010-\u2014\u2212]/, "-"],
  [/[\u00a0\u2000-\u200a\u202f\u205f\u3000]/, " "],
  [/[\u2028\u2029]/, "\n"],
  [/[\u00ad\u200b-\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/, ""],
] as const;
const STRAY = REPLACEMENTS.map(([pattern]) => pattern.source).join("|");

/** Punctuation is fine in a string, but these give a wrong answer that looks right. */
const STRAY_IN_STRING = /[\u00a0\u00ad\u200b\ufeff]/g;

const STRING = /"""[\s\S]*?(?:"""|$)|'{3}[\s\S]*?(?:'{3}|$)|`[^`]*`|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/;
const PYTHON_COMMENT = /#[^\n]*/;
const C_COMMENT = /\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$)/;
/** A string in curly quotes may contain a comment sign or an apostrophe. */
const CURLY_STRING = /[\u201c\u201e][^\u201c-\u201e"\n]*[\u201c\u201d"]|\u2018[^\u2018\u2019'\n]*[\u2019']/;
/** Skipping these keeps the search linear in a string that is never closed. */
const ESCAPE = /\\["'\\]/;

/** The editor's grammars cannot help here, because it is these characters that make the code unparsable. */
export function strayCharacters(code: string, language: Language): readonly StrayCharacter[] {
  if (language === "text" || !new RegExp(STRAY).test(code)) return [];
  const comment = language === "python3" ? PYTHON_COMMENT : C_COMMENT;
  const tokens = `${comment.source}|${ESCAPE.source}|(${STRING.source})|(${CURLY_STRING.source}|${STRAY})`;
  return [...code.matchAll(new RegExp(tokens, "g"))].flatMap(({ 1: string, 2: stray, index }) => {
    const found = string?.matchAll(STRAY_IN_STRING) ?? stray?.matchAll(new RegExp(STRAY, "g")) ?? [];
    return Array.from(found, (match) => describe(match[0], index + match.index));
  });
}

function describe(character: string, at: number): StrayCharacter {
  const replacement = REPLACEMENTS.find(([pattern]) => pattern.test(character))?.[1] ?? "";
  return { at, kind: replacement.trim() === "" ? "invisible" : "punctuation", replacement };
}
