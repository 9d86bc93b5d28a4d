/**
 * The one table of languages. Their ids are those of the Kattis problem package format (2025-09) where it has one.
 * Manifests list languages in this order, so a new row goes at the end.
 */

export interface LanguageInfo {
  /** The full name, as the Contest API reports it. */
  readonly name: string;
  /** File extensions without the dot, the usual one first. */
  readonly extensions: readonly [string, ...string[]];
  /** What people and other judges call it, in lower case and without a version. */
  readonly aliases: readonly string[];
  /** Names of included files that are run in place of the submission, which they then call. */
  readonly entryPoints: readonly string[];
  /**
   * `wasm` if the embedded sandbox has the language, `pack` if it needs a language pack, `docker` if a container, and
   * `none` if nothing is run.
   */
  readonly sandbox: "wasm" | "pack" | "docker" | "none";
}

const TABLE = {
  c: {
    name: "C",
    extensions: ["c"],
    aliases: ["c", "gcc", "gnuc", "ansic", "clang"],
    entryPoints: [],
    sandbox: "wasm",
  },
  cpp: {
    name: "C++",
    extensions: ["cpp", "cc", "cxx", "c++", "C"],
    aliases: ["c++", "cpp", "cc", "cxx", "g++", "gnuc++", "gnug++", "clang++"],
    entryPoints: [],
    sandbox: "wasm",
  },
  python3: {
    name: "Python 3",
    extensions: ["py", "py3"],
    aliases: ["python", "py", "cpython", "pypy"],
    entryPoints: ["__main__.py", "main.py"],
    sandbox: "wasm",
  },
  javascript: {
    name: "JavaScript",
    extensions: ["js", "mjs", "cjs"],
    aliases: ["javascript", "js", "node", "nodejs", "node.js"],
    entryPoints: ["main.js", "main.mjs", "main.cjs"],
    sandbox: "wasm",
  },
  typescript: {
    name: "TypeScript",
    extensions: ["ts"],
    aliases: ["typescript", "ts"],
    entryPoints: ["main.ts"],
    sandbox: "wasm",
  },
  java: {
    name: "Java",
    extensions: ["java"],
    aliases: ["java", "openjdk"],
    entryPoints: ["Main.java"],
    sandbox: "pack",
  },
  kotlin: { name: "Kotlin", extensions: ["kt"], aliases: ["kotlin", "kt"], entryPoints: [], sandbox: "pack" },
  go: { name: "Go", extensions: ["go"], aliases: ["go", "golang"], entryPoints: [], sandbox: "pack" },
  rust: { name: "Rust", extensions: ["rs"], aliases: ["rust", "rs"], entryPoints: ["main.rs"], sandbox: "docker" },
  text: { name: "Text", extensions: ["txt"], aliases: [], entryPoints: [], sandbox: "none" },
} as const satisfies Readonly<Record<string, LanguageInfo>>;

export type Language = keyof typeof TABLE;
export const LANGUAGE_TABLE: Readonly<Record<Language, LanguageInfo>> = TABLE;
/** What a submission can name: a programming language, or `text` for the answers to an output-only problem. */
export const SUBMISSION_LANGUAGES = Object.keys(TABLE) as readonly Language[];
/** The programming languages. */
export const LANGUAGES: readonly Language[] = SUBMISSION_LANGUAGES.filter((id) => id !== "text");

/** Whether a judge with these languages can take a submission. Any judge can check answer files. */
export function canJudgeIn(languages: readonly string[], language: string): boolean {
  return language === "text" ? languages.length > 0 : languages.includes(language);
}

/** Names for menus and tables, without a version. */
export const LANGUAGE_NAMES = Object.fromEntries(
  SUBMISSION_LANGUAGES.map((id) => [id, TABLE[id].name.replace(/ \d+$/, "")]),
) as Readonly<Record<Language, string>>;

/** The languages of the embedded sandbox. */
export const EMBEDDED_LANGUAGES: readonly Language[] = LANGUAGES.filter((id) => TABLE[id].sandbox === "wasm");

export type PackLanguageId = { [Id in Language]: (typeof TABLE)[Id]["sandbox"] extends "pack" ? Id : never }[Language];

export function isPackLanguage(language: Language): language is PackLanguageId {
  return TABLE[language].sandbox === "pack";
}

/** The languages that the embedded sandbox has once their pack is there. The Docker sandbox has them too. */
export const PACK_LANGUAGES: readonly PackLanguageId[] = LANGUAGES.filter(isPackLanguage);

/** What to tell a user who names an implementation that dikast replaces with another one. */
export function substitutionNote(typed: string): string | undefined {
  return /^\s*pypy/i.test(typed)
    ? "PyPy is not available: Python programs run in CPython, with a compiler for hot loops and functions"
    : undefined;
}
