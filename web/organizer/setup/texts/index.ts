/** The texts of the setup view, which are loaded only with it. */
import { humanLanguage } from "../../../texts/index.ts";
import { en, type SetupTexts } from "./en.ts";
import { es } from "./es.ts";

const TEXTS = { en, es } as const;

export function words(): SetupTexts {
  return TEXTS[humanLanguage.value];
}
