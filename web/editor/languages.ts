/** Each grammar is loaded when its language is chosen. */
import { type LanguageSupport, indentUnit } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { logFailure } from "../../system/errors/index.ts";
import type { Language } from "../../protocol/model/language.ts";

const GRAMMARS: Readonly<Record<Language, () => Promise<LanguageSupport | Extension>>> = {
  c: async () => (await import("@codemirror/lang-cpp")).cpp(),
  cpp: async () => (await import("./cpp-names.ts")).cppWithLibraryNames(),
  python3: async () => (await import("@codemirror/lang-python")).python(),
  javascript: async () => (await import("@codemirror/lang-javascript")).javascript(),
  typescript: async () => (await import("@codemirror/lang-javascript")).javascript({ typescript: true }),
  java: async () => (await import("@codemirror/lang-java")).java(),
  kotlin: async () => (await import("./kotlin.ts")).kotlin,
  go: async () => (await import("@codemirror/lang-go")).go(),
  rust: async () => (await import("@codemirror/lang-rust")).rust(),
  text: () => Promise.resolve([]),
};

/** While the page is offline, code is shown without colours. */
export async function grammarOf(language: Language): Promise<Extension> {
  return await GRAMMARS[language]().catch(logFailure("load syntax highlighting", []));
}

/** Detects the indentation from the first indented line. */
export function indentationOf(text: string): Extension {
  const first = /^(\t| {2,8})(?=\S)/m.exec(text)?.[1];
  return indentUnit.of(first ?? "    ");
}
