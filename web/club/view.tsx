/**
 * `/season`: the standings of the round's club. `/season/practice` has its problems for practice.
 *
 * Only a guest gets links to the other rounds and to her earlier programs.
 */
import { GUEST_CONTEST, urlAt } from "../base.ts";
import { clubTexts } from "../texts/en/club.ts";
import { RatingsTable } from "./ratings.tsx";
import { season, useSeason } from "./season.ts";
import { SeasonTable } from "./table.tsx";
import { lazy, Placeholder } from "../parts/lazy.tsx";
import { route } from "../router.ts";

const Practice = lazy(async () => (await import("./practice.tsx")).PracticeView);

export function SeasonView() {
  return route.value[1] === "practice" ? <Practice /> : <Standings />;
}

function Standings() {
  useSeason();
  const words = clubTexts();
  if (season.value === undefined) return <Placeholder />;
  if (season.value === null) return <p class="empty">{words.unavailable}</p>;
  const isGuest = GUEST_CONTEST !== undefined;
  return (
    <div class="sheet">
      <div class="sheet-head">
        <h1>{words.title(season.value.club)}</h1>
        {isGuest && (
          <a href={urlAt(undefined, "/history")} data-leaves>
            {words.programs}
          </a>
        )}
      </div>
      <SeasonTable season={season.value} hasLinks={isGuest} />
      {season.value.ratings.count > 0 && (
        <>
          <h2 class="ratings-title">{words.ratings}</h2>
          <RatingsTable ratings={season.value.ratings} />
          <p class="muted small">{words.ratingsMore}</p>
        </>
      )}
    </div>
  );
}
