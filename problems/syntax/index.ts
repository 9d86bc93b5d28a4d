/** The parsers for contestants' programs. */
import type { Parser } from "@lezer/common";
import type { Language } from "../../protocol/model/index.ts";

/** Each is loaded only when needed. */
const PARSERS: Readonly<Partial<Record<Language, () => Promise<Parser>>>> = {
  c: async () => (await import("@lezer/cpp")).parser,
  cpp: async () => (await import("@lezer/cpp")).parser,
  python3: async () => (await import("@lezer/python")).parser,
  javascript: async () => (await import("@lezer/javascript")).parser,
  typescript: async () => (await import("@lezer/javascript")).parser.configure({ dialect: "ts" }),
  java: async () => (await import("@lezer/java")).parser,
  rust: async () => (await import("@lezer/rust")).parser,
  go: async () => (await import("@lezer/go")).parser,
};

/** Returns undefined for a language without a parser. */
export async function parserOf(language: Language): Promise<Parser | undefined> {
  return await PARSERS[language]?.();
}
