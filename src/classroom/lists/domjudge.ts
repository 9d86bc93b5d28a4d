/**
 * DOMjudge's files of teams, accounts, groups and organizations, in its TSV formats and in the JSON of the CLICS
 * Contest API (DOMjudge manual, "Adding contest data in bulk"). They refer to each other by id.
 */
import { parse as parseYaml } from "yaml";
import { yamlExcess } from "../../../system/yaml/index.ts";
import { participationFieldsOf, type RosterRow } from "../rules/roster/index.ts";
import { counted } from "../../../protocol/model/index.ts";
import { type Account, addAccounts } from "./accounts.ts";
import { delimitedLines } from "./delimited.ts";
import { RosterError } from "./errors.ts";
import { checkedRow, cleaned, membersIn, quoted } from "./rows.ts";

const KINDS = ["teams", "accounts", "groups", "organizations", "persons"] as const;
type Kind = (typeof KINDS)[number];
type Item = Readonly<Record<string, unknown>>;

export interface DomjudgeFile {
  readonly name: string;
  readonly kind: Kind;
  readonly items: readonly Item[];
}

/** The fields of each TSV format, under their names in JSON. */
const TSV_FIELDS: Readonly<Partial<Record<Kind, readonly string[]>>> = {
  teams: ["id", "icpc_id", "group_id", "name", "organization", "organization_short", "country", "organization_id"],
  accounts: ["type", "name", "username", "password"],
  groups: ["id", "name"],
};
/** The fields that are read. Any other that has a value gets a note. */
const READ_FIELDS: Readonly<Record<Kind, string>> = {
  teams: `id icpc_id label name display_name group_id group_ids organization organization_short organization_id affiliation
    country nationality members hidden visible location room`,
  accounts: "id type name username password team_id",
  groups: "id name hidden visible sortorder",
  organizations: "id name formal_name country",
  persons: "id name role team_id team_ids",
};
/** If the first of these fields has a value, the second is not used. */
const ALTERNATIVES = [
  ["display_name", "name"],
  ["formal_name", "name"],
  ["organization", "organization_short"],
] as const;
const FIELDS_NAMED_MAX = 30;
const VERSION_LINE = /^\s*"?(file_version|teams|accounts|groups)"?[\t ,;]+"?\d"?[\s,;]*$/i;
const VERSION_WITHIN = 10;

/** Undefined if the text is in none of these formats. @throws RosterError */
export function domjudgeFileOf(name: string, text: string): DomjudgeFile | undefined {
  if (/\.(?:json|ya?ml)$/i.test(name) || /^\s*\[\s*[{\]]/.test(text)) return listOf(name, text);
  const lines = text.split("\n").filter((line) => !/^[\s,;]*$/.test(line));
  const head = lines.slice(0, VERSION_WITHIN).findIndex((line) => VERSION_LINE.test(line.slice(0, 200)));
  const isBareAccounts = lines.length > 0 && lines.every((line) => /^(?:team|judge|admin)(?:\t[^\t]*){3}$/.test(line));
  if (head < 0 && !isBareAccounts) return undefined;
  const declared = VERSION_LINE.exec(lines[head]?.slice(0, 200) ?? "")?.[1]?.toLowerCase() ?? "accounts";
  const body = lines.slice(head + 1).join("\n");
  // These files have tabs and no quoting, unless a spreadsheet has saved them again.
  const rows = body.includes("\t")
    ? lines.slice(head + 1).map((line) => line.split("\t").map(unquoted))
    : delimitedLines(name, body).map(({ cells }) => cells);
  const records = rows.map((cells) => cells.map((cell) => cell.trim()));
  const [first = []] = records;
  const guessed = /^(?:team|judge|admin)$/i.test(first[0] ?? "") ? "accounts" : first[3] ? "teams" : "groups";
  const kind = declared === "file_version" ? guessed : (declared as Kind);
  const fields = TSV_FIELDS[kind] ?? [];
  const short = records.findIndex((cells) => cells.length < Math.min(fields.length, kind === "teams" ? 4 : 3));
  if (short >= 0)
    throw new RosterError(`${name}, entry ${short + 1}: expected ${fields.slice(0, 4).join(", ")}, separated by tabs`);
  const items = records.map((cells) =>
    Object.fromEntries(fields.map((field, at) => [field, valueOf(field, cells[at])])),
  );
  return { name, kind, items };
}

/** The ICPC's registration system writes "null" for what it does not know. A team may have that name. */
function valueOf(field: string, cell = ""): string {
  return cell === "null" && field !== "name" ? "" : cell;
}

function unquoted(cell: string): string {
  return /^"(?:[^"]|"")*"$/.test(cell) ? cell.slice(1, -1).replaceAll('""', '"') : cell;
}

