/** Problem statements: one per language, and the name they give the problem. */
import { plainProblemName, statementFiles } from "../../protocol/model/statement-files.ts";
import { STATEMENT_BYTES_MAX } from "./bounds.ts";
import type { Statement } from "./model.ts";
import type { PackageTree } from "./tree.ts";

/** Reads the first of `folders` that exists. `names` come from problem.yaml and win over titles in the text. */
export async function readStatements(
  tree: PackageTree,
  folders: readonly string[],
  names: ReadonlyMap<string, string>,
  fallbackName: string,
): Promise<Statement[]> {
  const folder = folders.find((candidate) => tree.hasDirectory(candidate));
  const entries = [...(folder === undefined ? [] : tree.list(folder)), ...tree.list("")];
  const paths = entries.filter((entry) => entry.type === "file").map((entry) => entry.path);
  const statements: Statement[] = [];
  for (const { path: file, language, type } of statementFiles(paths)) {
    // Reading the text also refuses an unknown encoding. `contest check` does that for HTML and plain text.
    const text = type === "tex" || type === "md" ? await tree.readTextHead(file, STATEMENT_BYTES_MAX) : "";
    const title = type === "tex" ? titleOf(text) : undefined;
    statements.push({ language, file, type, name: names.get(language) ?? title ?? fallbackName });
  }
  return statements;
}

export function titleOf(text: string): string | undefined {
  const title =
    plainProblemName(text) ?? /\\problemname\{((?:[^{}]|\{[^{}]{0,300}\}){0,300})\}/.exec(text)?.[1]?.trim();
  return title === "" ? undefined : title;
}

/** English if there is any, else the first language. */
export function mainName(statements: readonly Statement[], names: ReadonlyMap<string, string>): string | undefined {
  const english = names.get("en") ?? statements.find((statement) => statement.language === "en")?.name;
  return english ?? [...names.values()][0] ?? statements[0]?.name;
}
