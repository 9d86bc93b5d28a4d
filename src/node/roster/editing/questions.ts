/** The rows of an import that only a person can decide, and that person's answers. */
import type { ImportAnswers, ImportQuestion, RosterRow } from "../../../classroom/rules/roster/index.ts";
import { identifyingCells, NEW_PERSON, questionText } from "../../../classroom/rules/roster/index.ts";
import { usernameKey } from "../../../../protocol/model/login.ts";
import { TeamError } from "../records.ts";

const NAMED_MAX = 40;

/** `index` is the row's place in the list. */
export function questionOn(
  row: RosterRow,
  index: number,
  rest: Pick<ImportQuestion, "reason" | "candidates" | "suggestion">,
): ImportQuestion {
  const details = [...identifyingCells(row.listed), row.username, row.category].filter(Boolean).join(", ");
  return { row: index + 1, name: row.name, details, ...rest, answer: null };
}

/** An answer is a candidate's id or username, or `new`. @throws TeamError */
export function withAnswers(
  questions: readonly ImportQuestion[],
  answers: ImportAnswers = {},
): readonly ImportQuestion[] {
  const asked = new Set(questions.map(({ row }) => String(row)));
  const stray = Object.keys(answers).find((row) => !asked.has(row));
  if (stray !== undefined)
    throw new TeamError("DIKAST_ANSWER", `there is no question about row ${stray}; preview the list again`);
  const chosen = new Map<string, number>();
  return questions.map((question) => {
    const { row, candidates } = question;
    const given = answers[row];
    if (given === undefined || given === NEW_PERSON) return { ...question, answer: given ?? null };
    const [found, second] = candidates.filter(
      ({ id, username }) => id === given || usernameKey(username) === usernameKey(given),
    );
    if (found === undefined || second !== undefined)
      throw new TeamError("DIKAST_ANSWER", `"${given}" is not one of the choices for ${questionText(question)}`);
    if (chosen.has(found.id))
      throw new TeamError("DIKAST_ANSWER", `rows ${chosen.get(found.id)} and ${row} cannot both be ${found.name}`);
    chosen.set(found.id, row);
    return { ...question, answer: found.id };
  });
}

/** The id that each of these rows gets, by its index. A preview shows the suggestion until there is an answer. */
export function choicesIn(questions: readonly ImportQuestion[]): ReadonlyMap<number, string> {
  const answered = new Set(questions.map(({ answer }) => answer));
  return new Map(
    questions.map(({ row, answer, suggestion }) => [
      row - 1,
      answer ?? (answered.has(suggestion) ? NEW_PERSON : suggestion),
    ]),
  );
}

/** @throws TeamError, which names the open rows */
export function assertAnswered(questions: readonly ImportQuestion[] = []): void {
  const open = questions.filter(({ answer }) => answer === null);
  if (open.length === 0) return;
  const rows = open.slice(0, NAMED_MAX).map(({ row, name }) => `${row} (${name})`);
  const more = open.length > NAMED_MAX ? ` and ${open.length - NAMED_MAX} more` : "";
  throw new TeamError(
    "DIKAST_UNDECIDED",
    `nothing was imported, because you must decide who is in these rows: ${rows.join(", ")}${more}`,
  );
}
