/** Problems of DMOJ and its fork VNOJ: init.yml with the tests beside it or in a zip (DMOJ's `dmoj/problem.py`). */
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { lookUp } from "../../../protocol/model/lookup.ts";
import { isSampleName } from "../../../protocol/model/test-file-names.ts";
import { unpackZip } from "../archive/index.ts";
import { straySolutions } from "../strays.ts";
import { words } from "../scoring.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import { accountForFiles, type FileRules } from "../leftovers.ts";
import { checkKeys, type KeyTable, usedBy } from "./accounting.ts";
import type { CheckerArgument, CheckerConvention } from "./checker-adapter.ts";
import { neededFromDmoj } from "./dmoj-python.ts";
import { DMOJ_FILE as FILE, readDmojTests } from "./dmoj-tests.ts";
import { type Draft, existing, findFile, HEADER, pathOf, unsupported } from "./draft.ts";
import { lineChecker } from "./line-checker.ts";
import { addStatements } from "./statements.ts";
import { bytesOf } from "./write.ts";

const KEYS: KeyTable = {
  known: words(`
    archive test_cases pretest_test_cases points in out checker interactive custom_judge file_io signature_grader
    generator binary_data unbuffered output_limit_length`),
  dropped: ["output_prefix_length", "wall_time_factor", "short_circuit", "test_size_limit"],
  reported: {
    hints: "all languages have their usual libraries here",
    validator: "input validators are not imported",
    time_limit: "DMOJ does not read it either",
    memory_limit: "DMOJ does not read it either",
  },
  refused: {
    communication: "communication problems are not supported",
    output_only: "output-only problems are not supported",
    symlinks: 'the files that "symlinks" gives to submissions are not supported',
  },
};
const BRIDGE_KEYS: KeyTable = {
  known: words(`
    files type flags args_format_string treat_checker_points_as_percentage lang feedback time_limit memory_limit unbuffered`),
  dropped: ["compiler_time_limit", "preprocessing_time", "cached"],
};
const BRIDGES: Readonly<Record<string, CheckerConvention>> = {
  default: "dmoj",
  testlib: "testlib",
  coci: "coci",
  cms: "cms",
  peg: "peg",
};
/** Compiler flags that do not change what a program does. */
const HARMLESS_FLAG = /^-(?:O\w?|std=[\w+]+|W[\w-]*|lm|static|s|g)$/;
const MACRO_FLAG = /^-D(\w+)(?:=([\w.+-]*))?$/;

/** init.yml names every file that DMOJ uses, so no other file can change a verdict. */
export const DMOJ_FILES: FileRules = {};

/** `work` is a temporary folder for the unpacked tests. */
export async function readDmoj(draft: Draft, tree: PackageTree, work: string): Promise<void> {
  const map = await draft.readSettings(tree, FILE);
  const computed = map.entries().find(({ name }) => name.endsWith("+"));
  if (computed !== undefined) unsupported(`"${computed.name}" is computed in Python, which needs DMOJ itself`, FILE);
  checkKeys(draft, map, KEYS);
  const archive = await unpackArchive(draft, tree, map.get("archive"), work);
  const checker = readDmojTests(draft, map, tree, archive);
  await readJudge(draft, tree, map, checker);
  readSignatureGrader(draft, tree, map.get("signature_grader")?.map());
  readInputAndOutput(draft, map);
  const free = draft.subtasks.filter(({ points }) => points === 0).flatMap(({ tests }) => tests);
  draft.samples.push(...free.filter(({ input }) => isSampleName(pathOf(input)?.toLowerCase() ?? "")));
  await addStatements(draft, tree);
  const used = usedBy(draft, tree);
  for (const { from } of straySolutions(tree))
    if (!used.has(from) && /^(?:sol|std|model|correct|ac\b|main\.)/i.test(from))
      draft.addSolution("accepted", from, { tree, path: from });
  draft.warn("DMOJ keeps the name and the time and memory limits on its site; set them in problem.yaml");
  if (archive !== undefined)
    accountForFiles(archive, usedBy(draft, archive), DMOJ_FILES, (message) => draft.warn(`in the archive, ${message}`));
}

async function readJudge(draft: Draft, tree: PackageTree, map: YamlMap, checker: YamlValue | undefined): Promise<void> {
  const [custom, interactive] = [map.get("custom_judge"), map.get("interactive")];
  if (custom !== undefined) await readModule(draft, tree, custom.string(), true);
  else if (interactive === undefined) return await readChecker(draft, tree, checker);
  // VNOJ runs such a checker on the interactor's log, and DMOJ does not run it.
  else if (checker !== undefined && (!checker.isString || checker.string() !== "standard"))
    unsupported('an interactor that is followed by a checker is not supported; remove "checker" if it is unused', FILE);
  else await readBridge(draft, tree, interactive.map(), true);
  if (map.get("signature_grader") !== undefined)
    unsupported("a problem with both an interactor and a signature grader is not supported", FILE);
  if (map.get("unbuffered")?.boolean() === true)
    draft.warn('"unbuffered" is not carried over: submissions must flush their output, so say that in the statement');
}

