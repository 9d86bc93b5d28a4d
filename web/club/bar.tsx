/**
 * The line under the header of a club's round. It leads to the standings, the member's rounds and the next round.
 *
 * `season` has the club's standings. `GUEST_CONTEST` is undefined on a node's own page, whose user must join the next
 * round with its link. `data-leaves` marks a link that loads another page.
 */
import { useEffect } from "preact/hooks";
import { contestPath } from "../../protocol/model/contest-path.ts";
import { GUEST_CONTEST, urlAt } from "../base.ts";
import { status } from "../state/contest.ts";
import { clubTexts } from "../texts/en/club.ts";
import { t } from "../texts/index.ts";
import { useResource } from "../use-resource.ts";
import { hasJustArrived } from "./arrival.ts";
import { season, useSeason } from "./season.ts";

/** Only the first reply can redirect to the next round, so that no one is taken away from what she is reading. */
let mayRedirect = true;

export function ClubBar() {
  useSeason();
  const words = clubTexts();
  const { club, current } = season.value ?? {};
  const next = status.value?.phase === "ended" && current?.contest !== status.value.contest ? current : null;
  const isNode = GUEST_CONTEST === undefined;
  const address = next == null || isNode ? null : urlAt(contestPath(next.contest));

  useEffect(() => {
    if (season.value === undefined || status.value === null) return;
    if (mayRedirect && address !== null && hasJustArrived()) location.replace(address);
    mayRedirect = false;
  }, [season.value, status.value === null]);

  if (club === undefined) return isNode && season.value === null ? <OfflineBar /> : null;
  return (
    <nav class="banner tone-pending" aria-label={club}>
      <strong>{club}</strong>
      <a href="/season">{words.standings}</a>
      <a href="/season/practice">{t().frame.practice}</a>
      <a href={urlAt()} data-leaves>
        {words.rounds}
      </a>
      {next != null && isNode && (
        <a class="button primary compact" href={urlAt()} data-leaves>
          {words.joinWithLink(next.name)}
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

/** The standings come from the organizer's machine, but a member's node has her practice without it. */
function OfflineBar() {
  // Past the last problem, the reply has only the club's name.
  const club = useResource("practice-list", { offset: Number.MAX_SAFE_INTEGER }).value?.list?.club;
  if (club === undefined) return null;
  return (
    <nav class="banner tone-pending" aria-label={club}>
      <strong>{club}</strong>
      <a href="/season/practice">{t().frame.practice}</a>
    </nav>
  );
}
