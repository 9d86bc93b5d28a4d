/**
 * Splits LaTeX into tokens. Rendering and removing comments both read these, so they agree on what is a comment, a
 * command or verbatim text.
 */

/** Here a percent sign or `\iffalse` hides nothing. */
const LITERAL = [
  /\\begin\s*\{(?<environment>(?:[vV]erbatim|lstlisting|alltt|minted)\*?)\}(?<listing>.*?)(?:\\end\{\k<environment>\}|$)/,
  /\\(?<link>url|nolinkurl|href) ?\{(?<address>[^{}\s]*)\}/,
  /\\lstinline(?:\[[^\]\n]{0,200}\])? ?\{(?<braced>[^}\n]*)\}?/,
  /\\(?:verb\*?|lstinline(?:\[[^\]\n]{0,200}\])?)(?<delimiter>[^A-Za-z\n}])(?<code>[^\n]*?)(?:\k<delimiter>|(?=\n)|$)/,
  /\\(?<naming>let|newif)(?<names>(?<=let)\s*\\[A-Za-z@]+[\s=]*\\[A-Za-z@]+|(?<=newif)\s*\\[A-Za-z@]+)/,
];
const HIDING = [
  /(?<comment>%)[^\n]*/,
  // The classes of Polygon and CMS print `tutorial` and `solution` only in the jury's booklet.
  /(?<block>\\begin\s*\{(?<hidden>comment|solution|tutorial)\}).*?(?:\\end\{\k<hidden>\}|$)/,
  /(?=\\end)(?<=(?:^|\n)[ \t]{0,200})(?<last>\\(?:end\{document\}|endinput\b))\s*\S.*/,
];
export const COMMAND = /\\(?<command>[A-Za-z@]+|.)/;
/** Matches every token but plain characters. */
export const TOKEN = new RegExp([...LITERAL, ...HIDING, COMMAND, /[{}]/].map(({ source }) => source).join("|"), "gs");
const NEXT_TOKEN = new RegExp(TOKEN, "ys");

/** Commands that need a `\fi`. `\iff` is an arrow, and the others take arguments instead. */
export const CONDITION = /^if(?!f$|thenelse$|toggle$|bool$)/;

export type Token = { readonly written: string } & (
  | { readonly type: "character" | "comment" }
  /** `operands` are arguments that were read with the command, because their characters have no special meaning. */
  | { readonly type: "command"; readonly name: string; readonly operands: string }
  | { readonly type: "verbatim"; readonly text: string; readonly environment: string | undefined }
  | { readonly type: "hidden"; readonly environment: string }
);

export function tokenAt(text: string, position: number): Token {
  const first = text[position] ?? "";
  NEXT_TOKEN.lastIndex = position;
  const match = first === "\\" || first === "%" ? NEXT_TOKEN.exec(text) : null;
  if (match === null) return { type: "character", written: first };
  const { 0: written, groups = {} } = match;
  const { command, comment, hidden, environment, listing, braced, code, link, address, naming, names, last } = groups;
  if (comment !== undefined) return { type: "comment", written };
  if (hidden !== undefined) return { type: "hidden", written, environment: hidden };
  const verbatim = listing ?? braced ?? code;
  if (verbatim !== undefined) return { type: "verbatim", written, text: verbatim, environment };
  if (link !== undefined)
    return { type: "command", written, name: link, operands: `{${address?.replaceAll(/\\?%/g, "\\%")}}` };
  if (last === "\\end{document}") return { type: "command", written, name: "end", operands: "{document}" };
  return { type: "command", written, name: command ?? naming ?? "endinput", operands: names ?? "" };
}

/** The commands that a text uses, in order. An environment is listed as `begin NAME` and `end NAME`. */
export function commandsIn(text: string): string[] {
  return Array.from(
    text.matchAll(/\\(begin|end) ?\{([^{}]{1,100})\}|\\([A-Za-z@]+|.)/g),
    ([, edge, name, command]) => command ?? `${edge} ${name}`,
  );
}
