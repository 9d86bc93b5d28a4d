/** The roster of a hosted contest. */
import { computed } from "@preact/signals";
import type { RosterTeam } from "../../../src/api/operations/index.ts";
import { resource } from "../../resource.ts";

export const rosterReply = resource("roster", {});

/** Null while loading. */
export const teams = computed<readonly RosterTeam[] | null>(() => rosterReply.value?.teams ?? null);

export type Label = "category" | "organization";

/** The categories or organizations in use, sorted, each with its teams. */
export function labelsOf(label: Label): readonly (readonly [string, readonly RosterTeam[]])[] {
  const groups = new Map<string, RosterTeam[]>();
  for (const team of teams.value ?? []) {
    const group = groups.get(team[label]) ?? [];
    if (team[label] !== "" && group.push(team) === 1) groups.set(team[label], group);
  }
  return [...groups].sort(([a], [b]) => a.localeCompare(b, undefined, { numeric: true }));
}
