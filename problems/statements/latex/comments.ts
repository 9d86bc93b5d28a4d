/** Removes the text of a LaTeX source that TeX never typesets. */
import { isLegalNotice } from "../legal-notice.ts";
import { commands, IGNORED, SIZES } from "./commands.ts";
import { SYMBOLS } from "./symbols.ts";
import { COMMAND, CONDITION, TOKEN } from "./tokens.ts";

/** This comment is part of the package format. */
const TITLE = /^%%[ \t]*plainproblemname:/;
const DEFINITION =
  /\\(?:(?:re)?newcommand\*?|providecommand|def)[\s{]*\\(?<name>[A-Za-z@]+)[\s}]*(?:(?:\[|(?:#\d){0,8}#)(?<dropped>[1-9])\]?\s*\{(?:[\s%]|\\iffalse\\fi)*\})?/g;
const ANY_DEFINITION =
  /\\(?:[egx]?def|let|(?:(?:re)?new(?!line|page)|provide|New|Provide|Declare)[A-Za-z]+\b\*?)[\s{]*(?:\\csname\s+|\\)?([A-Za-z@]+)/g;
const SWITCH = /\\newif\s*\\if([A-Za-z@]+)/g;
const SWITCHED_ON = /\\([A-Za-z@]+)true\b|\\let\s*\\if([A-Za-z@]+)|\\setboolean\{([A-Za-z@]+)/g;

/** These commands of a preamble give credit, or load and define what TeX needs to compile the document. */
const SETUP =
  /^(?:documentclass|title|copyright|licen[cs]e|begin|end)$|^(?:use|Require|PassOptions|(?:re)?new|New|Declare)/;
/** These commands affect the statement even where their own text is not shown. */
const LASTING =
  /^(?:[egx]?def|let|(?:(?:re)?new|provide)(?:command|environment)|Declare\w+|input|include|graphicspath|problem(?:name|title)|\w+counter|footnote\w*|label|\w+samples?)$/;
const CONSTANT = /\\(?:newcommand\*?|def)[\s{]*\\[A-Za-z@]+[\s}]*\{(?:[^\\{}]|\\,|\{[^\\{}]{0,20}\}){0,200}\}/g;
const NEXT_ARGUMENT = /\*?[\s%]*(?:(?<option>\[[^\]]{0,1000}\])|(?=\{))/y;

/** Takes the sources together, because one may define a macro or a switch that another uses. */
export function withoutLatexComments(sources: readonly string[]): string[] {
  const unmarked = withUndefinedAsFalse(sources.map(withoutMarkedComments));
  const conditions = falseConditions(unmarked.join("\n"));
  const taken = unmarked.map((text) => withoutFalseBranches(text, conditions));
  const macros = emptyMacros(taken.join("\n"));
  const typeset = taken.map((text) => withoutDroppedArguments(text, macros));
  const all = typeset.join("\n");
  const known = new Set([...definedIn(all), ...Object.keys(commands), ...Object.keys(IGNORED)]);
  const active = new Set(definedIn(all.replaceAll(CONSTANT, "")));
  return typeset.map((text) => withoutPreambleNotes(text, known, active));
}

/** Whether the source opens a document. Its class may come late, or in a header that all problems share. */
export function beginsInPreamble(source: string): boolean {
  if (!source.includes("{document}")) return false;
  for (const { 0: token, index } of source.matchAll(TOKEN))
    if (token === "\\begin" && /^\\begin\s*\{document\}/.test(source.slice(index, index + 40))) return true;
  return false;
}

export function definedIn(text: string): string[] {
  return Array.from(text.matchAll(ANY_DEFINITION), ([, name = ""]) => name);
}

function withoutMarkedComments(text: string): string {
  return text.replaceAll(TOKEN, (written, ...rest) => {
    const { comment, block, hidden, last } = rest.at(-1) as Record<string, string | undefined>;
    const isTitle = TITLE.test(written) && (text[(rest.at(-3) as number) - 1] ?? "\n") === "\n";
    if (comment !== undefined) return isTitle || isLegalNotice(written) ? written : comment;
    return block === undefined ? (last ?? written) : `${block}\n\\end{${hidden}}`;
  });
}

/** Rewrites `\ifdefined\solutions` to a false condition if nothing defines that macro. */
function withUndefinedAsFalse(sources: readonly string[]): string[] {
  const own = definedIn(sources.join("\n"));
  const defined = new Set([...own, ...Object.keys(commands), ...Object.keys(SYMBOLS)]);
  return sources.map((text) =>
    text.replaceAll(TOKEN, (written, ...rest) => {
      if (written !== "\\ifdefined") return written;
      const at = rest.at(-3) as number;
      // At the end of a macro's body, it hides nothing where it stands.
      const name = /^\\ifdefined\s*\\([A-Za-z@]+)(?![A-Za-z@}])/.exec(text.slice(at, at + 200))?.[1];
      const isModified = /\\(?:unless|expandafter)\s*$/.test(text.slice(Math.max(0, at - 20), at));
      return name === undefined || isModified || defined.has(name) ? written : "\\iffalse";
    }),
  );
}

/** `\iffalse`, and each switch such as `\newif\ifsolutions` that nothing turns on. */
function falseConditions(text: string): ReadonlySet<string> {
  // The converter to HTML turns `plastex` on itself.
  const on = new Set(["plastex", ...Array.from(text.matchAll(SWITCHED_ON), (match) => match.slice(1).join(""))]);
  const off = Array.from(text.matchAll(SWITCH), ([, name = ""]) => name).filter((name) => !on.has(name));
  return new Set(["false", ...off].map((name) => `if${name}`));
}

function withoutFalseBranches(text: string, conditions: ReadonlySet<string>): string {
  const tokens = new RegExp(TOKEN);
  const open: string[] = [];
  let kept = "";
  let from = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const command = token.groups?.["command"] ?? "";
    const next = text.slice(tokens.lastIndex, tokens.lastIndex + 3);
    if (command === "fi") open.pop();
    // `\newcommand{\hide}{\iffalse}` hides nothing where it stands.
    if (next.startsWith("}")) continue;
    if (CONDITION.test(command)) open.push(command);
    const isFalse = conditions.has(command) || (command === "if" && /^ ?0\s/.test(next));
    const endsTrueBranch = command === "else" && open.at(-1) === "iftrue";
    if (!isFalse && !endsTrueBranch) continue;
    kept += text.slice(from, token.index) + (isFalse ? "\\iffalse" : "\\else");
    from = endOfBranch(text, tokens);
    tokens.lastIndex = from;
  }
  return kept + text.slice(from);
}

/** Macros that always drop their arguments, such as `\newcommand{\todo}[1]{}`, and how many they drop. */
function emptyMacros(text: string): ReadonlyMap<string, number> {
  const macros = new Map<string, number>();
  for (const { groups: { name = "", dropped = "0" } = {} } of text.matchAll(DEFINITION))
    macros.set(name, Math.min(Number(dropped), macros.get(name) ?? Infinity));
  return macros;
}

function withoutDroppedArguments(text: string, macros: ReadonlyMap<string, number>): string {
  const tokens = new RegExp(TOKEN);
  const definitions = new Map(Array.from(text.matchAll(DEFINITION), ({ index, groups = {} }) => [index, groups]));
  // A definition in this source counts only from its own place onward.
  const current = new Map(macros);
  for (const { name = "" } of definitions.values()) current.delete(name);
  let kept = "";
  let from = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const command = token.groups?.["command"] ?? "";
    const { name, dropped = "0" } = definitions.get(token.index) ?? {};
    if (name !== undefined) current.set(name, command === "renewcommand" ? Number(dropped) : (macros.get(name) ?? 0));
    for (let left = current.get(command) ?? 0; left > 0; left -= 1) {
      const start = tokens.lastIndex;
      if (!/^\s?\{/.test(text.slice(start, start + 2))) break;
      kept += `${text.slice(from, start)}{`;
      from = endOfGroup(text, tokens);
    }
  }
  return kept + text.slice(from);
}

/**
 * Empties the unknown commands of a preamble, such as `\keywords{dp}`.
 * @param active the statement's own macros that may do more than produce text
 */
function withoutPreambleNotes(text: string, known: ReadonlySet<string>, active: ReadonlySet<string>): string {
  if (!beginsInPreamble(text)) return text;
  const tokens = new RegExp(TOKEN);
  let kept = "";
  let from = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const command = token.groups?.["command"] ?? "";
    const start = tokens.lastIndex;
    if (token[0] === "{") {
      tokens.lastIndex = token.index;
      endOfGroup(text, tokens);
    }
    if (!/^[A-Za-z@]/.test(command)) continue;
    const emptied = skipArguments(text, tokens);
    const written = text.slice(start, tokens.lastIndex);
    if (command === "begin" && /^\s*\{document\}/.test(written)) return kept + text.slice(from);
    // In `\setlength\parskip{1em}` and `\def\a#1\stop{b}`, the group belongs to the first command.
    const before = /(?:\\([A-Za-z@]+)|#\d)$/.exec(text.slice(Math.max(0, token.index - 40), token.index));
    const isArgument = before !== null && !takesNoArgument(before[1] ?? "");
    if (isArgument || known.has(command) || SETUP.test(command)) continue;
    const used = Array.from(written.matchAll(new RegExp(COMMAND, "g")), ([, name = ""]) => name);
    if ([command, ...used].some((name) => LASTING.test(name) || active.has(name))) continue;
    kept += text.slice(from, start) + emptied;
    from = tokens.lastIndex;
  }
  // Without `\begin{document}`, all of the text is shown.
  return text;
}

function takesNoArgument(command: string): boolean {
  return IGNORED[command] === 0 || SIZES.includes(command);
}

/** Advances `tokens` past the options and groups that come next, and returns them without their contents. */
function skipArguments(text: string, tokens: RegExp): string {
  const next = new RegExp(NEXT_ARGUMENT);
  let emptied = "";
  while (true) {
    next.lastIndex = tokens.lastIndex;
    const found = next.exec(text);
    if (found === null) return emptied;
    tokens.lastIndex = next.lastIndex;
    const isGroup = found.groups?.["option"] === undefined;
    if (isGroup) endOfGroup(text, tokens);
    emptied += isGroup ? "{}" : "[]";
  }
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
