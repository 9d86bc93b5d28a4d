/**
 * The details of a person or a team, beside the name and the login. This table gives the records' types, the import's
 * columns, the forms, the commands' options, the API's schemas and the exports. A private field needs only its row.
 * A public one also needs a place in the log's `TeamEntry`.
 */
import type { FieldAudience } from "../../../../protocol/contest/index.ts";
import { TEAM_LABEL_CHARACTERS_MAX } from "../../../../protocol/model/index.ts";

/** The type of each kind of field. An empty value means "none". */
interface Values {
  /** One line. */
  readonly text: string;
  /** Three capital letters. */
  readonly code: string;
  readonly names: readonly string[];
  readonly flag: boolean;
  /** One address, or one for each member of a team, separated by ", ". */
  readonly addresses: string;
  /** Such as `de`. */
  readonly language: string;
  /** Addresses as `addressKey` writes them. Only their owners and an import change these. */
  readonly mailboxes: readonly string[];
}
export type FieldKind = keyof Values;

export interface Field {
  /** A person's field is the same in all of her contests. */
  readonly of: "person" | "participation";
  readonly audience: FieldAudience;
  readonly kind: FieldKind;
  /** As in roster.csv. In lower case and with hyphens, it names the column in `--columns` and the commands' option. */
  readonly heading: string;
  /** In forms, if the heading does not say enough. */
  readonly label?: string;
  readonly hint?: string;
  /** For the sentence that says what an import makes public. */
  readonly plural?: string;
  /** The option of `team add` and `team edit`, with its help. */
  readonly option?: readonly [flags: string, help: string];
  /** Records and exports have it even if it is empty. */
  readonly isAlways?: true;
  /** The form for several teams has it too. */
  readonly isShared?: true;
}

const TABLE = {
  members: {
    of: "person",
    audience: "public",
    kind: "names",
    heading: "Members",
    hint: "One on each line.",
    plural: "members",
    option: ["--members <names>", "the team's members, separated by semicolons"],
    isAlways: true,
  },
  category: {
    of: "person",
    audience: "public",
    kind: "text",
    heading: "Category",
    plural: "categories",
    option: ["--category <name>", "the team's category, such as a class or a region"],
    isAlways: true,
    isShared: true,
  },
  organization: {
    of: "person",
    audience: "public",
    kind: "text",
    heading: "Organization",
    plural: "organizations",
    option: ["--organization <name>", "the team's school, university or company"],
    isAlways: true,
    isShared: true,
  },
  country: {
    of: "person",
    audience: "public",
    kind: "code",
    heading: "Country",
    hint: "Three letters, such as DEU.",
    plural: "countries",
    option: ["--country <code>", "the team's country in three letters, such as DEU"],
    isAlways: true,
    isShared: true,
  },
  unofficial: {
    of: "person",
    audience: "anonymized",
    kind: "flag",
    heading: "Unofficial",
    hint: "Unofficial: shown on the scoreboard, but not ranked",
    option: ["--unofficial", "show the team on the scoreboard without a rank"],
    isAlways: true,
    isShared: true,
  },
  division: {
    of: "participation",
    audience: "anonymized",
    kind: "text",
    heading: "Division",
    hint: "Each division has its own ranks, medals and first solves.",
    plural: "divisions",
    option: ["--division <name>", "the team's division, which has its own ranks, medals and first solves"],
    isShared: true,
  },
  icpcId: {
    of: "participation",
    audience: "public",
    kind: "text",
    heading: "ICPC ID",
    label: "ICPC ID (public)",
    plural: "ICPC IDs",
    option: ["--icpc-id <id>", "the team's ICPC id, which is public"],
  },
  externalId: {
    of: "participation",
    audience: "organizers",
    kind: "text",
    heading: "External ID",
    label: "External ID (private)",
    plural: "external IDs",
    option: ["--external-id <id>", "an id that only organizers see; give --icpc-id too to keep both"],
  },
  label: {
    of: "participation",
    audience: "public",
    kind: "text",
    heading: "Label",
    plural: "labels",
    option: ["--label <text>", "the team's number"],
  },
  room: {
    of: "participation",
    audience: "public",
    kind: "text",
    heading: "Room",
    plural: "rooms",
    option: ["--room <name>", "the team's room"],
    isShared: true,
  },
  seat: {
    of: "participation",
    audience: "public",
    kind: "text",
    heading: "Seat",
    plural: "seats",
    option: ["--seat <text>", "the team's seat"],
  },
  hidden: {
    of: "participation",
    audience: "public",
    kind: "flag",
    heading: "Hidden",
    hint: "Hidden: not shown on the scoreboard",
    option: ["--hidden", "keep the team off the scoreboard, such as the jury's test account"],
    isShared: true,
  },
  email: {
    of: "person",
    audience: "organizers",
    kind: "addresses",
    heading: "Email",
    label: "Email address",
    option: ["--email <addresses>", "the team's email addresses, separated by commas; only organizers see them"],
  },
  language: {
    of: "person",
    audience: "organizers",
    kind: "language",
    heading: "Language",
    label: "Language of messages",
    option: ["--mail-language <code>", "the language of its mail, such as de"],
  },
  unsubscribed: {
    of: "person",
    audience: "organizers",
    kind: "mailboxes",
    heading: "Unsubscribed",
    label: "Declined announcements",
  },
} as const satisfies Record<string, Field>;

