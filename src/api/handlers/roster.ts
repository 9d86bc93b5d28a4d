/** Reads uploaded rosters, and describes teams. */
import { detailsOf, disclosedBy, disclosureOf, type RosterRow } from "../../classroom/rules/roster/index.ts";
import type { ReadRoster, RosterFile, RosterOptions } from "../../classroom/lists/index.ts";
import {
  lookAlikesAmong,
  RETIRED,
  type Roster,
  type TeamRecord,
  isVerifier,
  readablePassword,
} from "../../node/roster/index.ts";
import type { ImportPlan } from "../../node/roster/editing/index.ts";
import { nameKey, type NodeId } from "../../../protocol/model/index.ts";
import { ApiError } from "../client/errors.ts";
import type { RosterPreview, RosterTeam } from "../views/index.ts";
import type { ServiceNode } from "./node-info.ts";
import type { RosterEditor } from "../../classroom/store/editing/index.ts";

export type RosterUpload = RosterOptions & { readonly files: readonly RosterFile[] };

const PREVIEW_ROWS = 50;

export function rosterOf({ organizing }: ServiceNode): Roster {
  return organizing.roster;
}

/** In a class's contest, an edit changes the class. */
export async function editorOf({ organizing: { roster, classLink } }: ServiceNode): Promise<RosterEditor> {
  const { record } = classLink;
  if (record === undefined) return roster;
  return (await import("../../classroom/store/editing/index.ts")).classRoster(roster, classLink, record);
}

/** The spreadsheet readers load on first use. @throws RosterError */
export async function readUpload({ files, ...options }: RosterUpload): Promise<ReadRoster> {
  const { readRoster } = await import("../../classroom/lists/index.ts");
  return await readRoster(files, options);
}

/** @throws ApiError if there is nothing to import */
export function rowsToImport({ rows }: ReadRoster): readonly RosterRow[] {
  if (rows.length === 0) throw new ApiError("DIKAST_ROSTER_FILE", "no names were found; say which column has them");
  return rows;
}

export function previewOf(read: ReadRoster, plan: Pick<ImportPlan, "rows" | "notes" | "questions">): RosterPreview {
  const updated = plan.rows.filter(({ known }) => known !== undefined).length;
  return {
    added: plan.rows.length - updated,
    updated,
    rows: plan.rows.slice(0, PREVIEW_ROWS).map(({ row }) => ({
      ...row,
      ...(isVerifier(row.password) && { password: "••••••" }),
      listed: undefined,
    })),
    notes: [...read.notes, ...plan.notes],
    disclosure: disclosureOf(plan.rows.map(({ row }) => row)),
    disclosed: disclosedBy(plan.rows.map(({ row }) => row)),
    questions: plan.questions,
    table: read.table,
    encoding: read.encoding,
  };
}

export function teamViews(teams: readonly TeamRecord[]): readonly RosterTeam[] {
  const alike = lookAlikesAmong(teams.map(({ name }) => name));
  const present = teams.filter(({ login, isErased }) => login?.issue !== RETIRED && isErased !== true);
  return present.map(({ id, name, login, listed, ...rest }) => ({
    id,
    name,
    username: login?.username ?? null,
    password: login && readablePassword(login.password),
    ...detailsOf(rest),
    lookAlike: alike.get(name) ?? null,
    listed: listed ?? null,
  }));
}

export async function rosterView(node: ServiceNode, named?: readonly string[]): Promise<readonly RosterTeam[]> {
  const roster = rosterOf(node);
  const ids = named?.flatMap((text): readonly NodeId[] => [text as NodeId, ...roster.idsCalled(text)]);
  const teams = teamViews(await roster.teams(ids && [...new Set(ids)]));
  const keys = new Set(named && teams.flatMap(({ id, name, username }) => [id, name, username ?? ""].map(nameKey)));
  // The end of an id is searched for among all teams, and so is the name that a typing error is nearest to.
  if (named?.some((text) => !keys.has(nameKey(text))) === true) return await rosterView(node);
  return teams.map((team) => withGuestPassword(node, team));
}

/** @throws ApiError */
export async function teamView(node: ServiceNode, id: NodeId): Promise<RosterTeam> {
  const team = (await rosterView(node, [id, rosterOf(node).recordOf(id)?.name ?? id])).find((each) => each.id === id);
  if (team === undefined) throw new ApiError("DIKAST_UNKNOWN_TEAM", "the team was removed meanwhile");
  return team;
}

export function withGuestPassword(node: ServiceNode, team: RosterTeam): RosterTeam {
  const login = rosterOf(node).selfMadeLoginOf(team.id);
  return login === null ? team : { ...team, guestPassword: login.password };
}

/** The teams of the roster, and the guests who joined by name and were given a password. */
export async function teamsWithLogins(node: ServiceNode): Promise<readonly TeamRecord[]> {
  const roster = rosterOf(node);
  return (await roster.teams()).filter(({ id, login, isErased }) => {
    const current = login ?? roster.selfMadeLoginOf(id);
    return current !== null && current.issue !== RETIRED && isErased !== true;
  });
}
