/**
 * A program as people hand it over, made what judges take: its language told from `--language`, an ending or the source; texts in UTF-8;
 * names that every machine can keep. Shared by all that accepts sources: commands, the page, the hook.
 */
import { languageNamed, LANGUAGES, type Language, languageOfFile } from "./language.ts";
import { FILENAME } from "./messages/evaluation.ts";
import { decodeText, isTextWithFlaws, toUtf8 } from "./text.ts";

export interface GivenFile {
  /** Without folders. */
  readonly filename: string;
  readonly source: Uint8Array;
}

export type ReadProgram =
  | { readonly type: "program"; readonly language: Language; readonly files: readonly [GivenFile, ...GivenFile[]] }
  /** A sentence for the submitter. */
  | { readonly type: "refused"; readonly fault: "language" | "file"; readonly reason: string };

const FILENAME_CHARACTERS_MAX = 100;
/** How a main file of the language must end where its own ending says something else, or nothing. */
const ENDINGS: Readonly<Record<Language, string>> = {
  c: ".c",
  cpp: ".cpp",
  python3: ".py",
  javascript: ".js",
  typescript: ".ts",
  java: ".java",
  kotlin: ".kt",
  go: ".go",
  rust: ".rs",
};

/** `files`: the main one first. `named`: the language as somebody typed it; undefined where nothing was said. */
export function readProgram(files: readonly [GivenFile, ...GivenFile[]], named: string | undefined): ReadProgram {
  const [main, ...companions] = files;
  const language = named === undefined ? languageOf(main) : languageNamed(named);
  if (language === undefined) {
    const what = named === undefined ? `"${main.filename}": which language is it?` : `there is no language "${named}".`;
    return {
      type: "refused",
      fault: "language",
      reason: `${what} Say --language (${LANGUAGES.join(", ")})`,
    };
  }
  for (const { filename, source } of files) {
    const fault = validateSource(source);
    if (fault !== undefined) return { type: "refused", fault: "file", reason: `"${filename}" ${fault}` };
  }
  const converted = companions.map(({ filename, source }) => ({ filename, source: toUtf8(source) }));
  return {
    type: "program",
    language,
    files: [{ filename: mainName(main.filename, language), source: toUtf8(main.source) }, ...converted],
  };
}

/** Why no compiler takes this, as the end of a sentence that begins with the file's name. */
function validateSource(source: Uint8Array): string | undefined {
  if (source.every((byte) => byte <= 0x20)) return "is empty; was it saved?";
  const decoded = decodeText(source);
  // A lone NUL among text is the compiler's business: C++ passes over it.
  return decoded.type === "refused" && source.includes(0) && !isTextWithFlaws(source)
    ? "is no source text but binary data; hand in the source, not the compiled program"
    : undefined;
}

/** `sum.cpp.txt` is what Windows makes of `sum.cpp`; a name without a language is told by what only one language begins with. */
function languageOf({ filename, source }: GivenFile): Language | undefined {
  const named = languageOfFile(filename) ?? languageOfFile(withoutText(filename));
  if (named !== undefined || !/^[^.]*(?:\.txt)?$/i.test(filename)) return named;
  const decoded = decodeText(source);
  const text = decoded.type === "text" ? decoded.text : "";
  if (/^[ \t]*#[ \t]*include[ \t]*[<"]/m.test(text)) return "cpp";
  return /^#!.*\bpython3?\b/.test(text) ? "python3" : undefined;
}

function withoutText(filename: string): string {
  return filename.replace(/\.txt$/i, "");
}

/**
 * `A .cpp` → `A.cpp`, `SUM.CPP` → `SUM.cpp`, `my solution (1).py` → `my_solution_1.py`: no other file names the main one, so its name may change.
 * Java's must be that of its class and is left alone where it can be kept.
 */
function mainName(filename: string, language: Language): string {
  const plain = languageOfFile(filename) === undefined ? withoutText(filename) : filename;
  if (FILENAME.test(plain) && plain.length <= FILENAME_CHARACTERS_MAX && isSpeltPlainly(plain, language)) return plain;
  const dot = plain.lastIndexOf(".");
  const stem = languageOfFile(plain) === undefined || dot < 0 ? plain : plain.slice(0, dot);
  const kept = stem
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[^A-Za-z0-9._+-]+/g, "_")
    .replaceAll(/^[^A-Za-z0-9]+|[^A-Za-z0-9+]+$/g, "");
  return `${kept.slice(0, FILENAME_CHARACTERS_MAX - 10) || "main"}${ENDINGS[language]}`;
}

/** Compilers know endings by their letters' case; only `.C` has one that means something. */
function isSpeltPlainly(filename: string, language: Language): boolean {
  const ending = filename.slice(filename.lastIndexOf("."));
  return languageOfFile(filename) === language && (ending === ".C" || ending === ending.toLowerCase());
}
