/** The text of one paragraph of a statement, before it is wrapped. */
import { stripVTControlCharacters } from "node:util";
import { printable, styled } from "../output.ts";
import { formulaText, grouped } from "./formula.ts";
import { type Element, hasClass, textIn, type Tree } from "./tree.ts";

/** Says where a figure can be seen. `file` is its path in the package, unless the statement embeds it. */
export type FigurePlace = (file: string | undefined) => string;

export const NO_BREAK = "\u00a0";
/** Ends a script or a formula, and becomes a space if a letter or digit follows. The tree has no such character. */
const GAP = "\u0001";
const GAP_BEFORE_WORD = new RegExp(`${GAP}+(?=(?:\u001b\\[\\d+m)*[\\p{L}\\p{N}])`, "gu");
/** `2^k-1` could be read as `2^(k-1)`, but `2^k-th` has a hyphen. */
const GAP_BEFORE_OPERATOR = new RegExp(`${GAP}+([-+−/])(?=[\\p{N}(]|\\p{L}(?!\\p{L}))`, "gu");
/** Begins a formula with a fraction, and becomes a space after a letter or digit. Otherwise 2½ would be `21/2`. */
const LEAD = "\u0002";
const LEAD_AFTER_WORD = new RegExp(`(?<=[\\p{L}\\p{N}]${GAP}?)${LEAD}`, "gu");
/** A formula of up to this length, such as a bound, stays on one line. */
const UNBROKEN_MAX = 24;

const STYLES = new Map<string, Parameters<typeof styled>[0]>([
  ["b", "bold"],
  ["strong", "bold"],
  ["i", "italic"],
  ["em", "italic"],
  ["u", "underline"],
  ["mark", "inverse"],
]);

export function paragraphText(trees: readonly Tree[], figure: FigurePlace): string {
  const text = withGaps(inlineText(trees, { figure, spaces: "collapsed" })).replaceAll(/ +/g, " ");
  return withWholeNumbers(
    text
      .replaceAll(/ ?\n ?/g, "\n")
      .trimEnd()
      .replace(/^[ \n]+/, ""),
  );
}

export function verbatimText({ children }: Element, figure: FigurePlace): string {
  // Browsers drop a line break at either end too.
  return withGaps(inlineText(children, { figure, spaces: "verbatim" })).replaceAll(/^\n|\n$/g, "");
}

/** Joins the groups of digits in `100 000`. */
export function withWholeNumbers(text: string): string {
  return text.replaceAll(/(?<=\d,?) (?=\d{3}(?!\d))/g, NO_BREAK);
}

/** Each word has its own codes, so that a style never runs past the end of a line. */
export function styledWords(style: Parameters<typeof styled>[0], text: string): string {
  return withWholeNumbers(text).replaceAll(/[^ \n]+/g, (word) => styled(style, word));
}

function withGaps(text: string): string {
  return text
    .replaceAll(LEAD_AFTER_WORD, NO_BREAK)
    .replaceAll(LEAD, "")
    .replaceAll(GAP_BEFORE_OPERATOR, `${NO_BREAK}$1${NO_BREAK}`)
    .replaceAll(GAP_BEFORE_WORD, " ")
    .replaceAll(GAP, "");
}

interface Context {
  readonly figure: FigurePlace;
  readonly spaces: "collapsed" | "code" | "verbatim";
  /** The styles around the text. Repeating one would only lengthen every word. */
  readonly styles?: ReadonlySet<unknown>;
}

function inlineText(trees: readonly Tree[], context: Context): string {
  return trees
    .map((tree, index) =>
      typeof tree === "string" ? withSpaces(tree, context) : elementText(tree, trees[index - 1], context),
    )
    .join("");
}

function withSpaces(text: string, { spaces }: Context): string {
  if (spaces === "verbatim") return text;
  if (spaces === "code") return text.replaceAll(/\n\s*/g, " ").replaceAll(" ", NO_BREAK);
  return text
    .replaceAll(/[ \t\n]+/g, " ")
    .replaceAll(/[\u2000-\u200a\u202f]/g, NO_BREAK)
    .replaceAll("\u00ad", "");
}

function elementText(element: Element, before: Tree | undefined, context: Context): string {
  const { tag, attributes, children } = element;
  if (tag === "br") return "\n";
  if (tag === "math") return inlineFormula(element);
  if (tag === "svg") return figureText("", "", context);
  if (tag === "img") return figureText(attributes["src"] ?? "", attributes["alt"] ?? "", context);
  if (attributes["data-pdf"] !== undefined) return figureText(attributes["data-pdf"], textIn(element), context);
  if ((tag === "code" || tag === "kbd") && context.spaces === "collapsed") {
    const code = inlineText(children, { ...context, spaces: "code" });
    const isQuoted = typeof before === "string" && /["'“‘„«`]$/.test(before);
    return isQuoted || code === "" || /[\n`]/.test(code) ? code : `\`${code}\``;
  }
  const style = STYLES.get(tag);
  if (style !== undefined && context.styles?.has(style) !== true)
    return styledWords(style, inlineText(children, { ...context, styles: new Set(context.styles).add(style) }));
  const text = inlineText(children, context);
  if (tag === "sup" && hasClass(element, "note")) return `[${text}]`;
  if (tag === "sup" || tag === "sub")
    return `${tag === "sup" ? "^" : "_"}${grouped(stripVTControlCharacters(withGaps(text)).trim())}${GAP}`;
  if (tag === "s") return `[struck out: ${text}]`;
  if (tag === "q") return `“${text}”`;
  if (tag === "a" && !/^(?:https?:|www\.)/.test(textIn(element)))
    return `${text} (${printable(attributes["href"] ?? "")})`;
  return text;
}

function inlineFormula(math: Element): string {
  const text = formulaText(math).replaceAll(/ +/g, " ");
  const gap = /[_^/]/.test(text) ? GAP : "";
  const lead = /^[^ ^_]+\//.test(text) ? LEAD : "";
  return lead + (text.length <= UNBROKEN_MAX ? text.replaceAll(" ", NO_BREAK) : text) + gap;
}

function figureText(address: string, description: string, { figure }: Context): string {
  const inPackage = /^\/files\/[^/]+\/(.+)/.exec(address)?.[1];
  const file = inPackage === undefined ? undefined : decodeURIComponent(inPackage);
  const isDescribed = description !== "" && file?.endsWith(description) !== true;
  return printable(` [figure: ${isDescribed ? `${description}; ` : ""}${figure(file)}] `.replaceAll(/\s+/g, " "));
}
