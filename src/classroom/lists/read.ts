/** Tells the kinds of roster files apart by their content, and reads them. */
import { boundedLists, ROSTER_FILE_BYTES_MAX, ROSTER_TEAMS_MAX, type RosterRow } from "../rules/roster/index.ts";
import { nameKey } from "../../../protocol/model/index.ts";
import { usernameKey } from "../../../protocol/model/login.ts";
import { type ClassList, classListOf, type Layout } from "./class-list.ts";
import { COLUMNS_MAX, delimitedLines, type Line, decodeList } from "./delimited.ts";
import { type DomjudgeFile, domjudgeFileOf, domjudgeRows } from "./domjudge.ts";
import { RosterError } from "./errors.ts";
import { countHeadings } from "./headings.ts";
import { quoted } from "./rows.ts";
import { NAMESAKES_MAX } from "./teams.ts";
import { sheetsOf } from "./workbook.ts";

export interface RosterFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface RosterOptions extends Layout {
  /** The name of a workbook's sheet. */
  readonly sheet?: string | undefined;
  /** The code page of a file that is not Unicode. */
  readonly encoding?: string | undefined;
  /** For a file that need not fit into a request. */
  readonly bytesMax?: number;
}

export interface ReadRoster {
  readonly rows: readonly RosterRow[];
  /** What was guessed, skipped or shortened, in full sentences. */
  readonly notes: readonly string[];
  /** How the first class list was read. Null for DOMjudge's files, whose columns are fixed. */
  readonly table: (Omit<ClassList, "rows"> & { readonly sheets: readonly string[]; readonly sheet: string }) | null;
  /** The code page that was used, or null if all files are Unicode. */
  readonly encoding: string | null;
}

const NOTES_MAX = 100;

/** `rows` is empty if no column of a class list has names. @throws RosterError */
export async function readRoster(files: readonly RosterFile[], options: RosterOptions = {}): Promise<ReadRoster> {
  const notes: string[] = [];
  const domjudge: DomjudgeFile[] = [];
  let rows: readonly RosterRow[] = [];
  let table: ReadRoster["table"] = null;
  let encoding: string | null = null;
  const addList = (name: string, lines: readonly Line[], sheets: readonly string[] = [], sheet = ""): void => {
    const { rows: found, ...layout } = classListOf(name, lines, options, notes);
    if (layout.sample.length === 0) throw new RosterError(`${name} has no rows with names`);
    if (lines.some(({ isCut }) => isCut)) notes.push(`${name}: only the first ${COLUMNS_MAX} columns are read.`);
    if (found.length === 0 && files.length > 1) throw new RosterError(`${name} has no column of names`);
    rows = [...rows, ...found];
    table ??= { ...layout, sheets, sheet };
  };
  for (const { name, bytes } of files) {
    assertReadable(name, bytes, options.bytesMax);
    if (startsWith(bytes, "504b")) {
      const sheets = (await sheetsOf(name, bytes)).filter(({ lines }) => lines.length > 0);
      const names = sheets.map((each) => each.name);
      const withHeader = sheets.find(({ lines }) => lines.slice(0, 30).some(({ cells }) => countHeadings(cells) > 0));
      const sheet =
        options.sheet === undefined ? (withHeader ?? sheets[0]) : sheets.find((each) => each.name === options.sheet);
      if (sheet === undefined && sheets.length > 0)
        throw new RosterError(`${name} has no sheet "${options.sheet}"; it has ${names.join(", ")}`);
      if (sheets.length > 1) notes.push(`${name} has ${sheets.length} sheets. Only "${sheet?.name}" is read.`);
      addList(name, sheet?.lines ?? [], names, sheet?.name);
      continue;
    }
    const decoded = decodeList(name, bytes, options.encoding);
    encoding ??= decoded.encoding;
    if (/^\s*(?:<[!?a-z]|%PDF|\{\\rtf)/i.test(decoded.text))
      throw new RosterError(`${name} is a document, not a table; open it in a spreadsheet and save it as xlsx or CSV`);
    const known = domjudgeFileOf(name, decoded.text);
    if (known === undefined) addList(name, delimitedLines(name, decoded.text));
    else domjudge.push(known);
  }
  if (domjudge.length > 0) rows = [...rows, ...domjudgeRows(domjudge, notes)];
  assertImportable(rows);
  const bounded = boundedLists(rows);
  const cut = rows.findIndex((row, index) => row !== bounded[index]);
  const first = rows[cut]?.listed?.headings[bounded[cut]?.listed?.headings.length ?? 0];
  if (first !== undefined)
    notes.unshift(
      `The list is too wide to keep whole, so grades and exports lack its columns from ${quoted(first)} on.`,
    );
  const more = notes.length > NOTES_MAX ? [`There are ${notes.length - NOTES_MAX} more notes.`] : [];
  return { rows: bounded, notes: [...notes.slice(0, NOTES_MAX), ...more], table, encoding };
}

function startsWith(bytes: Uint8Array, hex: string): boolean {
  return Buffer.from(bytes.subarray(0, hex.length / 2)).toString("hex") === hex;
}

function assertReadable(name: string, bytes: Uint8Array, bytesMax = ROSTER_FILE_BYTES_MAX): void {
  if (bytes.length > bytesMax)
    throw new RosterError(`${name} is larger than ${bytesMax / 1e6} MB; save only the list as CSV`);
  // Old workbooks and encrypted new ones share this container.
  if (startsWith(bytes, "d0cf11e0"))
    throw new RosterError(`${name} is an old or password-protected Excel file; save it as xlsx or CSV, unprotected`);
}

function assertImportable(rows: readonly RosterRow[]): void {
  if (rows.length > ROSTER_TEAMS_MAX)
    throw new RosterError(`the list has ${rows.length} teams; a roster can have at most ${ROSTER_TEAMS_MAX}`);
  for (const [first, ...others] of Map.groupBy(rows, ({ name }) => nameKey(name)).values())
    if (others.length >= NAMESAKES_MAX)
      throw new RosterError(
        `more than ${NAMESAKES_MAX} teams are called ${first?.name}; say which column has the names`,
      );
  const owners = new Map<string, string>();
  for (const { name, username } of rows) {
    const owner = username === "" ? undefined : owners.get(usernameKey(username));
    if (owner !== undefined)
      throw new RosterError(`${owner} and ${name} both have the username ${username}; change one of them`);
    owners.set(usernameKey(username), name);
  }
}
