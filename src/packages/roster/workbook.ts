/** The cell texts of Excel (xlsx, ECMA-376) and LibreOffice (ods) workbooks. A formula gives its saved value. */
import { SaxesParser } from "saxes";
import { readZip } from "../archive/index.ts";
import { COLUMNS_MAX, type Line, LINES_MAX } from "./delimited.ts";
import { RosterError } from "./errors.ts";

export interface Sheet {
  readonly name: string;
  readonly lines: readonly Line[];
}

const MIB = 1024 * 1024;
const WORKBOOK_ZIP = { files: 2_000, fileBytes: 32 * MIB, bytes: 64 * MIB };
const SHEETS_MAX = 100;

/** Hidden sheets are left out. @throws RosterError */
export async function sheetsOf(name: string, bytes: Uint8Array): Promise<readonly Sheet[]> {
  try {
    const files = await readZip(bytes, WORKBOOK_ZIP);
    if (files.has("xl/workbook.xml")) return excelSheets(files);
    if (files.has("content.xml")) return openSheets(files.get("content.xml"));
  } catch (error) {
    throw new RosterError(`${name} cannot be read (${(error as Error).message}); save it again as xlsx or CSV`);
  }
  throw new RosterError(`${name} is not an Excel or LibreOffice spreadsheet; export it as xlsx or CSV`);
}

type Attributes = Readonly<Record<string, string | undefined>>;

interface Handlers {
  readonly open: (tag: string, attributes: Attributes) => void;
  readonly close?: (tag: string) => void;
  readonly text?: (text: string) => void;
}

/** Programs choose their own namespace prefixes, so tags and attributes come without them. */
function scan(bytes: Uint8Array | undefined, { open, close, text }: Handlers): void {
  if (bytes === undefined) return;
  const parser = new SaxesParser({ xmlns: false });
  parser.on("opentag", (tag) => {
    const attributes = Object.entries(tag.attributes).map(([key, value]) => [localName(key), value]);
    open(localName(tag.name), Object.fromEntries(attributes) as Attributes);
  });
  parser.on("closetag", (tag) => close?.(localName(tag.name)));
  parser.on("text", (piece) => text?.(piece));
  parser.on("cdata", (piece) => text?.(piece));
  parser.write(new TextDecoder().decode(bytes)).close();
}

function localName(name: string): string {
  return name.slice(name.indexOf(":") + 1);
}

function excelSheets(files: ReadonlyMap<string, Uint8Array>): readonly Sheet[] {
  const paths = new Map<string | undefined, string>();
  scan(files.get("xl/_rels/workbook.xml.rels"), {
    open: (_tag, { Id, Target = "" }) => paths.set(Id, Target.startsWith("/") ? Target.slice(1) : `xl/${Target}`),
  });
  const listed = new Map<string, string>();
  scan(files.get("xl/workbook.xml"), {
    open(tag, { name = "", id, state = "visible" }) {
      if (tag === "sheet" && state === "visible" && listed.size < SHEETS_MAX) listed.set(paths.get(id) ?? "", name);
    },
  });
  const strings: string[] = [];
  scanValues(files.get("xl/sharedStrings.xml"), "si", (value) => strings.push(value));
  return [...listed].map(([path, name]) => ({ name, lines: excelLines(files.get(path), strings) }));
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

function excelLines(bytes: Uint8Array | undefined, strings: readonly string[]): readonly Line[] {
  const lines: Line[] = [];
  let number = 0;
  let column = -1;
  let cells: string[] = [];
  const onOpen: Handlers["open"] = (tag, { r }) => {
    if (tag === "row") [number, column, cells] = [Number(r ?? number + 1), -1, []];
  };
  const onCell = (value: string, { r, t = "n" }: Attributes): void => {
    column = r === undefined ? column + 1 : columnOf(r);
    if (value === "" || column < 0 || column >= COLUMNS_MAX) return;
    if (cells.length === 0) addLine(lines, { number, cells });
    while (cells.length < column) cells.push("");
    cells[column] = excelValue(value, t, strings);
  };
  scanValues(bytes, "c", onCell, onOpen);
  return lines;
}

function addLine(lines: Line[], line: Line): void {
  if (lines.push(line) > LINES_MAX) throw new RangeError(`it has more than ${LINES_MAX} rows`);
}

/** `B7` is in column 1. */
function columnOf(reference: string): number {
  const letters = /^[A-Z]{1,3}/.exec(reference)?.[0] ?? "";
  return Array.from(letters).reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1;
}

function excelValue(value: string, type: string, strings: readonly string[]): string {
  if (type === "s") return strings[Number(value)] ?? "";
  if (type === "b") return value === "1" ? "true" : "false";
  if (type === "e") return "";
  // A number such as 9.1 is saved as 9.0999999999999996.
  return type === "n" ? String(Number(Number(value).toPrecision(15))) : value;
}

function openSheets(bytes: Uint8Array | undefined): readonly Sheet[] {
  const sheets: { readonly name: string; readonly lines: Line[] }[] = [];
  let [number, rows, repeats] = [1, 1, 1];
  let cells: string[] = [];
  let value = "";
  let [isText, isComment] = [false, false];
  scan(bytes, {
    open(tag, attributes) {
      if (tag === "table") [number] = [1, sheets.push({ name: attributes["name"] ?? "", lines: [] })];
      if (tag === "table-row") [cells, rows] = [[], Number(attributes["number-rows-repeated"] ?? 1)];
      if (tag.endsWith("table-cell")) [value, repeats] = ["", Number(attributes["number-columns-repeated"] ?? 1)];
      isComment ||= tag === "annotation";
      if (isComment) return;
      if (tag === "s") value += " ";
      if (tag === "line-break" || (tag === "p" && value !== "")) value += "\n";
      isText ||= tag === "p";
    },
    text: (piece) => void (isText && (value += piece)),
    close(tag) {
      if (tag === "p") isText = false;
      if (tag === "annotation") isComment = false;
      if (tag.endsWith("table-cell")) for (; repeats > 0 && cells.length < COLUMNS_MAX; repeats -= 1) cells.push(value);
      if (tag !== "table-row") return;
      const length = cells.findLastIndex((cell) => cell !== "") + 1;
      if (length > 0) addLine(sheets.at(-1)?.lines ?? [], { number, cells: cells.slice(0, length) });
      number += rows;
    },
  });
  return sheets.slice(0, SHEETS_MAX);
}
