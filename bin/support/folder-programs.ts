/** Finds the programs in a problem's folder, so that `test`, `submit` and `stress` need no arguments there. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { languageOfFile } from "../../protocol/model/index.ts";
import { SOURCE_BYTES_MAX } from "../../protocol/model/messages/evaluation.ts";
import { attempt, ifMissing, ifUnreadable } from "../../system/files/index.ts";
import { type HelperRole, helperRoleOf, isSolutionName } from "../hook/mapping.ts";
import { CommandError, EXIT_USAGE } from "./output.ts";
import { isAsDownloaded, markerIn } from "./problem-folder.ts";

/** The names of a folder's files, without those that editors keep beside them. */
export function filesIn(folder: string): readonly string[] {
  const isFile = (name: string): boolean =>
    attempt(() => statSync(path.join(folder, name)).isFile(), ifUnreadable(false));
  return attempt(() => readdirSync(folder), ifMissing([] as string[]))
    .filter((name) => !/^[.#]|~$/.test(name) && isFile(name))
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
}

function programsIn(folder: string): readonly string[] {
  return filesIn(folder).filter((name) => (languageOfFile(name) ?? "text") !== "text");
}

/** A file that is too large to submit counts as empty here, and is refused when it is read as a program. */
function contentOf(file: string): Buffer {
  const read = (): Buffer => (statSync(file).size > SOURCE_BYTES_MAX ? Buffer.alloc(0) : readFileSync(file));
  return attempt(read, ifMissing(Buffer.alloc(0)));
}

export function isUnchangedTemplate(file: string): boolean {
  return isAsDownloaded(markerIn(path.dirname(file)), path.basename(file), contentOf(file));
}

/** The headers and modules beside a program that it uses, directly or through each other. */
export function withCompanions(main: string): readonly [string, ...string[]] {
  const folder = path.dirname(main);
  const beside = filesIn(folder);
  const found = new Set([path.basename(main)]);
  for (const name of found) {
    const used = new Set(namesUsedIn(new TextDecoder().decode(contentOf(path.join(folder, name)))));
    const isUsed = (other: string): boolean =>
      used.has(other) || (path.extname(other) === path.extname(name) && used.has(path.parse(other).name));
    for (const other of beside.filter(isUsed)) found.add(other);
  }
  return [main, ...[...found].slice(1).map((name) => path.join(folder, name))];
}

const INCLUDE = /^[ \t]*#[ \t]*include[ \t]*"(?:\.\/)?([\w.+-]+)"/gm;
/** A path elsewhere in a program is usually that of a local input, which must not be submitted. */
const JAVASCRIPT_IMPORT = /\b(?:require|import|from)[ \t(]*["']\.\/([\w.+-]+)["']/g;
const PYTHON_FROM = /^[ \t]*from[ \t]+(\w+)[ \t]+import\b/gm;
const PYTHON_IMPORT = /^[ \t]*import[ \t]([\w., \t]+)(?:$|[#;])/gm;

function namesUsedIn(source: string): readonly string[] {
  const found = (pattern: RegExp): string[] => Array.from(source.matchAll(pattern), ([, name = ""]) => name);
  const modules = found(PYTHON_IMPORT).flatMap((list) =>
    list.split(",").map((each) => each.trim().split(/\s/)[0] ?? ""),
  );
  return [...found(INCLUDE), ...found(JAVASCRIPT_IMPORT), ...found(PYTHON_FROM), ...modules];
}

/** The programs that could be the solution: no generator or brute force, and nothing that another one imports. */
export function candidatesIn(folder: string): readonly string[] {
  const problem = { id: markerIn(folder)?.problem ?? "", label: path.basename(path.resolve(folder)) };
  const programs = programsIn(folder)
    .filter((name) => isSolutionName(name, problem) || helperRoleOf(name) === undefined)
    .map((name) => path.join(folder, name));
  const imported = new Set(programs.flatMap((file) => withCompanions(file).slice(1)));
  const mains = programs.filter((file) => !imported.has(file));
  const edited = mains.filter((file) => !isUnchangedTemplate(file));
  return edited.length > 0 ? edited : mains;
}

const usage = (message: string): CommandError => new CommandError("DIKAST_USAGE", message, EXIT_USAGE);

/**
 * The files of the solution in the working directory, the main one first.
 * @throws CommandError unless that is a problem's folder in which one program is clearly the solution
 */
export function solutionHere(command: string): readonly [string, ...string[]] {
  const marker = markerIn(".");
  if (marker === undefined)
    throw usage(
      `name the solution's file, or run \`dikast ${command}\` in a folder from \`dikast problems --download\``,
    );
  const all = candidatesIn(".");
  const named = all.filter((file) =>
    isSolutionName(file, { id: marker.problem, label: path.basename(path.resolve()) }),
  );
  const [only, other] = named.length > 0 ? named : all;
  if (only === undefined) throw usage("this folder has no solution yet; write one, such as main.cpp or main.py");
  if (other !== undefined)
    throw usage(`both ${only} and ${other} could be the solution; name one, as in \`dikast ${command} ${only}\``);
  return withCompanions(only);
}

const EXAMPLES = { brute: "brute.py", generator: "gen.py" } as const;

/** The brute force or the generator beside a solution. @throws CommandError unless there is exactly one */
export function helperBeside(solution: string, role: Exclude<HelperRole, "other">): string {
  const folder = path.dirname(solution);
  const [only, other] = programsIn(folder).filter(
    (name) => helperRoleOf(name) === role && name !== path.basename(solution),
  );
  if (only === undefined) throw usage(`give --${role} FILE, or put ${EXAMPLES[role]} or the like beside the solution`);
  if (other !== undefined) throw usage(`both ${only} and ${other} could be meant; choose with --${role}`);
  return path.join(folder, only);
}
