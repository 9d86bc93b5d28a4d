/** A club's ratings, for its coach. */
import type { Ratings } from "../../api/views/index.ts";
import type { Spreadsheet } from "../../archive/index.ts";
import { classNamed, type ClassRecord, clubRatings, readRegistry, refuse } from "../store/index.ts";
import { type ClassHost, updateClubRounds } from "./contests.ts";

/** @throws TeamError */
export async function ratingsIn(host: ClassHost, name: string, search: string): Promise<Ratings> {
  const club = clubNamed(host, name);
  // A search narrows what the page has just loaded.
  if (search === "") await updateClubRounds(host, [club.id]);
  return await clubRatings(host.options.root, club, search, false);
}

/** @throws TeamError */
export async function ratingsSheet(host: ClassHost, name: string): Promise<Spreadsheet> {
  const club = clubNamed(host, name);
  await updateClubRounds(host, [club.id]);
  const { rounds, rows } = await clubRatings(host.options.root, club, "", true);
  const { spreadsheetOf } = await import("../../archive/index.ts");
  const lines = rows.map((row) => [row.place, row.name, row.rating, ...row.curve.map((each) => each ?? "")]);
  return await spreadsheetOf(`${club.name} ratings`, [["Rank", "Name", "Rating", ...rounds], ...lines], []);
}

function clubNamed({ options }: ClassHost, name: string): ClassRecord {
  const record = classNamed(readRegistry(options.root), name);
  if (record.kind !== "club")
    throw refuse("DIKAST_NOT_FOUND", `${record.name} is a class, and only a club has ratings`);
  return record;
}
