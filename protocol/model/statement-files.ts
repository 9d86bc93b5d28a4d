/** Which files of a package are statements. */

export type StatementType = "tex" | "md" | "html" | "txt" | "pdf";

export interface StatementFile {
  readonly path: string;
  /** Where its images are, with a trailing slash; empty for the package's own folder. */
  readonly folder: string;
  readonly language: string;
  readonly type: StatementType;
}

/** DOMjudge keeps the statement beside problem.yaml. These count only if there is none in a folder of statements. */
export const ROOT_STATEMENTS = ["problem.pdf", "problem.html", "problem.txt"];

const IN_FOLDER = /^((?:problem_)?statement\/)problem(?:\.([a-z]{2,3}(?:-[A-Z]{2})?))?\.(tex|md|html|txt|pdf)$/;
/** `problem.md.txt` is a file whose extension Windows hid, not a statement in the language "md". */
const HIDDEN_EXTENSION = /\.(?:tex|md|pdf)\.txt$/;

/** The statements among these paths, in their order. */
export function statementFiles(paths: readonly string[]): StatementFile[] {
  const found = paths.flatMap((path) => {
    const [, folder, language = "en", type] = IN_FOLDER.exec(path) ?? [];
    return folder === undefined || HIDDEN_EXTENSION.test(path)
      ? []
      : [{ path, folder, language, type: type as StatementType }];
  });
  if (found.length > 0) return found;
  return ROOT_STATEMENTS.filter((path) => paths.includes(path)).map((path) => ({
    path,
    folder: "",
    language: "en",
    type: path.slice("problem.".length) as StatementType,
  }));
}

/** The title in a LaTeX statement's `%% plainproblemname:` comment. */
export function plainProblemName(text: string): string | undefined {
  return /^%%[ \t]*plainproblemname:(.*)$/m.exec(text)?.[1]?.trim().slice(0, 300).toWellFormed() || undefined;
}
