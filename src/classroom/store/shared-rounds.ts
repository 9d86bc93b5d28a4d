/**
 * A round's summary as the organizer's machines share it. It has what standings and ratings need, and names people only
 * by their ids, so renaming, merging and erasing leave it as it is.
 */
import { deflateRawSync, inflateRawSync } from "node:zlib";
import * as v from "valibot";
import type { NodeId } from "../../../protocol/model/index.ts";
import { stateFile } from "../../../system/files/index.ts";
import type { SavedGrades } from "./book.ts";
import type { Registry } from "./records.ts";

/** Several times what the largest club needs for a round of 26 problems. */
const UNPACKED_BYTES_MAX = 128 * 1024 * 1024;

/** The packed rounds that this contest's desk has had in full, by their ids. */
export const SEASON_FILE = stateFile("season.json", v.record(v.string(), v.string()), { hasSpare: false });

/** Teams that belong to no person have no row in the standings, and are left out. */
export function packRound(grades: SavedGrades, registry: Registry, club: string): string {
  const { contest, name, startsAt, endsAt, logAt, hasPoints, weight, problems, publicTeams } = grades;
  const shown = new Set(publicTeams);
  const rows = grades.teams.flatMap((grade) => {
    const person = registry.teams.get(grade.team) ?? grade.person;
    return person === undefined ? [] : [{ grade, person }];
  });
  const round: SavedGrades = {
    contest,
    club,
    name,
    startsAt,
    endsAt,
    ...(logAt !== undefined && { logAt }),
    hasPoints,
    weight: weight ?? 1,
    problems,
    marks: { lateDeduction: null, decisions: {} },
    warnings: [],
    publicTeams:
      publicTeams == null ? null : rows.flatMap(({ grade }, index) => (shown.has(grade.team) ? [keyOf(index)] : [])),
    teams: rows.map(({ grade, person }, index) => ({
      ...grade,
      team: keyOf(index),
      name: "",
      person,
      cells: grade.cells.map(({ late: _late, ...cell }) => cell),
    })),
  };
  return deflateRawSync(JSON.stringify(round)).toString("base64");
}

/** A real key is longer than all the rest of a row, and cannot be compressed. */
function keyOf(index: number): NodeId {
  return `#${index}` as NodeId;
}

export function unpackRound(packed: string): SavedGrades {
  const text = inflateRawSync(Buffer.from(packed, "base64"), { maxOutputLength: UNPACKED_BYTES_MAX }).toString();
  return JSON.parse(text) as SavedGrades;
}
