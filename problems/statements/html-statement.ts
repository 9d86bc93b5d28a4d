/** Statements in HTML, as DOMjudge and FPS have them. */
import { FormulaFinder } from "./delimiters.ts";
import { Equations } from "./equations.ts";
import { type Html, plainText } from "./html.ts";
import { reportRawMarkup } from "./raw-markup.ts";
import { sanitize, type SanitizeOptions } from "./sanitize.ts";

const TRIPLE_DOLLARS = /\${3}([\w\\][^$\n]{0,500})\${3}/;

export function readHtml(source: string, title: string, { images, budget }: SanitizeOptions): Html[] {
  const equations = new Equations(budget);
  let usesTripleDollars = false;
  // Code Jam writes `<code>Case #$$$x$$$</code>`. In a statement without such formulas, dollars in code are data.
  const inCode = (tex: string): Html => ({
    type: "deferred",
    resolve: () => (usesTripleDollars ? equations.formula(tex, false) : `$$$${tex}$$$`),
  });
  const withFormulas = (text: string, isCode: boolean): Html[] => {
    if (isCode) return text.split(TRIPLE_DOLLARS).map((part, index) => (index % 2 === 0 ? part : inCode(part)));
    usesTripleDollars ||= TRIPLE_DOLLARS.test(text);
    const nodes: Html[] = [];
    let from = 0;
    for (const { start, end, tex, display } of new FormulaFinder(text).all()) {
      nodes.push(text.slice(from, start), equations.formula(tex, display));
      from = end;
    }
    nodes.push(text.slice(from));
    for (const node of nodes) if (typeof node === "string") reportRawMarkup(node, budget);
    return nodes;
  };
  return withoutTitle(sanitize(source, { images, budget, text: withFormulas }), title);
}

/** The page shows the title above the statement, so a first heading that repeats it is dropped. */
export function withoutTitle(nodes: readonly Html[], title: string): Html[] {
  const first = nodes.find((node) => typeof node !== "string" || node.trim() !== "");
  const isHeading = typeof first === "object" && first.type === "element" && first.tag === "h2";
  return nodes.filter((node) => !(node === first && isHeading && plainText([node]) === title));
}
