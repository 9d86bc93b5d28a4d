/** The one way in which messages name a problem: "B (Double)". */
import { printable } from "./output.ts";

export interface NamedProblem {
  readonly id: string;
  readonly label: string;
  readonly name: string;
}

export function problemTitle({ label, name }: Pick<NamedProblem, "label" | "name">): string {
  return printable(`${label} (${name})`);
}

export function titleAmong(problems: readonly NamedProblem[], id: string): string {
  const problem = problems.find((each) => each.id === id);
  return problem === undefined ? printable(id) : problemTitle(problem);
}
