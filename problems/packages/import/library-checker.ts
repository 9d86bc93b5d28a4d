/**
 * A problem of Library Checker, after its `generate.py` has written the tests into `in/` and `out/`.
 *
 * Library Checker is an online judge whose problems are kept in one Git repository. The reader fills a *draft*, the
 * problem in memory that is later written as a package. `tree` gives access to the files of the problem's folder.
 */
import { basename, join } from "node:path";
import { exists } from "../../../system/files/index.ts";
import { SOURCE_BYTES_MAX, STATEMENT_BYTES_MAX } from "../bounds.ts";
import { addStatement } from "../imported-statements.ts";
import type { FileRules } from "../leftovers.ts";
import { secondsToMs } from "../limits.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import { type Draft, existing, HEADER, unsupported } from "./draft.ts";

const INFO = "info.toml";
const TASK = "task.md";
/** The folder below `submissions/` for each verdict that a solution can `expect`. */
const VERDICT_FOLDERS: ReadonlyMap<string, string> = new Map([
  ["WA", "wrong_answer"],
  ["TLE", "time_limit_exceeded"],
  ["RE", "run_time_error"],
]);
/** What `@{keyword.NAME}` stands for in task.md, by language. */
const HEADINGS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  en: {
    statement: "Problem Statement",
    constraints: "Constraints",
    input: "Input",
    output: "Output",
    sample: "Sample",
  },
  ja: { statement: "問題文", constraints: "制約", input: "入力", output: "出力", sample: "サンプル" },
};

/** `grader/` is an optional way to submit a function, and reads the same input as a whole program. */
export const LIBRARY_CHECKER_FILES: FileRules = {
  irrelevant: /^(?:gen|sol|grader)\/|^(?:checker|verifier(?:\.cpp)?|hash\.json|params\.h)$/,
};

/** One table of info.toml, with its values as text. */
type Table = ReadonlyMap<string, string>;

export async function readLibraryChecker(draft: Draft, tree: PackageTree): Promise<void> {
  const tests = tree.list("in").flatMap(({ name: file, path }) => {
    const name = /^(.+)\.in$/.exec(file)?.[1];
    if (name === undefined) return [];
    return { name, input: { tree, path }, answer: existing(tree, `out/${name}.out`, '; run "./generate.py" again') };
  });
  if (tests.length === 0) {
    const command = `./generate.py -p ${basename(draft.home ?? tree.directory)}`;
    unsupported(
      `Library Checker has not generated the tests; run "${command}" in its repository, and import again`,
      "in",
    );
  }

  const tables = tablesIn(await draft.readText(tree, INFO));
  const [settings] = tables.get("") ?? [];
  const seconds = Number(settings?.get("timelimit"));
  draft.name = settings?.get("title");
  draft.timeMs = seconds > 0 ? secondsToMs(seconds) : undefined;

  // The samples are the tests that the statement shows with `@{example.NAME}`.
  const task = await tree.readText(TASK, STATEMENT_BYTES_MAX);
  const sampleNames = [...new Set(task.match(/(?<=@\{example\.)[^{}]+(?=\})/g))];
  draft.samples.push(...sampleNames.flatMap((name) => tests.filter((test) => test.name === name)));
  draft.tests = tests.filter((test) => !draft.samples.includes(test));

  // One file has the statement in every language.
  const languages = Object.keys(HEADINGS).filter((language) => task.includes(`@{lang.${language}}`));
  for (const language of languages.length > 0 ? languages : ["en"]) {
    const text = statementIn(task, language, tables.get("params")?.[0] ?? new Map());
    await addStatement(draft, {
      language,
      type: "md",
      sources: [{ tree, path: TASK }],
      text,
      origin: `${TASK} (${language})`,
    });
  }

  await addChecker(draft, tree);
  // info.toml does not list the model solution, correct.cpp.
  for (const solution of [new Map([["name", "correct.cpp"]]), ...(tables.get("solutions") ?? [])])
    await addSolution(draft, tree, solution);
}

/** The repository keeps testlib.h in `common/`, two folders above the problem. */
async function addChecker(draft: Draft, tree: PackageTree): Promise<void> {
  await draft.setChecker(tree, "checker.cpp", "testlib");
  const root = join(draft.home ?? tree.directory, "..", "..");
  const isInRepository = (await exists(join(root, "generate.py"))) && (await exists(join(root, "common")));
  if (draft.checker === undefined || !isInRepository) return;

  const common = await scanPackage(join(root, "common"));
  const source = await tree.readHead("checker.cpp", SOURCE_BYTES_MAX);
  const shared = common.list("").filter(({ name }) => HEADER.test(name) && source.includes(name));
  const headers = [
    ...shared.map(({ name, path }) => [name, { tree: common, path }] as const),
    ...draft.checker.headers,
  ];
  draft.checker = { ...draft.checker, headers: new Map(headers) };
}

async function addSolution(draft: Draft, tree: PackageTree, settings: Table): Promise<void> {
  const name = settings.get("name") ?? "";
  const path = `sol/${name}`;
  if (!tree.has(path)) return draft.warn(`the solution "${name}" is left out: its file is missing`);
  const isSelfContained =
    settings.get("function") !== "true" && !/^#include "(?!bits\/)/m.test(await tree.readHead(path, SOURCE_BYTES_MAX));
  if (!isSelfContained) return draft.warn(`the solution "${name}" is left out: it needs other files of the repository`);

  // Settings such as `allow_tle` leave the verdict open, so such a solution goes into `mixed`.
  const mayFail = [...settings].some(([key, value]) => /^(?:allow_|wrong$)/.test(key) && value === "true");
  const folder = mayFail ? "mixed" : (VERDICT_FOLDERS.get(settings.get("expect") ?? "") ?? "accepted");
  draft.addSolution(folder, name, { tree, path });
}

/** Fills in the placeholders, and keeps the lines between `@{lang.en}` and `@{lang.end}` only for that language. */
function statementIn(task: string, language: string, params: Table): string {
  const lines: string[] = [];
  let current = language;
  for (const line of task.split("\n")) {
    const marked = /^\s*@\{lang\.(\w+)\}\s*$/.exec(line)?.[1];
    if (marked !== undefined) current = marked === "end" ? language : marked;
    else if (current === language) lines.push(line);
  }
  return lines
    .join("\n")
    .replaceAll(/@\{(keyword|param|example)\.([^{}]+)\}/g, (placeholder, kind: string, name: string) => {
      if (kind === "example") return "{{nextsample}}";
      const value = kind === "param" ? params.get(name)?.replaceAll(/(?<=\d)_(?=\d)/g, "") : HEADINGS[language]?.[name];
      return typeof value === "string" ? value : placeholder;
    });
}

/** The part of TOML that info.toml uses: tables of single-line values. The top level has the empty name. */
function tablesIn(toml: string): ReadonlyMap<string, readonly Table[]> {
  let table = new Map<string, string>();
  const tables = new Map([["", [table]]]);
  for (const line of toml.split("\n").map((rawLine) => rawLine.trim())) {
    const name = /^\[\[?(\w+)\]/.exec(line)?.[1];
    if (name !== undefined) {
      table = new Map();
      if (!tables.has(name)) tables.set(name, []);
      tables.get(name)?.push(table);
    }
    const [, key, literal, quoted, bare] = /^(\w+)\s*=\s*(?:'([^']*)'|"((?:\\.|[^"\\])*)"|([^\s#]+))/.exec(line) ?? [];
    if (key !== undefined) table.set(key, literal ?? quoted?.replaceAll(/\\(.)/g, "$1") ?? bare ?? "");
  }
  return tables;
}
