/** The languages of the embedded sandbox that need a pack. A language without a row cannot be used yet. */
import type { Language } from "../../protocol/model/language-table.ts";
import { GO } from "./go/index.ts";
import { JAVA, KOTLIN } from "./jvm/languages/index.ts";
import type { PackLanguage } from "./runner/pack-language.ts";

export const PACK_LANGUAGE_TABLE: Readonly<Partial<Record<Language, PackLanguage>>> = {
  java: JAVA,
  kotlin: KOTLIN,
  go: GO,
};
