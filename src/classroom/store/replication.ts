/** Keeps the registry's and one desk's copies of a class's people equal. Only the records that have changed travel. */
import { isDeepStrictEqual } from "node:util";
import type { LwwMap, Versioned } from "../../node/desk/index.ts";
import { outlastsContest, type TeamStore } from "../../node/roster/index.ts";
import { isErased, isPerson, type Registry } from "./records.ts";

export type Versions = readonly (readonly [id: string, record: Versioned])[];

/** The desk's records among these that the registry lacks. */
export function newerOnDesk({ people }: Registry, desk: LwwMap, store: TeamStore, ids: readonly string[]): Versions {
  return ids.flatMap((id) => {
    const version = outlastsContest(store.personOf(id)) ? desk.section("person").versioned(id) : undefined;
    return version !== undefined && people.lacks(id, version) ? [[id, version] as const] : [];
  });
}

export function takeOver({ people, teams, contests, erasing }: Registry, contest: string, versions: Versions): void {
  for (const [id, version] of versions) {
    const before = people.get(id);
    people.merge(id, version);
    const after = people.get(id);
    if (isErased(after) && !isErased(before))
      for (const each of before === undefined ? [contest] : contests.keys()) erasing.add(each);
    // Her first round's summary may know her only as this team.
    const first = isPerson(after) ? after.firstTeam : undefined;
    if (first !== undefined && first !== id && !teams.has(first)) teams.set(first, id);
  }
}

export async function putOnDesk({ people }: Registry, desk: LwwMap, ids: Iterable<string>): Promise<void> {
  const section = desk.section("person");
  const versions = Array.from(ids, (id) => [id, people.versionOf(id) as Versioned] as const);
  await section.mergeVersioned(versions.filter(([id, version]) => !isDeepStrictEqual(section.versioned(id), version)));
}
