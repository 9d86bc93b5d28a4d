/** Adds or changes single people. Neither reads anyone but those who have the same name or username. */
import { filledFieldsOf, type RosterRow, type SomeDetails } from "../../../classroom/rules/roster/index.ts";
import { lookAlikeKeys } from "../../../../protocol/model/index.ts";
import { TeamError } from "../records.ts";
import { type Cells, fieldsInCells, withCellsOf } from "./cells.ts";
import { assertRoom, Draft, type Entry, isMember, type PeopleList, withPlace } from "./list.ts";

/** Fields that are absent stay as they are, and an empty value clears one. */
export type TeamChange = SomeDetails & { readonly name?: string | undefined; readonly username?: string | undefined };

/** `headings` are those of the list's imported columns. @throws TeamError */
export function added<E extends Entry>(
  list: PeopleList<E>,
  row: RosterRow,
  headings: readonly string[] = [],
  cells: Cells = {},
): E {
  assertRoom(list, list.size() + 1);
  const created = list.create(row.name, row.username || new Draft(list).newUsername(row.name), row.password);
  const listed = { headings, rows: [headings.map(() => "")] };
  const details = { ...filledFieldsOf(row), ...fieldsInCells(listed, cells) };
  const entry = withPlace({ ...created, ...details }, list.id, { position: list.nextPosition(), hasLeft: false });
  assertFree(list, undefined, entry);
  // The list's usernames are the school's, and its platform would not know a generated one.
  return { ...withCellsOf(undefined, { ...entry, username: row.username, listed }, cells), username: entry.username };
}

/** The same change to each of these people. @throws TeamError */
export function edited<E extends Entry>(
  list: PeopleList<E>,
  people: readonly E[],
  change: TeamChange,
  cells: Cells = {},
): readonly E[] {
  if (people.length > 1 && (change.name ?? change.username) !== undefined)
    throw new TeamError("DIKAST_NAME_TAKEN", "several teams cannot have the same name or username");
  const given = Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined));
  return people.map((before) => {
    const after: E = {
      ...before,
      ...(replacesIcpcId(before, change) && { icpcId: "" }),
      ...fieldsInCells(before.listed, cells),
      ...given,
    };
    assertFree(list, before, after);
    return withCellsOf(before, after, cells);
  });
}

/**
 * Whether a new external id also clears the ICPC id, which it does if that was the team's only id.
 * `--external-id` then corrects that id, and the exports must not keep the wrong one.
 */
function replacesIcpcId(team: Entry, { externalId }: TeamChange): boolean {
  if (externalId === undefined || !team.icpcId) return false;
  return externalId !== team.icpcId && (!team.externalId || team.externalId === team.icpcId);
}

/** A name or a username that stays the same is not checked. @throws TeamError */
function assertFree<E extends Entry>(
  list: PeopleList<E>,
  before: E | undefined,
  { id, name, username, places }: E,
): void {
  const namesake =
    list.kind === "roster" && name !== before?.name ? list.withName(name).find((other) => other.id !== id) : undefined;
  if (namesake !== undefined) {
    const isSame = lookAlikeKeys(name)[0] === lookAlikeKeys(namesake.name)[0];
    const reason = isSame ? "is taken" : `looks too much like ${namesake.name}, which is taken`;
    throw new TeamError("DIKAST_NAME_TAKEN", `the name ${name} ${reason}; choose another one`);
  }
  const isRival = (other: E): boolean => other.id !== id && Object.keys(places).some((each) => isMember(other, each));
  const owner = username === before?.username ? undefined : list.withUsername(username).find(isRival);
  if (owner !== undefined)
    throw new TeamError("DIKAST_NAME_TAKEN", `${owner.name} already has the username ${username}`);
}
