/** Chooses the part of the standings that a format can hold, and says what is left out. */
import type { ExportedStandings } from "../../../protocol/contest/export/index.ts";
import {
  type Board,
  boardOfDivision,
  divisionNamed,
  divisionsOf,
  unknownDivisionText,
  unusedMedalNotes,
} from "../../../protocol/contest/index.ts";
import { counted, printable, printNote, usageError } from "../../support/output.ts";

const TEAMS_NAMED_MAX = 5;

/** @throws CommandError */
export function forFormat(standings: ExportedStandings, format: string, name: string | undefined): ExportedStandings {
  const whole = standings.board;
  const hasOneRanking = format === "tsv" || format.startsWith("icpc");
  if (name === undefined && !hasOneRanking) return standings;
  const [first, ...others] = divisionsOf(whole);
  const division = name === undefined ? first : divisionNamed(whole, name);
  if (name !== undefined && division === undefined) throw usageError(printable(unknownDivisionText(whole, name)));
  if (name === undefined && others.length > 0)
    warn(`this file has ${first ?? "the teams without a division"}; export the others with --division`);
  for (const note of unusedMedalNotes(standings.medals, whole.rows)) warn(note);
  const board = boardOfDivision(whole, division);
  if (format.startsWith("icpc")) checkForIcpc(board);
  return { ...standings, board };
}

function checkForIcpc({ rules, rows }: Board): void {
  if (rules !== "icpc") throw usageError("the ICPC's results file has no place for points; use csv");
  const names = rows.filter((row) => !row.unofficial && row.externalId === undefined).map((row) => row.displayName);
  if (names.length === 0) return;
  const some = names.slice(0, TEAMS_NAMED_MAX).join(", ") + (names.length > TEAMS_NAMED_MAX ? ", …" : "");
  warn(`${counted(names.length, "team has", "teams have")} no ICPC id (${some}); see dikast team edit --icpc-id`);
}

function warn(text: string): void {
  printNote(`${printable(text)}\n`);
}
