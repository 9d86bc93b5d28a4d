/** `\begin{…}`: each reads its options, its text and its end. */
import { element, type Html, type HtmlElement, paragraphs, plainText } from "../html.ts";
import { SIZES } from "./commands.ts";
import type { LatexParser, Terminators } from "./parser.ts";
import { share, widthAttributes } from "./sizes.ts";
import { columnsOf, tabular } from "./tabular.ts";
import { tikzPicture } from "./tikz/picture.ts";
import { UnsupportedDrawing } from "./tikz/values.ts";

type Environment = (latex: LatexParser, name: string, until: Terminators) => Html[];

function block(tag: string, attributes: Readonly<Record<string, string>> = {}): Environment {
  return (latex, name) => {
    if (name === "mdframed") latex.reader.option();
    return [element(tag, paragraphs(latex.body()), attributes)];
  };
}

/** Renders the contents as if the environment were not there. */
const transparent: Environment = (latex) => latex.body();

function titled(title: (latex: LatexParser) => string): Environment {
  return (latex) => [element("h2", [title(latex)]), ...paragraphs(latex.body())];
}

const LABELS: readonly (readonly [RegExp, string])[] = [
  [/\\alph\b|^\W*a\W*$/, "a"],
  [/\\Alph\b|^\W*A\W*$/, "A"],
  [/\\roman\b|^\W*i\W*$/, "i"],
  [/\\Roman\b|^\W*I\W*$/, "I"],
];

function list(tag: "ul" | "ol"): Environment {
  return (latex) => {
    const options = latex.reader.option() ?? "";
    const kind = LABELS.find(([pattern]) => pattern.test(options))?.[1];
    const start = /\bresume\b/.test(options) ? String(latex.lastItem + 1) : /\bstart ?= ?(\d{1,4})/.exec(options)?.[1];
    const first = Number(start ?? 1);
    const items = itemsOf(latex, tag === "ol" ? first - 1 : undefined).map(({ label, content, number }, index) =>
      element(
        "li",
        label === undefined
          ? paragraphs(content, true)
          : [element("span", label, { class: "label" }), " ", ...paragraphs(content, true)],
        label !== undefined
          ? { class: "labelled" }
          : tag === "ol" && number !== first + index
            ? { value: String(number) }
            : {},
      ),
    );
    return [
      element(tag, items, { ...(kind === undefined ? {} : { type: kind }), ...(start === undefined ? {} : { start }) }),
    ];
  };
}

const description: Environment = (latex) => {
  latex.reader.option();
  const parts = itemsOf(latex, undefined).flatMap(({ label, content }) => [
    element("dt", label ?? []),
    element("dd", paragraphs(content, true)),
  ]);
  return [element("dl", parts)];
};

interface Item {
  readonly label: Html[] | undefined;
  readonly number: number;
  readonly content: readonly Html[];
}

/** `counter` is the number before the first item, or undefined if the list is not numbered. */
function itemsOf(latex: LatexParser, counter: number | undefined): Item[] {
  const items: Item[] = [];
  const outer = latex.item;
  latex.item = counter ?? outer;
  const before = latex.content({ environment: true, list: true });
  if (plainText(before) !== "") items.push({ label: [], number: 0, content: before });
  while (latex.takeHeld() === "item") {
    const written = latex.reader.option();
    let label: Html[] | undefined;
    if (written !== undefined) {
      latex.reader.push(`{${written}}`);
      label = latex.argument();
    }
    if (counter !== undefined && label === undefined) latex.item = (latex.item ?? 0) + 1;
    items.push({ label, number: latex.item ?? 0, content: latex.content({ environment: true, list: true }) });
  }
  if (counter !== undefined) latex.lastItem = latex.item ?? 0;
  latex.item = outer;
  // The list ended at its own \end.
  latex.reader.argument();
  return items;
}

/** Up to `\end{name}`, as it is written. */
function raw(latex: LatexParser, name: string): string {
  return latex.reader.until(`\\end{${name}}`);
}

/** Temml reads these environments directly. */
const formulas: Environment = (latex, name) => {
  const source = raw(latex, name);
  const bare = /^(?:displaymath|math)$/.test(name);
  return [latex.formula(bare ? source : `\\begin{${name}}${source}\\end{${name}}`, name !== "math")];
};

/** Figures and tables: their labels get their number, which is shown where the text refers to it. */
function float(
  kind: "figure" | "table",
  options: (latex: LatexParser) => Readonly<Record<string, string>>,
): Environment {
  return (latex) => {
    const attributes = options(latex);
    const outer = latex.labels;
    latex.labels = [];
    const content = paragraphs(latex.body());
    const labels = latex.labels;
    latex.labels = outer;
    // The text may say "Figure 2" without a label.
    if (labels.length === 0 && lastCaption(content) === undefined) return [element("figure", content, attributes)];
    const number = latex.figureNumber(kind);
    for (const label of labels) latex.equations.numbers.set(label, number);
    return [element("figure", numbered(content, `${latex.words[kind]} ${number}: `), attributes)];
  };
}

