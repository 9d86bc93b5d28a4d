/** What this machine can do with each language in the embedded sandbox. */
import { PACK_LANGUAGE_TABLE } from "../../sandbox/wasm/index.ts";
import { type Language, LANGUAGE_TABLE, PACK_LANGUAGES, type PackLanguageId } from "../../src/model/language-table.ts";

export type LanguageState = "built-in" | "installed" | "addable" | "docker";

export function usablePackLanguages(): readonly PackLanguageId[] {
  return PACK_LANGUAGES.filter((language) => PACK_LANGUAGE_TABLE[language] !== undefined);
}

export function languageState(language: Language, packs: readonly { readonly language: Language }[]): LanguageState {
  if (LANGUAGE_TABLE[language].sandbox === "wasm") return "built-in";
  if (PACK_LANGUAGE_TABLE[language] === undefined) return "docker";
  return packs.some((pack) => pack.language === language) ? "installed" : "addable";
}
