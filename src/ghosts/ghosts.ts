/** A round's ghosts, and how much of their contest has happened at a given time. */
import * as v from "valibot";
import { PROBLEMS_MAX } from "../../protocol/model/messages/manifest.ts";

/** The ICPC's largest online preliminaries have about 2,800 teams and 60,000 tries. */
export const GHOSTS_MAX = 5_000;
export const TRIES_MAX = 150_000;
export const NAME_CHARACTERS_MAX = 120;

export const nameSchema = v.pipe(v.string(), v.maxLength(NAME_CHARACTERS_MAX));
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** The team's index, the problem's index, the milliseconds since the start, and the result. `?` is pending. */
const trySchema = v.tuple([count, count, count, v.picklist(["AC", "WA", "?"])]);
export type Try = v.InferOutput<typeof trySchema>;

export const triesSchema = v.pipe(v.array(trySchema), v.maxLength(TRIES_MAX));

export const ghostsSchema = v.object({
  /** The real contest's. */
  name: nameSchema,
  /** The id that each of its problems has in the round, or null if the round lacks it. */
  problems: v.pipe(v.array(v.nullable(nameSchema)), v.maxLength(PROBLEMS_MAX)),
  teams: v.pipe(v.array(v.object({ name: nameSchema, isOfficial: v.boolean() })), v.maxLength(GHOSTS_MAX)),
  /** Earliest first. */
  tries: triesSchema,
});
export type Ghosts = v.InferOutput<typeof ghostsSchema>;

/** No try from the future, and no result from the freeze. Both times count from the start. */
export function visibleAt(ghosts: Ghosts, elapsedMs: number, frozenFromMs: number | null): Ghosts {
  const tries = ghosts.tries
    .filter(([, , ms]) => ms < elapsedMs)
    .map((each): Try => (each[2] < (frozenFromMs ?? Infinity) ? each : [each[0], each[1], each[2], "?"]));
  return { ...ghosts, tries };
}
