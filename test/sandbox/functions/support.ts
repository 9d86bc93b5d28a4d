/** Writes function problems, and judges submissions to them in the real sandbox. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, before, test } from "node:test";
import { LANGUAGE_TABLE, PACK_LANGUAGES } from "../../../protocol/model/language-table.ts";
import { readPackage } from "../../../problems/packages/index.ts";
import { thinned } from "../../support/forms.ts";
import { sharedSandbox } from "../../support/sandbox.ts";
import { testPack } from "../packs/test-pack.ts";

export const programOf = (language, source) => ({
  language,
  sources: [{ name: `main.${LANGUAGE_TABLE[language].extensions[0]}`, bytes: Buffer.from(source) }],
});

/** The starter code with another body, which also shows that its declaration is right. */
export const withBody = (made, language, body) =>
  made.problem.function.code[language].starter.replace(/(?:\/\/|#) Write your code here\.[^]*?(?=\n *\}\n|$)/, body);

/** Each of these takes a second or more to compile one program. */
export const compilesSlowly = (language) => ["cpp", "java", "kotlin", "go"].includes(language);

/** This attempt in C is the only guard of a past bug. */
const isRegression = ({ attempt: [what] }) => what === "a comparison";

/** Pairs each attempt with its problem. The small form has all interpreted attempts, and some of the compiled ones. */
export function attemptsOf(problems) {
  const all = problems.flatMap(({ attempts, ...problem }) => attempts.map((attempt) => ({ attempt, ...problem })));
  return [...Map.groupBy(all, ({ attempt: [, language] }) => language)].flatMap(([language, each]) => {
    if (language === "c") return thinned(each, 4, isRegression);
    return compilesSlowly(language) ? thinned(each, 8) : each;
  });
}

export function useFunctions() {
  const root = mkdtempSync(path.join(tmpdir(), "dikast-functions-"));
  let sandbox;
  before(async () => {
    const packs = [];
    for (const language of PACK_LANGUAGES) packs.push((await testPack(language)).path);
    sandbox = await sharedSandbox({ packs });
  });
  after(async () => {
    await sandbox?.close();
    rmSync(root, { recursive: true });
  });
  const tools = {
    sandbox: () => sandbox,
    /** `tests` are pairs of arguments and a result. They share the points, and the first is the sample too. */
    problem: async (signature, tests, { args = [], files = {}, seconds = 1 } = {}) => {
      const directory = mkdtempSync(path.join(root, "p"));
      const named = [["sample/1", tests[0]], ...tests.map((pair, index) => [`secret/${1000 + index}`, pair])];
      const all = {
        "problem.yaml": `problem_format_version: 2025-09\ntype: scoring\nfunction: "${signature}"\nlimits: {time_limit: ${seconds}}\n`,
        "data/test_group.yaml": `output_validator_args: ${JSON.stringify(args)}\n`,
        ...Object.fromEntries(
          named.flatMap(([id, pair]) => [
            [`data/${id}.in`, pair[0]],
            [`data/${id}.ans`, pair[1]],
          ]),
        ),
        ...files,
      };
      for (const [file, text] of Object.entries(all)) {
        mkdirSync(path.dirname(path.join(directory, file)), { recursive: true });
        writeFileSync(path.join(directory, file), text);
      }
      return { problem: (await readPackage(directory)).problem, packageDirectory: directory };
    },
    /** `said` is everything that the contestant is told about the first failure. */
    judge: async (problem, language, source, more = {}) => {
      const reports = [];
      const task = { ...problem, ...programOf(language, source), tests: "all", verifies: true, ...more };
      const result = await sandbox.judge(task, { onTest: (report) => reports.push(report) });
      const failed = reports.find(({ verdict }) => verdict !== "AC");
      const said = [result.compileLog, failed?.remark, String(Buffer.from(failed?.stderr ?? []))]
        .filter(Boolean)
        .join("\n");
      return { ...result, reports, failed, said };
    },
    /** Makes a test of each attempt. */
    testStyles: (styles) => {
      for (const { signature, tests, attempt, ...options } of attemptsOf(styles)) {
        const [what, language, source, expected, message = /^/] = attempt;
        test(`${signature.split("(")[0]}: ${String(language)}, ${String(what)}: ${String(expected)}`, async () => {
          const made = await tools.problem(signature, tests, options);
          const { verdict, said } = await tools.judge(made, language, source, { tests: "samples" });
          assert.equal(verdict, expected, said);
          assert.match(said, message);
          assert.doesNotMatch(said, /dikast(?! run)|m4in|node:internal/i);
        });
      }
    },
  };
  return tools;
}
