/** The one way in which messages name a problem: "B (Double)". */
import type { ApiClient } from "../../src/api/client/index.ts";
import { printable } from "./output.ts";

export interface NamedProblem {
  readonly id: string;
  readonly label: string;
  readonly name: string;
}

export function problemTitle({ label, name }: Pick<NamedProblem, "label" | "name">): string {
  return printable(`${label} (${name})`);
}

export function titleAmong(
  problems: readonly (Omit<NamedProblem, "name"> & { readonly name?: string })[],
  id: string,
): string {
  const problem = problems.find((each) => each.id === id);
  return problem === undefined ? printable(id) : problemTitle({ name: id, ...problem });
}

/** Turns a short name into the problem's title. */
export type TitleOf = (id: string) => string;

export async function titlesAt(api: ApiClient): Promise<TitleOf> {
  const { problems } = await api.call("problems", {});
  return (id) => titleAmong(problems, id);
}
