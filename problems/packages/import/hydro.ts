/** Problems that Hydro exports: problem.yaml, problem_zh.md, testdata/ with config.yaml, and additional_file/. */
import { languageNamed } from "../../../protocol/model/language.ts";
import { lookUp } from "../../../protocol/model/lookup.ts";
import { STATEMENT_BYTES_MAX } from "../bounds.ts";
import { secondsToMs } from "../limits.ts";
import { IMAGE } from "../strays.ts";
import { words } from "../scoring.ts";
import type { PackageTree } from "../tree.ts";
import { parseYaml, type YamlMap, type YamlValue } from "../yaml.ts";
import type { FileRules } from "../leftovers.ts";
import { checkKeys, type KeyTable } from "./accounting.ts";
import type { CheckerConvention } from "./checker-adapter.ts";
import { badValue, type Draft, existing, HEADER, unsupported } from "./draft.ts";
import { readHydroTests } from "./hydro-tests.ts";
import { lineChecker } from "./line-checker.ts";
import { withoutSamples } from "./samples.ts";
import { shortName } from "./short-name.ts";
import { addStatement, type SourceFile } from "../imported-statements.ts";
import { addStatements } from "./statements.ts";
import { bytesOf } from "./write.ts";

/** The keys from `detail` on concern feedback, or problems of other types. */
const CONFIG_KEYS: KeyTable = {
  known: words(`
    type time memory filename cases subtasks checker_type checker interactor user_extra_files judge_extra_files
    time_limit_rate multi_pass manager num_processes`),
  dropped: ["detail", "subType", "target", "answers"],
  reported: {
    langs: 'set "languages" in problem.yaml',
    memory_limit_rate: "one memory limit applies to all languages",
    validator: "input validators are not imported",
    score: "Hydro's judge does not read it either",
  },
  refused: { redirect: "the tests belong to another problem, so import that one" },
};
const ABOUT_KEYS = ["pid", "title", "tag", "content", "limits", "owner", "nSubmit", "nAccept", "difficulty", "hidden"];
const CHECKERS: Readonly<Record<string, CheckerConvention>> = {
  testlib: "hydro",
  hustoj: "hustoj",
  lemon: "lemon",
  qduoj: "qduoj",
};
/** testlib's standard checkers, which Hydro knows by name, as arguments of the default validator. */
const STANDARD = new Map<string, readonly string[]>([
  ...["wcmp", "ncmp", "icmp", "hcmp", "lcmp", "fcmp"].map((name) => [name, ["case_sensitive"]] as const),
  ...["yesno", "nyesno"].map((name) => [name, []] as const),
  ...["4", "6", "9"].map((digits) => [`rcmp${digits}`, ["float_tolerance", `1e-${digits}`]] as const),
]);

/** config.yaml names every program that Hydro uses. `solution/` has editorials. */
export const HYDRO_FILES: FileRules = { irrelevant: /^solution\/.*\.md$/ };

export async function readHydro(draft: Draft, tree: PackageTree): Promise<void> {
  // A zip of the test data alone has config.yaml at its top.
  const folder = tree.hasDirectory("testdata") ? "testdata" : "";
  const at = (name: string): string => (folder === "" ? name : `${folder}/${name}`);
  const file = ["config.yaml", "config.yml", "config.ini"].map(at).find((path) => tree.has(path));
  if (file?.endsWith(".ini") === true) unsupported("settings in the format of Vijos are not supported", file);
  const config = file === undefined ? parseYaml("", at("config.yaml"), badValue) : await draft.readSettings(tree, file);
  const { file: position } = config.position;
  if (config.entries().some(({ name }) => name.endsWith(".in")))
    unsupported(
      "settings in the format of Luogu are not supported; remove the file to import only the tests",
      position,
    );
  const type = config.get("type")?.string() ?? "default";
  if (type !== "default" && type !== "interactive")
    unsupported(`problems of the type "${type}" are not supported`, position);
  if ((config.get("multi_pass")?.number() ?? 1) > 1) unsupported("multi-pass problems are not supported", position);
  checkKeys(draft, config, CONFIG_KEYS);
  readLimits(draft, config);
  const content = tree.has("problem.yaml")
    ? readAbout(draft, await draft.readSettings(tree, "problem.yaml"))
    : undefined;
  const stem = config.get("filename")?.string() ?? "";
  if (stem !== "") draft.fileIo = { input: `${stem}.in`, output: `${stem}.out` };
  readHydroTests(draft, config, tree, folder);
  await readChecker(draft, tree, config, at);
  if (draft.checker !== undefined && draft.subtasks.some(({ requires }) => requires !== undefined))
    draft.warn(
      "if the checker gives a test part of its points, subtasks that depend on it still count, unlike in Hydro",
    );
  await readExtraFiles(draft, tree, config, at);
  for (const { name, path } of tree.below("std")) draft.addSolution("accepted", name, { tree, path });
  await addHydroStatements(draft, tree, content);
}

