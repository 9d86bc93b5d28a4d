/** A team's category and organization in words. */
import type { TeamDetails } from "../../src/contest/index.ts";
import { humanLanguage } from "../texts/index.ts";

const en = {
  category: "Category",
  organization: "Organization",
  all: { category: "All categories", organization: "All organizations" },
  unofficial: "Unofficial",
  revealed: (team: string, problem: string) => `${team}: problem ${problem} (unofficial)`,
};

const es: typeof en = {
  category: "Categoría",
  organization: "Organización",
  all: { category: "Todas las categorías", organization: "Todas las organizaciones" },
  unofficial: "No oficial",
  revealed: (team, problem) => `${team}: problema ${problem} (no oficial)`,
};

export function teamWords(): typeof en {
  return { en, es }[humanLanguage.value];
}

/** For example `Unofficial · Northfield University · Year 9`. Empty if the team has no details. */
export function affiliationOf(team: TeamDetails): string {
  return [team.unofficial && teamWords().unofficial, team.organization, team.category].filter(Boolean).join(" · ");
}
