/** The roster's views. */
import { translated } from "../../translated.ts";
import {
  byField,
  columnOfField,
  FIELD_NAMES,
  type FieldColumn,
  FIELDS,
  type FieldWith,
  type RosterColumn,
} from "../../../../src/classroom/rules/roster/index.ts";

const teams = (count: number): string => (count === 1 ? "1 team" : `${count} teams`);
const labels = byField(FIELD_NAMES, ({ heading, label = heading }) => label);
const hints = Object.fromEntries(
  Object.entries(FIELDS).flatMap(([name, { hint }]) => (hint === undefined ? [] : [[`${name}More`, hint]])),
) as Record<`${FieldWith<{ hint: string }>}More`, string>;
const fieldColumns = Object.fromEntries(FIELD_NAMES.map((name) => [columnOfField(name), labels[name]])) as Record<
  FieldColumn,
  string
>;

export const rosterTexts = translated("organizer/roster", {
  teams: teams,
  empty: "No teams yet",
  lead: "Import a class list (CSV, Excel or LibreOffice) or DOMjudge's files, and each team gets a login. You can also drop the files here.",
  importList: "Import a list",
  add: "Add a team",
  download: "Download with passwords",
  print: "Print login cards",
  printOne: "Print card",
  noAddress: "Guests cannot reach this machine, so the cards would have no address.",
  search: "Find a team",
  name: "Name",
  username: "Username",
  password: "Password",
  generated: "generated",
  notStored: "not stored, because dikast did not generate it",
  ownPassword: "your own",
  withoutPassword: (count: number) =>
    `${count === 1 ? "1 card has" : `${count} cards have`} no password, because dikast does not store an imported or chosen one. Hand those out yourself, or reset them.`,
  unchanged: "generated or unchanged",
  optional: "Leave it empty to generate one.",
  ...labels,
  ...hints,
  reason: "Reason for the change (optional)",
  reasonMore: "It is sent as a private announcement, which other teams cannot read.",
  joinedByName: "joined by name",
  selfRegistered: "no login",
  selfRegisteredMore: "This team registered itself, so it has no login.",
  looksLike: (name: string) => `looks like ${name}`,
  edit: "Edit",
  editOf: (name: string) => `Edit ${name}`,
  save: "Save",
  reset: "Reset login",
  resetMore: "The team gets a new password, and all its devices are signed out. It keeps its submissions.",
  remove: "Remove",
  removeMore: "The team is removed from the contest, and its login stops working.",
  more: (count: number) => `${count} more. Search to find them.`,
  categories: "Categories",
  organizations: "Organizations",
  onlyChanged: "Only the fields that you change are saved.",
  selected: (count: number) => `Edit ${count} selected`,
  select: (name: string) => `Select ${name}`,
  selectAll: "Select all",
  keep: "(unchanged)",
  importTitle: (names: string) => `Import ${names}`,
  columnsTitle: "What is in each column?",
  column: (number: number) => `Column ${number}`,
  hasHeader: "The first row has headings",
  sheet: "Sheet",
  encoding: "Encoding",
  result: "Result",
  noNames: "Choose the column that has the names.",
  tooLarge: "These files are larger than 1.5 MB together. Save only the list as CSV.",
  confirm: (added: number, updated: number) =>
    updated === 0
      ? `Add ${teams(added)}`
      : added === 0
        ? `Update ${teams(updated)}`
        : `Add ${added} and update ${updated}`,
  imported: (count: number) => `Imported ${teams(count)}.`,
  columns: {
    ...fieldColumns,
    ignore: "Not used",
    team: "Team name",
    person: "Full name",
    "first-name": "First name",
    "last-name": "Last name",
    members: "List of members",
    username: "Username",
    password: "Password",
    category: "Category or class",
  } satisfies Record<RosterColumn, string>,
  teamsTitle: "List of teams",
  setupTitle: "Class list",
  setupLead: "Optional. With a list, everyone gets a login card, and a row in the results even if they are absent.",
  noList: "Without a list, people join with their name.",
  setupCount: (count: number) => `${teams(count)} will get logins.`,
  replace: "Replace the list",
  address: "Address",
  scan: "Scan to sign in",
});