/** Returns the statement, which older exports keep here. */
function readAbout(draft: Draft, about: YamlMap): string | undefined {
  // Hydro's judge never sees this file.
  for (const { name } of about.unknown(ABOUT_KEYS)) draft.warn(`problem.yaml: "${name}" is not carried over`);
  draft.id = shortName(about.get("pid")?.string() ?? draft.id);
  draft.name = about.get("title", "name")?.name();
  draft.keywords = about.get("tag")?.strings() ?? [];
  const limits = about.get("limits")?.map();
  const seconds = limits?.get("time_limit")?.amount("seconds", { above: 0 });
  if (seconds !== undefined) draft.timeMs = secondsToMs(seconds);
  draft.memoryMiB = limits?.get("memory")?.amount("MiB", { above: 0 }) ?? draft.memoryMiB;
  return about.get("content")?.string();
}

/** Subtasks and tests may have their own limits. A problem has one here, so the largest is used. */
function readLimits(draft: Draft, config: YamlMap): void {
  const largest = (key: string, read: (value: YamlValue) => number, byDefault: number): number => {
    const effective = (map: YamlMap, outer: number): number[] => {
      const value = map.get(key);
      const own = value === undefined ? outer : read(value);
      const inner = [...mapsAt(map, "subtasks"), ...mapsAt(map, "cases")];
      return inner.length === 0 ? [own] : inner.flatMap((each) => effective(each, own));
    };
    const limits = new Set(effective(config, byDefault));
    if (limits.size > 1) draft.warn(`tests have different ${key} limits; the largest one applies to all`);
    return Math.max(...limits);
  };
  draft.timeMs = largest("time", toMs, 1_000);
  draft.memoryMiB = largest("memory", (value) => value.amount("MiB", { above: 0 }), 256);
  for (const { name, value } of config.get("time_limit_rate")?.map().entries() ?? []) {
    const language = languageNamed(name.split(".")[0] ?? "");
    if (language === undefined) draft.warn(`the time factor of "${name}" is left out: the language is not supported`);
    else draft.timeFactors[language] = Math.max(draft.timeFactors[language] ?? 0, value.number({ min: 0.1, max: 100 }));
  }
}

/** A plain number is in milliseconds. */
function toMs(value: YamlValue): number {
  return value.isNumber ? value.integer({ min: 1 }) : secondsToMs(value.amount("seconds", { above: 0 }));
}

