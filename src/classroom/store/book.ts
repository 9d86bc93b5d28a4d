/** A class's grade book, from the summaries that its contests keep beside their stores. */
import * as v from "valibot";
import { currentTime } from "../../../system/clock/index.ts";
import {
  type BookPerson,
  type ContestGrades,
  type EntrantGrade,
  type GradeBook,
  gradeBookOf,
  hasWorkOrMarks,
  type Marks,
} from "../rules/grades/index.ts";
import { stateFile } from "../../../system/files/index.ts";
import {
  type ClassRecord,
  isErased,
  isMember,
  isPerson,
  membersOf,
  peopleOf,
  personBehind,
  type Registry,
} from "./records.ts";

export interface SavedGrades extends ContestGrades {
  /** Null before the start, and during a pause. */
  readonly endsAt: number | null;
  /** The time of the last block that they include. */
  readonly logAt?: number;
  readonly marks: Marks;
  /** Why the grades may still change, apart from the time that is left. */
  readonly warnings: readonly string[];
  /** The warnings that an archive's log does not show, such as who has not been heard. */
  readonly outage?: readonly string[];
  /** In a club, the teams on the public scoreboard. Null while the round runs, or its scoreboard is frozen. */
  readonly publicTeams?: readonly string[] | null;
}

const grades = v.custom<SavedGrades>((value) => v.is(v.looseObject({ contest: v.string() }), value));
const summary = v.object({
  /** False while the contest is open, and so after a crash. The contest must then be read again. */
  isCurrent: v.boolean(),
  /** The next end, if there is one. A contest that stays closed across it has an outage to report. */
  expiresAt: v.optional(v.number()),
  grades,
});
export const GRADES_FILE = stateFile("grades.json", summary, { hasSpare: false });

/** The contests of these classes, and those of the classes that their people have come from. */
export function contestsForBook(registry: Registry, classes: readonly ClassRecord[]): ReadonlySet<string> {
  const ids = new Set([...classes.map(({ id }) => id), ...moversInto(registry, classes).keys()]);
  return new Set([...registry.contests].flatMap(([contest, id]) => (ids.has(id) ? [contest] : [])));
}

/** The members who have left another class, by that class. */
function moversInto(registry: Registry, classes: readonly ClassRecord[]): ReadonlyMap<string, ReadonlySet<string>> {
  const movers = new Map<string, Set<string>>();
  for (const { id, kind } of classes) {
    const members = kind === "class" ? membersOf(registry, id) : [];
    for (const other of registry.classes.values()) {
      const moved = members.filter(
        ({ places }) => other.kind === "class" && places[other.id]?.hasLeft && !places[other.id]?.isUndone,
      );
      // When most of a class has moved on together, a new year has begun, and its grades start afresh.
      if (moved.length === 0 || (moved.length > 2 && moved.length * 2 > members.length)) continue;
      movers.set(other.id, new Set([...(movers.get(other.id) ?? []), ...moved.map((person) => person.id)]));
    }
  }
  return movers;
}

export function bookOf(
  registry: Registry,
  classes: readonly ClassRecord[],
  contests: readonly ContestGrades[],
  best: number | null,
  now = currentTime(),
): GradeBook {
  const personOf = ({ team, person }: EntrantGrade): string => personBehind(registry, team, person)?.id ?? team;
  const people = new Map<string, BookPerson>();
  for (const { id: classId } of classes) {
    for (const person of peopleOf(registry, classId)) {
      const { id, name, listed, unofficial } = person;
      const present = classes.find((each) => isMember(person, each.id));
      if (present === undefined || present.id === classId)
        people.set(id, { id, name, listed, unofficial, status: present === undefined ? "left" : "member" });
    }
  }
  const movers = moversInto(registry, classes);
  const columns = contests.flatMap((contest): readonly ContestGrades[] => {
    const classId = registry.contests.get(contest.contest) ?? "";
    if (classes.some(({ id }) => id === classId)) return [contest];
    const teams = contest.teams.filter((grade) => movers.get(classId)?.has(personOf(grade)));
    return teams.length === 0 ? [] : [{ ...contest, teams }];
  });
  for (const grade of columns.flatMap(({ teams }) => teams)) {
    const id = personOf(grade);
    const known = registry.people.get(id);
    if (people.has(id) || isErased(known)) continue;
    // Someone whose import was undone keeps a row only if they have done something.
    if (isPerson(known) && !hasWorkOrMarks(grade)) continue;
    people.set(id, {
      id,
      name: isPerson(known) ? known.name : grade.name,
      listed: undefined,
      unofficial: false,
      status: "unlisted",
    });
  }
  const isRanked = classes.every(({ kind }) => kind === "club");
  return gradeBookOf([...people.values()], columns, { isRanked, best, personOf, now });
}
