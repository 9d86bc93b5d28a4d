/** What an official contest knows about a team beyond its name. A field that is absent or empty means "none". */

/** `icpcId` is public. `externalId` is any other id, such as a student number, and stays with the organizers. */
export const OFFICIAL_TEXTS = ["division", "icpcId", "externalId", "label", "room", "seat"] as const;
type OfficialText = (typeof OFFICIAL_TEXTS)[number];
const OFFICIAL_FIELDS = [...OFFICIAL_TEXTS, "hidden"] as const;

export type OfficialDetails = { readonly [Field in OfficialText]?: string | undefined } & {
  readonly hidden?: boolean | undefined;
};

type GivenDetails = { readonly [Field in OfficialText]?: string } & { readonly hidden?: true };

/** As in roster.csv. */
export const OFFICIAL_HEADINGS: Readonly<Record<keyof OfficialDetails, string>> = {
  division: "Division",
  icpcId: "ICPC ID",
  externalId: "External ID",
  label: "Label",
  room: "Room",
  seat: "Seat",
  hidden: "Hidden",
};

/** Only the fields that have a value. */
export function officialOf(team: OfficialDetails): GivenDetails {
  const texts = OFFICIAL_TEXTS.flatMap((field) => (team[field] ? [[field, team[field]] as const] : []));
  return { ...Object.fromEntries(texts), ...(team.hidden === true && { hidden: true }) };
}

export function withoutOfficial<Team extends OfficialDetails>(team: Team): Team {
  return Object.fromEntries(Object.entries(team).filter(([field]) => !Object.hasOwn(OFFICIAL_HEADINGS, field))) as Team;
}

/** The fields that any of these teams has. */
export function officialFieldsIn(teams: readonly OfficialDetails[]): readonly (keyof OfficialDetails)[] {
  return OFFICIAL_FIELDS.filter((field) => teams.some((team) => Boolean(team[field])));
}

/** Tells the user which fields are dropped, and why. Empty if no team has any. */
export function droppedOfficialNotes(teams: readonly OfficialDetails[], reason: string): readonly string[] {
  const headings = officialFieldsIn(teams).map((field) => `"${OFFICIAL_HEADINGS[field]}"`);
  return headings.length === 0 ? [] : [`These fields are not imported: ${headings.join(", ")}. ${reason}`];
}