type Table = typeof TABLE;
export type FieldName = keyof Table;
/** The names of the fields whose row has these properties. */
export type FieldWith<Row> = { [Name in FieldName]: Table[Name] extends Row ? Name : never }[FieldName];
export type FieldValue<Name extends FieldName> = Values[Table[Name]["kind"]];
type Always = FieldWith<{ isAlways: true }>;
type Hyphenated<Text> = Text extends `${infer Word} ${infer Rest}` ? `${Word}-${Hyphenated<Rest>}` : Text;
export type FieldColumn = Hyphenated<Lowercase<Table[FieldName]["heading"]>>;

/** Any of the fields. */
export type SomeDetails = { readonly [Name in FieldName]?: FieldValue<Name> | undefined };
export type Details = { readonly [Name in Always]: FieldValue<Name> } & Omit<SomeDetails, Always>;
export type PersonFields = Pick<Details, FieldWith<{ of: "person" }>>;
export type ParticipationFields = Pick<Details, FieldWith<{ of: "participation" }>>;
type Filled = { readonly [Name in FieldName]?: FieldValue<Name> };
/** A row of a list has null where it does not say. */
type Source = { readonly [Name in FieldName]?: FieldValue<Name> | null | undefined };

export const FIELDS: Readonly<Record<FieldName, Field>> = TABLE;
export const FIELD_NAMES = Object.keys(TABLE) as readonly FieldName[];
export const PERSON_FIELDS = fieldsWhere(({ of }) => of === "person");
export const PARTICIPATION_FIELDS = fieldsWhere(({ of }) => of === "participation");
export const PUBLIC_FIELDS = fieldsWhere(({ audience }) => audience !== "organizers");
/** Those that the form of a class has beside the list's own columns. */
export const PRIVATE_PERSON_FIELDS = fieldsWhere(
  ({ of, audience, kind }) =>
    of === "person" && audience === "organizers" && !["mailboxes", "names", "flag"].includes(kind),
);
/** Those that a table of teams shows. How to reach a team is left out, because others may see the screen. */
export const SHOWN_FIELDS = fieldsWhere(({ kind }) => !["addresses", "language", "mailboxes"].includes(kind));

/** A team's whole record must fit into one entry of the organizers' shared map. */
export const EMAIL_CHARACTERS_MAX = 300;
export const CODE = /^(?:[A-Z]{3})?$/;

export function fieldsWhere(isWanted: (field: Field) => unknown): readonly FieldName[] {
  return FIELD_NAMES.filter((name) => Boolean(isWanted(FIELDS[name])));
}

/** An object with one value for each of these fields. */
export function byField<T>(
  names: readonly FieldName[],
  valueOf: (field: Field, name: FieldName) => T,
): Record<FieldName, T> {
  return Object.fromEntries(names.map((name) => [name, valueOf(FIELDS[name], name)])) as Record<FieldName, T>;
}

export function columnOfField(name: FieldName): FieldColumn {
  return FIELDS[name].heading.toLowerCase().replaceAll(" ", "-") as FieldColumn;
}

export function charactersMaxOf({ kind }: Field): number {
  if (kind === "code") return 3;
  return kind === "addresses" ? EMAIL_CHARACTERS_MAX : TEAM_LABEL_CHARACTERS_MAX;
}

function isFilled(value: Source[FieldName]): boolean {
  return value === true || (value != null && value !== false && value.length > 0);
}

/** Only those of the fields that have a value. */
export function filledFieldsOf(source: Source, names: readonly FieldName[] = FIELD_NAMES): Filled {
  const filled: Record<string, unknown> = {};
  for (const name of names) if (isFilled(source[name])) filled[name] = source[name];
  return filled;
}

const EMPTY = byField(
  fieldsWhere(({ isAlways }) => isAlways),
  ({ kind }) => (kind === "flag" ? false : kind === "names" ? [] : ""),
);

export function personFieldsOf(source: Source): PersonFields {
  return { ...EMPTY, ...filledFieldsOf(source, PERSON_FIELDS) } as PersonFields;
}

export function participationFieldsOf(source: Source): ParticipationFields {
  return filledFieldsOf(source, PARTICIPATION_FIELDS);
}

export function detailsOf(source: Source): Details {
  return { ...personFieldsOf(source), ...participationFieldsOf(source) };
}

export function withoutParticipation<Team extends object>(team: Team): Team {
  const entries = Object.entries(team).filter(([name]) => !PARTICIPATION_FIELDS.includes(name as FieldName));
  return Object.fromEntries(entries) as Team;
}

/** Those of the fields that any of these teams has. */
export function fieldsIn(teams: readonly Source[], names: readonly FieldName[] = FIELD_NAMES): readonly FieldName[] {
  return names.filter((name) => teams.some((team) => isFilled(team[name])));
}

/** A field as a cell that an import reads back. */
export function cellOf(source: Source, name: FieldName): string {
  const value = source[name] ?? "";
  if (typeof value !== "object") return value === true ? "yes" : value || "";
  if (FIELDS[name].kind !== "names") return value.join(", ");
  // Without a semicolon, a comma would separate two members.
  return value.join("; ") + (value.length === 1 && value[0]?.includes(",") === true ? ";" : "");
}

/** A field as a table of teams shows it. An external id that only repeats the ICPC id is left out. */
export function shownCellOf(source: Source, name: FieldName): string {
  const value = source[name];
  if (name === "externalId" && value === source.icpcId) return "";
  return Array.isArray(value) ? value.join(", ") : cellOf(source, name);
}
