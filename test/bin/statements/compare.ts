/** Checks a statement's text against the page's HTML, without the code that lays it out. */
import { globSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { statementText } from "../../../bin/support/statement-text.ts";
import { renderProblem } from "../../../problems/statements/index.ts";

export function textOf(html: string, columns = 80): string {
  const layout = { columns, figure: (file?: string) => `see ${file}`, sample: () => "" };
  return stripVTControlCharacters(statementText(html, layout));
}

export function statementsBelow(folder: string): { readonly name: string; readonly html: string }[] {
  const sources = globSync("**/problem{,.*}.{tex,md,html}", { cwd: folder });
  return [...new Set(sources.map((file) => path.join(folder, path.dirname(file))))].flatMap((place) => {
    const files = globSync("**/*", { cwd: place })
      .filter((file) => statSync(path.join(place, file), { throwIfNoEntry: false })?.isFile())
      .map((file) => ({
        path: `statement/${file.replaceAll(path.sep, "/")}`,
        bytes: readFileSync(path.join(place, file)),
      }));
    return renderProblem({ id: "p", name: "P", files }).statements.flatMap((each) =>
      each.format === "html" ? [{ name: `${place} (${each.language})`, html: each.html }] : [],
    );
  });
}

const withoutTags = (html: string): string => html.replaceAll(/<[^>]*>|&#?\w+;/g, " ").normalize("NFKC");
/** Scripts without spaces may break anywhere, so each of their characters counts as a word. */
const wordsIn = (text: string): string[] =>
  text.match(/[\p{sc=Latn}\p{sc=Cyrl}]+|\d+|[\p{Lo}\p{sc=Grek}≤≥≠=+]/gu) ?? [];
/** A word that is longer than a line has to be split. */
const fitting = (part: string): string[] => wordsIn(withoutTags(part)).filter((word) => word.length < 20);
const commandsIn = (text: string): string[] => text.match(/\\[a-zA-Z]+|\$\$|[_^]\{/g) ?? [];

/** Every word and number must be whole and in its order, except that tables and roots may reorder their parts. */
export function faultsOf(html: string, columns: number): readonly string[] {
  const text = textOf(html, columns).normalize("NFKC");
  const visible = html.replaceAll(/<mphantom[^]*?<\/mphantom>|\u00ad/g, "");
  const missing = fitting(visible).filter((word) => !text.includes(word));
  const faults = missing.map((word) => `"${word}" is missing`);
  let at = 0;
  for (const word of fitting(visible.replaceAll(/<(table|mroot)\b[^]*?<\/\1>/g, " "))) {
    const found = text.indexOf(word, at);
    if (found < 0) return [...faults, `"${word}" is missing or out of order`];
    at = found + word.length;
  }
  const code = (html.match(/<(pre|code)>[^]*?<\/\1>/g) ?? []).join("");
  const raw = commandsIn(text).filter((command) => command === "$$" || !code.includes(command));
  return [...faults, ...raw.map((command) => `raw TeX: ${command}`)];
}
