/** What a club's new round takes over from its last one, apart from the members. */
import { classNamed, readRegistry } from "../classroom/store/index.ts";
import { contestsIn, isFinished, type KnownContest, scheduleIn, type Settings } from "../node/config/index.ts";
import { loadOrganized, nextRoundSecret, type OrganizeOptions } from "../node/organizer/index.ts";
import { wasPublic } from "./own-reach.ts";
import { chosenSettings, savedSettings } from "./saved-settings.ts";

const OF_LISTENER = ["guests", "tlsCert", "tlsKey"] as const;
const OF_PROXY = ["guestsUrl", "trustedProxies"] as const;

/** Undefined for a class, and for a club that has no finished round. @throws TeamError */
function lastRoundOf(root: string, className: string): KnownContest | undefined {
  const registry = readRegistry(root);
  const { id, kind } = classNamed(registry, className);
  if (kind !== "club") return undefined;
  return contestsIn(root)
    .filter(({ contest, directory }) => registry.contests.get(contest) === id && isFinished(directory))
    .toSorted((a, b) => startOf(b) - startOf(a))[0];
}

/** @throws TeamError */
export async function previousRoundOf(root: string, className: string): Promise<OrganizeOptions["previousRound"]> {
  const round = lastRoundOf(root, className);
  if (round === undefined) return undefined;

  const keepsStandbys = scheduleIn(round.directory)?.passesOnStandbys === true;
  const secret = keepsStandbys ? (await loadOrganized(round.directory))?.recoverySecret : undefined;
  return { contest: round.contest, recoverySecret: secret && nextRoundSecret(secret) };
}

function startOf({ directory }: KnownContest): number {
  return scheduleIn(directory)?.startsAt ?? 0;
}

/**
 * The options with which a club's last round served browsers, for a draft in the page. The process may have been
 * started without them this week. Undefined unless the draft is a club's next round.
 */
export async function lastRoundAddress(
  root: string,
  folder: string,
  given: Settings,
): Promise<{ readonly settings: Partial<Settings>; readonly isPublic: boolean } | undefined> {
  const draft = (await (await import("../setup/index.ts")).draftsIn(root)).find((each) => each.folder === folder);
  const round = draft?.class === undefined || draft.hasPreset ? undefined : lastRoundOf(root, draft.class);
  if (round === undefined) return undefined;

  const saved = await savedSettings(round.directory);
  const isPublic = await wasPublic(round.directory);
  const own = new Set([...(given.explicit ?? []), ...Object.keys(chosenSettings(given))]);
  const keys = [...OF_LISTENER, ...(isPublic ? OF_PROXY : [])].filter((key) => key in saved && !own.has(key));
  return { settings: Object.fromEntries(keys.map((key) => [key, saved[key]])), isPublic };
}
