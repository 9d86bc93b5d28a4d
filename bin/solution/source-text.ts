/** Blanks what a compiler skips. Every other character keeps its position. */

const blank = (text: string): string => " ".repeat(text.length);

/** Numbers are matched too, because the apostrophe in `1'000` begins no character. */
const C_PIECE =
  /\/\/(?:\\\r?\n|.)*|\/\*[^]*?(?:\*\/|$)|\bR"(\w{0,16})\([^]*?(?:\)\1"|$)|\\\r?\n|"(?:[^"\\\n]+|\\[^])*"?|\b\d[\w']*|'(?:[^'\\\n]|\\.){1,9}'/g;

/** Raw strings go too, and continued lines are joined. */
export function withoutCComments(text: string): string {
  return text.replaceAll(C_PIECE, (piece) => (/^[/\\R]/.test(piece) ? blank(piece) : piece));
}

/** Only comments that begin a line, because elsewhere a slash may belong to a regular expression. */
export function withoutScriptComments(text: string): string {
  return text.replaceAll(/^[ \t]*(?:\/\/.*|\/\*[^]*?(?:\*\/|(?![^])))/gm, blank);
}
