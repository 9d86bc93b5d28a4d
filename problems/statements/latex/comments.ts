/** Removes the text of a LaTeX source that TeX never typesets. */

/** Here a percent sign or `\iffalse` hides nothing. The title's comment is part of the package format. */
const LITERAL = [
  /\\begin\s*\{(?<environment>(?:[vV]erbatim|lstlisting|alltt|minted)\*?)\}.*?(?:\\end\{\k<environment>\}|$)/,
  /\\(?:url|href)\{[^{}\s]*\}/,
  /\\lstinline(?:\[[^\]\n]{0,200}\])?\{[^}\n]*\}?/,
  /\\(?:verb\*?|lstinline(?:\[[^\]\n]{0,200}\])?)(?<delimiter>[^A-Za-z\n])[^\n]*?(?:\k<delimiter>|\n|$)/,
  /\\let\s*\\[A-Za-z@]+[\s=]*\\[A-Za-z@]+/,
  /(?<![^\n])%%[ \t]*plainproblemname:[^\n]*/,
];
const HIDING = [
  /(?<comment>%)[^\n]*/,
  /(?<block>\\begin\s*\{comment\}).*?(?:\\end\{comment\}|$)/,
  /(?<![^\n])(?<last>[ \t]*\\(?:end\{document\}|endinput\b))\s*\S.*/,
];
const COMMAND = /\\(?<command>[A-Za-z@]+|.)/;
const TOKEN = new RegExp([...LITERAL, ...HIDING, COMMAND, /[{}]/].map(({ source }) => source).join("|"), "gs");

const DEFINITION =
  /\\(?:(?:re)?newcommand\*?|providecommand|def)[\s{]*\\(?<name>[A-Za-z@]+)[\s}]*(?<empty>(?:\[1\]|#1)\s*\{[\s%]*\})?/g;
/** `\iff` is an arrow, and the others take arguments instead of a `\fi`. */
const CONDITION = /^if(?!f$|thenelse$|toggle$|bool$)/;

/** `macros` comes from {@link emptyMacros}. */
export function withoutLatexComments(text: string, macros: ReadonlySet<string>): string {
  return withoutSkippedText(withoutMarkedComments(text), macros);
}

function withoutMarkedComments(text: string): string {
  return text.replaceAll(TOKEN, (written, ...rest) => {
    const { comment, block, last } = rest.at(-1) as Record<string, string | undefined>;
    return block === undefined ? (comment ?? last ?? written) : `${block}\n\\end{comment}`;
  });
}

/** Macros that drop their argument wherever they are used, such as `\newcommand{\todo}[1]{}`. */
export function emptyMacros(sources: readonly string[]): ReadonlySet<string> {
  const [empty, other] = [new Set<string>(), new Set<string>()];
  for (const source of sources)
    for (const { groups = {} } of withoutMarkedComments(source).matchAll(DEFINITION))
      (groups["empty"] === undefined ? other : empty).add(groups["name"] ?? "");
  return new Set([...empty].filter((name) => !other.has(name)));
}

function withoutSkippedText(text: string, macros: ReadonlySet<string>): string {
  const tokens = new RegExp(TOKEN);
  const definitions = new Map(Array.from(text.matchAll(DEFINITION), ({ index, groups = {} }) => [index, groups]));
  // A definition in this source counts only from its own place onward.
  const empty = new Set(macros);
  for (const { name = "" } of definitions.values()) empty.delete(name);
  let kept = "";
  let from = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const command = token.groups?.["command"] ?? "";
    const start = tokens.lastIndex;
    const { name, empty: body } = definitions.get(token.index) ?? {};
    if (name !== undefined) {
      if (body !== undefined && (command === "renewcommand" || macros.has(name))) empty.add(name);
      else empty.delete(name);
    }
    // `\newcommand{\hide}{\iffalse}` hides nothing where it stands.
    if (command === "iffalse" && text[start] !== "}") {
      kept += text.slice(from, start);
      from = endOfBranch(text, tokens);
    } else if (empty.has(command) && /^ ?\{/.test(text.slice(start, start + 2))) {
      kept += `${text.slice(from, start)}{`;
      from = endOfGroup(text, tokens);
    }
  }
  return kept + text.slice(from);
}

/** Advances `tokens` past the `\else` or `\fi` of the open condition, and returns where that command begins. */
function endOfBranch(text: string, tokens: RegExp): number {
  let depth = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const command = token.groups?.["command"] ?? "";
    if (depth === 0 && (command === "fi" || command === "else")) return token.index;
    if (command === "fi") depth -= 1;
    else if (CONDITION.test(command)) depth += 1;
  }
  tokens.lastIndex = text.length;
  return text.length;
}

/** Advances `tokens` past the group that comes next, and returns the position of its closing brace. */
function endOfGroup(text: string, tokens: RegExp): number {
  let depth = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    if (token[0] === "{") depth += 1;
    if (token[0] === "}") depth -= 1;
    if (depth === 0) return token.index;
  }
  tokens.lastIndex = text.length;
  return text.length;
}
