/** Operations on the roster: teams, their logins, categories and organizations (docs/guides/people.md). */
import * as v from "valibot";
import type { MandateStatus } from "../../../sessions/index.ts";
import {
  byField,
  CODE,
  EMAIL_CHARACTERS_MAX,
  type FieldKind,
  fieldsWhere,
  type FieldWith,
  MAIL_LANGUAGES,
  PASSWORD_CHARACTERS_MAX,
  readAddress,
  ROSTER_COLUMNS,
  ROSTER_ENCODINGS,
  ROSTER_TEAMS_MAX,
  USERNAME_CHARACTERS_MAX,
} from "../../classroom/rules/roster/index.ts";
import {
  DISPLAY_NAME,
  DISPLAY_NAME_CHARACTERS_MAX,
  TEAM_LABEL_CHARACTERS_MAX,
  TEAM_MEMBERS_MAX,
} from "../../../protocol/model/index.ts";
import { REASON_CHARACTERS_MAX } from "../../../protocol/model/messages/jury.ts";
import type { RosterPreview, RosterTeam } from "../views/index.ts";
import { type Contracts, typed } from "./operation.ts";
import { searchText } from "./overview.ts";
import { base64, nodeId, text } from "./schemas.ts";

const FILES_MAX = 20;

/** One line, which may be empty. */
export function line(lengthMax: number) {
  return v.pipe(
    text(lengthMax),
    v.trim(),
    v.check((value) => value === "" || DISPLAY_NAME.test(value), "must not contain invisible or control characters"),
  );
}

export const name = v.pipe(line(DISPLAY_NAME_CHARACTERS_MAX), v.minLength(1));
export const password = v.optional(
  v.pipe(line(PASSWORD_CHARACTERS_MAX), v.normalize("NFC"), v.description("Generated if empty.")),
  "",
);
const email = v.pipe(
  line(EMAIL_CHARACTERS_MAX),
  v.transform((typed) =>
    typed
      .split(/[\s,;]+/)
      .filter(Boolean)
      .map((word) => readAddress(word) ?? word)
      .join(", "),
  ),
  v.check((list) => list === "" || list.split(", ").every(readAddress), "must be email addresses, separated by commas"),
);
const KINDS = {
  text: line(TEAM_LABEL_CHARACTERS_MAX),
  code: v.pipe(v.string(), v.toUpperCase(), v.regex(CODE, "must be three letters, such as DEU")),
  names: v.pipe(v.array(name), v.maxLength(TEAM_MEMBERS_MAX)),
  flag: v.boolean(),
  addresses: email,
  language: v.picklist(["", ...MAIL_LANGUAGES]),
} satisfies Record<Exclude<FieldKind, "mailboxes">, unknown>;
type Kinds = typeof KINDS;
const details = byField(
  fieldsWhere(({ kind }) => kind in KINDS),
  ({ kind }): unknown => v.optional(KINDS[kind as keyof Kinds]),
) as { [Kind in keyof Kinds as FieldWith<{ kind: Kind }>]: v.OptionalSchema<Kinds[Kind], undefined> };

export const teamChange = v.object({
  name: v.optional(name),
  username: v.optional(v.pipe(line(USERNAME_CHARACTERS_MAX), v.minLength(1))),
  ...details,
});

/** Files, and the user's corrections of how they are read. */
export const rosterUpload = v.object({
  files: v.pipe(v.array(v.object({ name: text(255), bytes: base64 })), v.minLength(1), v.maxLength(FILES_MAX)),
  columns: v.optional(v.pipe(v.array(v.picklist(ROSTER_COLUMNS)), v.maxLength(100))),
  hasHeader: v.optional(v.boolean()),
  sheet: v.optional(text(255)),
  encoding: v.optional(v.picklist(ROSTER_ENCODINGS)),
  answers: v.optional(
    v.pipe(
      v.record(text(6), text(100)),
      v.description("For each row in a preview's questions, a candidate's id or `new`."),
    ),
  ),
});

export const ROSTER_OPERATIONS = {
  /**
   * All competing teams by name, with their passwords, and the addresses where this node serves guests. The fields
   * narrow the list, and `search` works as in `people`. With `named`, other teams are left out if each text is
   * exactly a team's name, username or id.
   */
  roster: {
    request: v.object({
      search: v.optional(searchText),
      category: v.optional(searchText),
      organization: v.optional(searchText),
      named: v.optional(v.pipe(v.array(v.string()), v.maxLength(ROSTER_TEAMS_MAX))),
    }),
    reply: typed<{ type: "roster"; teams: readonly RosterTeam[]; addresses: readonly string[] }>(),
    allow: ["organizer"],
    invalidatedBy: ["roster", "latecomer", "desk-changed", "admitted", "removed"],
  },
  /** The teams with logins as `roster.csv`. Null if there are none. */
  "roster-file": { reply: typed<{ type: "roster-file"; text: string | null }>(), allow: ["organizer"] },
  "roster-preview": {
    request: rosterUpload,
    reply: typed<{ type: "roster-preview" } & RosterPreview>(),
    allow: ["organizer"],
  },
  /** Adds new teams, and updates those with the same username or name. */
  "import-roster": {
    request: rosterUpload,
    reply: typed<{ type: "roster-imported" } & RosterPreview>(),
    allow: ["organizer"],
    when: "online",
  },
  /** Takes back the last import into a roster without a class. After the start, the teams that it added stay. */
  "roster-undo": {
    reply: typed<{ type: "roster-undone"; staying: readonly string[]; notes: readonly string[] }>(),
    allow: ["organizer"],
    when: "online",
  },
  "roster-add": {
    request: v.object({ name, username: v.optional(line(USERNAME_CHARACTERS_MAX), ""), password, ...details }),
    reply: typed<{ type: "team"; team: RosterTeam }>(),
    allow: ["organizer"],
    when: "online",
  },
  /** Changes the given fields of these teams. An empty string clears a field. Only they can read `reason`. */
  "roster-edit": {
    request: v.object({
      teams: v.pipe(v.array(nodeId), v.minLength(1), v.maxLength(ROSTER_TEAMS_MAX)),
      ...teamChange.entries,
      reason: v.optional(line(REASON_CHARACTERS_MAX)),
    }),
    allow: ["organizer"],
    when: "online",
  },
  /** Sets a new password and signs out all of the team's devices. The team keeps its submissions. */
  "roster-reset": {
    request: v.object({ team: nodeId, password }),
    reply: typed<{ type: "team"; team: RosterTeam }>(),
    allow: ["organizer"],
    when: "online",
  },
  /** The same for every team that has a password, with generated ones. */
  "roster-reset-all": { reply: typed<{ type: "logins-reset"; count: number }>(), allow: ["organizer"], when: "online" },
  /** From now on, this node's owner acts as a team of the roster. */
  "team-sign-in": {
    request: v.object({ username: text(USERNAME_CHARACTERS_MAX), password: text(PASSWORD_CHARACTERS_MAX) }),
    reply: typed<{ type: "signed-in"; name: string; teamSeat: MandateStatus | null }>(),
    allow: ["owner"],
    when: "online",
  },
  "team-sign-out": { allow: ["owner"], when: "online" },
  /** Possible only before the start. */
  "roster-remove": { request: v.object({ team: nodeId }), allow: ["organizer"], when: "online" },
} satisfies Contracts;
