/** Finds answers that were made with the model solution's prompts. With `ignore_prompts`, no program prints those. */
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { testsOf } from "../../../../protocol/model/problem.ts";
import { parserOf } from "../../../syntax/index.ts";
import type { Contest } from "../../contest-model.ts";
import type { ProblemPackage } from "../../model.ts";
import type { Report } from "../finding.ts";

/** Exercises with prompts are small. */
const FILE_BYTES_MAX = 64 * 1024;
const PROMPT_CHARACTERS_MAX = 200;

/** The texts that a Python program passes to `input`, and its other texts. */
async function textsIn(source: string): Promise<{ prompts: string[]; others: string[] }> {
  const [prompts, others]: [string[], string[]] = [[], []];
  (await parserOf("python3"))?.parse(source).iterate({
    enter: ({ name, from, to, node }) => {
      if (name !== "String" && name !== "FormatString") return;
      const callee = node.parent?.name === "ArgList" ? node.parent.prevSibling : null;
      const isPrompt = callee !== null && source.slice(callee.from, callee.to) === "input";
      const text = /^\w*("""|'{3}|["'])([^]*)\1$/.exec(source.slice(from, to))?.[2] ?? "";
      if (!isPrompt) others.push(text);
      else if (text.length <= PROMPT_CHARACTERS_MAX)
        prompts.push(text.replaceAll("\\n", "\n").replaceAll(/\\(["'])/g, "$1"));
    },
  });
  return { prompts, others };
}

/** The prompts in the first answer that the model solution cannot have printed in another way, the longest first. */
export async function promptsInAnswers({
  directory,
  problem,
  submissions,
}: ProblemPackage): Promise<readonly string[]> {
  const solution = submissions.find(({ path, language }) => path.startsWith("accepted/") && language === "python3");
  const [file, test] = [solution?.files[0], testsOf(problem.root)[0]];
  if (file === undefined || test === undefined || problem.validator.type === "interactive") return [];
  const readTextFile = async (name: string): Promise<string> =>
    (await stat(join(directory, name))).size > FILE_BYTES_MAX ? "" : await readFile(join(directory, name), "utf8");
  const [source, input, answer] = await Promise.all([
    readTextFile(file),
    readTextFile(test.inputFile),
    readTextFile(test.answerFile),
  ]);
  const { prompts, others } = await textsIn(source);
  const otherText = [...others, input].join("\n");
  return prompts
    .filter((prompt) => /\p{L}.*[ :?]/u.test(prompt) && answer.includes(prompt) && !otherText.includes(prompt.trim()))
    .sort((a, b) => b.length - a.length);
}

export async function checkPrompts({ settings, problems }: Contest, report: Report): Promise<void> {
  for (const { id, package: read } of settings.ignorePrompts ? problems : []) {
    const [prompt] = await promptsInAnswers(read);
    if (prompt === undefined) continue;
    const file = `${id}/${testsOf(read.problem.root)[0]?.answerFile}`;
    const message = `has the prompt "${prompt.trim()}", but this contest ignores prompts: correct programs fail until it is removed from the answers`;
    report("warning", "prompt-in-answer", { file }, message);
  }
}
