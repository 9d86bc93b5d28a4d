/** The page's texts, with one file per language. A component that calls `t()` updates when the language changes. */
import { signal } from "@preact/signals";
import { stored } from "../state/settings.ts";
import { en } from "./en.ts";
import type { Texts } from "./shape.ts";

export type { Texts } from "./shape.ts";

/** To add a language, add its file, its native name here and its loader below. */
export const LANGUAGES = { en: "English", es: "Español" } as const;
export type HumanLanguage = keyof typeof LANGUAGES;

const loaders: Record<HumanLanguage, () => Promise<Texts>> = {
  en: async () => await Promise.resolve(en),
  es: async () => (await import("./es.ts")).es,
};

const isKnown = (value: unknown): value is HumanLanguage =>
  typeof value === "string" && Object.hasOwn(LANGUAGES, value);

/** The user's choice, which defaults to the browser's language. */
export const humanLanguage = stored<HumanLanguage>(
  "language",
  navigator.languages.map((each) => each.slice(0, 2)).find(isKnown) ?? "en",
  isKnown,
);

const texts = signal<Texts>(en);

export function t(): Texts {
  return texts.value;
}

/** Call this at startup and whenever the language changes. */
export async function loadTexts(): Promise<void> {
  const language = humanLanguage.peek();
  const loaded = await loaders[language]();
  if (humanLanguage.peek() !== language) return;
  texts.value = loaded;
  document.documentElement.lang = language;
}
