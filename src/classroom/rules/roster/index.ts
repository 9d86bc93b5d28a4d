/** One team of an organizer's roster, as files, the API and the page share it. An empty string means "none". */
import { csvFile } from "../../../../protocol/contest/export/index.ts";
import { cellOf, columnOfField, type Details, FIELD_NAMES, FIELDS, fieldsIn } from "./fields.ts";
import { listColumnsOf, type ListedRows, LOGIN_HEADINGS } from "./listed.ts";

export {
  cellsOfKind,
  fingerprintOf,
  haveDifferentCodes,
  identifyingCells,
  isAssignment,
  kindOfColumn,
  ROUNDED_NUMBER,
  withIdsOf,
} from "./clues.ts";
export {
  ADDRESS_CHARACTERS_MAX,
  addressesOf,
  addressKey,
  type ContactDetails,
  contactOf,
  MAIL_LANGUAGES,
  type MailLanguage,
  readAddress,
  readLanguage,
} from "./contact.ts";
export {
  described,
  type ImportAnswers,
  type ImportQuestion,
  NEW_PERSON,
  QUESTION_REASONS,
  questionText,
} from "./questions.ts";
export {
  type Clues,
  haveDifferentIds,
  haveSameId,
  type Identity,
  identify,
  type Standing,
  loginKeysOf,
  type Match,
  matchPeople,
  namesakeLabeler,
  plainNameOf,
} from "./identity.ts";
export { type Disclosed, disclosedBy, DISCLOSURE_WORDS, disclosureOf, disclosureSentences } from "./disclosure.ts";
export { boundedLists, type ListedRows, ownListOf } from "./listed.ts";
export * from "./fields.ts";

export interface RosterRow extends Omit<Details, "unofficial"> {
  readonly name: string;
  /** Generated from the name if it is empty. */
  readonly username: string;
  /** Generated if it is empty. */
  readonly password: string;
  /** Null if a list does not say. */
  readonly unofficial: boolean | null;
  /** Set for a row of a class list. */
  readonly listed?: ListedRows | undefined;
}

/** What a column of a class list can mean. `person` is a pupil's whole name, and `members` is a list in one cell. */
export const ROSTER_COLUMNS = [
  "ignore",
  "team",
  "person",
  "first-name",
  "last-name",
  "username",
  "password",
  ...FIELD_NAMES.map(columnOfField),
] as const;
export type RosterColumn = (typeof ROSTER_COLUMNS)[number];

/** The encodings that spreadsheet programs use when they do not save UTF-8. */
export const ROSTER_ENCODINGS = [
  "windows-1252",
  "windows-1250",
  "windows-1251",
  "windows-1253",
  "windows-1254",
  "windows-1255",
  "windows-1256",
  "windows-1257",
  "macintosh",
  "gb18030",
  "big5",
  "shift_jis",
  "euc-kr",
] as const;

/** The name of the roster in a contest folder, and of the current copy in a sage's data directory. */
export const ROSTER_FILE = "roster.csv";
export const ROSTER_TEAMS_MAX = 25_000;
/** All files of one import fit into one request in base64. */
export const ROSTER_FILE_BYTES_MAX = 1_500_000;
export const USERNAME_CHARACTERS_MAX = 100;
export const PASSWORD_CHARACTERS_MAX = 100;

/** A file that imports as the same rows. */
export function rosterCsv(rows: readonly RosterRow[]): string {
  const given = fieldsIn(rows);
  const fields = FIELD_NAMES.filter((name) => FIELDS[name].isAlways === true || given.includes(name));
  const headings = [...LOGIN_HEADINGS, ...fields.map((name) => FIELDS[name].heading)];
  const lines = rows.map((row) => [row.name, row.username, row.password, ...fields.map((name) => cellOf(row, name))]);
  const further = listColumnsOf(rows);
  return csvFile([headings, ...lines].map((cells, index) => [...cells, ...(further[index] ?? [])]));
}

/** DOMjudge gives the account `team007` to team 7. */
export function numberInUsername(username: string): string | undefined {
  return /^\D*0*(\d+)$/.exec(username.slice(0, USERNAME_CHARACTERS_MAX))?.[1];
}

/** The guests' address without its entry code, which a login does not need. */
export function guestAddressOf(address: string): string {
  return address.replace(/\/?(?:#.*)?$/, "");
}

/** The link in a card's QR code. The login is in the fragment, which browsers do not send. */
export function loginLinkOf(address: string, username: string, password: string): string {
  return `${address}/#login=${encodeURIComponent(username)}:${encodeURIComponent(password)}`;
}
