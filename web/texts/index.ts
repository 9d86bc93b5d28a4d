/**
 * The page's languages, with one folder each. A view imports its English part from `en/`, so the part loads with the
 * view. Another language loads when it is chosen, and its `organizer/` folder only with an organizer's view.
 */
import { logFailure } from "../../system/errors/index.ts";
import { stored } from "../state/settings.ts";
import { translation, usedParts } from "./translated.ts";
import { unlessDelayed } from "../state/waiting.ts";

export { t } from "./en/main.ts";

type Load = () => Promise<object>;

interface Language {
  readonly name: string;
  /** Remove this once someone who speaks the language has reviewed its folder. */
  readonly isMachineTranslated?: true;
  readonly contestant?: Load;
  readonly organizer?: Load;
}

const TABLE = {
  de: { name: "Deutsch", isMachineTranslated: true, contestant: async () => await import("./de/index.ts") },
  en: { name: "English" },
  es: {
    name: "Español",
    isMachineTranslated: true,
    contestant: async () => await import("./es/index.ts"),
    organizer: async () => await import("./es/organizer/index.ts"),
  },
  fr: { name: "Français", isMachineTranslated: true, contestant: async () => await import("./fr/index.ts") },
  pt: { name: "Português", isMachineTranslated: true, contestant: async () => await import("./pt/index.ts") },
  ru: { name: "Русский", isMachineTranslated: true, contestant: async () => await import("./ru/index.ts") },
  zh: { name: "中文", isMachineTranslated: true, contestant: async () => await import("./zh/index.ts") },
  ja: { name: "日本語", isMachineTranslated: true, contestant: async () => await import("./ja/index.ts") },
} satisfies Record<string, Language>;

export type HumanLanguage = keyof typeof TABLE;
export const LANGUAGES: Readonly<Record<HumanLanguage, Language>> = TABLE;

const isKnown = (value: unknown): value is HumanLanguage =>
  typeof value === "string" && Object.hasOwn(LANGUAGES, value);

/** `pt` for `pt-BR`. */
export function languageOf(tag: string): string {
  return tag.replace(/[-_].*/, "").toLowerCase();
}

/** The user's choice, which defaults to the browser's language. */
export const humanLanguage = stored<HumanLanguage>(
  "language",
  navigator.languages.map(languageOf).find(isKnown) ?? "en",
  isKnown,
);

/**
 * The locale of dates and numbers: the browser's variant of the chosen language, such as `en-GB`. Someone whose
 * language the page lacks reads English, but keeps their own dates and numbers.
 */
export function locale(): string {
  const [own = "en"] = navigator.languages;
  const isFallback = humanLanguage.value === "en" && !isKnown(languageOf(own));
  const tag = isFallback ? own : navigator.languages.find((each) => languageOf(each) === humanLanguage.value);
  // Some systems report a tag such as `en-US@posix`, which `Intl` refuses.
  return /^[a-z]{2,3}(?:-[a-z]{4})?(?:-[a-z]{2})?(?![a-z])/i.exec(tag ?? "")?.[0] ?? humanLanguage.value;
}

let shown: readonly (object | undefined)[] = [];

/** Call this at startup, after loading a view, and when the language changes. Offline, the texts change later. */
export async function loadTexts(): Promise<void> {
  await unlessDelayed(translate());
}

async function translate(): Promise<void> {
  const language = humanLanguage.peek();
  const { contestant, organizer } = LANGUAGES[language];
  const organizes = [...usedParts].some((part) => part.startsWith("organizer/"));
  const loaded = await Promise.all([contestant?.(), organizes ? organizer?.() : undefined]).catch(
    logFailure("load a translation"),
  );
  if (loaded === undefined || humanLanguage.peek() !== language) return;
  // Every view calls this, and setting the signal would render the whole page again.
  if (loaded.every((module, index) => module === shown[index])) return;
  shown = loaded;
  const organizerParts = Object.entries(loaded[1] ?? {}).map(([part, texts]) => [`organizer/${part}`, texts]);
  translation.value = { ...loaded[0], ...Object.fromEntries(organizerParts) };
  document.documentElement.lang = language;
}
