/**
 * Turns HTML into this folder's tree. Only listed tags survive, and their attributes are made here from checked values.
 * It reads statements in HTML, and also what the Markdown renderer wrote, so that tags are always balanced.
 */
import { Parser } from "htmlparser2";
import type { Budget } from "./budget.ts";
import { element, type Html, plainText } from "./html.ts";
import type { Images } from "./images.ts";
import { linkTo } from "./links.ts";
import { formula, MATHML_TAGS } from "./math.ts";
import { percentDecoded } from "../../protocol/model/decoding.ts";

type Attributes = Readonly<Record<string, string>>;

export interface SanitizeOptions {
  readonly images: Images;
  readonly budget: Budget;
  /** Converts text, for example to find formulas in it. */
  readonly text?: (text: string, isCode: boolean) => Html[];
  /** Returns the node for `<dikast-node n="…">`, which only the Markdown renderer can write. */
  readonly placeholder?: (index: number, children: readonly Html[]) => Html[];
}

export const PLACEHOLDER_TAG = "dikast-node";

function words(text: string): ReadonlySet<string> {
  return new Set(text.split(" "));
}

const KEPT = words(
  "p div span br hr b strong i em u s sub sup kbd code pre blockquote h2 h3 h4 h5 h6 ul ol li dl dt dd table thead " +
    "tbody tfoot tr td th caption figure figcaption section details summary small mark q a img",
);
const RENAMED = new Map(
  Object.entries({ center: "div", tt: "code", samp: "code", var: "i", cite: "i", del: "s", strike: "s", ins: "u" }),
);
/** Their content is shown without them. */
const TRANSPARENT = words(
  "html head body main article header footer nav aside font big abbr acronym dfn label nobr wbr time address colgroup " +
    "col picture source meta link base noscript semantics",
);
/** Their content is not text for the reader. */
const INVISIBLE = words("script style title template annotation annotation-xml");
const UNSUPPORTED = words("svg iframe object embed video audio canvas input textarea select button form");
const VERBATIM = words("pre code tt samp kbd math");
const CLASSES = words("note notes center right");
const DEPTH_MAX = 100;
const ELEMENTS_MAX = 100_000;

/** Whether Markdown should treat this as a tag. Other names stay text, as in `vector<int>`. */
export function isKnownTag(name: string): boolean {
  return KEPT.has(name) || RENAMED.has(name) || TRANSPARENT.has(name) || name === "h1";
}

interface OpenElement {
  readonly name: string;
  readonly attributes: Attributes;
  readonly children: Html[];
  readonly isVerbatim: boolean;
  readonly isMath: boolean;
  /** It is not shown, and neither is anything inside it. */
  readonly isHidden: boolean;
}

export function sanitize(source: string, options: SanitizeOptions): Html[] {
  const { budget } = options;
  const root: OpenElement = {
    name: "",
    attributes: {},
    children: [],
    isVerbatim: false,
    isMath: false,
    isHidden: false,
  };
  const stack: OpenElement[] = [root];
  // The page's only first-level heading is the problem's title.
  const headingShift = /<h1[\s>]/i.test(source) ? 1 : 0;
  let text = "";
  let elements = 0;
  const flush = (): OpenElement => {
    const parent = stack.at(-1) ?? root;
    const convert = parent.isMath || parent.isHidden ? undefined : options.text;
    if (text !== "") for (const node of convert?.(text, parent.isVerbatim) ?? [text]) parent.children.push(node);
    text = "";
    return parent;
  };
  const close = (): void => {
    const open = flush();
    if (stack.length === 1) return;
    stack.pop();
    const parent = stack.at(-1) ?? root;
    if (!parent.isHidden) for (const node of build(open, headingShift, options)) parent.children.push(node);
  };
  const parser: Parser = new Parser({
    onopentag(name, attributes) {
      const parent = flush();
      if (stack.length > DEPTH_MAX || (elements += 1) > ELEMENTS_MAX) {
        budget.stop("it has too many tags, or too many inside one another");
        return parser.pause();
      }
      const isMath = name === "math" || parent.isMath;
      const isHidden = parent.isHidden || INVISIBLE.has(name) || UNSUPPORTED.has(name);
      const isOurs = name === PLACEHOLDER_TAG && options.placeholder !== undefined;
      // Word processors write tags such as `<o:p>`. Any other unknown tag was probably meant as text, like `<int>`.
      const isText = !(isKnownTag(name) || isMath || isHidden || isOurs || name.includes(":"));
      if (isText) {
        parent.children.push(source.slice(parser.startIndex, parser.endIndex + 1));
        budget.warn(`<${name}> is not a supported tag and is shown as text`);
      }
      stack.push({
        name,
        attributes,
        children: [],
        isVerbatim: parent.isVerbatim || VERBATIM.has(name),
        isMath,
        isHidden,
      });
    },
    ontext(piece) {
      text += piece;
    },
    onclosetag: close,
  });
  parser.end(source);
  while (stack.length > 1) close();
  return flush().children;
}

