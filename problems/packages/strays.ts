/** Finds statements and solutions that people put somewhere other than where the package format expects them. */
import { languageOfFile } from "../../protocol/model/language.ts";
import type { PackageTree } from "./tree.ts";

export interface Move {
  readonly from: string;
  readonly to: string;
}

export const IMAGE = /\.(?:png|jpe?g|gif|svg|webp)$/i;

const STATEMENT_FOLDER = /^(?:(?:problem_)?statements?|testo|docs?)$/i;
const STATEMENT_NAME = /^(?:statement|problem|task|description|index|testo|enunciado)(?:[._-]([a-z]{2}))?\.\w+$/i;
const NOT_STATEMENT = /editorial|solution|analysis|tutorial|license|changelog|^header\./i;
const NOT_SOLUTION =
  /gen|valid|check|chk|interact|grader|stub|manager|spj|brute|naive|slow|wrong|(?:^|[^a-z])(?:wa|tle)(?:$|[^a-z])/i;
const TYPES = ["md", "tex", "pdf", "html", "txt"];

/** The file that is most likely the statement, and its proper name in `folder`. */
export function strayStatement(tree: PackageTree, folder: string): Move | undefined {
  const folders = tree.list("").filter(({ type, name }) => type === "directory" && STATEMENT_FOLDER.test(name));
  const candidates = ["", ...folders.map(({ path }) => path)]
    .flatMap((directory) => tree.list(directory))
    .flatMap(({ type, name, path }) => {
      const extension = name
        .slice(name.lastIndexOf(".") + 1)
        .toLowerCase()
        .replace(/^markdown$/, "md")
        .replace(/^htm$/, "html");
      const named = STATEMENT_NAME.exec(name);
      const isText = TYPES.includes(extension) && (extension !== "txt" || named !== null);
      if (type !== "file" || !isText || NOT_STATEMENT.test(name) || /^readme/i.test(name)) return [];
      const rank = TYPES.indexOf(extension) + (named === null ? TYPES.length : 0);
      return [{ from: path, to: `${folder}/problem.${named?.[1]?.toLowerCase() ?? "en"}.${extension}`, rank }];
    });
  const [best] = candidates.toSorted((a, b) => a.rank - b.rank);
  return best && { from: best.from, to: best.to };
}

/** Source files in `directory` whose names do not mark them as tools or as wrong solutions. */
export function straySolutions(tree: PackageTree, directory = ""): Move[] {
  return tree
    .list(directory)
    .filter(({ type, name }) => type === "file" && languageOfFile(name) !== undefined && !NOT_SOLUTION.test(name))
    .map(({ name, path }) => ({ from: path, to: `submissions/accepted/${name}` }));
}
