/** Makes classes of contests that have their own rosters. Their logs and keys stay as they are. */
import { existsSync } from "node:fs";
import path from "node:path";
import type { ContestGroup } from "../../api/views/index.ts";
import { described, ROSTER_FILE, type RosterRow } from "../rules/roster/index.ts";
import { classLike, newClassFor, importList } from "../store/editing/index.ts";
import { type ClassRecord, membersOf, type Registry, type SavedGrades } from "../store/index.ts";
import type { KnownContest } from "../../node/config/index.ts";
import { readFolderRoster } from "../../node/roster/index.ts";
import type { GradedContest } from "./contests.ts";

export interface EarlierRoster {
  readonly grades: SavedGrades;
  readonly rows: readonly RosterRow[];
}

export function isUngrouped({ contests }: Registry, { contest, role, directory }: KnownContest): boolean {
  return role === "sage" && !contests.has(contest) && existsSync(path.join(directory, ROSTER_FILE));
}

/** Oldest first. */
export async function rostersOf(contests: readonly GradedContest[]): Promise<readonly EarlierRoster[]> {
  const rosters: EarlierRoster[] = [];
  for (const { known, grades } of contests.toSorted((a, b) => startOf(a) - startOf(b)))
    rosters.push({ grades, rows: (await readFolderRoster(known.directory))?.rows ?? [] });
  return rosters;
}

/** Imports the rosters one after the other, as if the teacher had used classes all along. */
export function groupContests(
  registry: Registry,
  rosters: readonly EarlierRoster[],
  kind: ClassRecord["kind"],
  into?: ClassRecord,
): readonly ContestGroup[] {
  const existing = new Set(registry.classes.keys());
  const inUse = new Set([...existing].filter((id) => membersOf(registry, id).length > 0));
  const groups = new Map<string, Omit<ContestGroup, "members">>();
  for (const { grades, rows } of rosters) {
    const target = into ?? classLike(registry, rows) ?? newClassFor(registry, rows, grades.name, kind);
    const isPast = inUse.has(target.id) || rows.length === 0;
    const { people, summary, notes, questions } = importList(registry, target, rows, isPast ? "past" : "replay");
    const teams = new Map(grades.teams.map(({ name, team }) => [name, team]));
    for (const [index, { id }] of people.entries()) {
      const team = teams.get(rows[index]?.name ?? "");
      if (team !== undefined) registry.teams.set(team, id);
    }
    registry.contests.set(grades.contest, target.id);
    const found = summary.flatMap(({ type, name, from }) => {
      if (type === "renamed") return [`${from} and ${name} are one person.`];
      return type === "moved" ? [`${name} has come from ${from}.`] : type === "left" ? [`${name} has left.`] : [];
    });
    for (const { candidates, suggestion, ...row } of questions) {
      const chosen = candidates.find(({ id }) => id === suggestion);
      found.push(
        `Check this: ${described(row)} in ${grades.name} counts as ${chosen ? described(chosen) : "someone new"}.`,
      );
    }
    const before = groups.get(target.id);
    groups.set(target.id, {
      name: target.name,
      isNew: !existing.has(target.id),
      contests: [...(before?.contests ?? []), grades.name],
      notes: [...new Set([...(before?.notes ?? []), ...found, ...notes])],
    });
  }
  if (groups.size > 0) registry.lastChange = undefined;
  return Array.from(groups, ([id, group]) => ({ ...group, members: membersOf(registry, id).length }));
}

function startOf({ grades, known }: GradedContest): number {
  return grades.startsAt ?? known.usedAt ?? 0;
}
