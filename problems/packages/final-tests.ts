/** `final_tests:` in contest.yaml names test groups that stay encrypted until the end (docs/guides/secrecy.md). */
import { nearestOf } from "../../protocol/model/nearest.ts";
import { type Problem, testsOf } from "../../protocol/model/problem.ts";
import type { ContestProblem } from "./contest-model.ts";
import type { YamlValue } from "./yaml.ts";

interface Named {
  /** Relative to `data/`, as test ids are: `secret/final`. */
  readonly id: string;
  readonly value: YamlValue;
}

/** Accepts `final`, `secret/final`, `data/secret/final/` and `data\secret\final`; one name or a list. */
function namesIn(value: YamlValue): readonly Named[] {
  return (value.isList ? value.list() : [value]).flatMap((item) =>
    item
      .string()
      .split(",")
      .map((text) => {
        const parts = text
          .trim()
          .split(/[\\/]/)
          .filter((part) => part !== "" && part !== ".");
        if (parts[0] === "data") parts.shift();
        if (parts[0] === "sample") item.fail('"final_tests" cannot name samples, because contestants see them');
        if (parts.length === 0) item.expected("the name of a folder in data/secret");
        return { id: (parts[0] === "secret" ? parts : ["secret", ...parts]).join("/"), value: item };
      }),
  );
}

/** Every secret test and every folder above one. */
function idsIn({ root }: Problem): readonly string[] {
  const prefixes = testsOf(root).flatMap(({ id }) =>
    id.split("/").map((_, index, parts) => parts.slice(0, index + 1).join("/")),
  );
  return [...new Set(prefixes)].filter((id) => id.split("/")[0] === "secret");
}

/** Ignores letter case unless that is ambiguous, as the file systems of Windows and macOS do. */
function find(ids: readonly string[], { id }: Named): readonly string[] {
  return ids.includes(id) ? [id] : ids.filter((each) => each.toLowerCase() === id.toLowerCase());
}

function missing(ids: readonly string[], { id, value }: Named, where: string): never {
  const nearest = nearestOf(id, ids);
  const hint = nearest === undefined ? "" : `; did you mean ${nearest}?`;
  return value.fail(`"final_tests" names data/${id}, but ${where} tests there${hint}`);
}

/**
 * A problem's own setting must name tests that it has. The contest's setting applies to every other problem that has
 * such tests; a name that no problem has is an error, because the tests would be public without anyone noticing.
 */
export function withFinalTests(
  problems: readonly ContestProblem[],
  ofContest: YamlValue | undefined,
  ofProblem: (index: number) => YamlValue | undefined,
): readonly ContestProblem[] {
  const common = ofContest === undefined ? [] : namesIn(ofContest);
  const all = common.length === 0 ? [] : problems.flatMap((problem) => idsIn(problem.package.problem));
  for (const named of common) if (find(all, named).length === 0) missing(all, named, "no problem has");
  return problems.map((problem, index) => {
    const own = ofProblem(index);
    const names = own === undefined ? common : namesIn(own);
    if (problem.package.problem.outputOnly !== undefined) {
      if (own !== undefined && names.length > 0)
        own.fail(`${problem.id} is output-only, so contestants get all its tests and none can be final`);
      return problem;
    }
    const ids = names.length === 0 ? [] : idsIn(problem.package.problem);
    const finalTests = names.flatMap((named) => {
      const found = find(ids, named);
      return found.length === 0 && own !== undefined ? missing(ids, named, `${problem.id} has no`) : found;
    });
    return finalTests.length === 0 ? problem : { ...problem, finalTests };
  });
}

/** `feedback: samples` makes every hidden test a final test. */
export function withFeedback(problem: ContestProblem, feedback: string | undefined): ContestProblem {
  const isWithheld = feedback === "samples" && problem.package.problem.outputOnly === undefined;
  return isWithheld ? { ...problem, finalTests: ["secret"] } : problem;
}
