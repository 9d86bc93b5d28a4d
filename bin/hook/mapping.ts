/** Decides from a committed file's path whether it is a solution, and for which problem. */
import { type Language, languageOfFile } from "../../protocol/model/index.ts";
import { starterLanguageOf } from "../../protocol/model/starter-code.ts";
import { isProgramName } from "../solution/names.ts";

export { type HelperRole, helperRoleOf, isSolutionName } from "../solution/names.ts";

export interface HookProblem {
  readonly id: string;
  readonly shortName?: string;
  readonly name?: string;
  /** The letter on the scoreboard. */
  readonly label: string;
}

export interface Solution {
  readonly path: string;
  /** The problem's short name. */
  readonly problem: string;
  readonly language: Language;
}

/**
 * For paths such as `A/solution.cpp`, `hello.py` or `week 1/lanterns/main.py`, the problem is the nearest folder, or
 * else the file's stem, that matches a problem's letter or short name in any case. Files in hidden folders or with an
 * unknown extension are not solutions.
 */
export function solutionOf(path: string, problems: readonly HookProblem[]): Solution | undefined {
  const parts = path.split("/");
  const file = parts.at(-1) ?? "";
  const language = languageOfFile(file);
  if (language === undefined || parts.some((part) => part.startsWith("."))) return undefined;
  const stem = file.slice(0, file.lastIndexOf("."));
  for (const name of [...parts.slice(0, -1).reverse(), stem]) {
    const problem = named(name, problems);
    if (problem !== undefined) return { path, problem: problem.id, language };
  }
  return undefined;
}

/** A short name wins over a letter, and the exact case over another. */
function named(name: string, problems: readonly HookProblem[]): HookProblem | undefined {
  const folded = name.toLowerCase();
  return (
    problems.find(({ id }) => id === name) ??
    problems.find(({ label }) => label === name) ??
    problems.find(({ id }) => id.toLowerCase() === folded) ??
    problems.find(({ label }) => label.toLowerCase() === folded) ??
    problems.find(({ shortName }) => shortName?.toLowerCase() === folded)
  );
}

/** `problems --download` writes these folders. Their programs come from the jury. */
const DOWNLOADED = /(?:^|\/)(?:attachments|statement)\//;

export function isProgram(path: string): boolean {
  return isProgramName(path.slice(path.lastIndexOf("/") + 1)) && !/(?:^|\/)\./.test(path) && !DOWNLOADED.test(path);
}

export function isStarter(path: string): boolean {
  return starterLanguageOf(path.split("/").slice(-2).join("/")) !== undefined;
}
