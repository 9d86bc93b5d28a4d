/** Finds the programs in a problem's folder, so that commands need no arguments there. */
import path from "node:path";
import { type Choice, choose } from "../solution/choice.ts";
import { DISK, filesIn, statOf } from "../solution/files.ts";
import { type HelperRole, helperRoleOf, isProgramName, type ProblemNames } from "../solution/names.ts";
import { CommandError, printable, printNote, usageError } from "./output.ts";
import { markerIn } from "./problem-folder.ts";

export { filesIn };

function programsIn(folder: string): readonly string[] {
  return filesIn(folder)
    .filter(isProgramName)
    .sort()
    .map((name) => path.join(folder, name));
}

function problemOf(folder: string): ProblemNames {
  const { problem = "", title } = markerIn(folder) ?? {};
  return { id: problem, label: path.basename(path.resolve(folder)), title };
}

export async function choiceIn(folder: string): Promise<Choice> {
  return await choose(programsIn(folder), problemOf(folder), DISK);
}

const savedAt = (file: string): number => statOf(file)?.mtimeMs ?? 0;

export function newestFirst(files: readonly string[]): readonly string[] {
  return files.toSorted((a, b) => savedAt(b) - savedAt(a));
}

/** The newest of a problem's other solutions, if it was saved after this one. */
export async function newerSolutionThan(file: string): Promise<string | undefined> {
  const folder = path.dirname(file);
  if (markerIn(folder) === undefined) return undefined;
  const newer = programsIn(folder).filter((other) => savedAt(other) > savedAt(file));
  if (newer.length === 0 || helperRoleOf(file, problemOf(folder)) !== undefined) return undefined;
  const { candidates } = await choiceIn(folder);
  return newestFirst(newer).find((other) => candidates.includes(other));
}

const usage = (message: string): CommandError => usageError(message);

/**
 * The main file of the solution in the working directory.
 * @throws CommandError unless that is a problem's folder in which one program is clearly the solution
 */
export async function mainFileHere(command: string): Promise<string> {
  if (markerIn(".") === undefined)
    throw usage(
      `name the solution's file, or run \`dikast ${command}\` in a folder from \`dikast problems --download\``,
    );
  const [only, other] = (await choiceIn(".")).best;
  if (only === undefined) throw usage("this folder has no solution yet; write one, such as main.cpp or main.py");
  if (other !== undefined)
    throw usage(`both ${only} and ${other} could be the solution; name one, as in \`dikast ${command} ${only}\``);
  return only;
}

/** `files` are those that the command uses, the main one first. */
export async function noteNewerSolution(command: string, files: readonly string[]): Promise<void> {
  const [main = ""] = files;
  const newer = await newerSolutionThan(main);
  if (newer === undefined || files.some((file) => path.resolve(file) === path.resolve(newer))) return;
  printNote(printable(`note: ${newer} is newer than ${main}; if you meant it, run: dikast ${command} ${newer}\n`));
}

const EXAMPLES = { brute: "brute.py", generator: "gen.py" } as const;

/** The brute force or the generator beside a solution. @throws CommandError unless there is exactly one */
export function helperBeside(solution: string, role: Exclude<HelperRole, "other">): string {
  const folder = path.dirname(solution);
  const problem = markerIn(folder) && problemOf(folder);
  const [only, other] = programsIn(folder).filter(
    (file) => helperRoleOf(file, problem) === role && path.basename(file) !== path.basename(solution),
  );
  if (only === undefined) throw usage(`give --${role} FILE, or put ${EXAMPLES[role]} or the like beside the solution`);
  if (other !== undefined) throw usage(`both ${only} and ${other} could be meant; choose with --${role}`);
  return only;
}
