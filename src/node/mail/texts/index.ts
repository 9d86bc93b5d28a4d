/** As in the page, a text that is not translated yet is sent in English. The translations are machine-made. */
import { type MailLanguage, readLanguage } from "../../../classroom/rules/roster/index.ts";
import { de } from "./de.ts";
import { en, type MailTexts } from "./en.ts";
import { es } from "./es.ts";
import { fr } from "./fr.ts";
import { ja } from "./ja.ts";
import { pt } from "./pt.ts";
import { ru } from "./ru.ts";
import { zh } from "./zh.ts";

const TRANSLATIONS: Readonly<Record<MailLanguage, Partial<MailTexts>>> = { de, en, es, fr, ja, pt, ru, zh };

export function textsIn(language: string): MailTexts {
  return { ...en, ...TRANSLATIONS[readLanguage(language) ?? "en"] };
}
