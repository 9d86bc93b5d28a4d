/** What a contest's folder keeps of a real contest's record: all of its problems, whichever the round has. */
import * as v from "valibot";
import { type RecordedContest, StandingsError } from "../../problems/standings/index.ts";
import { PROBLEMS_MAX } from "../../protocol/model/messages/manifest.ts";
import { GHOSTS_MAX, NAME_CHARACTERS_MAX, nameSchema, TRIES_MAX, triesSchema, type Try } from "./ghosts.ts";

export const ghostsFileSchema = v.pipe(
  v.object({
    name: nameSchema,
    durationMs: v.number(),
    /** The label that the organizer chose for a problem's folder, or null for none. */
    chosen: v.record(v.string(), v.nullable(nameSchema)),
    notes: v.array(v.string()),
    problems: v.pipe(
      v.array(v.object({ id: nameSchema, label: nameSchema, name: nameSchema })),
      v.maxLength(PROBLEMS_MAX),
    ),
    teams: v.pipe(
      v.array(v.object({ name: nameSchema, isOfficial: v.boolean(), rank: v.optional(v.number()) })),
      v.maxLength(GHOSTS_MAX),
    ),
    tries: triesSchema,
  }),
  v.check(({ problems, teams, tries }) => tries.every(([team, at]) => team < teams.length && at < problems.length)),
);
export type GhostsFile = v.InferOutput<typeof ghostsFileSchema>;

/** `fileName` stands in if the record has no name. @throws StandingsError */
export function ghostsFileOf(contest: RecordedContest, fileName: string): GhostsFile {
  const all = triesOf(contest);
  // Hidden teams, and registered ones that never came, would only pad "14th of 63".
  const tried = new Set(all.map(([team]) => team));
  const kept = [...contest.teams.entries()].filter(([index, { rank }]) => tried.has(index) || rank !== undefined);
  if (all.length === 0) throw new StandingsError(`the ${contest.format} has no submissions during the contest`);
  if (kept.length > GHOSTS_MAX || all.length > TRIES_MAX)
    throw new StandingsError(
      `it has ${kept.length} teams and ${all.length} tries; a round can have ${GHOSTS_MAX} ghosts with ${TRIES_MAX}`,
    );
  const newIndexes = new Map(kept.map(([index], newIndex) => [index, newIndex]));
  return {
    name: shortened(contest.name) || shortened(fileName),
    durationMs: contest.durationMs,
    chosen: {},
    notes: [...contest.notes, ...notesOn(contest, all)],
    problems: contest.problems.map(({ id, label, name }) => ({
      id: shortened(id),
      label: shortened(label),
      name: shortened(name),
    })),
    teams: kept.map(([, { name, isOfficial, rank }]) => ({ name: shortened(name), isOfficial, ...(rank && { rank }) })),
    tries: all.map(([team, ...rest]) => [newIndexes.get(team) ?? 0, ...rest]),
  };
}

const resultOf = (verdict: string | null): Try[3] => (verdict === null ? "?" : verdict === "AC" ? "AC" : "WA");

/** A try that cost no penalty is not shown on a scoreboard. One without a time is made just before its solve. */
function triesOf({ submissions, untimed, durationMs }: RecordedContest): readonly Try[] {
  const placed = untimed.flatMap(({ team, problem, verdicts, beforeMs }) =>
    verdicts.map((verdict): Try => [team, problem, Math.max(0, Math.min(beforeMs, durationMs - 1)), resultOf(verdict)]),
  );
  const timed = submissions
    .filter(({ verdict, costsPenalty }) => costsPenalty || verdict === "AC" || verdict === null)
    .map(({ team, problem, ms, verdict }): Try => [team, problem, ms, resultOf(verdict)]);
  return [...placed, ...timed].sort((a, b) => a[2] - b[2]);
}

function notesOn({ untimed, submissions, outside }: RecordedContest, tries: readonly Try[]): readonly string[] {
  const pending = tries.filter(([, , , result]) => result === "?").length;
  const late = outside.filter(({ ms, verdict }) => ms > 0 && verdict === "AC").length;
  return [
    ...(late > 0 ? [`Solves at or after their contest's stated end are left out: ${late}.`] : []),
    ...(untimed.length > 0 ? ["Tries that have no time in the file appear with the solve, or at the end."] : []),
    ...(pending > 0 ? [`Tries without a verdict stay pending, as on a frozen scoreboard: ${pending}.`] : []),
    ...(submissions.some(({ score, verdict }) => verdict !== "AC" && (score ?? 0) > 0)
      ? ["Partial points are left out. Only full solves count."]
      : []),
  ];
}

function shortened(text: string): string {
  return text.replaceAll(/\s+/g, " ").trim().slice(0, NAME_CHARACTERS_MAX).toWellFormed();
}
