/** The problems that one member can practise, with how far she has got. Her node keeps a copy. */
import * as v from "valibot";
import { type JudgeResult, nameKey, type Verdict, VERDICTS } from "../../../protocol/model/index.ts";
import {
  PRACTICE_LIST_ROWS,
  type PracticeAttempt,
  type PracticeList,
  type PracticeState,
} from "../../api/views/index.ts";
import { PLAIN_ID } from "./work.ts";

/** The better state comes first. */
const STATES = ["solved", "upsolved", "waiting", "tried"] as const satisfies readonly PracticeState[];

const plainId = v.pipe(v.string(), v.regex(PLAIN_ID));
const catalogProblem = v.object({
  id: plainId,
  name: v.string(),
  places: v.array(v.string()),
  /** The same problem in the club's rounds, each as a `roundProblem`. */
  uses: v.array(v.string()),
  /** Changes with the package. Null if a node may not have the tests. */
  version: v.nullable(plainId),
  state: v.nullable(v.picklist(STATES)),
});
export const catalogSchema = v.object({
  club: v.object({ id: plainId, name: v.string() }),
  rounds: v.array(v.string()),
  problems: v.array(catalogProblem),
  /** The organizer's verdicts on her practice: the id, the verdict, and whether it solves the problem. */
  verdicts: v.array(v.tuple([v.string(), v.picklist(VERDICTS), v.boolean()])),
});
export type Catalog = v.InferOutput<typeof catalogSchema>;
export type CatalogProblem = v.InferOutput<typeof catalogProblem>;

/** `fullMicros` is the score of a full solution, or null if any accepted program will do. */
export function isSolved(verdict: Verdict | null, scoreMicros: number, fullMicros: number | null): boolean {
  return verdict === "AC" && scoreMicros >= (fullMicros ?? scoreMicros);
}

export function outcomeOf(
  { verdict, scoreMicros, tests, compileLog }: JudgeResult,
  fullMicros: number | null,
): Pick<PracticeAttempt, "verdict" | "isSolved" | "failedTest" | "compileLog"> {
  const failedTest = tests.findIndex((test) => test.verdict !== "AC") + 1;
  return {
    verdict,
    isSolved: isSolved(verdict, scoreMicros, fullMicros),
    ...(failedTest > 0 && { failedTest }),
    ...(verdict === "CE" && { compileLog }),
  };
}

export function stateOf({ isSolved: solves, round, verdict }: PracticeAttempt): PracticeState {
  if (solves) return round === undefined ? "upsolved" : "solved";
  return verdict === null ? "waiting" : "tried";
}

export function bestOf(states: readonly (PracticeState | null | undefined)[]): PracticeState | null {
  return STATES.find((state) => states.includes(state)) ?? null;
}

export function isDone(state: PracticeState | null | undefined): boolean {
  return state === "solved" || state === "upsolved";
}

/** Whether the texts together have every word of the search. */
export function matches(search: string, texts: readonly string[]): boolean {
  if (search === "") return true;
  const all = nameKey(texts.join(" "));
  return nameKey(search)
    .split(" ")
    .every((word) => all.includes(word));
}

export interface ListQuery {
  readonly search: string;
  readonly isUnsolvedOnly: boolean;
  readonly offset: number;
}

export function listOf({ club, problems }: Catalog, { search, isUnsolvedOnly, offset }: ListQuery): PracticeList {
  const found = problems.filter(
    ({ name, places, state }) => matches(search, [name, ...places]) && !(isUnsolvedOnly && isDone(state)),
  );
  return {
    club: club.name,
    count: found.length,
    solved: found.filter(({ state }) => isDone(state)).length,
    problems: found
      .slice(offset, offset + PRACTICE_LIST_ROWS)
      .map(({ id, name, places, state }) => ({ id, name, places, state })),
  };
}
