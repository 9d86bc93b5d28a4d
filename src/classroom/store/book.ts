/**
 * Builds the grade book of one or more classes: a row for each person, and a column for each contest. It reads the
 * summaries that the contests keep beside their stores, so no contest has to be opened.
 *
 * - The `registry` has all classes and people of a data directory, and says which class each contest belongs to.
 * - A person has a place in every class that she is or was in.
 * - A mover has left one class for another, and takes her grades with her.
 *
 * A contest's summary is its `grades.json`.
 */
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

/** In a smaller group, even a majority that moves together is taken for single movers. */
const NEW_YEAR_MOVERS_MIN = 3;

/** A contest's grades as its summary stores them. */
export interface SavedGrades extends ContestGrades {
  /** Null before the start, and during a pause. */
  readonly endsAt: number | null;
  /** The time of the last block of the log that these grades include. */
  readonly logAt?: number;
  readonly marks: Marks;
  /** Why the grades may still change, apart from the time that is left. */
  readonly warnings: readonly string[];
  /** The same warnings, each with its kind. A summary that was saved by 0.11.0 or earlier lacks them. */
  readonly open?: readonly { readonly kind: string; readonly text: string }[];
  /** The warnings that an archive's log does not show, such as whose browser has been silent since an outage. */
  readonly outage?: readonly string[];
  /** In a club, the teams on the public scoreboard. Null while the round runs, or its scoreboard is frozen. */
  readonly publicTeams?: readonly string[] | null;
  /** Present if another machine has shared these grades. This one's registry may not know the contest. */
  readonly club?: string;
}

type Column = ContestGrades & Pick<SavedGrades, "club">;

const gradesSchema = v.custom<SavedGrades>((value) => v.is(v.looseObject({ contest: v.string() }), value));
const summarySchema = v.object({
  /** False while the contest is open, and so after a crash. The contest must then be read again. */
  isCurrent: v.boolean(),
  /** When the contest next ends, if ever. If it is not open at that time, the summary lacks that outage. */
  expiresAt: v.optional(v.number()),
  grades: gradesSchema,
});
export const GRADES_FILE = stateFile("grades.json", summarySchema, { hasSpare: false });

/** The contests of these classes, and those of the classes that their people have come from. */
export function contestsForBook(registry: Registry, classes: readonly ClassRecord[]): ReadonlySet<string> {
  const ids = new Set([...classes.map(({ id }) => id), ...moversInto(registry, classes).keys()]);
  return new Set([...registry.contests].flatMap(([contest, id]) => (ids.has(id) ? [contest] : [])));
}

/** The ids of these classes' movers, by the class that they have left. */
function moversInto(registry: Registry, classes: readonly ClassRecord[]): ReadonlyMap<string, ReadonlySet<string>> {
  const movers = new Map<string, Set<string>>();
  for (const { id, kind } of classes) {
    const members = kind === "class" ? membersOf(registry, id) : [];
    for (const former of registry.classes.values()) {
      if (former.kind !== "class") continue;
      // A place that an undone import gave was never really held.
      const moved = members.filter(({ places }) => places[former.id]?.hasLeft && !places[former.id]?.isUndone);
      if (moved.length === 0) continue;

      // When most of a class has moved on together, a new year has begun, and its grades start afresh.
      const isNewYear = moved.length >= NEW_YEAR_MOVERS_MIN && moved.length > members.length / 2;
      if (isNewYear) continue;

      movers.set(former.id, new Set([...(movers.get(former.id) ?? []), ...moved.map((person) => person.id)]));
    }
  }
  return movers;
}

/** @param best how many of each person's best contests count, or null for all */
export function bookOf(
  registry: Registry,
  classes: readonly ClassRecord[],
  contests: readonly Column[],
  best: number | null,
  now = currentTime(),
): GradeBook {
  const personOf = (grade: EntrantGrade): string => personIdOf(registry, grade);
  const people = listedPeople(registry, classes);
  const columns = columnsOf(registry, classes, contests);

  // Those who took part without being on a class list get rows too.
  for (const grade of columns.flatMap(({ teams }) => teams)) {
    const id = personOf(grade);
    const record = registry.people.get(id);
    if (people.has(id) || isErased(record)) continue;
    // Someone whose import was undone keeps a row only if they have done something.
    if (isPerson(record) && !hasWorkOrMarks(grade)) continue;
    const name = isPerson(record) ? record.name : grade.name;
    people.set(id, { id, name, listed: undefined, unofficial: false, status: "unlisted" });
  }

  const isRanked = classes.every(({ kind }) => kind === "club");
  return gradeBookOf([...people.values()], columns, { isRanked, best, personOf, now });
}

/** A team that belongs to no person of the registry stands for itself. */
function personIdOf(registry: Registry, { team, person }: EntrantGrade): string {
  return personBehind(registry, team, person)?.id ?? team;
}

/** The present and former members, by id. A member of several classes is listed with the first of them. */
function listedPeople(registry: Registry, classes: readonly ClassRecord[]): Map<string, BookPerson> {
  const people = new Map<string, BookPerson>();
  for (const { id: classId } of classes) {
    for (const person of peopleOf(registry, classId)) {
      const { id, name, listed, unofficial } = person;
      const currentClass = classes.find((record) => isMember(person, record.id));
      if (currentClass !== undefined && currentClass.id !== classId) continue;
      people.set(id, { id, name, listed, unofficial, status: currentClass === undefined ? "left" : "member" });
    }
  }
  return people;
}

/** The classes' own contests with all grades, and other classes' contests with the movers' grades alone. */
function columnsOf(
  registry: Registry,
  classes: readonly ClassRecord[],
  contests: readonly Column[],
): readonly ContestGrades[] {
  const movers = moversInto(registry, classes);
  return contests.flatMap((contest): readonly ContestGrades[] => {
    const classId = registry.contests.get(contest.contest) ?? contest.club ?? "";
    if (classes.some(({ id }) => id === classId)) return [contest];
    const teams = contest.teams.filter((grade) => movers.get(classId)?.has(personIdOf(registry, grade)));
    return teams.length === 0 ? [] : [{ ...contest, teams }];
  });
}
