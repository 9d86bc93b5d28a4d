/** Finds the language that a file's extension or a typed name stands for, in the table of languages. */
import { type Language, LANGUAGE_TABLE, LANGUAGES } from "./language-table.ts";
import { lookUp } from "./lookup.ts";

export { type Language, LANGUAGES };

function indexBy(column: "extensions" | "aliases"): Readonly<Record<string, Language>> {
  return Object.fromEntries(LANGUAGES.flatMap((id) => LANGUAGE_TABLE[id][column].map((word) => [word, id])));
}

const EXTENSIONS = indexBy("extensions");

/** The language a file's ending stands for, or undefined. Only `.C` means something else than `.c`. */
export function languageOfFile(filename: string): Language | undefined {
  const dot = filename.lastIndexOf(".");
  if (dot < 0) return undefined;
  const ending = filename.slice(dot + 1).trim();
  return lookUp(EXTENSIONS, ending) ?? lookUp(EXTENSIONS, ending.toLowerCase());
}

export function isLanguage(text: string): text is Language {
  return (LANGUAGES as readonly string[]).includes(text);
}

/** Names without versions, spaces and letter case, as people and other judges (CLICS, DOMjudge, Codeforces) write them. */
const NAMES = indexBy("aliases");

/** `Python 3`, `c++17`, `GNU C++20 (64)`, `py3`; undefined for what dikast has nowhere, Python 2 among it. */
export function languageNamed(text: string): Language | undefined {
  const name = text.trim().toLowerCase();
  if (isLanguage(name)) return name;
  // What stands in brackets is a detail: a compiler, a word size.
  const [, plain = "", version = ""] =
    /^([a-z.+]+?)\.?([0-9][0-9a-z.]*)?$/.exec(name.replaceAll(/\([^)]*\)|[\s_-]/g, "")) ?? [];
  const language = lookUp(NAMES, plain);
  return language === "python3" && version.startsWith("2") ? undefined : language;
}