async function readChecker(
  draft: Draft,
  tree: PackageTree,
  config: YamlMap,
  at: (name: string) => string,
): Promise<void> {
  const isInteractor = config.get("type")?.string() === "interactive";
  const key = isInteractor ? "interactor" : "checker";
  const program = config.get(key);
  const name = (program?.isMap === true ? program.map().get("file") : program)?.string() ?? "";
  const type = isInteractor ? "testlib" : (config.get("checker_type")?.string() ?? "default");
  const { file } = config.position;
  if (type === "default" || type === "strict") {
    if (name !== "") draft.warn(`the checker "${name}" is not used, as in Hydro, because "checker_type" is ${type}`);
    if (type === "strict") draft.checker = lineChecker("exactLines");
    return;
  }
  const convention = lookUp(CHECKERS, type) ?? unsupported(`checkers of the type "${type}" are not supported`, file);
  const standard = STANDARD.get(name);
  if (standard !== undefined) draft.comparison = standard;
  else if (name === "") unsupported(`"${key}" is missing`, file);
  else if (!name.includes(".")) unsupported(`testlib's checker "${name}" is not built in; add its source`, file);
  else await draft.setChecker(tree, at(name), convention, isInteractor);
  const feature =
    draft.checker && /"\s*((?:status|score)\(|user_code)/.exec((await bytesOf(draft.checker.source)).toString());
  if (feature) unsupported(`uses Hydro's "${feature[1]?.replace("(", "(…)")}", which is not supported`, at(name));
}

/** Hydro puts these files beside the submission or the checker. `compile.sh` replaces the compiler call. */
async function readExtraFiles(
  draft: Draft,
  tree: PackageTree,
  config: YamlMap,
  at: (name: string) => string,
): Promise<void> {
  const forJudge = (config.get("judge_extra_files")?.strings() ?? []).find(
    (name) => !HEADER.test(name) && draft.checker?.headers.has(name) !== true,
  );
  if (forJudge !== undefined && draft.checker !== undefined)
    unsupported("extra files for the checker are not supported, apart from headers", at(forJudge));
  const names = config.get("user_extra_files")?.strings() ?? [];
  const script = names.includes("compile.sh") ? await draft.readText(tree, at("compile.sh")) : undefined;
  for (const name of names.filter((each) => each !== "compile.sh")) {
    const isGrader = /\.c(?:c|pp)$/.test(name) && script?.includes(name) === true;
    if (!isGrader && !HEADER.test(name))
      unsupported("extra files for submissions must be headers, or C++ files that compile.sh names", at(name));
    draft.files.set(`include/cpp/${name}`, existing(tree, at(name)));
    if (isGrader) draft.graderLanguages.add("cpp");
    else draft.files.set(`include/c/${name}`, existing(tree, at(name)));
  }
  if (script === undefined) return;
  if (draft.graderLanguages.size === 0)
    unsupported("a script that compiles submissions cannot be run", at("compile.sh"));
  draft.warn("compile.sh is not run; the C++ files that it names are compiled with each submission");
}

async function addHydroStatements(draft: Draft, tree: PackageTree, content: string | undefined): Promise<void> {
  const texts = new Map(content === undefined ? [] : [["zh", content]]);
  const named = new Map<string, SourceFile[]>();
  for (const { name, path } of tree.list("")) {
    const [matched, language = "zh", region] = /^problem(?:_([a-z]{2})(?:_([A-Z]{2}))?)?\.md$/.exec(name) ?? [];
    if (matched === undefined) continue;
    const tag = named.has(language) && region !== undefined ? `${language}-${region}` : language;
    await tree.fileToImport(path);
    texts.set(tag, await draft.readText(tree, path, STATEMENT_BYTES_MAX));
    named.set(tag, [{ tree, path }]);
  }
  if (texts.size === 0) await addStatements(draft, tree);
  draft.addFolder(tree, "additional_file", "statement", (path) => IMAGE.test(path));
  draft.addFolder(tree, "additional_file", "attachments", (path) => !IMAGE.test(path));
  draft.addFolder(tree, "solution", "solution");
  for (const [language, text] of texts) {
    const pdf = /@\[pdf\]\(file:\/\/([^()?]{1,200})/.exec(text)?.[1];
    const rest = withoutSamples(draft, text).replaceAll("file://", "");
    if (pdf !== undefined && draft.files.delete(`attachments/${pdf}`))
      await addStatement(draft, { language, type: "pdf", sources: [{ tree, path: `additional_file/${pdf}` }] });
    else await addStatement(draft, { language, type: "md", sources: named.get(language) ?? [], text: rest });
  }
}

function mapsAt(map: YamlMap, key: string): YamlMap[] {
  return (map.get(key)?.list() ?? []).map((item) => item.map());
}
