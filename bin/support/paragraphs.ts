/** Wraps help text to the terminal's width. Commander wraps its own lists, but not the text around them. */
import { stripVTControlCharacters } from "node:util";

/** Rewraps paragraphs that have an overlong line. Lists, tables and commands are left unchanged. */
export function fitParagraphs(text: string, width: number): string {
  return text.replaceAll(/(?:^\S.*(?:\n|$))+/gm, (paragraph) => {
    const lines = paragraph.trimEnd().split("\n");
    if (lines.every(({ length }) => length <= width)) return paragraph;
    return wrapped(lines.join(" "), width) + (paragraph.endsWith("\n") ? "\n" : "");
  });
}

/** Breaks one line at its spaces. Colours take no room. */
export function wrapped(line: string, width: number): string {
  let text = "";
  let used = 0;
  for (const word of line.split(" ")) {
    const { length } = stripVTControlCharacters(word);
    const fits = used + 1 + length <= width;
    text += used === 0 ? word : `${fits ? " " : "\n"}${word}`;
    used = used > 0 && fits ? used + 1 + length : length;
  }
  return text;
}
