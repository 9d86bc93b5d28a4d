/** Writes function problems, and judges submissions to them in the real sandbox. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, before } from "node:test";
import { LANGUAGE_TABLE, PACK_LANGUAGES } from "../../../src/model/language-table.ts";
import { readPackage } from "../../../src/packages/index.ts";
import { sharedSandbox } from "../../support/sandbox.ts";
import { testPack } from "../packs/test-pack.ts";

export const programOf = (language, source) => ({
  language,
  sources: [{ name: `main.${LANGUAGE_TABLE[language].extensions[0]}`, bytes: Buffer.from(source) }],
});

/** The starter code with another body, which also shows that its declaration is right. */
export const withBody = (made, language, body) =>
  made.problem.function.code[language].starter.replace(/(?:\/\/|#) Write your code here\.[^]*?(?=\n *\}\n|$)/, body);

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
  return {
    sandbox: () => sandbox,
    /** `tests` are pairs of arguments and a result. They share the points, and the first is the sample too. */
    problem: async (signature, tests, { args = [], files = {}, seconds = 1 } = {}) => {
      const directory = mkdtempSync(path.join(root, "p"));
      const named = [["sample/1", tests[0]], ...tests.map((test, index) => [`secret/${1000 + index}`, test])];
      const all = {
        "problem.yaml": `problem_format_version: 2025-09\ntype: scoring\nfunction: "${signature}"\nlimits: {time_limit: ${seconds}}\n`,
        "data/test_group.yaml": `output_validator_args: ${JSON.stringify(args)}\n`,
        ...Object.fromEntries(
          named.flatMap(([id, test]) => [
            [`data/${id}.in`, test[0]],
            [`data/${id}.ans`, test[1]],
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
  };
}
