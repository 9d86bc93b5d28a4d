/** Formulas: TeX to MathML by Temml, whose output is checked tag by tag before it is trusted. */
import temml from "temml";
import type { Budget } from "./budget.ts";
import { element, type Html } from "./html.ts";

/** Temml's own macros. */
const EXPANSIONS_MAX = 1_000;
const FORMULA_CHARACTERS_MAX = 20_000;
/** In em. This keeps a formula from covering other text. */
const SIZES_MAX: [number, number] = [10, 40];

export const MATHML_TAGS = new Set(
  (
    "math semantics mrow mi mo mn ms mtext mspace mfrac msqrt mroot msup msub msubsup munder mover munderover mmultiscripts " +
    "mprescripts mtable mtr mtd mphantom mpadded mstyle menclose merror"
  ).split(" "),
);
const ATTRIBUTES = new Set(
  (
    "class display displaystyle scriptlevel mathvariant mathsize mathcolor mathbackground width height depth lspace rspace voffset form " +
    "fence separator stretchy symmetric largeop movablelimits accent accentunder minsize maxsize linethickness columnalign rowspacing " +
    "columnspacing columnlines rowlines notation columnspan rowspan side dir"
  ).split(" "),
);
const STYLE =
  /^(?:padding|margin|border|color|background-color|text-align|font|width|height|min-width|vertical-align|math-|line-height|direction)/;

/** Commands of common packages and of Polygon that Temml lacks. */
const MACROS: Readonly<Record<string, string>> = {
  "\\nicefrac": "{}^{#1}\\!/\\!{}_{#2}",
  "\\mathds": "\\mathbb{#1}",
  "\\mathbbm": "\\mathbb{#1}",
  "\\hdots": "\\dots",
  "\\t": "\\texttt{#1}",
  "\\lcm": "\\operatorname{lcm}",
  "\\textdegree": "{}^\\circ",
  "\\intertext": "\\text{#1}\\\\",
  "\\vspace": "\\@firstoftwo{}{#1}",
  ...Object.fromEntries(
    ["qedhere", "hfill", "noindent", "displaybreak", "centering"].map((name) => [`\\${name}`, "{}"]),
  ),
};

/** `display`: on a line of its own. */
export function formula(source: string, display: boolean, budget: Budget): Html {
  const tex = source.trim();
  if (tex === "") return "";
  if (!budget.formula(tex.length)) return "";
  if (tex.length > FORMULA_CHARACTERS_MAX) {
    budget.warn("a formula is too long to be typeset");
    return element("code", [tex.slice(0, FORMULA_CHARACTERS_MAX).toWellFormed()]);
  }
  try {
    const html = temml.renderToString(forTemml(tex), {
      displayMode: display,
      throwOnError: true,
      trust: false,
      macros: { ...MACROS },
      maxSize: SIZES_MAX,
      maxExpand: EXPANSIONS_MAX,
    });
    return { type: "markup", html: checked(html), text: asText(tex) };
  } catch (error) {
    const reason = error instanceof RangeError ? "it is nested too deeply" : messageOf(error);
    budget.warn(`a formula is shown as source text: ${reason}`);
    return element("code", [tex], { class: "tex" });
  }
}

function messageOf(error: unknown): string {
  const message = error instanceof Error ? error.message : "it cannot be parsed";
  // Temml underlines the place with combining characters.
  return message.replaceAll(/\u0332/g, "").trim();
}

/** Rewrites commands that Temml does not know into ones that it does. */
function forTemml(tex: string): string {
  return (
    tex
      .replaceAll(/@\{[^{}]{0,20}\}/g, "")
      .replaceAll(/\\(?:mbox|hbox|textnormal|textup|textsl)(?![A-Za-z])/g, "\\text")
      .replaceAll(/\\strut(?![A-Za-z])/g, "\\mathstrut")
      .replaceAll(/\\(?:A|a)rrowvert(?![A-Za-z])/g, "|")
      .replaceAll(/\\buildrel\s*(.{1,100}?)\\over(?![A-Za-z])/g, "\\stackrel{$1}")
      .replaceAll(/\\root\s*(.{1,100}?)\\of(?![A-Za-z])/g, "\\sqrt[$1]")
      .replaceAll(/\\textless(?![A-Za-z])/g, "<")
      .replaceAll(/\\textgreater(?![A-Za-z])/g, ">")
      .replaceAll(/\\l?eqno\s*\(?([^\s()]+)\)?/g, "\\tag{$1}")
      .replaceAll(/\n\s*\n/g, "\n")
      // `\ ` at the end lost its space.
      .replace(/(^|[^\\])\\$/, "$1")
  );
}

/**
 * Throws unless all of it is MathML without scripts, links or ids. `style` becomes `data-style`, which the page puts
 * into effect.
 */
function checked(html: string): string {
  return html.replaceAll(/<[^>]*>/g, (tag) => {
    const match = /^<(\/?)([a-z]+)((?: [a-z-]+="[^"<>]*")*) ?\/?>$/.exec(tag);
    if (match === null || !MATHML_TAGS.has(match[2] ?? ""))
      throw new Error("it contains something other than mathematics");
    const attributes = (match[3] ?? "").replaceAll(/ ([a-z-]+)="([^"]*)"/g, (whole, name: string, value: string) => {
      if (name === "style") {
        const kept = declarations(value);
        return kept === "" ? "" : ` data-style="${kept}"`;
      }
      return ATTRIBUTES.has(name) ? whole : "";
    });
    return `<${match[1]}${match[2]}${attributes}>`;
  });
}

function declarations(style: string): string {
  return style
    .split(";")
    .filter((each) => STYLE.test(each.trim()) && !/url|expression|\\/i.test(each))
    .join(";");
}

const NAMED: Readonly<Record<string, string>> = {
  le: "≤",
  leq: "≤",
  ge: "≥",
  geq: "≥",
  ne: "≠",
  times: "×",
  cdot: "·",
  ldots: "…",
  dots: "…",
  pi: "π",
  to: "→",
  infty: "∞",
};

/** Good enough for a title: `$k$-th` reads k-th. */
function asText(tex: string): string {
  return tex
    .replaceAll(/\\(?:text|mathrm|mathit|mathbf|operatorname|texttt)\b/g, "")
    .replaceAll(/\\([A-Za-z]+) ?/g, (_, name: string) => (Object.hasOwn(NAMED, name) ? (NAMED[name] as string) : name))
    .replaceAll(/\\(.)/g, "$1")
    .replaceAll(/[{}]/g, "");
}