function build(open: OpenElement, headingShift: number, options: SanitizeOptions): Html[] {
  const { name, attributes, children } = open;
  const { budget } = options;
  // MathJax 2 keeps formulas in scripts.
  if (name === "script" && attributes["type"]?.startsWith("math/tex") === true)
    return [formula(plainText(children), attributes["type"].includes("display"), budget)];
  if (INVISIBLE.has(name)) return [];
  if (UNSUPPORTED.has(name)) {
    budget.warn(`<${name}> cannot be shown`);
    return [element("span", ["[…]"], { class: "missing-image" })];
  }
  if (name === PLACEHOLDER_TAG) return options.placeholder?.(Number(attributes["n"]), children) ?? children;
  if (open.isMath) return MATHML_TAGS.has(name) ? [element(name, children, mathAttributes(attributes))] : children;
  const level = /^h([1-6])$/.exec(name)?.[1];
  const tag = level === undefined ? (RENAMED.get(name) ?? name) : `h${Math.min(6, Number(level) + headingShift)}`;
  if (!KEPT.has(tag)) return children;
  const { href, src = "", alt = "", width } = attributes;
  if (tag === "a") return href === undefined || href.startsWith("#") ? children : [linkTo(href, children, budget)];
  if (tag === "img") return [options.images.image(percentDecoded(src), alt, widthOf(width))];
  if (tag === "p" && children.every((node) => typeof node === "string" && node.trim() === "")) return [];
  const node = element(tag, children, attributesOf(name, attributes));
  return [tag === "table" ? element("div", [node], { class: "table-scroll" }) : node];
}

function mathAttributes({ display }: Attributes): Attributes {
  return display === "block" ? { display } : {};
}

function attributesOf(name: string, written: Attributes): Attributes {
  const kept: Record<string, string> = {};
  for (const key of ["colspan", "rowspan", "start", "value"])
    if (/^\d{1,3}$/.test(written[key] ?? "")) kept[key] = written[key] ?? "";
  if (name === "ol" && /^[aAiI]$/.test(written["type"] ?? "")) kept["type"] = written["type"] ?? "";
  const styled = /text-align: ?(center|right)/i.exec(written["style"] ?? "")?.[1];
  const align = (name === "center" ? name : (styled ?? written["align"]))?.toLowerCase();
  const isCell = name === "td" || name === "th";
  if (align === "center" || align === "right") kept["class"] = align === "center" && !isCell ? "centered" : align;
  else if (CLASSES.has(written["class"] ?? "")) kept["class"] = written["class"] ?? "";
  return kept;
}

/** Reads `50%`, `300` and `300px`. */
export function widthOf(written: string | undefined): Attributes {
  const [, amount, unit] = /^(\d{1,4})(?:\.\d+)? ?(%|px)?$/.exec(written?.trim() ?? "") ?? [];
  if (amount === undefined || Number(amount) === 0) return {};
  if (unit !== "%") return { width: amount };
  return { class: `wide-${Math.min(100, Math.max(5, Math.round(Number(amount) / 5) * 5))}` };
}
