/** The cell texts of Excel (xlsx) and LibreOffice (ods) workbooks. A formula gives its saved value. */
import { readZip } from "../../../problems/packages/archive/index.ts";
import { COLUMNS_MAX } from "./delimited.ts";
import { RosterError } from "./errors.ts";
import { excelSheets } from "./excel.ts";
import { Grid, type Sheet, SHEETS_MAX } from "./grid.ts";
import { scan } from "./xml.ts";

const MIB = 1024 * 1024;
const WORKBOOK_ZIP = { files: 2_000, fileBytes: 32 * MIB, bytes: 64 * MIB };
/** The largest roster, with ten columns, has about this many opening tags. */
const TAGS_MAX = 800_000;

/** Hidden sheets are left out. @throws RosterError */
export async function sheetsOf(name: string, bytes: Uint8Array): Promise<readonly Sheet[]> {
  try {
    const files = await readZip(bytes, WORKBOOK_ZIP);
    assertFewTags(files);
    if (files.has("xl/workbook.xml")) return excelSheets(files);
    if (files.has("content.xml")) return openSheets(files.get("content.xml"));
  } catch (error) {
    throw new RosterError(`${name} cannot be read (${(error as Error).message}); save it again as xlsx or CSV`);
  }
  throw new RosterError(`${name} is not an Excel or LibreOffice spreadsheet; export it as xlsx or CSV`);
}

function assertFewTags(files: ReadonlyMap<string, Uint8Array>): void {
  const opening = "<".charCodeAt(0);
  const slash = "/".charCodeAt(0);
  let tags = 0;
  for (const bytes of files.values()) {
    for (let at = bytes.indexOf(opening); at >= 0; at = bytes.indexOf(opening, at + 1)) {
      if (bytes[at + 1] !== slash) tags += 1;
      if (tags > TAGS_MAX) throw new RangeError("it is too large");
    }
  }
}

function openSheets(bytes: Uint8Array | undefined): readonly Sheet[] {
  const sheets: Sheet[] = [];
  let [name, grid] = ["", new Grid()];
  let [row, rows, column, columns, mergedRows] = [1, 1, 0, 1, 1];
  let value = "";
  let [isText, isComment, isCovered] = [false, false, false];
  const closeCell = (): void => {
    // A merged cell hides what the cells below it had before.
    const end = value === "" || isCovered ? 0 : Math.min(column + columns, COLUMNS_MAX + 1);
    for (let at = column; at < end; at += 1)
      for (let each = row; each < row + rows; each += 1) grid.set(each, at, value);
    if (mergedRows > 1) grid.merge(row, row + mergedRows - 1, column);
    column += columns;
  };
  scan(bytes, {
    open(tag, attributes) {
      const count = (attribute: string): number => Math.max(1, Number(attributes[attribute]) || 1);
      if (tag === "table") [name, grid, row] = [attributes["name"] ?? "", new Grid(grid.used), 1];
      if (tag === "table-row") [column, rows] = [0, count("number-rows-repeated")];
      if (tag === "table-row" && (attributes["visibility"] ?? "visible") !== "visible") grid.hide(row);
      if (tag.endsWith("table-cell")) {
        [value, isCovered] = ["", tag !== "table-cell"];
        [columns, mergedRows] = [count("number-columns-repeated"), count("number-rows-spanned")];
      }
      isComment ||= tag === "annotation";
      if (isComment) return;
      if (tag === "s" || tag === "tab") value += " ";
      if (tag === "line-break" || (tag === "p" && value !== "")) value += "\n";
      isText ||= tag === "p";
    },
    text: (piece) => void (isText && (value += piece)),
    close(tag) {
      if (tag === "p") isText = false;
      if (tag === "annotation") isComment = false;
      if (tag.endsWith("table-cell")) closeCell();
      if (tag === "table-row") row += rows;
      if (tag === "table" && sheets.push({ name, lines: grid.lines() }) > SHEETS_MAX)
        throw new RangeError(`it has more than ${SHEETS_MAX} sheets`);
    },
  });
  return sheets;
}
