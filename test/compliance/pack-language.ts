/** What every pack language must pass: the sandbox's compliance suite, and problems with programs in that language. */
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { sharedSandbox } from "../support/sandbox.ts";
import { createWasmSandbox } from "../../sandbox/index.ts";
import { readPackage } from "../../problems/packages/index.ts";
import { testPack } from "../sandbox/packs/test-pack.ts";
import { writeFolder } from "../support/folders.ts";
import { repeats } from "../support/forms.ts";
import { PACK_PROGRAMS } from "./pack-programs.ts";
import { PROGRAMS } from "./programs.ts";
import { testSandbox } from "./sandbox.ts";

const open = async (language) => await sharedSandbox({ packs: [(await testPack(language)).path] });

export function testPackLanguage(language) {
  const generalTests = repeats("test/sandbox/wasm/compliance.long.test.ts");
  testSandbox(`wasm with ${language}`, () => open(language), { exact: true, languages: [language], generalTests });

  const { file, validator, interactor, files } = PACK_PROGRAMS[language];
  describe(`problems with programs in ${language}`, () => {
    let sandbox;
    before(async () => (sandbox = await open(language)));
    after(() => sandbox.close());

    async function judge(folderFiles, source, name = file, inLanguage = language, change = {}) {
      await using folder = await writeFolder({ ".timelimit": "2", ...folderFiles });
      const { problem } = await readPackage(folder.directory);
      const sources = [{ name, bytes: Buffer.from(source) }];
      const task = { language: inLanguage, sources, packageDirectory: folder.directory, tests: "all" };
      const result = await sandbox.judge({ ...task, problem: { ...problem, ...change } });
      assert.notEqual(result.verdict, "JE", result.compileLog);
      return result.verdict;
    }

    test(`${language}: a validator reads its files and decides`, async () => {
      const problem = {
        "problem.yaml": "validation: custom\n",
        "data/secret/1.in": "20 22\n",
        "data/secret/1.ans": "42\n",
        [`output_validators/check/${file}`]: validator,
      };
      assert.equal(await judge(problem, PROGRAMS.sum[language]), "AC");
      assert.equal(await judge(problem, "console.log(-42)", "main.js", "javascript"), "AC");
      assert.equal(await judge(problem, PROGRAMS.wrong[language]), "WA");
    });

    test(`${language}: an interactor talks to a submission`, async () => {
      const problem = {
        "problem.yaml": "validation: custom interactive\n",
        "data/secret/1.in": "617\n",
        "data/secret/1.ans": "617\n",
        [`output_validators/talk/${file}`]: interactor,
      };
      assert.equal(await judge(problem, PROGRAMS.guess[language]), "AC");
      assert.equal(await judge(problem, PROGRAMS.wrong[language]), "WA");
    });

    test(`${language}: a submission may use the problem's input and output files`, async () => {
      const problem = { "problem.yaml": "name: Files\n", "data/secret/1.in": "20 22\n", "data/secret/1.ans": "42\n" };
      const fileIo = { input: "input.txt", output: "output.txt" };
      assert.equal(await judge(problem, files, file, language, { fileIo }), "AC");
    });

    test(`${language}: without its pack the sandbox has the same profile, and does not offer the language`, async () => {
      const plain = await createWasmSandbox({ lazy: true });
      await plain.close();
      assert.equal(plain.profile.hash, sandbox.profile.hash);
      assert.equal(plain.profile.languages.includes(language), false);
      assert.equal(sandbox.profile.languages.includes(language), true);
    });
  });
}
