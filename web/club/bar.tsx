/** The line under the header of a club's round. It leads to the standings, the member's rounds and the next round. */
import { useEffect } from "preact/hooks";
import { contestPath } from "../../protocol/model/contest-path.ts";
import { GUEST_CONTEST, urlAt } from "../base.ts";
import { status } from "../state/contest.ts";
import { clubTexts } from "../texts/en/club.ts";
import { hasJustArrived } from "./arrival.ts";
import { season, useSeason } from "./season.ts";

/** Only the first reply can forward, so that no one is taken away from what she is reading. */
let mayForward = true;

export function ClubBar() {
  useSeason();
  const words = clubTexts();
  const { club, current } = season.value ?? {};
  // A node joins the next round with that round's link.
  const next = GUEST_CONTEST !== undefined && status.value?.phase === "ended" ? current : null;
  const address = next == null || next.contest === GUEST_CONTEST ? null : urlAt(contestPath(next.contest));

  useEffect(() => {
    if (season.value === undefined || status.value === null) return;
    if (mayForward && address !== null && hasJustArrived()) location.replace(address);
    mayForward = false;
  }, [season.value, status.value === null]);

  if (club === undefined) return null;
  return (
    <nav class="banner tone-pending" aria-label={club}>
      <strong>{club}</strong>
      <a href="/season">{words.standings}</a>
      {GUEST_CONTEST !== undefined && (
        <a href={urlAt()} data-leaves>
          {words.rounds}
        </a>
      )}
      {next != null && address !== null && (
        <a class="button primary compact" href={address} data-leaves>
          {words.goTo(next.name)}
        </a>
      )}
    </nav>
  );
}
