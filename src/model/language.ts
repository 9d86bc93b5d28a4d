/** Languages a contest may allow. The ids are the ones of the Kattis problem package format (2025-09) where it names them. */
import { lookUp } from "./lookup.ts";

export const LANGUAGES = ["c", "cpp", "python3", "javascript", "typescript", "java", "kotlin", "go", "rust"] as const;
export type Language = (typeof LANGUAGES)[number];

const EXTENSIONS: Readonly<Record<string, Language>> = {
  c: "c",
  cc: "cpp",
  cpp: "cpp",
  cxx: "cpp",
  "c++": "cpp",
  C: "cpp",
  py: "python3",
  py3: "python3",
  js: "javascript",
  mjs: "javascript",
  cjs: "javascript",
  ts: "typescript",
  java: "java",
  kt: "kotlin",
  go: "go",
  rs: "rust",
};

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
const NAMES: Readonly<Record<string, Language>> = {
  c: "c",
  gcc: "c",
  gnuc: "c",
  ansic: "c",
  clang: "c",
  "c++": "cpp",
  cpp: "cpp",
  cc: "cpp",
  cxx: "cpp",
  "g++": "cpp",
  "gnuc++": "cpp",
  "gnug++": "cpp",
  "clang++": "cpp",
  python: "python3",
  py: "python3",
  cpython: "python3",
  pypy: "python3",
  javascript: "javascript",
  js: "javascript",
  node: "javascript",
  nodejs: "javascript",
  "node.js": "javascript",
  typescript: "typescript",
  ts: "typescript",
  java: "java",
  openjdk: "java",
  kotlin: "kotlin",
  kt: "kotlin",
  go: "go",
  golang: "go",
  rust: "rust",
  rs: "rust",
};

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
