/** What this machine can do with each language in the embedded sandbox. */
import { type Language, LANGUAGE_TABLE } from "../../protocol/model/language-table.ts";

export type LanguageState = "built-in" | "installed" | "addable" | "docker";

export function languageState(language: Language, packs: readonly { readonly language: Language }[]): LanguageState {
  const { sandbox } = LANGUAGE_TABLE[language];
  if (sandbox !== "pack") return sandbox === "wasm" ? "built-in" : "docker";
  return packs.some((pack) => pack.language === language) ? "installed" : "addable";
}
