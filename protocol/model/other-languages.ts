/** Languages that other judges have and dikast does not, so that a message can name them. */
import { EMBEDDED_LANGUAGES, type Language, LANGUAGE_NAMES, PACK_LANGUAGES } from "./language-table.ts";

/** Each name with its file extensions and other spellings. */
const OTHER_LANGUAGES: Readonly<Record<string, string>> = {
  "C#": "cs csharp",
  Pascal: "pas pp dpr lpr delphi fpc",
  Ruby: "rb",
  PHP: "",
  Haskell: "hs",
  Scala: "",
  Swift: "",
  Perl: "pl",
  Lua: "",
  OCaml: "ml",
  "F#": "fs fsharp",
  "Visual Basic": "vb bas",
  D: "",
  Dart: "",
  Julia: "jl",
  R: "",
  Zig: "",
  Nim: "",
  Fortran: "f90",
  Lisp: "scm rkt clj",
  Bash: "sh",
  Scratch: "sb3",
};

/** The name of the unsupported language that a typed name or a file extension stands for. */
export function otherLanguageNamed(text: string): string | undefined {
  const word = text.trim().toLowerCase();
  const isIt = ([name, words]: readonly [string, string]): boolean =>
    name.toLowerCase() === word || (word !== "" && words.split(" ").includes(word));
  return Object.entries(OTHER_LANGUAGES).find(isIt)?.[0];
}

export function otherLanguageOfFile(filename: string): string | undefined {
  return otherLanguageNamed(/\.(\w+)$/.exec(filename.replace(/\.txt$/i, ""))?.[1] ?? "");
}

function listed(languages: readonly Language[]): string {
  const names = languages.map((language) => LANGUAGE_NAMES[language]);
  return `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}

export const SUPPORTED_LANGUAGES =
  `${listed(EMBEDDED_LANGUAGES)} are built in, ${listed(PACK_LANGUAGES)} come as language packs, ` +
  "and Rust needs Docker (--sandbox docker)";
