/** The roster's routes. They need the scope `jury` and an organizer's node. */
import * as v from "valibot";
import type { RosterPreview, RosterTeam } from "../../../api/operations/index.ts";
import { rosterUpload, teamChange } from "../../../api/operations/roster.ts";
import { nodeId, nothing } from "../../../api/operations/schemas.ts";
import { OPERATIONS } from "../../../api/operations/table.ts";
import { byField, type Details, detailsOf, type Field, FIELD_NAMES } from "../../../classroom/rules/roster/index.ts";
import { notFound } from "../../http/responses.ts";
import { type Route, route } from "./route.ts";
import { bool, count, described, list, object, text } from "./schemas.ts";

const details = byField(FIELD_NAMES, schemaOf) as {
  [Name in keyof Details]-?: undefined extends Details[Name]
    ? v.OptionalSchema<v.GenericSchema<Details[Name]>, undefined>
    : v.GenericSchema<Details[Name]>;
};

function schemaOf({ kind, isAlways }: Field): unknown {
  const schema = kind === "flag" ? bool : kind === "names" || kind === "mailboxes" ? list(text) : text;
  return isAlways ? schema : v.optional(schema);
}

const Team = object({
  id: text,
  name: text,
  username: described(v.nullable(text), "Null if the team registered itself."),
  password: v.nullable(text),
  ...details,
  looks_like: described(v.nullable(text), "Another team's name that looks the same."),
});

const Imported = object({
  added: count,
  updated: count,
  notes: described(list(text), "What was guessed, skipped or changed."),
  disclosure: described(list(text), "What the import makes public, and what it ranks separately."),
  questions: described(
    list(
      object({
        row: count,
        name: text,
        suggestion: text,
        candidates: list(object({ id: text, name: text, username: text, details: text })),
      }),
    ),
    "The rows that an import needs `answers` for.",
  ),
  columns: described(v.nullable(list(text)), "The meaning of each column. Null for DOMjudge's files."),
  teams: described(list(object({ name: text, username: text, ...details })), "The first 50 teams of the files."),
});

const { hasHeader, ...uploadFields } = rosterUpload.entries;
const Upload = v.object({
  ...uploadFields,
  files: v.pipe(
    v.array(v.object({ name: text, bytes: described(text, "The file's content in base64.") })),
    v.minLength(1),
  ),
  has_header: hasHeader,
});

function teamObject(team: RosterTeam): v.InferOutput<typeof Team> {
  const { id, name, username, password, lookAlike } = team;
  return { id, name, username, password, ...detailsOf(team), looks_like: lookAlike };
}

function importedObject({
  added,
  updated,
  notes,
  disclosure,
  table,
  rows,
  questions,
}: RosterPreview): v.InferOutput<typeof Imported> {
  const teams = rows.map((row) => ({ name: row.name, username: row.username, ...detailsOf(row) }));
  const asked = questions.map(({ row, name, suggestion, candidates }) => ({
    row,
    name,
    suggestion,
    candidates: [...candidates],
  }));
  return {
    added,
    updated,
    notes: [...notes],
    disclosure: [...disclosure],
    questions: asked,
    columns: table && [...table.columns],
    teams,
  };
}

function importRoute(name: "roster-preview" | "import-roster", path: string, id: string, summary: string): Route {
  return route({
    method: "POST",
    path,
    id,
    summary,
    scope: "jury",
    request: Upload,
    reply: Imported,
    errors: [400, 409, 413, 415],
    answer: async ({ ask }, { has_header, ...upload }) =>
      importedObject(await ask(name, { ...upload, hasHeader: has_header } as never)),
  });
}

export const ROSTER_ROUTES: readonly Route[] = [
  route({
    method: "GET",
    path: "/jury/roster",
    id: "roster",
    summary: "All teams, with their logins, categories and organizations",
    scope: "jury",
    request: nothing,
    reply: list(Team),
    answer: async ({ ask }) => (await ask("roster", {})).teams.map(teamObject),
  }),
  importRoute("roster-preview", "/jury/roster/preview", "previewRoster", "Show what importing these files would do"),
  importRoute("import-roster", "/jury/roster/imports", "importRoster", "Import a class list or DOMjudge's files"),
  route({
    method: "POST",
    path: "/jury/roster/teams",
    id: "addTeam",
    summary: "Add a team with a login",
    scope: "jury",
    request: OPERATIONS["roster-add"].request,
    reply: Team,
    errors: [400, 409, 415],
    answer: async ({ ask }, request) => teamObject((await ask("roster-add", request as never)).team),
  }),
  route({
    method: "POST",
    path: "/jury/roster/teams/{team}",
    id: "editTeam",
    summary: "Rename a team, or change its members, category, organization or official status",
    scope: "jury",
    request: v.object({ team: nodeId, ...teamChange.entries }),
    reply: Team,
    errors: [400, 404, 409, 415],
    answer: async ({ ask }, { team, ...change }) => {
      await ask("roster-edit", { teams: [team], ...change } as never);
      const edited = (await ask("roster", { named: [team] })).teams.find(({ id }) => id === team);
      if (edited === undefined) throw notFound("the team was removed meanwhile");
      return teamObject(edited);
    },
  }),
  route({
    method: "POST",
    path: "/jury/roster/teams/{team}/reset",
    id: "resetLogin",
    summary: "Set a new password and sign out all of the team's devices",
    scope: "jury",
    request: OPERATIONS["roster-reset"].request,
    reply: Team,
    errors: [400, 404, 409, 415],
    answer: async ({ ask }, request) => teamObject((await ask("roster-reset", request)).team),
  }),
  route({
    method: "POST",
    path: "/jury/roster/teams/{team}/remove",
    id: "removeTeam",
    summary: "Remove a team before the start",
    scope: "jury",
    request: OPERATIONS["roster-remove"].request,
    reply: object({ id: text }),
    errors: [400, 404, 409, 415],
    answer: async ({ ask }, request) => await ask("roster-remove", request).then(() => ({ id: request.team })),
  }),
];
