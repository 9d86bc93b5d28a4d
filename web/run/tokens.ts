/** Compares outputs. It is apart from `rows.ts`, whose library the first view does not need. */

/** Whitespace between tokens is ignored, as in the default checker. */
function wordsOf(line: string): string {
  return line.trim().replace(/\s+/g, " ");
}

export function hasSameTokens(a: string, b: string): boolean {
  return wordsOf(a) === wordsOf(b);
}
