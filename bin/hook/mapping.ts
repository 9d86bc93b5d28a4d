/** Decides from a committed file's path whether it is a solution, and for which problem. */
import { type Language, languageOfFile } from "../../protocol/model/index.ts";
import { starterLanguageOf } from "../../protocol/model/starter-code.ts";

export interface HookProblem {
  readonly id: string;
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
    problems.find(({ label }) => label.toLowerCase() === folded)
  );
}

/** `problems --download` writes these folders. Their programs come from the jury. */
const DOWNLOADED = /(?:^|\/)(?:attachments|statement)\//;
const HELPERS = {
  generator: /^(?:gen|generate|generator|random)$/,
  brute: /^(?:brute|bruteforce|bf|slow|naive)$/,
  other: /^(?:stress|check|checker|validator|interactor|grader|test|tests|tester|testing|template)$/,
} as const;
export type HelperRole = keyof typeof HELPERS;
const SOLUTION_NAMES = ["solution", "sol", "main"];

export function isProgram(path: string): boolean {
  return languageOfFile(path) !== undefined && !/(?:^|\/)\./.test(path) && !DOWNLOADED.test(path);
}

export function isStarter(path: string): boolean {
  return starterLanguageOf(path.split("/").slice(-2).join("/")) !== undefined;
}

/** Why a program is not submitted, or undefined if it is the solution. `rivals` are the problem's other programs. */
export function objectionTo(path: string, rivals: readonly string[], problem: HookProblem): string | undefined {
  const { label } = problem;
  const isNamed = (file: string): boolean => isSolutionName(file, problem);
  const isHelper = (file: string): boolean => !isNamed(file) && helperRoleOf(file) !== undefined;
  if (isHelper(path)) return "its name is that of a generator, brute force or test";
  const candidates = [path, ...rivals].filter((file) => !isHelper(file));
  const [only, other] = candidates.some(isNamed) ? candidates.filter(isNamed) : candidates;
  if (other !== undefined) return `${other} could also be the solution of ${label}; choose with \`dikast submit FILE\``;
  return only === path ? undefined : `the solution of ${label} is ${only}`;
}

export function isSolutionName(path: string, { id, label }: HookProblem): boolean {
  return [...SOLUTION_NAMES, id.toLowerCase(), label.toLowerCase()].includes(stemOf(path).toLowerCase());
}

/** What a program is for, if its name says that it is not a solution. */
export function helperRoleOf(path: string): HelperRole | undefined {
  const words = wordsOf(stemOf(path));
  return (Object.keys(HELPERS) as HelperRole[]).find((role) => words.some((word) => HELPERS[role].test(word)));
}

function stemOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1, path.lastIndexOf("."));
}

/** `gen_big2` and `genBig` both begin with the word `gen`. */
function wordsOf(stem: string): readonly string[] {
  return stem.split(/[^A-Za-z]+|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
}
