/** What the cells of a list say about a person: which are IDs, addresses or marks, and when two IDs are the same. */
import { hashOfText, nameKey } from "../../../../protocol/model/index.ts";
import type { ListedRows } from "./listed.ts";

/** `number` is a place in a list, such as a roll number. It shifts when someone joins, and every class has its own. */
export type ColumnKind = "id" | "address" | "number" | "mark" | "other";

/** Canvas ends an assignment's heading with its id, Moodle with its display type, and Blackboard with its points. */
const GRADE_BOOK_HEADING =
  /\((?:(?!20\d\d\))\d{3,}|real|percentage|letter|feedback|punkte|prozent|brut|porcentaje)\)$|^(?:assignment|quiz|aufgabe|tarea|devoir) ?:|\[total pts|points grade </i;
const MARK_HEADING = /\b(?:scores?|points|marks?|total|quiz|homework|punkte|downloaded)\b|(?:current|final) grade/;
const ADDRESS_HEADING = /mail|correo|courriel|\bupn\b|почта|邮箱|メール/;
const ID_WORD =
  /^(?:[su]?id|emplid|personnummer|(?:student|pupil|schüler)(?:no|nr|code)|nia|dni|ine|cpf|urn|(?:student|user|pupil|org|net|schüler)(?:defined)?id|idnumber|matr[ií][ck]\S*|identif\S*|\S*(?:学号|學號|学籍|학번)\S*)$/;
const NUMBER_WORD = /^(?:no|nr|n|roll)$|(?:number|nummer|n[uú]m[eé]ro|номер)$/;
const CODE_HEADING =
  /^(?:(?:student|pupil|learner) code|c[oó]d(?:igo)? (?:de |del |do )?(?:alumno|aluno|estudiante|estudiantil)|c[oó]digo)$/;
/** With one of these, a number is an ID. "Prime number" is an exercise. */
const OWNER_WORD =
  /student|pupil|learner|candidate|admission|enrol|\breg(?:istration)?\b|index|member|personal|schüler|leerling|[eé]l[eè]ve|[eé]tudiant|alumno|aluno|estudiante|expediente|студен|зач[её]т/;
/** These change during a year, or are shared by several people. */
const NOT_AN_ID =
  /phone|\bt[eé]l|mobil|parent|guardian|eltern|family|teacher|room|raum|seat|locker|class|group|team|course|section/;
const YEAR_SUFFIX = /\(20\d\d(?:[/–-]\d{2,4})?\)$/;
/** A cell that looks like an ID. A year does not. */
const CODE_CELL = /^(?!(?:19|20)\d\d$)(?:\p{L}{1,4}-?\d{3,}|\d{4,})(?:[/-]\d{3,}|-?[\p{L}\d])?$/u;
const CHANGING_CODE = /post|zip|plz|user|login|benutzer|usuario|date|time/;
const NO_VALUE = /^(?:[^\p{L}\p{N}]*|0+|n\/?a|none|null|tbd|#\D+)$/u;
/** What Excel makes of a long number when it saves CSV. */
export const ROUNDED_NUMBER = /^\d(?:[.,]\d+)?E\+\d\d$/i;
/** What that becomes when the file is opened and saved as a workbook. */
const REOPENED_NUMBER = /^\d{6}0{6,}$/;

/** The title of an assignment can be anything, even "Password". "Students (28)" and "Name (2026)" are names. */
export function isAssignment(heading: string): boolean {
  return GRADE_BOOK_HEADING.test(heading.trim());
}

export function kindOfColumn(heading: string): ColumnKind {
  if (isIdWithYear(heading)) return "id";
  const key = headingKey(heading);
  const words = key.split(" ");
  if (isAssignment(heading) || /\(\d+\)$/.test(heading) || MARK_HEADING.test(key)) return "mark";
  if (NOT_AN_ID.test(key)) return "other";
  // A login is often derived from the name, and changes with it.
  if (ADDRESS_HEADING.test(key) || key.includes("login id")) return "address";
  if (CODE_HEADING.test(key) || words.some((word) => ID_WORD.test(word))) return "id";
  if (!words.some((word) => NUMBER_WORD.test(word))) return "other";
  if (words.includes("roll")) return "number";
  if (OWNER_WORD.test(key)) return "id";
  return words.length === 1 ? "number" : "other";
}

/** Such as "Student ID (2026)". In "Valid ID (2026)", the number is that of an assignment in Canvas. */
function isIdWithYear(heading: string): boolean {
  const plain = heading.replace(YEAR_SUFFIX, "").trim();
  if (!YEAR_SUFFIX.test(heading) || YEAR_SUFFIX.test(plain)) return false;
  const key = headingKey(plain);
  const isAboutPerson = !key.includes(" ") || OWNER_WORD.test(key) || /user id|id number/.test(key);
  return isAboutPerson && kindOfColumn(plain) === "id";
}

function headingKey(heading: string): string {
  return nameKey(heading)
    .replace(/(?<=\p{L}) ?#$/u, " number")
    .replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, " ")
    .trim();
}

/** A spreadsheet drops leading zeros. Empty for a cell that identifies no one, such as the mark 17.00. */
function cellKey(cell: string): string {
  const key = nameKey(cell);
  if (
    NO_VALUE.test(key) ||
    ROUNDED_NUMBER.test(key) ||
    REOPENED_NUMBER.test(key) ||
    /^\d{1,3}(?:[.,]\d{1,2} ?%?| ?%)$/.test(key)
  )
    return "";
  return key.replaceAll(/^[#']?0*|(?<=\d)[.,]0{1,2}$|(?<=\d)[., ](?=\d{3}\b)/g, "");
}

interface Column {
  readonly heading: string;
  readonly key: string;
  readonly kind: ColumnKind;
}

/** Each stored person has her own copy of the headings, but a list's people all have the same ones. */
const knownColumns = new Map<string, readonly Column[]>();
const LISTS_REMEMBERED = 1_000;

function columnsOf({ headings }: ListedRows): readonly Column[] {
  const id = headings.join("\n");
  const columns =
    knownColumns.get(id) ??
    headings.map((heading) => ({ heading, key: headingKey(heading), kind: kindOfColumn(heading) }));
  if (knownColumns.size >= LISTS_REMEMBERED) knownColumns.clear();
  knownColumns.set(id, columns);
  return columns;
}

/** By their heading. A team of several people has none. */
export function cellsOfKind(listed: ListedRows | undefined, kind: ColumnKind): ReadonlyMap<string, string> {
  const cells = new Map<string, string>();
  for (const [index, column] of listed?.rows.length === 1 ? columnsOf(listed).entries() : []) {
    const value = column.kind === kind ? cellKey(listed?.rows[0]?.[index] ?? "") : "";
    if (value !== "" && (kind !== "address" || /\p{L}/u.test(value))) cells.set(column.key, value);
  }
  return cells;
}

/** No list of headings is complete. This is true if an unknown column looks like IDs, and the two rows differ in it. */
export function haveDifferentCodes(one: ListedRows | undefined, other: ListedRows | undefined): boolean {
  const theirs = codesOf(other);
  return theirs.size > 0 && compareIds(codesOf(one), theirs) === "different";
}

function codesOf(listed: ListedRows | undefined): ReadonlyMap<string, string> {
  const codes = new Map<string, string>();
  for (const [index, { heading, key, kind }] of listed?.rows.length === 1 ? columnsOf(listed).entries() : []) {
    const cell = listed?.rows[0]?.[index] ?? "";
    const isUnknown = kind === "other" || (YEAR_SUFFIX.test(heading) && !MARK_HEADING.test(key));
    if (!isUnknown || !CODE_CELL.test(cell) || NOT_AN_ID.test(key) || CHANGING_CODE.test(key)) continue;
    if (cellKey(cell) !== "") codes.set(key, cellKey(cell));
  }
  return codes;
}

/** Excel keeps 15 digits of a number, and makes the others 0. */
function isRoundedFrom(rounded: string, exact: string): boolean {
  return /^\d{15}0+$/.test(rounded) && rounded.length === exact.length && exact.startsWith(rounded.slice(0, 15));
}

/** `unrelated` means that both have IDs, but with neither a heading nor a value in common. */
export function compareIds(
  one: ReadonlyMap<string, string>,
  other: ReadonlyMap<string, string>,
): "same" | "different" | "unrelated" | "unknown" {
  let hasSharedHeading = false;
  for (const [heading, id] of one) {
    const theirs = other.get(heading);
    if (theirs === undefined) continue;
    if (id !== theirs && !isRoundedFrom(id, theirs) && !isRoundedFrom(theirs, id)) return "different";
    hasSharedHeading = true;
  }
  if ([...one.values()].some((id) => [...other.values()].includes(id))) return "same";
  return hasSharedHeading || one.size === 0 || other.size === 0 ? "unknown" : "unrelated";
}

/** Equal for two rows that differ only in their marks. */
export function fingerprintOf({
  name,
  listed,
}: {
  readonly name: string;
  readonly listed?: ListedRows | undefined;
}): string {
  const columns = listed === undefined ? [] : columnsOf(listed);
  const cells = listed?.rows.flatMap((row) => row.filter((_, index) => columns[index]?.kind !== "mark")) ?? [];
  const keys = cells.map((cell) => nameKey(cell).replace(/^0+/, "")).filter(Boolean);
  return hashOfText(JSON.stringify([nameKey(name), keys.sort()])).slice(0, 12);
}

/** Fills in the IDs that `listed` lacks or has damaged, so that a poorer list never makes a person harder to find. */
export function withIdsOf(listed: ListedRows | undefined, other: ListedRows | undefined): ListedRows | undefined {
  if (listed?.rows.length !== 1 || other?.rows.length !== 1) return listed ?? other;
  const headings = [...listed.headings];
  const cells = [...(listed.rows[0] ?? [])];
  for (const [index, { heading, key, kind }] of columnsOf(other).entries()) {
    const cell = other.rows[0]?.[index] ?? "";
    if (kind !== "id" || cellKey(cell) === "") continue;
    const at = columnsOf(listed).findIndex((column) => column.key === key);
    if (at >= 0) {
      if (isDamagedCopy(cells[at] ?? "", cell)) cells[at] = cell;
    } else if (!cells.includes(cell)) {
      cells[headings.length] = cell;
      headings.push(heading);
    }
  }
  return { headings, rows: [cells] };
}

/** Any other difference is a correction, which the older list must not undo. */
function isDamagedCopy(cell: string, original: string): boolean {
  const key = cellKey(cell);
  const hasLostZeros = key === cellKey(original) && original.startsWith("0");
  return key === "" || hasLostZeros || isRoundedFrom(key, cellKey(original));
}

/** Such as "Student ID 0042". */
export function identifyingCells(listed: ListedRows | null | undefined): readonly string[] {
  return (listed ? columnsOf(listed) : []).flatMap(({ heading, kind }, index) => {
    const cell = listed?.rows[0]?.[index] ?? "";
    return kind === "mark" || kind === "other" || cellKey(cell) === "" ? [] : `${heading} ${cell}`;
  });
}
