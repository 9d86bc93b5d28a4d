/** Problems of DMOJ: init.yml with the tests beside it or in a zip. */
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { unpackZip } from "../archive/index.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import {
  type Content,
  Draft,
  type DraftTest,
  existing,
  findFile,
  readSettings,
  type Subtask,
  subtasksOfTests,
  unsupported,
} from "./draft.ts";
import { pairFiles } from "../../model/test-file-names.ts";
import { addStatement } from "./plain.ts";

const FILE = "init.yml";
const PATTERN_TIME_MS_MAX = 2_000;
const BRIDGES = { default: "dmoj", testlib: "testlib", coci: "coci" } as const;

/** `work` is a temporary folder for the unpacked tests. */
export async function readDmoj(tree: PackageTree, id: string, work: string): Promise<Draft> {
  const map = await readSettings(tree, FILE);
  if (map.get("custom_judge") !== undefined) unsupported("a custom judge in Python needs DMOJ itself", FILE);
  if (map.get("generator") !== undefined) unsupported("generated tests are not supported; store them as files", FILE);
  const draft = new Draft(id);
  const archive = map.get("archive");
  let data = tree;
  if (archive !== undefined) {
    if (!tree.has(archive.string())) archive.fail(`the archive "${archive.string()}" is missing`);
    const folder = join(await mkdtemp(join(work, "tests-")), "tests");
    await unpackZip(join(tree.directory, archive.string()), folder);
    data = await scanPackage(folder);
  }
  const cases = map.get("test_cases");
  const points = map.get("points")?.number({ min: 0 }) ?? 1;
  const file = (name: string | undefined): Content =>
    name === undefined ? "" : (findFile(tree, name) ?? existing(data, name));
  const listed = [...(map.get("pretest_test_cases")?.list() ?? []), ...(cases?.isList === true ? cases.list() : [])];
  draft.subtasks =
    cases?.isList === true
      ? listedSubtasks(listed, listed.length - cases.list().length, points, file)
      : matchedSubtasks(data, cases?.map(), points);
  readChecker(draft, tree, map);
  readSignatureGrader(draft, tree, map.get("signature_grader")?.map());
  const files = map.get("file_io")?.map();
  const [input, output] = [files?.get("input")?.string(), files?.get("output")?.string()];
  draft.fileIo = { ...(input === undefined ? {} : { input }), ...(output === undefined ? {} : { output }) };
  await addStatement(draft, tree);
  for (const { name, path } of tree.list(""))
    if (/^sol(?:ution)?\./.test(name)) draft.addSolution("accepted", name, { tree, path });
  draft.warn("DMOJ keeps the name and the time and memory limits on its site; set them in problem.yaml");
  for (const key of ["symlinks", "hints"]) if (map.get(key) !== undefined) draft.warn(`"${key}" is not carried over`);
  return draft;
}

/** The first `pretests` items give no points. */
function listedSubtasks(
  items: readonly YamlValue[],
  pretests: number,
  usualPoints: number,
  file: (name: string | undefined) => Content,
): Subtask[] {
  let count = 0;
  const testOf = (item: YamlValue): DraftTest => {
    const map = item.map();
    for (const key of ["checker", "generator", "generator_args"])
      if (map.get(key) !== undefined) unsupported(`"${key}" for a single test is not supported`, FILE);
    return { name: String((count += 1)), input: file(map.get("in")?.string()), answer: file(map.get("out")?.string()) };
  };
  const subtasks: Subtask[] = [];
  const batches: Subtask[] = [];
  let single: [DraftTest, number][] = [];
  for (const [index, item] of items.entries()) {
    const map = item.map();
    const points = index < pretests ? 0 : (map.get("points")?.number({ min: 0 }) ?? usualPoints);
    const batched = map.get("batched");
    if (batched === undefined) {
      single.push([testOf(item), points]);
      continue;
    }
    if (map.get("checker") !== undefined) unsupported('"checker" for a single batch is not supported', FILE);
    const requires = map
      .get("dependencies")
      ?.list()
      .map((each) => batches[each.integer() - 1] ?? each.expected("an earlier batch"));
    const batch: Subtask = {
      name: `batch-${batches.length + 1}`,
      points,
      scoring: "min",
      tests: batched.list().map(testOf),
      ...(requires && { requires }),
    };
    subtasks.push(...subtasksOfTests(single), batch);
    batches.push(batch);
    single = [];
  }
  return [...subtasks, ...subtasksOfTests(single)];
}

