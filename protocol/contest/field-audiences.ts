/** Who may see each field about a person or a machine. A field without a row is shown only to the organizers. */

/** Each audience also sees what the ones before it see. */
const AUDIENCES = [
  /** Visitors of an anonymized website. */
  "anonymized",
  /** Every member, because it is in the log, and so the archive, the scoreboard, the APIs and a website with names. */
  "public",
  /** The organizers' machines, their own exports, and their tokens for the jury. */
  "organizers",
] as const;
export type FieldAudience = (typeof AUDIENCES)[number];

export const FIELD_AUDIENCES = {
  /** A team as the log has it. The roster's `fields.ts` says what goes there. */
  team: {
    id: "public",
    revision: "public",
    displayName: "public",
    members: "public",
    category: "public",
    organization: "public",
    country: "public",
    unofficial: "anonymized",
    hidden: "public",
    division: "anonymized",
    /** The roster's `icpcId`. */
    externalId: "public",
    label: "public",
    room: "public",
    seat: "public",
    enrolled: "public",
    /** A public key. */
    login: "public",
    /** Only the team's password opens it. */
    vault: "public",
    erased: "public",
  },
  /** The jury's adjustment of a team's score. The log has the reason, but pages show it only to that team. */
  adjustment: { pointsMicros: "anonymized", penaltyMinutes: "anonymized", reason: "public" },
  /** What a machine says when it registers, and what the organizers learn about it. */
  machine: {
    id: "public",
    node: "public",
    at: "public",
    displayName: "public",
    role: "public",
    capabilities: "public",
    region: "public",
    addresses: "public",
    team: "public",
    unofficial: "anonymized",
    division: "anonymized",
    token: "organizers",
    clockOffMs: "public",
    problems: "public",
    condition: "organizers",
    folders: "organizers",
  },
} as const satisfies Record<string, Record<string, FieldAudience>>;

type Subject = keyof typeof FIELD_AUDIENCES;

export function maySee(audience: FieldAudience, subject: Subject, field: string): boolean {
  const rows: Readonly<Record<string, FieldAudience>> = FIELD_AUDIENCES[subject];
  return AUDIENCES.indexOf(audience) >= AUDIENCES.indexOf(rows[field] ?? "organizers");
}

/** Only the fields that this audience may see. */
export function visibleTo<Fields extends object>(
  audience: FieldAudience,
  subject: Subject,
  fields: Fields,
): Partial<Fields> {
  const visible = Object.entries(fields).filter(([field]) => maySee(audience, subject, field));
  return Object.fromEntries(visible) as Partial<Fields>;
}