/** The number before the last caption: the figure's own. */
function numbered(content: readonly Html[], number: string): Html[] {
  const caption = lastCaption(content);
  if (caption === undefined) return [...content, element("figcaption", [number.replace(/: $/, "")])];
  const replaced = (nodes: readonly Html[]): Html[] =>
    nodes.map((node) => {
      if (node === caption) return { ...caption, children: [number, ...caption.children] };
      return isElement(node) ? { ...node, children: replaced(node.children) } : node;
    });
  return replaced(content);
}

function lastCaption(nodes: readonly Html[]): HtmlElement | undefined {
  for (const node of nodes.toReversed()) {
    if (!isElement(node)) continue;
    const found = node.tag === "figcaption" ? node : lastCaption(node.children);
    if (found !== undefined) return found;
  }
  return undefined;
}

function isElement(node: Html): node is HtmlElement {
  return typeof node === "object" && node.type === "element";
}

/** Side by side, where there is room. */
const part: Environment = (latex) => {
  latex.reader.option();
  latex.reader.option();
  latex.reader.option();
  const width = widthAttributes(latex.reader.argument(), latex.macros);
  return [element("div", paragraphs(latex.body()), { class: `part ${width["class"] ?? ""}`.trim() })];
};

function table(before: (latex: LatexParser) => void): Environment {
  return (latex) => {
    before(latex);
    latex.reader.option();
    return [tabular(latex, columnsOf(latex.reader.argument()))];
  };
}

const MISSING_DRAWING = element("span", ["[…]"], { class: "missing-image" });

const drawing: Environment = (latex, name) => {
  raw(latex, name);
  latex.budget.warn(`\\begin{${name}} is a drawing that cannot be shown; include it as an image`);
  return [MISSING_DRAWING];
};

const tikz: Environment = (latex, name) => {
  try {
    return [tikzPicture(raw(latex, name), latex)];
  } catch (error) {
    if (!(error instanceof UnsupportedDrawing)) throw error;
    latex.budget.warn(
      `a TikZ drawing is not shown, because "${error.message}" is not supported; include it as an image`,
    );
    return [MISSING_DRAWING];
  }
};

export const environments: Readonly<Record<string, Environment>> = {
  document: transparent,
  samepage: transparent,
  sloppypar: transparent,
  ...Object.fromEntries(SIZES.map((size) => [size, transparent])),
  spacing: (latex) => (latex.reader.argument(), latex.body()),
  subequations: transparent,
  afterSample: transparent,
  center: block("div", { class: "centered" }),
  centering: block("div", { class: "centered" }),
  flushleft: block("div"),
  flushright: block("div", { class: "right" }),
  quote: block("blockquote"),
  quotation: block("blockquote"),
  verse: block("blockquote"),
  framed: block("div", { class: "framed" }),
  mdframed: block("div", { class: "framed" }),
  itemize: list("ul"),
  compactitem: list("ul"),
  enumerate: list("ol"),
  compactenum: list("ol"),
  description,
  Input: titled(({ words }) => words.input),
  Output: titled(({ words }) => words.output),
  Interaction: titled(({ words }) => words.interaction),
  Explanation: titled(({ words }) => words.explanation),
  Notes: titled(({ words }) => words.notes),
  Scoring: titled(({ words }) => words.scoring),
  tikzpicture: tikz,
  picture: drawing,
  asy: drawing,
  ...Object.fromEntries(
    "equation align alignat aligned gather multline eqnarray displaymath math array flalign"
      .split(" ")
      .map((name) => [name, formulas]),
  ),
  figure: float("figure", (latex) => (latex.reader.option(), {})),
  table: float("table", (latex) => (latex.reader.option(), {})),
  wrapfigure: float("figure", wrapped),
  wraptable: float("table", wrapped),
  floatingfigure: float("figure", wrapped),
  subfigure: part,
  subtable: part,
  minipage: part,
  multicols: (latex) => (latex.reader.argument(), latex.reader.option(), latex.body()),
  tabular: table(() => undefined),
  longtable: table(() => undefined),
  tabularx: table((latex) => latex.reader.argument()),
  tabu: table(() => undefined),
  problem: (latex) => {
    // olymp.sty: title, files and limits.
    latex.title = latex.argument();
    for (latex.reader.spaces(); latex.reader.peek() === "{"; latex.reader.spaces()) latex.reader.argument();
    return latex.body();
  },
  example: transparent,
  examplewide: transparent,
};

/** `{r}{0.4\textwidth}`: flows beside the text. */
function wrapped(latex: LatexParser): Readonly<Record<string, string>> {
  latex.reader.option();
  latex.reader.argument();
  latex.reader.option();
  const width = widthAttributes(latex.reader.argument(), latex.macros);
  return { class: `illustration ${width["class"] ?? share(0.4)["class"]}` };
}
