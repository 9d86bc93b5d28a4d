/** Turns the results that a source states for each subtask of a solution into rules of `submissions.yaml`. */

/** Full points, some points, or none. `verdicts` are the format's, and one of them must occur. */
export type SubtaskResult =
  | { readonly points: "all" | "some" }
  | { readonly points: "none"; readonly verdicts?: readonly ("WA" | "TLE" | "RTE")[] };

/** Returns undefined for a subtask about which nothing is stated. */
export type StatedResults = (subtask: string) => SubtaskResult | undefined;

export interface WrittenSubtask {
  readonly name: string;
  readonly folder: string;
  readonly points: number;
}

const POINTS_STEP = 0.000_001;

/** `solutions` are by their path in the package. */
export function submissionRules(
  solutions: ReadonlyMap<string, StatedResults>,
  subtasks: readonly WrittenSubtask[],
): object {
  return Object.fromEntries(
    [...solutions].map(([path, stated]) => [
      path.slice(path.indexOf("/") + 1),
      Object.fromEntries(subtasks.map(({ name, folder, points }) => [folder, ruleFor(stated(name), points)])),
    ]),
  );
}

function ruleFor(result: SubtaskResult | undefined, points: number): object | undefined {
  if (result === undefined) return undefined;
  if (result.points === "none") return { required: result.verdicts ?? ["WA", "TLE", "RTE"] };
  if (points === 0) return { permitted: ["AC"] };
  const some = [POINTS_STEP, Number((points - POINTS_STEP).toFixed(6))];
  return { permitted: ["AC"], score: result.points === "all" ? points : some };
}
