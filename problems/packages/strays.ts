/** Finds statements and solutions that people put somewhere other than where the package format expects them. */
import { languageOfFile } from "../../protocol/model/language.ts";
import { statementsIn } from "./statement-names.ts";
import type { PackageTree } from "./tree.ts";

export interface Move {
  readonly from: string;
  readonly to: string;
}

export const IMAGE = /\.(?:png|jpe?g|gif|svg|webp)$/i;

const NOT_SOLUTION =
  /gen|valid|check|chk|interact|grader|stub|manager|spj|brute|naive|slow|wrong|(?:^|[^a-z])(?:wa|tle)(?:$|[^a-z])/i;

/** A file whose name says that it is the statement, and its proper name in `folder`. */
export function strayStatement(tree: PackageTree, folder: string): Move | undefined {
  const { statements } = statementsIn(tree);
  const best = statements.find(({ type }) => type !== "pdf") ?? statements[0];
  return best && { from: best.path, to: `${folder}/problem.${best.language}.${best.type}` };
}

/** Source files in `directory` whose names do not mark them as tools or as wrong solutions. */
export function straySolutions(tree: PackageTree, directory = ""): Move[] {
  return tree
    .list(directory)
    .filter(({ type, name }) => type === "file" && languageOfFile(name) !== undefined && !NOT_SOLUTION.test(name))
    .map(({ name, path }) => ({ from: path, to: `submissions/accepted/${name}` }));
}