function listOf(name: string, text: string): DomjudgeFile {
  const isYaml = /\.ya?ml$/i.test(name);
  const excess = isYaml ? yamlExcess(text) : undefined;
  if (excess !== undefined) throw new RosterError(`${name} is not valid YAML: ${excess}`);
  let parsed: unknown;
  try {
    // All values but null stay texts, so that a password such as 007 or 1e5 keeps its form.
    parsed = isYaml
      ? parseYaml(text, { schema: "failsafe", customTags: ["null"], merge: true, logLevel: "error" })
      : JSON.parse(text);
  } catch (error) {
    const [reason] = (error as Error).message.split("\n");
    throw new RosterError(`${name} is not valid ${isYaml ? "YAML" : "JSON"}: ${reason}`);
  }
  if (!Array.isArray(parsed) || !parsed.every((item) => typeof item === "object" && item !== null))
    throw new RosterError(`${name} must be a list of objects, like DOMjudge's teams.json`);
  const items = parsed as readonly Item[];
  const has = (...fields: string[]): boolean => items.some((item) => fields.some((field) => field in item));
  const named = KINDS.findLast((kind) => name.toLowerCase().includes(kind.slice(0, -1)));
  if (has("group_ids", "organization_id")) return { name, kind: "teams", items };
  if (has("username")) return { name, kind: "accounts", items };
  if (named !== undefined) return { name, kind: named, items };
  return { name, kind: has("formal_name", "country") ? "organizations" : has("sortorder") ? "groups" : "teams", items };
}

function textIn(item: Item | undefined, ...fields: readonly string[]): string {
  const texts = fields.map((field) => {
    const value = item?.[field];
    return typeof value === "string" || typeof value === "number" ? String(value).trim() : "";
  });
  return texts.find((text) => text !== "") ?? "";
}

/** @throws RosterError */
function flagIn(item: Item | undefined, field: string): boolean | undefined {
  const text = typeof item?.[field] === "boolean" ? String(item[field]) : textIn(item, field);
  if (!/^(?:true|yes|on|1|false|no|off|0)?$/i.test(text))
    throw new RosterError(`"${field}" of ${textIn(item, "name", "id")} must be true or false, not ${quoted(text)}`);
  return text === "" ? undefined : /^(?:true|yes|on|1)$/i.test(text);
}

function isHidden(item: Item | undefined): boolean {
  return flagIn(item, "hidden") === true || flagIn(item, "visible") === false;
}

function membersOf(team: Item, persons: readonly Item[] | undefined): readonly string[] {
  const listed = persons ?? team["members"];
  if (!Array.isArray(listed)) return membersIn(textIn(team, "members"));
  return listed.flatMap(
    (each) => cleaned(textIn(typeof each === "object" ? (each as Item) : { name: each }, "name")) || [],
  );
}

function noteDroppedFields({ name, kind, items }: DomjudgeFile, notes: string[]): void {
  const read = new Set(READ_FIELDS[kind].split(/\s+/));
  const dropped = new Set<string>();
  for (const item of items) {
    for (const [field, value] of Object.entries(item))
      if (!read.has(field) && value !== null && value !== "") dropped.add(field);
    if (kind === "teams" && locationOf(item)?.["x"] !== undefined) dropped.add("location.x, location.y");
    for (const [preferred, other] of ALTERNATIVES)
      if (
        read.has(other) &&
        textIn(item, preferred) !== "" &&
        ![textIn(item, preferred), ""].includes(textIn(item, other))
      )
        dropped.add(other);
  }
  const more = dropped.size > FIELDS_NAMED_MAX ? ` and ${dropped.size - FIELDS_NAMED_MAX} more` : "";
  const named = [...dropped].slice(0, FIELDS_NAMED_MAX).map(quoted).join(", ");
  if (dropped.size > 0) notes.push(`${name}: these fields are not used: ${named}${more}.`);
}

function locationOf({ location }: Item): Item | undefined {
  return typeof location === "object" && location !== null ? (location as Item) : undefined;
}

/**
 * DOMjudge ranks the groups that have the same `sortorder` together. The lowest is its main scoreboard, whose teams get
 * no division here. Returns the division of each other group, by id.
 */
function divisionsOf(groups: readonly Item[], notes: string[]): ReadonlyMap<string, string> {
  const byOrder = Map.groupBy(
    groups.filter((group) => !isHidden(group)),
    (group) => Number(textIn(group, "sortorder")) || 0,
  );
  const divisions = new Map<string, string>();
  for (const [order, together] of [...byOrder].sort(([a], [b]) => a - b).slice(1)) {
    const name = together.map((group) => textIn(group, "name", "id")).join(", ");
    for (const group of together) divisions.set(textIn(group, "id"), name);
    notes.push(`${quoted(name)} has the sort order ${order}, so it is a division with its own ranks.`);
  }
  return divisions;
}

