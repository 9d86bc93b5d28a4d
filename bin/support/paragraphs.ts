/** Wraps help text to the terminal's width. Commander wraps its own lists, but not the text around them. */

/** Rewraps paragraphs that have an overlong line. Lists, tables and commands are left unchanged. */
export function fitParagraphs(text: string, width: number): string {
  return text.replaceAll(/(?:^\S.*(?:\n|$))+/gm, (paragraph) => {
    const lines = paragraph.trimEnd().split("\n");
    if (lines.every(({ length }) => length <= width)) return paragraph;
    return filled(lines.join(" ").split(" "), width) + (paragraph.endsWith("\n") ? "\n" : "");
  });
}

function filled(words: readonly string[], width: number): string {
  let text = "";
  let used = 0;
  for (const word of words) {
    const fits = used + 1 + word.length <= width;
    text += used === 0 ? word : `${fits ? " " : "\n"}${word}`;
    used = used > 0 && fits ? used + 1 + word.length : word.length;
  }
  return text;
}
