/** Says which problem of the real contest each of the round's problems is. */
import { type Contest, withPublicIds } from "../../problems/packages/index.ts";
import { GhostsError } from "./file.ts";
import type { Ghosts } from "./ghosts.ts";
import type { GhostsFile } from "./recorded.ts";

type Problem = Pick<Contest["problems"][number], "id" | "label" | "name">;

export interface Match {
  /** The index among the real contest's problems, or null. */
  readonly index: number | null;
  readonly by: "choice" | "name" | "letter";
}

/** In the order of the round's problems. No real problem is matched twice. */
export function matchesOf({ problems: real, chosen }: GhostsFile, problems: readonly Problem[]): readonly Match[] {
  const matches = new Map<Problem, Match>();
  const taken = new Set<number>();
  const matchBy = (by: Match["by"], isSame: (own: Problem, theirs: Problem) => boolean): void => {
    for (const own of problems.filter((each) => !matches.has(each))) {
      const index = real.findIndex((theirs, at) => !taken.has(at) && isSame(own, theirs));
      if (index >= 0) taken.add(index);
      if (index >= 0) matches.set(own, { index, by });
      else if (by === "choice" && Object.hasOwn(chosen, own.id)) matches.set(own, { index: null, by });
    }
  };
  matchBy("choice", (own, theirs) => chosen[own.id] === theirs.label);
  matchBy("name", (own, theirs) => namesOf(own).some((name) => namesOf(theirs).includes(name)));
  // In a part of a contest, or if the names put a problem elsewhere, the letters are the round's own.
  const keepsLetters = [...matches].every(([own, { index }]) => real[index ?? -1]?.label === own.label);
  if (problems.length === real.length && keepsLetters)
    matchBy("letter", (own, theirs) => own.label.toLowerCase() === theirs.label.toLowerCase());
  return problems.map((own) => matches.get(own) ?? { index: null, by: "name" });
}

/** An id such as `a` or `3` is a position, and so is a name such as "Problem A". */
function namesOf({ id, name }: Problem): readonly string[] {
  return [id, name]
    .map((text) =>
      text
        .toLowerCase()
        .replace(/^[a-z]\d?\. /, "")
        .replaceAll(/[^\p{L}\p{N}]/gu, ""),
    )
    .filter((text) => !/^(?:problem)?[a-z]?\d*$/.test(text));
}

const isSame = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** `problem` is an id or a label of the round. A null `label` matches it with none. @throws GhostsError */
export function withMatch(
  file: GhostsFile,
  problems: readonly Problem[],
  problem: string,
  label: string | null,
): GhostsFile {
  const own = problems.find(({ id }) => isSame(id, problem)) ?? problems.find((each) => isSame(each.label, problem));
  if (own === undefined)
    throw new GhostsError(`the round has no problem "${problem}"; it has ${problems.map(({ id }) => id).join(", ")}`);
  const labels = file.problems.map((each) => each.label);
  const chosen = label === null ? null : labels.find((each) => isSame(each, label));
  if (chosen === undefined)
    throw new GhostsError(`${file.name} has no problem "${label}"; it has ${labels.join(", ")}`);
  const others = Object.entries(file.chosen).filter(([, each]) => each === null || each !== chosen);
  return { ...file, chosen: { ...Object.fromEntries(others), [own.id]: chosen } };
}

/** The ghosts of the contest as it is signed. Null if they have nothing to solve in it. */
export function ghostsFor(file: GhostsFile, contest: Contest): Ghosts | null {
  const matches = matchesOf(file, contest.problems);
  const signed = withPublicIds(contest).problems;
  const problems = file.problems.map((_, at) => signed[matches.findIndex(({ index }) => index === at)]?.id ?? null);
  if (contest.settings.rules === "score" || problems.every((id) => id === null)) return null;
  return {
    name: file.name,
    problems,
    teams: file.teams.map(({ name, isOfficial }) => ({ name, isOfficial })),
    tries: file.tries.filter(([, problem]) => problems[problem] !== null),
  };
}