/** A checker or an interactive grader that DMOJ's judge loads into its own process. */
async function readModule(
  draft: Draft,
  tree: PackageTree,
  name: string,
  isGrader: boolean,
  args?: YamlMap,
): Promise<void> {
  await draft.setChecker(tree, name, "dmoj", isGrader);
  const { checker } = draft;
  if (checker?.isPython !== true) unsupported(`"${name}" is not in Python, so it must be "bridged"`, FILE);
  const sources = [checker.source, ...checker.headers.values()];
  const text = (await Promise.all(sources.map(bytesOf))).join("\n");
  if (isGrader && !/^class\s+Grader\s*\([\w.]*InteractiveGrader\)/m.test(text))
    unsupported("a custom judge needs DMOJ itself, unless it is an InteractiveGrader", name);
  const needed = neededFromDmoj(text, isGrader);
  if (needed !== undefined) unsupported(`uses "${needed}", which only DMOJ's own judge has`, name);
  if (text.includes("run_on_error"))
    draft.warn('"run_on_error" is not carried over: a test that crashes or exceeds a limit gets no points');
  draft.checker = { ...checker, dmojKeywords: args === undefined ? {} : plainMap(args) };
}

function plainMap(map: YamlMap): object {
  return Object.fromEntries(map.entries().map(({ name, value }) => [name, plainValue(value)]));
}

/** DMOJ reads YAML 1.1, in which `yes` and `off` are booleans. */
function plainValue(value: YamlValue): unknown {
  if (value.isMap) return plainMap(value.map());
  if (value.isList) return value.list().map(plainValue);
  if (value.isNull) return null;
  if (value.isNumber) return value.number();
  return value.isString && !/^(?:yes|no|on|off)$/i.test(value.string()) ? value.string() : value.boolean();
}

async function unpackArchive(
  draft: Draft,
  tree: PackageTree,
  name: YamlValue | undefined,
  work: string,
): Promise<PackageTree | undefined> {
  if (name === undefined) return undefined;
  const path = pathOf(findFile(tree, name.string()) ?? "") ?? name.fail(`the archive "${name.string()}" is missing`);
  draft.read.push({ tree, path });
  const folder = join(await mkdtemp(join(work, "tests-")), "tests");
  await unpackZip(await tree.fileToImport(path), folder);
  return await scanPackage(folder);
}

function readInputAndOutput(draft: Draft, map: YamlMap): void {
  const files = map.get("file_io")?.map();
  if (files !== undefined) checkKeys(draft, files, { known: ["input", "output"] });
  const [input, output] = [files?.get("input")?.string(), files?.get("output")?.string()];
  draft.fileIo = { ...(input === undefined ? {} : { input }), ...(output === undefined ? {} : { output }) };
  const names = Object.values(draft.fileIo).join(" and ");
  if (names !== "") draft.warn(`submissions must write ${names} in this letter case, which VNOJ ignores`);
  draft.hasBinaryTests = map.get("binary_data")?.boolean() === true;
  const outputBytes = map.get("output_limit_length")?.number({ min: 0 }) ?? 0;
  if (outputBytes > 0) draft.outputMiB = Math.ceil(outputBytes / 2 ** 20);
}

