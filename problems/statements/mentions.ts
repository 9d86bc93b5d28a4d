/** Finds the files that a statement refers to in ways that the page cannot show. They still belong to its download. */
import type { StatementType } from "../../protocol/model/statement-files.ts";
import { percentDecoded } from "../../protocol/model/decoding.ts";

const ATTRIBUTE = /\s(?:href|src|data)\s?=\s?(?:"([^"#?]{1,300})|'([^'#?]{1,300})|([^\s"'>#?]{1,300}))/gi;
const LATEX_FILE =
  /\\(?:href|url|(?:text)?attachfile|includepdf|includestandalone|inputminted(?:\[[^\]]{0,300}\])?\{[^{}]{1,30}\})(?:\[[^\]]{0,300}\])?\{(?:run:)?([^{}]{1,300})\}/g;
const DRAWING = /\\begin\{((?:tikz)?picture)\}.*?(?:\\end\{\1\}|$)/gs;
const FORMULA = /\\\$|\$\$?[^$]*\$\$?/g;
const IN_DRAWING = /(?:\\includegraphics|\\input|\btable|\bfile) ?(?:\[[^\]]{0,300}\] ?)?\{([^{}]{1,300})\}/g;

/** The names as they are written. `text` must have no comments. */
export function mentionedFiles(text: string, type: StatementType): string[] {
  if (type === "html" || type === "md") return namesIn(text, ATTRIBUTE);
  if (type !== "tex") return [];
  const drawn = [DRAWING, FORMULA].flatMap((pattern) => text.match(pattern) ?? []).join("");
  return [...namesIn(text, LATEX_FILE), ...namesIn(drawn, IN_DRAWING)];
}

function namesIn(text: string, pattern: RegExp): string[] {
  return Array.from(text.matchAll(pattern), (match) => percentDecoded(match.slice(1).join("").replaceAll("\\_", "_")));
}
