/** How a contest is presented in other tools: colors, organizations and medals. It is not signed. */
import type { Medals } from "./awards.ts";

export interface Appearance {
  readonly formalName: string | null;
  /** Null if the contest awards no medals. */
  readonly medals: Medals | null;
  /** By short name. */
  readonly problems: Readonly<Record<string, ProblemAppearance>>;
  readonly organizations: readonly Organization[];
  readonly groups: readonly TeamGroup[];
  /** The divisions from which people choose when they register. */
  readonly divisionChoices?: readonly string[];
  /** What contest.yaml turns off. */
  readonly turnedOff?: readonly ("balloons" | "printing")[];
}

export interface ProblemAppearance {
  readonly uuid: string | null;
  /** A colour's name, as written. */
  readonly color: string | null;
  /** `#rrggbb` */
  readonly rgb: string | null;
}

export interface TeamGroup {
  readonly id: string;
  readonly name: string;
  /** Team names. `*` matches any text, and letter case is ignored. */
  readonly teams: readonly string[];
}

export interface Organization extends TeamGroup {
  /** The three-letter code of ISO 3166-1. */
  readonly country: string | null;
}

export function isAmongTeams(displayName: string, { teams }: Pick<TeamGroup, "teams">): boolean {
  const name = folded(displayName);
  return teams.some((pattern) => matches(folded(pattern), name));
}

function folded(text: string): string {
  return text.normalize("NFKC").toLowerCase().trim();
}

/** Avoids a regular expression, which a hostile pattern could make slow. */
function matches(pattern: string, name: string): boolean {
  const [first = "", ...others] = pattern.split("*");
  const last = others.pop();
  if (last === undefined) return name === first;
  if (!name.startsWith(first) || !name.endsWith(last) || name.length < first.length + last.length) return false;
  let from = first.length;
  for (const part of others) {
    const found = name.indexOf(part, from);
    if (found < 0) return false;
    from = found + part.length;
  }
  return from <= name.length - last.length;
}