async function readChecker(draft: Draft, tree: PackageTree, checker: YamlValue | undefined): Promise<void> {
  if (checker?.isMap === true) checkKeys(draft, checker.map(), { known: ["name", "args"] });
  const name = (checker?.isMap === true ? checker.map().get("name") : checker)?.string() ?? "standard";
  const args = checker?.isMap === true ? checker.map().get("args")?.map() : undefined;
  if (name === "bridged" && args !== undefined) return await readBridge(draft, tree, args, false);
  if (name.includes(".")) return await readModule(draft, tree, name, false, args);
  switch (name) {
    case "standard":
      break;
    case "floats":
    case "floatsabs":
    case "floatsrel": {
      const stated = args?.get("error_mode")?.oneOf(["default", "absolute", "relative"]) ?? "default";
      const mode = { floats: stated, floatsabs: "absolute", floatsrel: "relative" }[name];
      const tolerance = `1e-${args?.get("precision")?.integer({ min: 0, max: 18 }) ?? 6}`;
      const flag = mode === "default" ? "float_tolerance" : `float_${mode}_tolerance`;
      draft.comparison = [...draft.comparison, flag, tolerance];
      break;
    }
    case "identical":
      draft.comparison = [...draft.comparison, "space_change_sensitive"];
      break;
    case "rstripped":
      draft.checker = lineChecker(args?.get("filter_new_line")?.boolean() ? "trimmedFilledLines" : "trimmedLines");
      break;
    case "linecount":
      draft.checker = lineChecker("countedLines");
      draft.warn('"linecount" gives points for each line, as in DMOJ; in VNOJ, all lines must be correct');
      break;
    case "sorted":
    case "unordered": {
      const isByWord = name === "unordered" || args?.get("split_on")?.oneOf(["lines", "whitespace"]) === "whitespace";
      draft.checker = lineChecker(isByWord ? "sortedWords" : "sortedLines");
      break;
    }
    case "easy":
      draft.checker = lineChecker("sortedLetters");
      break;
    default:
      unsupported(`the checker "${name}" is not supported`, FILE);
  }
  const known = ["precision", "error_mode", "filter_new_line", "split_on", "feedback", "pe_allowed"];
  if (args !== undefined) checkKeys(draft, args, { known });
}

async function readBridge(draft: Draft, tree: PackageTree, args: YamlMap, isInteractor: boolean): Promise<void> {
  const what = isInteractor ? "an interactor" : "a checker";
  const type = args.get("type")?.string() ?? "default";
  const convention = lookUp(BRIDGES, type);
  if (convention === undefined || (isInteractor && (convention === "cms" || convention === "peg")))
    unsupported(`${what} of the type "${type}" is not supported`, FILE);
  checkKeys(draft, args, BRIDGE_KEYS);
  const flags = args.get("flags")?.strings() ?? [];
  const flag = flags.find((each) => !HARMLESS_FLAG.test(each) && !MACRO_FLAG.test(each));
  if (flag !== undefined) unsupported(`${what} that is compiled with "${flag}" is not supported`, FILE);
  if (/^(?:PY2|PYPY2?)$/.test(args.get("lang")?.string() ?? ""))
    unsupported(`${what} in Python 2 is not supported; convert it to Python 3`, FILE);
  const [source, other] = (args.get("files")?.strings() ?? []).filter((name) => !HEADER.test(name));
  if (source === undefined || (other !== undefined && !other.endsWith(".py")))
    unsupported(`${what} must have exactly one source file`, FILE);
  const isPercent = convention === "testlib" && args.get("treat_checker_points_as_percentage")?.boolean() === true;
  await draft.setChecker(tree, source, isPercent ? "percent" : convention, isInteractor);
  if (convention === "cms") draft.testlibOrigin = "github.com/VNOI-Admin/testlib";
  const format = args.get("args_format_string");
  const macros = flags
    .filter((each) => MACRO_FLAG.test(each))
    .map((each) => `${each.slice(2)}=1`.split("=", 2).join(" "));
  if (draft.checker !== undefined)
    draft.checker = { ...draft.checker, macros, ...(format === undefined ? {} : { arguments: argumentsOf(format) }) };
}

function argumentsOf(format: YamlValue): CheckerArgument[] {
  return (format.string().match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) => {
    const file = /^\{(input|output|answer)_file\}$/.exec(word)?.[1] as CheckerArgument | undefined;
    const text = word.replace(/^(["'])(.*)\1$/, "$2");
    if (file === undefined && /[{}\\"']/.test(text))
      format.expected("made of {input_file}, {output_file}, {answer_file} and plain words");
    return file ?? { text };
  });
}

/** DMOJ includes the header before the submission and renames the submission's `main`. */
function readSignatureGrader(draft: Draft, tree: PackageTree, map: YamlMap | undefined): void {
  if (map === undefined) return;
  checkKeys(draft, map, {
    known: ["entry", "header", "allow_main"],
    reported: { java: "only C and C++ get a grader" },
  });
  const [entry, header] = [map.get("entry")?.string(), map.get("header")?.string()];
  if (entry === undefined || header === undefined) unsupported('a signature grader needs "entry" and "header"', FILE);
  const rename = map.get("allow_main")?.boolean() === true ? "" : "#define main submitted_main\n";
  for (const language of ["c", "cpp"] as const) {
    draft.graderLanguages.add(language);
    draft.files.set(`include/${language}/${header}`, existing(tree, header));
    draft.files.set(`include/${language}/grader.${language}`, existing(tree, entry));
    const wrapper = `#define SIGNATURE_GRADER 1\n#include "${header}"\n${rename}#include "submission.h"\n`;
    draft.files.set(`include/${language}/wrapper.${language}`, wrapper);
    draft.submissionNames[language] = "submission.h";
  }
}
