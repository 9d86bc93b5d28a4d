/** The cell texts of an Excel workbook (xlsx, ECMA-376), as Excel shows them. */
import { format, isDateFormat, isValidFormat } from "numfmt";
import type { Line } from "./delimited.ts";
import { Grid, type Sheet, SHEETS_MAX } from "./grid.ts";
import { type Attributes, type Handlers, scan } from "./xml.ts";

interface Book {
  readonly strings: readonly string[];
  readonly formats: readonly string[];
  readonly isFrom1904: boolean;
}

/** Excel's own limit. */
const FORMAT_CHARACTERS_MAX = 255;
const DAYS_FROM_1900_TO_1904 = 1_462;
const UNKNOWN_FORMAT = "";
/** Stands for the short date of the computer's region. */
const LOCAL_DATE = 'yyyy"-"mm"-"dd""';
/** The formats that files name only by number (ECMA-376, 18.8.30). */
const BUILT_IN_FORMATS: Readonly<Record<string, string>> = {
  0: "General",
  1: "0",
  2: "0.00",
  3: "#,##0",
  4: "#,##0.00",
  9: "0%",
  10: "0.00%",
  11: "0.00E+00",
  14: LOCAL_DATE,
  15: "d-mmm-yy",
  16: "d-mmm",
  17: "mmm-yy",
  20: "h:mm",
  21: "h:mm:ss",
  22: "yyyy-mm-dd h:mm",
  49: "@",
};

export function excelSheets(files: ReadonlyMap<string, Uint8Array>): readonly Sheet[] {
  const paths = new Map<string | undefined, string>();
  scan(files.get("xl/_rels/workbook.xml.rels"), {
    open: (_tag, { Id, Target = "" }) => paths.set(Id, Target.startsWith("/") ? Target.slice(1) : `xl/${Target}`),
  });
  const listed = new Map<string, string>();
  let isFrom1904 = false;
  scan(files.get("xl/workbook.xml"), {
    open(tag, { name = "", id, state = "visible", date1904 }) {
      isFrom1904 ||= isTrue(date1904);
      if (tag === "sheet" && state === "visible" && listed.size < SHEETS_MAX) listed.set(paths.get(id) ?? "", name);
    },
  });
  const strings: string[] = [];
  scanValues(files.get("xl/sharedStrings.xml"), "si", (value) => strings.push(value));
  const book = { strings, formats: formatsOf(files.get("xl/styles.xml")), isFrom1904 };
  const { used } = new Grid();
  return [...listed].map(([path, name]) => ({ name, lines: excelLines(files.get(path), book, new Grid(used)) }));
}

/** Reports the text inside each `container` element, without formulas and without Japanese reading aids (`rPh`). */
function scanValues(
  bytes: Uint8Array | undefined,
  container: string,
  onValue: (value: string, attributes: Attributes) => void,
  onOpen?: Handlers["open"],
): void {
  let value = "";
  let own: Attributes = {};
  let isText = false;
  let isPhonetic = false;
  scan(bytes, {
    open(tag, attributes) {
      onOpen?.(tag, attributes);
      if (tag === container) [value, own] = ["", attributes];
      isPhonetic ||= tag === "rPh";
      isText = !isPhonetic && (tag === "t" || (tag === "v" && own["t"] !== "inlineStr"));
    },
    text: (piece) => void (isText && (value += piece)),
    close(tag) {
      isText = false;
      if (tag === "rPh") isPhonetic = false;
      if (tag === container) onValue(value.replaceAll(/_x([\dA-F]{4})_/g, escapedCharacter), own);
    },
  });
}

function escapedCharacter(_match: string, hex: string): string {
  return String.fromCharCode(Number.parseInt(hex, 16));
}

function isTrue(attribute: string | undefined): boolean {
  return attribute === "1" || attribute === "true";
}

/** The number format of each cell style. */
function formatsOf(styles: Uint8Array | undefined): readonly string[] {
  const codes = new Map(Object.entries(BUILT_IN_FORMATS));
  const formats: string[] = [];
  let section = "";
  scan(styles, {
    open(tag, { numFmtId = "0", formatCode = "" }) {
      if (tag === "numFmts" || tag === "cellXfs") section = tag;
      if (section === "numFmts" && tag === "numFmt" && formatCode.length <= FORMAT_CHARACTERS_MAX)
        codes.set(numFmtId, formatCode);
      if (section === "cellXfs" && tag === "xf") formats.push(codes.get(numFmtId) ?? UNKNOWN_FORMAT);
    },
    close: (tag) => void (tag === section && (section = "")),
  });
  return formats;
}

function excelLines(bytes: Uint8Array | undefined, book: Book, grid: Grid): readonly Line[] {
  let [row, column, hasFormula] = [0, -1, false];
  const onOpen: Handlers["open"] = (tag, { r, ref = "", hidden }) => {
    if (tag === "c" || tag === "f") hasFormula = tag === "f";
    if (tag === "row") [row, column] = [Number(r ?? row + 1), -1];
    if (tag === "row" && isTrue(hidden)) grid.hide(row);
    const [, top, bottom] = (tag === "mergeCell" && /^[A-Z]+(\d+):[A-Z]+(\d+)$/.exec(ref)) || [];
    if (top !== undefined) grid.merge(Number(top), Number(bottom), columnOf(ref));
  };
  const onCell = (value: string, attributes: Attributes): void => {
    column = attributes["r"] === undefined ? column + 1 : columnOf(attributes["r"]);
    if (value !== "") grid.set(row, column, ...shownOf(value, attributes, book));
    else if (hasFormula && attributes["t"] !== "str")
      grid.set(row, column, "", "has a formula without a saved value; open the file in a spreadsheet and save it");
  };
  scanValues(bytes, "c", onCell, onOpen);
  return grid.lines();
}

/** `B7` is in column 1. */
function columnOf(reference: string): number {
  const letters = /^[A-Z]{1,3}/.exec(reference)?.[0] ?? "";
  return Array.from(letters).reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1;
}

/** The text that a spreadsheet shows for a cell. */
function shownOf(value: string, { t = "n", s = "0" }: Attributes, book: Book): [text: string, doubt?: string] {
  if (t === "s") return [book.strings[Number(value)] ?? ""];
  if (t === "b") return [value === "1" ? "true" : "false"];
  if (t !== "n") return [value];
  // A number such as 9.1 is saved as 9.0999999999999996.
  const number = Number(Number(value).toPrecision(15));
  const code = book.formats[Number(s)] ?? "General";
  if (/^(?:General|@)$/i.test(code)) return [String(number)];
  if (!isValidFormat(code) || code === UNKNOWN_FORMAT)
    return [String(number), "has a number in an unknown format; check it, or format the column as text"];
  const text = format(code, number + (book.isFrom1904 && isDateFormat(code) ? DAYS_FROM_1900_TO_1904 : 0), {
    throws: false,
  });
  if (code !== LOCAL_DATE) return [text];
  return [text, "has a date that each computer shows differently, so it is read as YYYY-MM-DD"];
}