function idsIn(item: Item, list: string, single: string): readonly string[] {
  const ids = item[list];
  return (Array.isArray(ids) ? ids.map((id: unknown) => textIn({ id }, "id")) : [textIn(item, single)]).filter(Boolean);
}

export function domjudgeRows(files: readonly DomjudgeFile[], notes: string[]): readonly RosterRow[] {
  const all = (kind: Kind): readonly Item[] => files.flatMap((file) => (file.kind === kind ? file.items : []));
  const byId = (kind: Kind): ReadonlyMap<string, Item> => new Map(all(kind).map((item) => [textIn(item, "id"), item]));
  const [groups, organizations] = [byId("groups"), byId("organizations")];
  for (const file of files) noteDroppedFields(file, notes);
  const used = new Set(all("teams").flatMap((team) => idsIn(team, "group_ids", "group_id")));
  const divisions = divisionsOf(
    all("groups").filter((group) => used.has(textIn(group, "id"))),
    notes,
  );
  const people = Map.groupBy(all("persons"), (person) =>
    /^(?:contestant)?$/i.test(textIn(person, "role")) ? idsIn(person, "team_ids", "team_id")[0] : undefined,
  );
  const unnamed = new Set<string>();
  const teams = all("teams").map((team) => {
    const id = textIn(team, "id", "icpc_id");
    const groupIds = idsIn(team, "group_ids", "group_id");
    const [groupId = ""] = groupIds;
    if (groupIds.length > 1) notes.push(`${textIn(team, "name")} is in several groups. The first is its category.`);
    const group = groups.get(groupId);
    const organization = organizations.get(textIn(team, "organization_id"));
    const ownOrganization = textIn(team, "organization", "organization_short", "affiliation");
    if (groupId !== "" && group === undefined) unnamed.add("groups");
    if (organization === undefined && ownOrganization === "" && team["organization_id"]) unnamed.add("organizations");
    const hidden = [team, ...groupIds.map((each) => groups.get(each))].some(isHidden);
    const row: RosterRow = {
      name: textIn(team, "display_name", "name"),
      // DOMjudge's own convention, so that accounts.tsv finds its teams when it is imported later.
      username: /^\d{1,9}$/.test(id) ? `team${id.padStart(3, "0")}` : "",
      password: "",
      members: membersOf(team, people.get(id)),
      category: textIn(group, "name") || groupId,
      organization: textIn(organization, "formal_name", "name") || ownOrganization || textIn(team, "organization_id"),
      country: textIn(organization, "country") || textIn(team, "country", "nationality"),
      // A class, or a contest of an earlier release, can only leave a hidden team unranked.
      unofficial: hidden ? true : null,
      ...participationFieldsOf({
        hidden,
        division: groupIds.map((each) => divisions.get(each)).find(Boolean),
        icpcId: textIn(team, "icpc_id"),
        label: textIn(team, "label") || (/^\d{1,9}$/.test(textIn(team, "id")) ? id : ""),
        room: textIn(team, "room"),
        seat: textIn(locationOf(team), "description") || textIn(team, "location"),
      }),
    };
    return { id, names: [row.name, textIn(team, "name")], row, hasAccount: false };
  });
  for (const kind of unnamed)
    notes.push(`The teams name their ${kind} by id only. Import ${kind}.json with them, or rename those afterwards.`);
  const ids = new Set(teams.map(({ id }) => id));
  const others = [...people].flatMap(([id, persons]) => (id !== undefined && ids.has(id) ? [] : persons));
  if (others.length > 0)
    notes.push(
      `${counted(others.length, "person is", "persons are")} skipped: only the teams' contestants are members.`,
    );
  addAccounts(teams, all("accounts").map(accountOf), notes);
  const place = files.find(({ kind }) => kind === "teams" || kind === "accounts")?.name;
  if (place === undefined)
    throw new RosterError("these files have no teams; add teams.tsv, teams.json or the accounts");
  return teams.map(({ row }, index) => {
    if (cleaned(row.name) === "") throw new RosterError(`${place}, entry ${index + 1} has no name`);
    return checkedRow(row, `${place}, entry ${index + 1}`, notes);
  });
}

function accountOf(item: Item): Account {
  const text = (field: string): string => textIn(item, field);
  return {
    type: text("type"),
    name: text("name"),
    username: text("username"),
    password: text("password"),
    teamId: text("team_id"),
  };
}
