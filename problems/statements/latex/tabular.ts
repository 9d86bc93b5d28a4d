/** Tables: `tabular` and similar, with rules, `\multicolumn` and `\multirow`. */
import { element, type Html, paragraphs } from "../html.ts";
import type { LatexParser } from "./parser.ts";

const COLUMNS_MAX = 200;
const SPAN_MAX = 200;

interface Column {
  readonly align: string;
  readonly ruleLeft: boolean;
  readonly ruleRight: boolean;
}
interface Cell {
  readonly content: readonly Html[];
  readonly columns: number;
  readonly rows: number;
  readonly column: Column;
}
interface Row {
  readonly cells: Cell[];
  /** Whether there is a rule above the whole row, or above these columns. */
  rule: boolean;
  readonly partRules: [number, number][];
}

const PLAIN: Column = { align: "left", ruleLeft: false, ruleRight: false };
const WHOLE_RULES = new Set(["hline", "toprule", "midrule", "bottomrule", "specialrule", "hhline"]);

export function columnsOf(spec: string): Column[] {
  const columns: { align: string; ruleLeft: boolean; ruleRight: boolean }[] = [];
  let rule = false;
  const text = repeated(spec);
  for (let index = 0; index < text.length && columns.length < COLUMNS_MAX; index += 1) {
    const character = text[index] ?? "";
    if (character === "|") {
      const last = columns.at(-1);
      if (last === undefined) rule = true;
      else last.ruleRight = true;
    } else if ("lcrXpmbSLCR".includes(character)) {
      const align = { c: "center", C: "center", r: "right", R: "right", S: "right" }[character] ?? "left";
      columns.push({ align, ruleLeft: rule, ruleRight: false });
      rule = false;
    }
    if (text[index + 1] === "{") index = closing(text, index + 1);
  }
  return columns;
}

/** Expands `*{3}{c|}`. */
function repeated(spec: string): string {
  const text = spec.replaceAll(/\*\s*(?:\{(\d+)\}|(\d))\s*\{((?:[^{}]|\{[^{}]*\})*)\}/g, (_, a, b, inner: string) =>
    inner.length * Number(a ?? b) > 1_000 ? inner : inner.repeat(Number(a ?? b)),
  );
  return text.replaceAll(/\s/g, "");
}

function closing(text: string, open: number): number {
  let depth = 0;
  for (let index = open; index < text.length; index += 1) {
    if (text[index] === "{") depth += 1;
    if (text[index] === "}" && (depth -= 1) === 0) return index;
  }
  return text.length;
}

/** After `\begin{tabular}{…}`; reads its end too. */
export function tabular(latex: LatexParser, columns: readonly Column[]): Html {
  const rows: Row[] = [];
  let row: Row = { cells: [], rule: false, partRules: [] };
  const outer = latex.cell;
  while (true) {
    latex.cell = {};
    const content = latex.content({ environment: true, row: true });
    const at = row.cells.reduce((sum, cell) => sum + cell.columns, 0);
    const { columns: spanned = 1, rows: down = 1, align } = latex.cell;
    const column = align === undefined ? (columns[at] ?? PLAIN) : (columnsOf(align)[0] ?? PLAIN);
    const cell: Cell = {
      content: paragraphs(content, true),
      columns: Math.min(Math.max(1, spanned), SPAN_MAX),
      rows: Math.min(Math.max(1, down), SPAN_MAX),
      column,
    };
    const held = latex.takeHeld();
    if (held === undefined) {
      row.cells.push(cell);
      if (latex.reader.next() === "&") continue;
      rows.push(row);
      break;
    }
    const isBlank = row.cells.length === 0 && cell.content.length === 0 && spanned === 1;
    if (held === "\\" || held === "tabularnewline") {
      latex.reader.take("*");
      if (latex.reader.peek() === "[") latex.reader.option();
      row.cells.push(cell);
      rows.push(row);
      row = { cells: [], rule: false, partRules: [] };
      continue;
    }
    if (!isBlank) row.cells.push(cell);
    if (held === "end") {
      latex.reader.argument();
      if (row.cells.length > 0 || row.rule || row.partRules.length > 0) rows.push(row);
      break;
    }
    if (held === "rowcolor" && rows.length > 0) latex.budget.warn("\\rowcolor is ignored, so the row is not marked");
    rule(latex, held, row);
  }
  latex.cell = outer;
  return written(rows);
}

function rule(latex: LatexParser, name: string, row: Row): void {
  if (WHOLE_RULES.has(name)) {
    row.rule = true;
    latex.reader.option();
    if (name === "specialrule") for (let count = 0; count < 3; count += 1) latex.reader.argument();
    if (name === "hhline") latex.reader.argument();
  } else if (name === "cline" || name === "cmidrule") {
    latex.reader.spaces();
    if (latex.reader.take("(")) latex.reader.until(")");
    const [from = 0, to = 0] = latex.reader.argument().split("-").map(Number);
    row.partRules.push([from, to]);
  } else if (name === "noalign" || name === "rowcolor") {
    latex.reader.option();
    latex.reader.argument();
  } else if (name === "addlinespace") latex.reader.option();
}

function written(rows: readonly Row[]): Html {
  const last = rows.at(-1);
  // Rules after the last row stand alone in a row without cells.
  const closed = last !== undefined && last.cells.length === 0;
  const shown = closed ? rows.slice(0, -1) : rows;
  /** Columns that a cell above still covers, and for how many rows. */
  const covered = new Map<number, number>();
  const lines = shown.map((row, index) => {
    let at = 1;
    const cells: Html[] = [];
    for (const cell of row.cells) {
      const isCovered = (covered.get(at) ?? 0) > 0 && cell.content.length === 0;
      const end = at + cell.columns - 1;
      if (!isCovered) {
        const isRuled = (other: Row | undefined): boolean =>
          other !== undefined && (other.rule || other.partRules.some(([from, to]) => from <= at && end <= to));
        const next = shown[index + 1] ?? (closed ? last : undefined);
        const classes = [
          cell.column.align === "left" ? "" : cell.column.align,
          cell.column.ruleLeft ? "rule-left" : "",
          cell.column.ruleRight ? "rule-right" : "",
          isRuled(row) ? "rule-top" : "",
          index === shown.length - 1 && isRuled(next) ? "rule-bottom" : "",
        ].filter((name) => name !== "");
        cells.push(
          element("td", cell.content, {
            ...(classes.length === 0 ? {} : { class: classes.join(" ") }),
            ...(cell.columns > 1 ? { colspan: String(cell.columns) } : {}),
            ...(cell.rows > 1 ? { rowspan: String(Math.min(cell.rows, shown.length - index)) } : {}),
          }),
        );
        if (cell.rows > 1) for (let column = at; column <= end; column += 1) covered.set(column, cell.rows);
      }
      at = end + 1;
    }
    for (const [column, left] of covered) covered.set(column, left - 1);
    return element("tr", cells);
  });
  return element("div", [element("table", [element("tbody", lines)])], { class: "tabular" });
}
