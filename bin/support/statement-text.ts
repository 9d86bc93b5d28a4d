/** Lays out a statement for a terminal. It reads no LaTeX or Markdown, but only the tree that the page shows. */
import { formulaText } from "./statement/formula.ts";
import {
  type FigurePlace,
  NO_BREAK,
  paragraphText,
  styledWords,
  verbatimText,
  withWholeNumbers,
} from "./statement/inline.ts";
import { tableLines } from "./statement/table.ts";
import { type Element, elementsIn, hasClass, type Tree, treeOf } from "./statement/tree.ts";
import { wrapText } from "./text-width.ts";

export interface StatementLayout {
  readonly columns: number;
  readonly figure: FigurePlace;
  /** The text of a sample that the statement puts in a place of its own. */
  readonly sample: (index: number) => string;
}

interface Layout extends StatementLayout {
  readonly isInTable?: true;
}

/** The lines of a paragraph or the like. An empty line separates it from the next. */
type Block = readonly string[];

const BLOCK =
  /^(?:h\d|p|div|ul|ol|dl|li|dt|dd|table|tr|caption|pre|figure|figcaption|blockquote|section|hr|details|summary)$/;
/** Deep lists are not indented any further. */
const COLUMNS_MIN = 20;

/** Only verbatim text, and a table that cannot fit, are wider than `columns`. */
export function statementText(html: string, layout: StatementLayout): string {
  return separated(blocksIn(treeOf(html), layout))
    .join("\n")
    .replaceAll(NO_BREAK, " ");
}

function separated(blocks: readonly Block[]): Block {
  return blocks.flatMap((block, index) => (index === 0 ? block : ["", ...block]));
}

function isBlock(tree: Tree): boolean {
  if (typeof tree === "string") return false;
  if (tree.tag === "math") return tree.attributes["display"] === "block";
  return BLOCK.test(tree.tag) || tree.children.some(isBlock);
}

function blocksIn(trees: readonly Tree[], layout: Layout): readonly Block[] {
  const blocks: (readonly Block[])[] = [];
  let run: Tree[] = [];
  const endParagraph = (): void => {
    blocks.push([wrapped(paragraphText(run, layout.figure), layout)]);
    run = [];
  };
  for (const tree of trees) {
    if (typeof tree === "string" || !isBlock(tree)) run.push(tree);
    else {
      endParagraph();
      blocks.push(blocksOf(tree, layout));
    }
  }
  endParagraph();
  return blocks.flat().filter((block) => block.length > 0);
}

function wrapped(text: string, { columns }: Layout): Block {
  return text === "" ? [] : wrapText(text, columns, { splitsWords: true });
}

function blocksOf(element: Element, layout: Layout): readonly Block[] {
  const { tag, attributes, children } = element;
  if (attributes["data-sample"] !== undefined) return [layout.sample(Number(attributes["data-sample"])).split("\n")];
  if (/^(?:h\d|dt)$/.test(tag)) return [wrapped(styledWords("bold", paragraphText(children, layout.figure)), layout)];
  switch (tag) {
    case "math":
      return [indented("    ", layout, (inner) => wrapped(withWholeNumbers(formulaText(element)), inner))];
    case "pre":
      return [verbatimText(element, layout.figure).replaceAll(" ", NO_BREAK).split("\n")];
    case "figure":
      return blocksIn(hasClass(element, "illustration") ? withoutRepeatedCaption(children) : children, layout);
    case "hr":
      return [["─".repeat(COLUMNS_MIN)]];
    case "s":
      return [["[struck out:"], ...blocksIn(children, layout), ["]"]];
    case "blockquote":
    case "dd":
      return [indented("    ", layout, (inner) => separated(blocksIn(children, inner)))];
    case "ul":
    case "ol":
      return [listLines(element, layout)];
    case "table":
      // A cell is laid out twice, so tables inside one another would take exponential time.
      return layout.isInTable ? blocksIn(children, layout) : tableBlocks(element, layout);
    case "tr":
      return [
        wrapped(
          elementsIn(element)
            .map((cell) => blocksIn([cell], layout).flat().join(" "))
            .join(" | "),
          layout,
        ),
      ];
    default:
      return blocksIn(children, layout);
  }
}

/** An illustration's image has the caption as its description. */
function withoutRepeatedCaption([image, ...caption]: readonly Tree[]): readonly Tree[] {
  if (typeof image !== "object" || image.tag !== "img") return [image ?? "", ...caption];
  return [{ ...image, attributes: { ...image.attributes, alt: "" } }, ...caption];
}

/** `mark` begins the first line, and the others are indented as far. */
function indented(mark: string, layout: Layout, linesOf: (inner: Layout) => Block): Block {
  const margin = layout.columns - mark.length < COLUMNS_MIN ? "" : " ".repeat(mark.length);
  const [first = "", ...rest] = linesOf({ ...layout, columns: layout.columns - margin.length });
  return [mark + first, ...rest.map((line) => line && margin + line)];
}

function tableBlocks(table: Element, layout: Layout): readonly Block[] {
  const captions = table.children.filter((child) => typeof child === "string" || child.tag === "caption");
  const lines = tableLines(table, layout.columns, (cell, columns) =>
    blocksIn(cell.children, { ...layout, columns, isInTable: true }).flat(),
  );
  return [...blocksIn(captions, layout), lines];
}

function listLines({ tag, attributes, children }: Element, layout: Layout): Block {
  let number = Number(attributes["start"] ?? 1) - 1;
  return children.flatMap((item) => {
    if (typeof item === "string") return blocksIn([item], layout).flat();
    const linesOf = (inner: Layout): Block => blocksIn([item], inner).flat();
    if (item.tag !== "li") return indented("  ", layout, linesOf);
    number = Number(item.attributes["value"] ?? number + 1);
    const mark = tag === "ul" ? "• " : `${numeral(number, attributes["type"])}. `;
    return indented(hasClass(item, "labelled") ? "  " : mark, layout, linesOf);
  });
}

const ROMAN_UNITS = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"];

/** The text may refer to "case (b)", so a list keeps its kind of numbers. */
function numeral(number: number, type = "1"): string {
  if (type === "1" || number < 1 || number > 26) return `${number}`;
  const roman = "x".repeat(Math.floor(number / 10)) + ROMAN_UNITS[number % 10];
  const lower = /a/i.test(type) ? (number + 9).toString(36) : roman;
  return /[AI]/.test(type) ? lower.toUpperCase() : lower;
}
