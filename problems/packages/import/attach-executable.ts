/**
 * Makes one of DOMjudge's executables the output validator of a package.
 *
 * An *executable* is a zip or a folder with a checker or an interactor, and the scripts `build` and `run`. Often `run`
 * is one of DOMjudge's standard *wrappers*, which calls the real program. That program then gets an *adapter*, which
 * translates its *convention* (its arguments, and how it reports a verdict) to the package format's.
 */
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { ifError } from "../../../system/errors/index.ts";
import { parseYamlText } from "../../../system/yaml/index.ts";
import { isZipFile, unpackPackageZip } from "../archive/index.ts";
import { YAML_BYTES_MAX } from "../bounds.ts";
import { readScripts } from "../scripts.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import type { CheckerArgument, CheckerCall } from "./checker-adapter.ts";
import { type Content, Draft } from "./draft.ts";
import type { Assigned } from "./executables.ts";
import { bytesOf, writeChecker } from "./write.ts";

/** The program behind one of DOMjudge's own wrapper scripts. */
interface Wrapped extends CheckerCall {
  readonly source: string;
}

/** DOMjudge's wrapper for a checker that prints what is wrong, and nothing if the output is right. */
const REJECTS_IF_PRINTED = /^if \[ -s "\$DIFFOUT" \]; then\s+exit 43\b.*\s+else\s+exit 42\b/m;
/** In that wrapper: the line that names the checker, the line that calls it, and what each argument stands for. */
const CHECK_PROGRAM = /^CHECK_PROGRAM="?(?:[^\n]*\/)?([\w.-]+)"?$/m;
const CHECK_CALL = /^(?:(?:python|pypy)[\d.]* )?"\$CHECK_PROGRAM" ([^<>\n]*)(?:< ?\/dev\/stdin )?> ?"\$DIFFOUT"$/m;
const CHECK_ARGUMENTS: ReadonlyMap<string, CheckerArgument> = new Map([
  ['"$TESTIN"', "input"],
  ['"$TESTOUT"', "answer"],
  ["/dev/stdin", "output"],
]);
/** Its wrapper for an interactor, which connects the program `runjury` to the submission. */
const RUNJURY_CALL = /^exec \S*runpipe\b.*\/runjury"? (.*) = "\$@"$/m;

/**
 * `directory` is the import's own copy of a package that has a problem.yaml. A program that cannot run here is attached
 * too, so that the check refuses the problem and says why.
 */
export async function attachExecutable(directory: string, { executable, role }: Assigned, work: string): Promise<void> {
  const { path } = executable;
  const tree = await scanPackage((await isZipFile(path)) ? await unpackPackageZip(path, work) : path);
  const isInteractor = role === "interactor";

  // A link in the copy could lead back into the source.
  await rm(join(directory, "output_validator"), { force: true });
  const wrapped = await wrappedProgram(tree);

  // A wrapped program is written with its adapter. Any other executable is copied as it is.
  const draft = new Draft(executable.name);
  if (wrapped !== undefined)
    await draft.setChecker(tree, wrapped.source, wrapped.convention, isInteractor).catch(ifError(["PackageError"]));
  if (wrapped !== undefined && draft.checker !== undefined) {
    draft.checker = { ...draft.checker, ...(wrapped.arguments && { arguments: wrapped.arguments }) };
    await writeChecker(draft, directory);
  } else
    for (const [name, content] of await ownFiles(tree)) {
      const file = join(directory, "output_validator", name);
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, await bytesOf(content));
    }

  await declareValidator(join(directory, "problem.yaml"), isInteractor);
}

async function scriptOf(tree: PackageTree, name: string): Promise<string | undefined> {
  return tree.has(name) ? (await tree.readHead(name, YAML_BYTES_MAX)).replaceAll("\r\n", "\n") : undefined;
}

/** Returns undefined for a program that follows the package format, which needs no adapter. */
async function wrappedProgram(tree: PackageTree): Promise<Wrapped | undefined> {
  const run = (await scriptOf(tree, "run")) ?? "";
  const names = tree.list("").map(({ name }) => name);
  // The single source file that `script` runs, or that `build` compiles if there is no script.
  const sourceOf = async (script: string | undefined): Promise<string | undefined> => {
    const scripts = readScripts({ build: await scriptOf(tree, "build"), run: script }, names);
    if (scripts?.type !== "program" || scripts.program.sources.length > 1) return undefined;
    // The adapter passes the arguments in the wrapper's order, so the script must pass them on as $1, $2 and so on.
    const keepsOrder = (scripts.program.call ?? []).every(
      (argument, index) => argument.type === "text" && argument.parts.join() === String(index + 1),
    );
    return keepsOrder ? scripts.program.sources[0] : undefined;
  };

  // An older interactor writes a file, which DOMjudge then compares with the answer.
  if (RUNJURY_CALL.exec(run)?.[1] === '"$TESTIN" "$PROGOUT"') {
    const source = await sourceOf(await scriptOf(tree, "runjury"));
    return source === undefined ? undefined : { source, convention: "runjury", arguments: ["input", "output"] };
  }

  // Otherwise it must be the checker's wrapper, and each argument of its call must be understood.
  const [program, words] = [CHECK_PROGRAM.exec(run)?.[1], CHECK_CALL.exec(run)?.[1]?.trim().split(/ +/)];
  if (program === undefined || words === undefined || !REJECTS_IF_PRINTED.test(run)) return undefined;
  const args = words.flatMap((word) => CHECK_ARGUMENTS.get(word) ?? []);
  const source = program.endsWith(".py") ? program : await sourceOf(undefined);
  return source === undefined || args.length < words.length
    ? undefined
    : { source, convention: "diff", arguments: args };
}

/**
 * The executable's files, by their names in the package. A newer interactor follows the package format, so its
 * `runjury` takes the wrapper's place.
 */
async function ownFiles(tree: PackageTree): Promise<ReadonlyMap<string, Content>> {
  const files = new Map(
    tree.list("").flatMap(({ name, type }) => (type === "file" ? [[name, { tree, path: name }]] : [])),
  );
  const call = RUNJURY_CALL.exec((await scriptOf(tree, "run")) ?? "")?.[1];
  if (call?.startsWith('"$TESTIN" "$TESTOUT" "$FEEDBACK') !== true) return files;

  files.delete("run");
  if (files.delete("runjury")) files.set("run", { tree, path: "runjury" });
  return files;
}

/** Says in problem.yaml that the problem has a checker or an interactor. */
async function declareValidator(file: string, isInteractor: boolean): Promise<void> {
  const { document } = parseYamlText(await readFile(file, "utf8"));
  // Reading the package reports the mistake.
  if (document.errors.length > 0) return;

  const {
    problem_format_version: version,
    validation,
    type,
  } = (document.toJS() ?? {}) as Readonly<Record<string, unknown>>;

  // The legacy format says it in `validation`. Newer ones find a checker by its folder, and need only the `type`.
  const interactiveWords = isInteractor ? ["interactive"] : [];
  if (typeof version !== "string" || version.startsWith("legacy")) {
    const stated = typeof validation === "string" ? validation.split(" ").filter((word) => word !== "default") : [];
    document.set("validation", [...new Set(["custom", ...stated, ...interactiveWords])].join(" "));
  } else if (isInteractor) document.set("type", [...new Set([type ?? "pass-fail", interactiveWords].flat())]);

  await rm(file);
  await writeFile(file, document.toString());
}
