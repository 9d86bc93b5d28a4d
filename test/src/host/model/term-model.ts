/** The simple model of a school term. It computes the grades itself, and shares no code with the grade book. */
export const CLASSES = ["9A", "9B"];
/** There are fewer names than people. */
export const NAMES = ["Sam Elmsworth", "Mina Cedarholm", "Tomas Birchmore"];
/** What each program earns. The second passes one of the two hidden tests. */
export const PROGRAMS = [
  { points: 100, source: "# @FAKE@ sum\n" },
  { points: 50, source: "# @FAKE@ print 42\n" },
  { points: 0, source: "# @FAKE@ print 0\n" },
];

/**
 * A person is `{ id, name, class, username, password }`. A contest is `{ id, name, class, isOver, deduction, work }`,
 * and `work` has an entry for everyone who was in its class while it ran.
 */
export function newTerm() {
  return { people: [], contests: [] };
}

export function enrol({ people, contests }) {
  for (const contest of contests.filter(({ isOver }) => !isOver))
    for (const person of people)
      if (person.class === contest.class && !contest.work.has(person))
        contest.work.set(person, { submissions: [], decision: null, drafts: [] });
}

/** Points out of 100, or "excused". */
export function gradeOf(contest, person) {
  const { submissions, decision } = contest.work.get(person);
  if (decision?.type === "excused") return "excused";
  if (decision?.type === "mark") return decision.points;
  const deduction = decision?.deduction ?? contest.deduction ?? 100;
  return Math.max(
    0,
    ...submissions.map(({ points, isLate }) => (isLate ? (points * (100 - deduction)) / 100 : points)),
  );
}

function cellOf(contest, person) {
  const { submissions, decision } = contest.work.get(person);
  const isDecided = decision?.type === "excused" || decision?.type === "mark";
  return contest.isOver || isDecided || submissions.length > 0 ? gradeOf(contest, person) : "not-due";
}

/** A person's row in the grade book of all classes, if only their `best` contests count. */
export function rowOf({ contests }, person, best) {
  const cells = contests.map((contest) => (contest.work.has(person) ? cellOf(contest, person) : null));
  const counted = cells
    .filter((cell) => typeof cell === "number")
    .toSorted((a, b) => b - a)
    .slice(0, best ?? undefined);
  const total = counted.reduce((sum, points) => sum + points, 0);
  return { id: person.id, name: person.name, cells, total, possible: 100 * counted.length };
}
