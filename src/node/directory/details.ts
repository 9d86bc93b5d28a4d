/** What an entry says beyond the invite and the start. It is signed separately, so that earlier releases skip it. */
import { hash, integer, list, nullable, type ShapeOf, struct, text } from "../../../protocol/model/codec.ts";
import { DURATION_MS_MAX, INSTANT_MAX } from "../../../protocol/model/messages/manifest.ts";

export const DETAILS_KIND = "directory-details";
export const DETAILS_BYTES_MAX = 48 * 1024;
export const DESCRIPTION_CHARACTERS_MAX = 2_000;
export const ORGANIZER_CHARACTERS_MAX = 60;
/** The top of the scoreboard. `dikast site` publishes all of it. */
export const RESULT_ROWS_MAX = 100;
export const NAME_CHARACTERS_MAX = 200;
const PEOPLE_MAX = 10_000_000;
/** It becomes a link, so it must not be a `javascript:` address. */
export const WEB_ADDRESS = /^https?:\/\/[\w.:[\]-]+(?:\/[\w/.#=%~-]*)?$/;

const results = struct({
  teams: integer(0, PEOPLE_MAX),
  /** An unofficial team has rank 0. So has a division's heading, whose score is empty. */
  rows: list(
    struct({ rank: integer(0, PEOPLE_MAX), name: text(NAME_CHARACTERS_MAX), score: text(60) }),
    RESULT_ROWS_MAX,
  ),
});

export const details = struct({
  /** The hash of the signed invite and start, so that these cannot be combined with older details. */
  listing: hash,
  /** When it was signed. A forum keeps the latest. */
  at: integer(0, INSTANT_MAX),
  description: text(DESCRIPTION_CHARACTERS_MAX),
  /** The name that the organizer has chosen. */
  organizer: text(ORGANIZER_CHARACTERS_MAX),
  /** From the start to the end as they are now, which includes pauses. */
  durationMs: integer(0, 2 * DURATION_MS_MAX),
  registered: integer(0, PEOPLE_MAX),
  /** Where contestants without dikast take part. */
  guestsUrl: nullable(text(400, WEB_ADDRESS)),
  /** Null until they are final. */
  results: nullable(results),
});
export type Details = Omit<ShapeOf<typeof details>, "listing">;

/** What the organizer types. An empty `url` means that the contest is posted nowhere. */
export type Posting = Readonly<Record<"url" | "description" | "organizer", string>>;

/** @throws what `refuse` returns */
export function checkedPosting(given: Posting, refuse: (reason: string) => Error): Posting {
  const url = given.url.trim();
  if (url !== "" && !/^https?:$/.test(URL.parse(url)?.protocol ?? ""))
    throw refuse(`"${url}" is not a forum's address, such as https://forum.example.org`);
  const bounded = (name: string, typed: string, charactersMax: number): string => {
    const plain = typed.replaceAll(/\r\n?/g, "\n").trim().toWellFormed();
    if (plain.length <= charactersMax) return plain;
    throw refuse(`the ${name} has ${plain.length} characters, and a forum takes at most ${charactersMax}`);
  };
  return {
    url,
    description: bounded("description", given.description, DESCRIPTION_CHARACTERS_MAX),
    organizer: bounded("organizer's name", given.organizer, ORGANIZER_CHARACTERS_MAX),
  };
}
