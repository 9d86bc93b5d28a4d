/** Exports of released modules that no other module has any more. `paths/table.mjs` forwards to them. */
import { CONTEST_SETTINGS } from "../protocol/contest/settings/index.ts";
import { type Membership, membershipIn } from "../src/node/config/contests.ts";

export const DEFAULTS = {
  sessionMs: CONTEST_SETTINGS.sessionLength.default,
  clusterSize: CONTEST_SETTINGS.clusterSize.default,
  councilSize: CONTEST_SETTINGS.councilSize.default,
  checksPercent: CONTEST_SETTINGS.checksPercent.default,
  attemptsMax: 4,
} as const;

export async function loadMembership(directory: string): Promise<Membership | undefined> {
  return await Promise.resolve(membershipIn(directory));
}

/** The compiler itself has GCC's order, so there is nothing to rewrite. */
export function withGccArgumentOrder<Sources>(program: { readonly sources: Sources }): Sources {
  return program.sources;
}
