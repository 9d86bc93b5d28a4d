/** A club's ratings, for its coach. */
import { useState } from "preact/hooks";
import { RatingsTable } from "../../club/ratings.tsx";
import { clubTexts } from "../../texts/en/club.ts";
import { memberTexts } from "../../texts/en/organizer/members.ts";
import { useResource } from "../../use-resource.ts";
import { Pending } from "../parts.tsx";

export function ClubRatings({ club }: { readonly club: string }) {
  const words = memberTexts();
  const [search, setSearch] = useState("");
  const reply = useResource("club-ratings", { class: club, search });
  const ratings = reply.value?.ratings;
  return (
    <>
      <input
        class="input"
        type="search"
        maxLength={100}
        aria-label={words.searchRatings}
        placeholder={words.searchRatings}
        value={search}
        onInput={(event) => setSearch(event.currentTarget.value)}
      />
      {ratings === undefined ? <Pending fault={reply.fault} /> : <RatingsTable ratings={ratings} />}
      {ratings?.count === 0 && <p class="card empty">{search === "" ? words.noRatings : words.noMatch}</p>}
      <p class="muted small">
        {ratings !== undefined && ratings.count > ratings.rows.length && `${clubTexts().cut(ratings.count)} `}
        {clubTexts().ratingsMore}
      </p>
    </>
  );
}