/** Without a list, the files' names say which tests there are: `sum.2.3.in` is test 3 of batch 2. */
function matchedSubtasks(data: PackageTree, format: YamlMap | undefined, usualPoints: number): Subtask[] {
  const paths = data.below("").map(({ path }) => path);
  const [inputs, outputs] = [format?.get("input_format"), format?.get("output_format")];
  // Renaming the files to `BATCH.CASE.in` lets the usual pairing do the rest.
  const renamed = new Map([...renamedBy(inputs, paths, "in"), ...renamedBy(outputs, paths, "out")]);
  const { pairs } = pairFiles(inputs !== undefined && outputs !== undefined ? [...renamed.keys()] : paths);
  const points = format?.get("case_points")?.list() ?? [];
  const batchOf = ({ name }: { name: string }): string =>
    (inputs === undefined ? /(\d+)\D+\d+\D*$/ : /^(.+)-\w+$/).exec(name)?.[1] ?? `/${name}`;
  return [...Map.groupBy(pairs, batchOf)].map(([name, own], index) => ({
    name,
    points: points[index]?.number({ min: 0 }) ?? usualPoints,
    scoring: "min",
    tests: own.map((pair) => ({
      name: pair.name,
      input: { tree: data, path: renamed.get(pair.input) ?? pair.input },
      answer: { tree: data, path: renamed.get(pair.answer) ?? pair.answer },
    })),
  }));
}

function renamedBy(pattern: YamlValue | undefined, paths: readonly string[], extension: string): [string, string][] {
  if (pattern === undefined) return [];
  let found: readonly (Readonly<Record<string, string | undefined>> | undefined)[];
  try {
    const expression = new RegExp(`^(?:${pattern.string().replaceAll("(?P<", "(?<")})`, "i");
    // The pattern comes from the package and may backtrack forever.
    const match = (): typeof found => paths.map((path) => expression.exec(path)?.groups);
    found = runInNewContext("match()", { match }, { timeout: PATTERN_TIME_MS_MAX }) as typeof found;
  } catch {
    return pattern.expected("a regular expression that matches quickly");
  }
  return paths.flatMap((path, index): [string, string][] => {
    const { batch, case: number } = found[index] ?? {};
    return number === undefined ? [] : [[`${batch === undefined ? "" : `${batch}.`}${number}.${extension}`, path]];
  });
}

function readChecker(draft: Draft, tree: PackageTree, map: YamlMap): void {
  const interactive = map.get("interactive")?.map();
  if (interactive !== undefined) return readBridge(draft, tree, interactive, true);
  const checker = map.get("checker");
  const name = (checker?.isMap === true ? checker.map().get("name") : checker)?.string() ?? "standard";
  const args = checker?.isMap === true ? checker.map().get("args")?.map() : undefined;
  const tolerance = `1e-${args?.get("precision")?.integer({ min: 0, max: 18 }) ?? 6}`;
  const mode = args?.get("error_mode")?.string() ?? { floatsabs: "absolute", floatsrel: "relative" }[name];
  if (name === "bridged" && args !== undefined) readBridge(draft, tree, args, false);
  else if (/^floats(?:abs|rel)?$/.test(name))
    draft.comparison = [
      ...draft.comparison,
      mode === "absolute" || mode === "relative" ? `float_${mode}_tolerance` : "float_tolerance",
      tolerance,
    ];
  else if (name === "identical") draft.comparison = [...draft.comparison, "space_change_sensitive"];
  else if (name === "rstripped" || name === "linecount")
    draft.warn(`the checker "${name}" is replaced by one that ignores all white space`);
  else if (name !== "standard")
    unsupported(`the checker "${name}" is not supported; use a "bridged" checker in C++`, FILE);
}

function readBridge(draft: Draft, tree: PackageTree, args: YamlMap, isInteractor: boolean): void {
  const type = args.get("type")?.string() ?? "default";
  if (!Object.hasOwn(BRIDGES, type)) unsupported(`checkers of the type "${type}" are not supported`, FILE);
  for (const key of ["args_format_string", "flags"])
    if (args.get(key) !== undefined) unsupported(`a checker or interactor with "${key}" is not supported`, FILE);
  const [source = "", other] = (args.get("files")?.strings() ?? []).filter((name) => !/\.h(?:pp)?$/.test(name));
  if (other !== undefined) unsupported("a checker or interactor with several source files is not supported", FILE);
  draft.setChecker(tree, source, BRIDGES[type as keyof typeof BRIDGES], isInteractor);
}

/** DMOJ includes the header before the submission and renames the submission's `main`. */
function readSignatureGrader(draft: Draft, tree: PackageTree, map: YamlMap | undefined): void {
  const [entry, header] = [map?.get("entry")?.string(), map?.get("header")?.string()];
  if (entry === undefined || header === undefined) return;
  const rename = map?.get("allow_main")?.boolean() === true ? "" : "#define main submitted_main\n";
  for (const language of ["c", "cpp"] as const) {
    draft.files.set(`include/${language}/${header}`, existing(tree, header));
    draft.files.set(`include/${language}/grader.${language}`, existing(tree, entry));
    const wrapper = `#define SIGNATURE_GRADER 1\n#include "${header}"\n${rename}#include "submission.h"\n`;
    draft.files.set(`include/${language}/wrapper.${language}`, wrapper);
    draft.submissionNames[language] = "submission.h";
  }
}
