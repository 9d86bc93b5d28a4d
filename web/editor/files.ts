/** Reads source files that are dropped or pasted. */
import { isLanguage, type Language, languageOfFile } from "../../protocol/model/language.ts";
import { decodeLeniently } from "../../protocol/model/decoding.ts";

export interface SourceFile {
  readonly name: string;
  readonly text: string;
}

/** The protocol's rule for file names (`protocol/model/messages/evaluation.ts`). */
export const FILE_NAME = /^[A-Za-z0-9_][A-Za-z0-9._+-]{0,99}$/;
/** Includes the main file. */
export const FILES_MAX = 32;
export const SOURCE_BYTES_MAX = 1024 * 1024;

/** Converts any file name into one that the protocol accepts. */
export function plainName(name: string): string {
  const plain = name
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/[^\w.+-]+/g, "_")
    .replace(/^[^A-Za-z0-9_]+/, "");
  return (plain === "" ? "file" : plain).slice(-100);
}

/** Decodes UTF-8, UTF-16 with a BOM, or else Windows-1252. Returns null for binary data. */
export function decodeDroppedFile(bytes: Uint8Array): string | null {
  const text = decodeLeniently(bytes);
  return text.includes("\0") ? null : text.replace(/\r\n?/g, "\n");
}

/** Detects the language from the file extensions, preferring an allowed one. */
export function languageOf(names: readonly string[], allowed: readonly Language[]): Language | undefined {
  const named = names.map((name) => languageOfFile(name)).filter((each) => each !== undefined);
  const found = named.find((each) => allowed.includes(each)) ?? named[0];
  // A header alone is treated as C++.
  if (found === undefined && names.some((name) => /\.(h|hpp|hh)$/i.test(name))) return "cpp";
  return found !== undefined && isLanguage(found) ? found : undefined;
}

/** Encodes the text's UTF-8 bytes as base64. */
export function base64Of(text: string): string {
  const bytes = new TextEncoder().encode(text);
  let binary = "";
  // The number of arguments in a call is limited.
  for (let at = 0; at < bytes.length; at += 32_768) {
    binary += String.fromCharCode(...bytes.subarray(at, at + 32_768));
  }
  return btoa(binary);
}

export function isSame(one: readonly SourceFile[], other: readonly SourceFile[]): boolean {
  return (
    one.length === other.length &&
    one.every((file, index) => file.name === other[index]?.name && file.text === other[index]?.text)
  );
}

/** The language of a file that is plainly not in the chosen one. Beginners forget to switch before they type. */
export function mistakenLanguage({ name, text }: SourceFile, chosen: Language): Language | undefined {
  const named = languageOfFile(name);
  if (named !== undefined && named !== chosen) return named;
  if (chosen === "python3") return /^#include *</m.test(text) && /\bint main *\(/.test(text) ? "cpp" : undefined;
  const needsSemicolons = chosen === "c" || chosen === "cpp" || chosen === "java";
  return needsSemicolons && !text.includes(";") && /\b(?:print|input)\(/.test(text) ? "python3" : undefined;
}
