/** Human languages, as other judges name them. */
import { lookUp } from "../../protocol/model/lookup.ts";

/** ISO 639 codes of Polygon's languages. */
const LANGUAGES: Readonly<Record<string, string>> = {
  english: "en",
  russian: "ru",
  ukrainian: "uk",
  belarusian: "be",
  kazakh: "kk",
  polish: "pl",
  german: "de",
  french: "fr",
  spanish: "es",
  portuguese: "pt",
  italian: "it",
  romanian: "ro",
  hungarian: "hu",
  czech: "cs",
  slovak: "sk",
  slovene: "sl",
  bulgarian: "bg",
  serbian: "sr",
  croatian: "hr",
  greek: "el",
  turkish: "tr",
  azerbaijani: "az",
  armenian: "hy",
  georgian: "ka",
  uzbek: "uz",
  kyrgyz: "ky",
  tajik: "tg",
  mongolian: "mn",
  chinese: "zh",
  japanese: "ja",
  korean: "ko",
  vietnamese: "vi",
  thai: "th",
  indonesian: "id",
  arabic: "ar",
  persian: "fa",
  hebrew: "he",
  hindi: "hi",
  lithuanian: "lt",
  latvian: "lv",
  estonian: "et",
  finnish: "fi",
  swedish: "sv",
  norwegian: "nb",
  danish: "da",
  dutch: "nl",
};

export function languageCode(name: string): string | undefined {
  return lookUp(LANGUAGES, name.toLowerCase());
}

export function isUsualLanguage(code: string): boolean {
  return Object.values(LANGUAGES).includes(code);
}
