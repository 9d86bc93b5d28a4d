/**
 * Imports that the compiler cannot resolve. Often only the trial code needs them, so they are taken out together with
 * `main`. Python and JavaScript skip such an import while they run.
 */
import { declarationsOf } from "./declarations.ts";
import { blank, edited, fileOf, has, Source } from "./source.ts";

/** The compilers' words for it, after the file's name. */
const NOT_FOUND =
  /^(?:\.\w+)?:(\d+):.*(?:file not found|No such file|does not exist|cannot find|unresolved reference|could not import|no required module|is not in std|is not available)/i;
/** More than anyone imports. */
const ERRORS_MAX = 50;

/** What a line imports, if it does nothing else. */
function importedBy(line: string, { language }: Source): string | undefined {
  const { tokens, directives } = new Source(fileOf("", line), language);
  if (directives[0] !== undefined) return /^include\s*[<"]([^>"]+)/.exec(directives[0])?.[1];
  const words = tokens.at(-1)?.text === ";" ? tokens.slice(0, -1) : tokens;
  if (has(words, ";", "(", ")", "{", "=")) return undefined;
  if (language === "go") return /^"(.+)"$/.exec(words.at(-1)?.text ?? "")?.[1];
  if (words[0]?.text !== "import") return undefined;
  const path = words.slice(words[1]?.text === "static" ? 2 : 1, words.at(-2)?.text === "as" ? -2 : undefined);
  return path.map(({ text }) => text).join("");
}

/** Undefined if `log` complains about no import. */
export function withoutAbsentLibraries(
  source: Source,
  log: string,
): { source: Source; libraries: readonly string[] } | undefined {
  const isOnJvm = source.language === "java" || source.language === "kotlin";
  // The other languages never compile `main`.
  const mains = isOnJvm ? declarationsOf(source).functions.filter(({ name }) => name === "main") : [];
  const emptying = mains.flatMap(({ body }) => source.erasing(body?.inside ?? []));
  const lines = edited(source.text, emptying).split("\n");
  const libraries: string[] = [];
  for (const message of log.split(source.name, ERRORS_MAX)) {
    const index = Number(NOT_FOUND.exec(message)?.[1] ?? 0) - 1;
    const line = lines[index] ?? "";
    const library = importedBy(line, source);
    if (library === undefined) continue;
    libraries.push(library);
    lines[index] = blank(line);
  }
  if (libraries.length === 0) return undefined;
  return { source: new Source(fileOf(source.name, lines.join("\n")), source.language), libraries };
}
