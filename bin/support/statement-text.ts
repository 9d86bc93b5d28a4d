/** Statements for a terminal: the usual commands and formulas as plain text. Rarer commands stay as they are. */

import type { StatementType } from "../../protocol/model/statement-files.ts";

export function plainStatement(text: string, type: StatementType): string {
  const plain =
    type === "tex"
      ? fromTex(text)
      : type === "html"
        ? withPlainFormulas(fromHtml(text))
        : type === "md"
          ? withPlainFormulas(text)
          : text;
  const lines = plain.replaceAll("\r\n", "\n");
  return lines.replaceAll(/\n{3,}/g, "\n\n").trim();
}

/**
 * Joins the lines of a paragraph, so that it can be wrapped to another width than its author's. Only long lines of
 * prose are joined, which leaves code, lists and input formats as they are.
 */
export function withLongLines(text: string): string {
  const lines = text.split("\n");
  let isCode = false;
  return lines
    .map((line, index) => {
      if (line.startsWith("```")) isCode = !isCode;
      const isProse = !isCode && line.length >= 50 && /^[^\s#|]/.test(line) && /\p{L}{2} \p{L}{2}/u.test(line);
      return isProse && /^(?![-*+#|>`]|\d+[.)] )\S/.test(lines[index + 1] ?? "") ? `${line.trimEnd()} ` : `${line}\n`;
    })
    .join("")
    .trimEnd();
}

const RULES: readonly (readonly [RegExp, string])[] = [
  [/\\problemname\{[^{}]*\}\s*/g, ""],
  [/\\(?:section|subsection|paragraph)\*?\{([^{}]*)\}/g, "\n$1\n"],
  [/\\(?:begin|end)\{(?:itemize|enumerate|center|figure|quote)\}(?:\[[^\]]*\])?/g, ""],
  [/\\item\s*/g, "  - "],
  [/\\includegraphics(?:\[[^\]]*\])?\{([^{}]*)\}/g, "[image $1]"],
  [/\\illustration\{[^{}]*\}\{([^{}]*)\}\{[^{}]*\}/g, "[image $1]"],
  [/\\(?:emph|textbf|textit|texttt|verb|underline)\{([^{}]*)\}/g, "$1"],
  [/\\href\{([^{}]*)\}\{([^{}]*)\}/g, "$2 ($1)"],
  [/\\url\{([^{}]*)\}/g, "$1"],
  [/``|''/g, '"'],
  [/---/g, "—"],
  [/\\([%&#_$])/g, "$1"],
  [/\\\\$/gm, ""],
  [/~/g, " "],
];

function fromTex(text: string): string {
  const withoutComments = text.replaceAll(/(^|[^\\])%.*$/gm, "$1");
  return RULES.reduce(
    (done, [pattern, replacement]) => done.replaceAll(pattern, replacement),
    withPlainFormulas(withoutComments),
  );
}

/** Code and escaped dollars are matched first, so that they stay. As in Markdown, `$5 and $6` is no formula. */
const CODE_OR_FORMULA =
  /```[^`]{0,10000}```|`[^`'\n]{1,500}`|\\[\\$]|\${2,3}([^$]{1,2000})\${2,3}|\$([^$]{1,2000})\$(?!\d)|\\[([](.{1,2000}?)\\[)\]]/gs;

const SYMBOLS = new Map(
  `le=≤ leq=≤ leqslant=≤ ge=≥ geq=≥ geqslant=≥ ne=≠ neq=≠ lt=< gt=> cdot=· times=× div=÷ pm=± oplus=⊕ approx=≈ equiv=≡ in=∈
  to=→ ldots=… dots=… cdots=… infty=∞ sum=Σ prod=Π sqrt=√ pi=π mid=| lfloor=⌊ rfloor=⌋ lceil=⌈ rceil=⌉ ell=ℓ bmod=mod
  min=min max=max log=log gcd=gcd left= right= quad=`
    .split(/\s+/)
    .map((pair) => pair.split("=") as [string, string]),
);

const grouped = (term: string): string => (/^[\w.]+$/.test(term) ? term : `(${term})`);

function withPlainFormulas(text: string): string {
  return text.replaceAll(CODE_OR_FORMULA, (all, ...groups: (string | undefined)[]) => {
    const formula = groups[0] ?? groups[1] ?? groups[2];
    return formula === undefined ? all : plainFormula(formula);
  });
}

function plainFormula(formula: string): string {
  return formula
    .replaceAll(/\\(?:text\w{0,2}|math\w{2,3}|operatorname)\{([^{}]*)\}/g, "$1")
    .replaceAll(/([_^]|\\sqrt)\{([^{}]*)\}/g, (_, sign: string, term: string) => sign + grouped(term))
    .replaceAll(/\\[dt]?frac\{([^{}]*)\}\{([^{}]*)\}/g, (_, a: string, b: string) => `${grouped(a)}/${grouped(b)}`)
    .replaceAll(/\\([a-z]+)/gi, (command, name: string) => SYMBOLS.get(name) ?? command)
    .replaceAll(/\\[,;: ]/g, " ")
    .replaceAll("{,}", ",")
    .replaceAll(/\\([{}])/g, "$1")
    .trim();
}

const MARKS = new Map(Object.entries({ sup: "^", sub: "_", img: "[image]" }));
const ENTITIES = new Map(
  Object.entries({ lt: "<", gt: ">", amp: "&", quot: '"', nbsp: " ", le: "≤", ge: "≥", times: "×" }),
);

function fromHtml(html: string): string {
  return html
    .replaceAll(/<(style|script|title)\b[^<>]*>[^<]*/gi, "")
    .replaceAll(/<\/?([a-z][a-z0-9]*)\b[^<>]*>|<![^<>]*>/gi, (tag, name: string | undefined = "") => {
      if (/^(?:p|div|br|tr|li|pre|h\d)$/i.test(name)) return "\n";
      return /^<(?:sup|sub|img|t[dh])\b/i.test(tag) ? (MARKS.get(name.toLowerCase()) ?? "\t") : "";
    })
    .replaceAll(/&(\w{1,8});/g, (entity, name: string) => ENTITIES.get(name) ?? entity);
}
