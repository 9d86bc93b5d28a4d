/** Texts of making a contest: only its own view loads them. */
import { humanLanguage } from "../../../texts/index.ts";
import { en, type SetupTexts } from "./en.ts";
import { es } from "./es.ts";

const TEXTS = { en, es } as const;

export function words(): SetupTexts {
  return TEXTS[humanLanguage.value];
}
