/**
 * Writes a table as a workbook (ECMA-376) and as CSV. In the workbook every cell has a type, so a name such as `007`,
 * `1-2` or `=A1` stays text, and a number is a number in every locale.
 */
import { buffer } from "node:stream/consumers";
import { csvFile, escapeHtml, fileNameOf } from "../../protocol/contest/export/index.ts";
import type { ResultsAge } from "../../protocol/model/results-age.ts";
import type { Sheet } from "../classroom/rules/grades/index.ts";
import { zipFiles } from "../../problems/packages/archive/index.ts";

const SCHEMAS = "http://schemas.openxmlformats.org";
const MAIN = `xmlns="${SCHEMAS}/spreadsheetml/2006/main"`;
const RELATIONS = `${SCHEMAS}/officeDocument/2006/relationships`;
const TYPES = "application/vnd.openxmlformats-officedocument.spreadsheetml";
/** In characters. */
const COLUMN_WIDTH = { min: 6, max: 40 };

export interface Spreadsheet {
  readonly type: "spreadsheet";
  /** A file name without an extension. */
  readonly name: string;
  readonly rows: Sheet;
  /** In base64. */
  readonly xlsx: string;
  readonly csv: string;
  /** Why the figures may still change, one sentence each. */
  readonly warnings: readonly string[];
  /** Whether the results are final, and how old they are. A node of an earlier release does not say. */
  readonly age?: ResultsAge | undefined;
  /** Whether it has the layout that a learning platform imports. */
  readonly isForPlatform?: true;
}

export async function spreadsheetOf(name: string, rows: Sheet, warnings: readonly string[]): Promise<Spreadsheet> {
  const files = Object.entries(partsOf(rows)).map(([path, xml]) => ({
    path,
    bytes: Buffer.from(`<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n${xml}`),
  }));
  const xlsx = (await buffer(zipFiles(files))).toString("base64");
  return { type: "spreadsheet", name: fileNameOf(name), rows, xlsx, csv: csvFile(rows), warnings };
}

function partsOf(rows: Sheet): Readonly<Record<string, string>> {
  return {
    "[Content_Types].xml":
      `<Types xmlns="${SCHEMAS}/package/2006/content-types">` +
      '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>' +
      '<Default Extension="xml" ContentType="application/xml"/>' +
      `<Override PartName="/xl/workbook.xml" ContentType="${TYPES}.sheet.main+xml"/>` +
      `<Override PartName="/xl/worksheets/sheet1.xml" ContentType="${TYPES}.worksheet+xml"/>` +
      `<Override PartName="/xl/styles.xml" ContentType="${TYPES}.styles+xml"/></Types>`,
    "_rels/.rels": relationships({ officeDocument: "xl/workbook.xml" }),
    "xl/workbook.xml": `<workbook ${MAIN} xmlns:r="${RELATIONS}"><sheets><sheet name="Results" sheetId="1" r:id="rId1"/></sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": relationships({ worksheet: "worksheets/sheet1.xml", styles: "styles.xml" }),
    // The cell styles are: 0 for numbers, 1 for text, and 2 for bold text. Format 49 keeps a cell text when edited.
    "xl/styles.xml":
      `<styleSheet ${MAIN}><fonts count="2"><font><sz val="11"/><name val="Calibri"/></font>` +
      '<font><b/><sz val="11"/><name val="Calibri"/></font></fonts>' +
      '<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>' +
      '<borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs>' +
      '<cellXfs count="3"><xf numFmtId="0" fontId="0" xfId="0"/><xf numFmtId="49" fontId="0" xfId="0" applyNumberFormat="1"/>' +
      '<xf numFmtId="49" fontId="1" xfId="0" applyNumberFormat="1" applyFont="1"/></cellXfs>' +
      '<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>',
    "xl/worksheets/sheet1.xml": worksheet(rows),
  };
}

function relationships(targets: Readonly<Record<string, string>>): string {
  const entries = Object.entries(targets).map(
    ([type, target], at) => `<Relationship Id="rId${at + 1}" Type="${RELATIONS}/${type}" Target="${target}"/>`,
  );
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${entries.join("")}</Relationships>`;
}

function worksheet(rows: Sheet): string {
  const columns = (rows[0] ?? []).map((_, at) => {
    const longest = rows.reduce((most, row) => Math.max(most, String(row[at]).length), COLUMN_WIDTH.min);
    return `<col min="${at + 1}" max="${at + 1}" width="${Math.min(longest, COLUMN_WIDTH.max) + 2}" customWidth="1"/>`;
  });
  const data = rows.map((row, y) => {
    const cells = row.map((value, x) => cell(`${columnName(x)}${y + 1}`, value, y === 0));
    return `<row r="${y + 1}">${cells.join("")}</row>`;
  });
  return (
    `<worksheet ${MAIN}><sheetViews><sheetView workbookViewId="0">` +
    '<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>' +
    `<cols>${columns.join("")}</cols><sheetData>${data.join("")}</sheetData></worksheet>`
  );
}

function cell(place: string, value: string | number, isHead: boolean): string {
  if (typeof value === "number") return `<c r="${place}"><v>${value}</v></c>`;
  if (value === "") return "";
  // XML does not allow U+FFFE and U+FFFF, and Excel reads `_x0041_` as an escape for `A`.
  const text = escapeHtml(value.replaceAll(/[\uFFFE\uFFFF]/g, "\uFFFD")).replaceAll(/_(?=x[0-9a-f]{4}_)/gi, "_x005F_");
  return `<c r="${place}" s="${isHead ? 2 : 1}" t="inlineStr"><is><t>${text}</t></is></c>`;
}

/** A, B, …, Z, AA, AB, … */
function columnName(index: number): string {
  return (index < 26 ? "" : columnName(Math.floor(index / 26) - 1)) + String.fromCodePoint(65 + (index % 26));
}
