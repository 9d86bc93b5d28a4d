/**
 * DOMjudge's files of teams, accounts, groups and organizations, in its TSV formats and in the JSON of the CLICS
 * Contest API (DOMjudge manual, "Adding contest data in bulk"). They refer to each other by id.
 */
import { parse as parseYaml } from "yaml";
import type { RosterRow } from "../../contest/roster/index.ts";
import { counted, nameKey } from "../../model/index.ts";
import { delimitedLines } from "./delimited.ts";
import { RosterError } from "./errors.ts";
import { checkedRow, cleaned, EMPTY_ROW, membersIn } from "./rows.ts";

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
  const items = records.map((cells) => Object.fromEntries(fields.map((field, index) => [field, cells[index]])));
  return { name, kind, items };
}

function unquoted(cell: string): string {
  return /^"(?:[^"]|"")*"$/.test(cell) ? cell.slice(1, -1).replaceAll('""', '"') : cell;
}

function listOf(name: string, text: string): DomjudgeFile {
  const isYaml = /\.ya?ml$/i.test(name);
  let parsed: unknown;
  try {
    parsed = isYaml ? parseYaml(text, { schema: "failsafe", logLevel: "error" }) : JSON.parse(text);
  } catch (error) {
    const [reason] = (error as Error).message.split("\n");
    throw new RosterError(`${name} is not valid ${isYaml ? "YAML" : "JSON"}: ${reason}`);
  }
  if (!Array.isArray(parsed) || !parsed.every((item) => typeof item === "object" && item !== null))
    throw new RosterError(`${name} must be a list of objects, like DOMjudge's teams.json`);
  const items = parsed as readonly Item[];
  const has = (...fields: string[]): boolean => items.some((item) => fields.some((field) => field in item));
  const named = KINDS.find((kind) => name.toLowerCase().includes(kind.slice(0, -1)));
  if (has("group_ids", "organization_id")) return { name, kind: "teams", items };
  if (named !== undefined) return { name, kind: named, items };
  if (has("username")) return { name, kind: "accounts", items };
  return { name, kind: has("formal_name", "country") ? "organizations" : has("sortorder") ? "groups" : "teams", items };
}

function textIn(item: Item | undefined, ...fields: readonly string[]): string {
  const texts = fields.map((field) => {
    const value = item?.[field];
    return typeof value === "string" || typeof value === "number" ? String(value).trim() : "";
  });
  return texts.find((text) => text !== "") ?? "";
}

/** An account's `team001` belongs to the team `1`. */
function numberOf(id: string): string {
  return /^\D*0*(\d+)$/.exec(id.slice(0, 100))?.[1] ?? id;
}

function idsIn(item: Item, list: string, single: string): readonly string[] {
  const ids = item[list];
  return (Array.isArray(ids) ? ids.map((id: unknown) => textIn({ id }, "id")) : [textIn(item, single)]).filter(Boolean);
}

export function domjudgeRows(files: readonly DomjudgeFile[], notes: string[]): readonly RosterRow[] {
  const all = (kind: Kind): readonly Item[] => files.flatMap((file) => (file.kind === kind ? file.items : []));
  const byId = (kind: Kind): ReadonlyMap<string, Item> => new Map(all(kind).map((item) => [textIn(item, "id"), item]));
  const [groups, organizations] = [byId("groups"), byId("organizations")];
  const people = Map.groupBy(all("persons"), (person) =>
    textIn(person, "role") === "contestant" ? idsIn(person, "team_ids", "team_id")[0] : undefined,
  );
  const unnamed = new Set<string>();
  const teams = all("teams").map((team) => {
    const id = textIn(team, "id");
    const [groupId = ""] = idsIn(team, "group_ids", "group_id");
    const group = groups.get(groupId);
    const organization = organizations.get(textIn(team, "organization_id"));
    const ownOrganization = textIn(team, "organization", "organization_short", "affiliation");
    if (groupId !== "" && group === undefined) unnamed.add("groups");
    if (organization === undefined && ownOrganization === "" && team["organization_id"]) unnamed.add("organizations");
    const row: RosterRow = {
      name: textIn(team, "display_name", "name"),
      // DOMjudge's own convention, so that accounts.tsv finds its teams when it is imported later.
      username: /^\d{1,9}$/.test(id) ? `team${id.padStart(3, "0")}` : "",
      password: "",
      members: membersIn(
        people
          .get(id)
          ?.map((each) => `${textIn(each, "name")};`)
          .join("") ?? textIn(team, "members"),
      ),
      category: textIn(group, "name") || groupId,
      organization: textIn(organization, "formal_name", "name") || ownOrganization || textIn(team, "organization_id"),
      country: textIn(organization, "country") || textIn(team, "country", "nationality"),
      unofficial: group?.["hidden"] === true || team["hidden"] === true ? true : null,
    };
    return { id, row, hasAccount: false };
  });
  for (const kind of unnamed)
    notes.push(`The teams name their ${kind} by id only. Import ${kind}.json with them, or rename those afterwards.`);
  addAccounts(teams, all("accounts"), notes);
  const place = files.find(({ kind }) => kind === "teams" || kind === "accounts")?.name;
  if (place === undefined)
    throw new RosterError("these files have no teams; add teams.tsv, teams.json or the accounts");
  return teams.map(({ row }, index) => {
    if (cleaned(row.name) === "") throw new RosterError(`${place}, entry ${index + 1} has no name`);
    return checkedRow(row, `${place}, entry ${index + 1}`, notes);
  });
}

interface Linked {
  readonly id: string;
  row: RosterRow;
  hasAccount: boolean;
}

function addAccounts(teams: Linked[], accounts: readonly Item[], notes: string[]): void {
  const byId = new Map(teams.map((team) => [team.id, team]));
  const byNumber = new Map(teams.map((team) => [numberOf(team.id), team]));
  const byName = new Map(teams.map((team) => [nameKey(team.row.name), team]));
  const own = accounts.filter((account) => /^(?:team)?$/i.test(textIn(account, "type")));
  if (own.length < accounts.length)
    notes.push(
      `${counted(accounts.length - own.length, "account is", "accounts are")} skipped: judges and admins need none.`,
    );
  for (const account of own) {
    const [name, username, password] = ["name", "username", "password"].map((field) => textIn(account, field));
    const login = { username: username ?? "", password: password ?? "" };
    const team =
      byId.get(textIn(account, "team_id")) ?? byName.get(nameKey(name ?? "")) ?? byNumber.get(numberOf(login.username));
    if (team === undefined)
      teams.push({ id: "", row: { ...EMPTY_ROW, name: name || login.username, ...login }, hasAccount: true });
    else if (team.hasAccount)
      notes.push(`The account ${login.username.slice(0, 40)} is skipped: a team shares one login.`);
    else Object.assign(team, { row: { ...team.row, ...login }, hasAccount: true });
  }
}
