/**
 * Markdown splits a table's row at every `|`, even inside `$|a| \le 10$`, and drops the cells beyond the header's. This
 * escapes such bars beforehand.
 */
import type { Budget } from "../budget.ts";
import { FormulaFinder } from "../delimiters.ts";

const BAR = /(?<!\\)\|/g;
/** Indentation, and the marks of block quotes. */
const PREFIX = /^[\s>]*/;

export function protectTableCells(source: string, budget: Budget): string {
  const lines = source.split("\n");
  let columns = 0;
  let fence = "";
  for (const [index, line] of lines.entries()) {
    const content = line.replace(PREFIX, "");
    const mark = /^(?:```|~~~)/.exec(content)?.[0];
    if (mark !== undefined && (fence === "" || fence === mark)) fence = fence === "" ? mark : "";
    if (fence !== "" || content === "" || mark !== undefined) columns = 0;
    else if (columns > 0) lines[index] = fitted(line, columns, budget);
    else if (index > 0 && content.includes("|") && cellsOf(content).every((cell) => /^:?-+:?$/.test(cell.trim()))) {
      columns = cellsOf(content).length;
      const header = lines[index - 1] ?? "";
      if (cellsOf(header).length !== columns) lines[index - 1] = withEscapedSpans(header);
    }
  }
  return lines.join("\n");
}

function cellsOf(line: string): string[] {
  const cells = line.replace(PREFIX, "").trimEnd().split(BAR);
  return cells.slice(cells[0] === "" ? 1 : 0, cells.at(-1) === "" ? -1 : undefined);
}

function fitted(line: string, columns: number, budget: Budget): string {
  if (cellsOf(line).length === columns) return line;
  const escaped = withEscapedSpans(line);
  const cells = cellsOf(escaped);
  if (cells.slice(columns).every((cell) => cell.trim() === "")) return escaped;
  budget.warn(`a table's row has more cells than its header, so its last cells are joined: ${line.slice(0, 100)}`);
  return `${PREFIX.exec(line)?.[0] ?? ""}|${cells
    .slice(0, columns - 1)
    .map((cell) => `${cell}|`)
    .join("")}${cells.slice(columns - 1).join("\\|")}|`;
}

/** Escapes the bars inside code spans and formulas. */
function withEscapedSpans(line: string): string {
  const text = line.replaceAll(/`[^`]*`/g, (span) => span.replaceAll(BAR, "\\|"));
  let [result, from] = ["", 0];
  for (const { start, end } of new FormulaFinder(text).all()) {
    result += text.slice(from, start) + text.slice(start, end).replaceAll(BAR, "\\|");
    from = end;
  }
  return result + text.slice(from);
}
