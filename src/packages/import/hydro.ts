/** Problems that Hydro exports: problem.yaml, problem_zh.md, testdata/ with config.yaml, and additional_file/. */
import { languageNamed } from "../../model/language.ts";
import { STATEMENT_BYTES_MAX } from "../bounds.ts";
import { secondsToMs } from "../limits.ts";
import { IMAGE } from "../strays.ts";
import type { PackageTree } from "../tree.ts";
import { parseYaml, type YamlMap, type YamlValue } from "../yaml.ts";
import {
  badValue,
  Draft,
  type DraftTest,
  existing,
  HEADER,
  readSettings,
  type Subtask,
  subtasksOfTests,
  unsupported,
} from "./draft.ts";
import { pairsIn, testOf } from "./plain.ts";
import { shortName } from "./short-name.ts";

const CHECKERS = { testlib: "hydro", hustoj: "hustoj", lemon: "lemon", qduoj: "qduoj" } as const;
/** testlib's standard checkers, which Hydro knows by name, as arguments of the default validator. */
const STANDARD = new Map<string, readonly string[]>([
  ...["wcmp", "ncmp", "icmp", "hcmp", "lcmp", "fcmp"].map((name) => [name, ["case_sensitive"]] as const),
  ...["yesno", "nyesno"].map((name) => [name, []] as const),
  ...["4", "6", "9"].map((digits) => [`rcmp${digits}`, ["float_tolerance", `1e-${digits}`]] as const),
]);
const SAMPLE = /^```(input|output)(\d{1,2})[ \t]*\n([^`]*)^```[ \t]*$/gm;

export async function readHydro(tree: PackageTree, id: string): Promise<Draft> {
  // A zip of the test data alone has config.yaml at its top.
  const folder = tree.hasDirectory("testdata") ? "testdata" : "";
  const at = (name: string): string => (folder === "" ? name : `${folder}/${name}`);
  const file = at("config.yaml");
  const config = tree.has(file) ? await readSettings(tree, file) : parseYaml("", file, badValue);
  const about = tree.has("problem.yaml") ? await readSettings(tree, "problem.yaml") : undefined;
  const type = config.get("type")?.string() ?? "default";
  if (type !== "default" && type !== "interactive")
    unsupported(`problems of the type "${type}" are not supported`, file);
  if ((config.get("multi_pass")?.number() ?? 1) > 1) unsupported("multi-pass problems are not supported", file);
  const draft = new Draft(shortName(about?.get("pid")?.string() ?? id));
  draft.name = about?.get("title")?.name();
  draft.keywords = about?.get("tag")?.strings() ?? [];
  readLimits(draft, config);
  const stem = config.get("filename")?.string() ?? "";
  if (stem !== "") draft.fileIo = { input: `${stem}.in`, output: `${stem}.out` };
  const test = (item: YamlValue): DraftTest => {
    const [input = "", answer = ""] = ["input", "output"].map((key) =>
      item.map().get(key)?.string().replace("/dev/null", ""),
    );
    return {
      name: input.replace(/\.in$/i, ""),
      input: input && existing(tree, at(input)),
      answer: answer && existing(tree, at(answer)),
    };
  };
  draft.subtasks = statedSubtasks(config, test) ?? matchedSubtasks(draft, tree, folder, config);
  readChecker(draft, tree, config, at);
  for (const name of config.get("user_extra_files")?.strings() ?? []) {
    if (HEADER.test(name) || /\.c(?:c|pp)$/.test(name))
      draft.files.set(`include/cpp/${name}`, existing(tree, at(name)));
    else draft.warn(`the extra file "${name}" is left out; the C++ files among them are compiled with each submission`);
  }
  for (const key of ["langs", "memory_limit_rate", "validator"])
    if (config.get(key) !== undefined) draft.warn(`"${key}" is not carried over`);
  for (const { name, path } of tree.list("std")) draft.addSolution("accepted", name, { tree, path });
  await addStatements(draft, tree, about?.get("content")?.string());
  return draft;
}

/** Subtasks and tests may have their own limits. A problem has one here, so the largest is used. */
function readLimits(draft: Draft, config: YamlMap): void {
  const subtasks = (config.get("subtasks")?.list() ?? []).map((item) => item.map());
  const cases = [config, ...subtasks].flatMap((map) => map.get("cases")?.list() ?? []).map((item) => item.map());
  const largest = (key: string, read: (value: YamlValue) => number): number | undefined => {
    const stated = new Set([config, ...subtasks, ...cases].flatMap((map) => map.get(key) ?? []).map(read));
    if (stated.size > 1) draft.warn(`tests have different ${key} limits; the largest one applies to all`);
    return stated.size === 0 ? undefined : Math.max(...stated);
  };
  draft.timeMs = largest("time", toMs) ?? 1_000;
  draft.memoryMiB = largest("memory", (value) => value.amount("MiB", { above: 0 })) ?? 256;
  for (const { name, value } of config.get("time_limit_rate")?.map().entries() ?? []) {
    const language = languageNamed(name.split(".")[0] ?? "");
    if (language !== undefined) draft.timeFactors[language] = value.number({ min: 0.1, max: 100 });
  }
}

/** A plain number is in milliseconds. */
function toMs(value: YamlValue): number {
  return value.isNumber ? value.integer({ min: 1 }) : secondsToMs(value.amount("seconds", { above: 0 }));
}

/** Items without a score share what the others leave of `total`; the last ones get the remainder. */
function scoresOf(stated: readonly (number | undefined)[], total: number): number[] {
  const rest = Math.max(0, total - stated.reduce<number>((sum, score) => sum + (score ?? 0), 0));
  const open = stated.filter((score) => score === undefined).length;
  let index = 0;
  return stated.map((score) => score ?? Math.floor(rest / open) + ((index += 1) > open - (rest % open) ? 1 : 0));
}

function scoreOf(item: YamlValue): number | undefined {
  return item.map().get("score")?.number({ min: 0 });
}

function statedSubtasks(config: YamlMap, test: (item: YamlValue) => DraftTest): Subtask[] | undefined {
  const summed = (name: string, cases: readonly YamlValue[], points: number): Subtask[] => {
    if (cases.every((item) => scoreOf(item) === undefined))
      return [{ name, points, scoring: "sum", tests: cases.map(test) }];
    const scores = scoresOf(cases.map(scoreOf), points);
    return subtasksOfTests(
      cases.map((item, index) => [test(item), scores[index] ?? 0]),
      name,
    );
  };
  const cases = config.get("cases")?.list() ?? [];
  if (cases.length > 0) return summed("tests", cases, 100);
  const items = config.get("subtasks")?.list() ?? [];
  if (items.length === 0 || items.some((item) => item.map().get("cases") === undefined)) return undefined;
  const scores = scoresOf(items.map(scoreOf), 100);
  const byId = new Map<string, Subtask[]>();
  for (const [index, item] of items.entries()) {
    const map = item.map();
    const [name, points, own] = [
      map.get("id")?.string() ?? String(index + 1),
      scores[index] ?? 0,
      map.get("cases")?.list() ?? [],
    ];
    const type = map.get("type")?.oneOf(["min", "sum"]) ?? "min";
    const requires =
      map
        .get("if")
        ?.list()
        .flatMap((each) => byId.get(each.string()) ?? each.expected("an earlier subtask")) ?? [];
    const parts = type === "sum" ? summed(name, own, points) : [{ name, points, scoring: type, tests: own.map(test) }];
    if (byId.has(name)) item.fail(`two subtasks have the id ${name}`);
    byId.set(
      name,
      parts.map((part) => (requires.length === 0 ? part : { ...part, requires })),
    );
  }
  return [...byId.values()].flat();
}

/** Without a list, `sum2-3.in` is test 3 of subtask 2, and other tests share the points equally. */
function matchedSubtasks(draft: Draft, tree: PackageTree, folder: string, config: YamlMap): Subtask[] {
  const groups = [...Map.groupBy(pairsIn(tree, folder, draft), ({ name }) => /(\d+)-\d+$/.exec(name)?.[1] ?? "")];
  const items = config.get("subtasks")?.list() ?? [];
  const stated = groups.map(([name]) => items.find((item) => item.map().get("id")?.string() === (name || "1")));
  if (stated.some((item) => item?.map().get("if") !== undefined))
    draft.warn("dependencies between subtasks without listed cases are left out");
  const scores = scoresOf(
    stated.map((item) => item && scoreOf(item)),
    100,
  );
  return groups.map(([name, pairs], index) => ({
    name: name || "tests",
    points: scores[index] ?? 0,
    scoring: stated[index]?.map().get("type")?.oneOf(["min", "sum"]) ?? (name === "" ? "sum" : "min"),
    tests: pairs.map((pair) => testOf(tree, pair)),
  }));
}

function readChecker(draft: Draft, tree: PackageTree, config: YamlMap, at: (name: string) => string): void {
  const isInteractor = config.get("type")?.string() === "interactive";
  const program = config.get(isInteractor ? "interactor" : "checker");
  const name = (program?.isMap === true ? program.map().get("file") : program)?.string() ?? "";
  const type = isInteractor ? "testlib" : (config.get("checker_type")?.string() ?? "default");
  const standard = STANDARD.get(name);
  if (type === "default") return;
  if (type === "strict") draft.comparison = [...draft.comparison, "space_change_sensitive"];
  else if (standard !== undefined) draft.comparison = standard;
  else if (Object.hasOwn(CHECKERS, type))
    draft.setChecker(tree, at(name), CHECKERS[type as keyof typeof CHECKERS], isInteractor);
  else unsupported(`checkers of the type "${type}" are not supported`, at("config.yaml"));
}

async function addStatements(draft: Draft, tree: PackageTree, content: string | undefined): Promise<void> {
  const texts = new Map(content === undefined ? [] : [["zh", content]]);
  for (const { name, path } of tree.list("")) {
    const [matched, language = "zh"] = /^problem(?:_([a-z]{2})(?:_\w+)?)?\.md$/.exec(name) ?? [];
    if (matched !== undefined) texts.set(language, await tree.readText(path, STATEMENT_BYTES_MAX));
  }
  draft.addFolder(tree, "additional_file", "statement", (path) => IMAGE.test(path));
  draft.addFolder(tree, "additional_file", "attachments", (path) => !IMAGE.test(path));
  for (const [language, text] of texts) {
    const pdf = /@\[pdf\]\(file:\/\/([^()?]{1,200})/.exec(text)?.[1];
    if (pdf !== undefined && draft.files.delete(`attachments/${pdf}`))
      draft.files.set(`statement/problem.${language}.pdf`, { tree, path: `additional_file/${pdf}` });
    else draft.files.set(`statement/problem.${language}.md`, withoutSamples(draft, text).replaceAll("file://", ""));
  }
}

/** Hydro marks samples as code blocks `input1` and `output1`. It does not judge them. */
function withoutSamples(draft: Draft, text: string): string {
  const blocks = new Map([...text.matchAll(SAMPLE)].map(([, role, number, data = ""]) => [`${role}${number}`, data]));
  const isFirst = draft.examples.length === 0;
  return text.replaceAll(SAMPLE, (block, role: string, name: string) => {
    const [input, answer] = [blocks.get(`input${name}`), blocks.get(`output${name}`)];
    if (input === undefined || answer === undefined) return block;
    if (role === "output") return "";
    if (isFirst) draft.examples.push({ name, input, answer });
    return "{{nextsample}}\n";
  });
}
