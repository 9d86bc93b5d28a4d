/**
 * The standings of the contest's club, and the way to its current round.
 *
 * A *season* is a club's standings over its rounds.
 */
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { poll } from "../../system/clock/index.ts";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { Season } from "../../src/api/views/index.ts";
import { call } from "../node.ts";
import { status } from "../state/contest.ts";

/**
 * After the end the page polls, because no event of this contest announces another round. It does so without a club
 * too, because a finished contest can still become a club's first round.
 */
const POLL_MS = { club: 10_000, other: 30_000 };

/** Undefined until the first reply, and null if there are no standings. */
export const season = signal<Season | null | undefined>(undefined);

async function reload(): Promise<void> {
  const reply = await call("season", {}).catch(logRoutine(FETCH_ERRORS, "read the club's standings"));
  // The standings stay while the organizer's machine is away.
  season.value = reply?.season ?? season.peek() ?? null;
}

/** Keeps `season` up to date while the component is shown. */
export function useSeason(): void {
  const { phase, frozen } = status.value ?? {};
  const isClub = season.value != null;
  useEffect(() => void reload(), [phase, frozen]);
  useEffect(() => {
    if (phase !== "ended") return;
    return poll(() => void (document.hidden || reload()), POLL_MS[isClub ? "club" : "other"]);
  }, [phase, isClub]);
}
