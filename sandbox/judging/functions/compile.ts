/** Compiles a function with its grader. The contestant sees errors in their own files, or a plain sentence. */
import { CALL_SENTENCES } from "../../../src/model/functions/call-report.ts";
import { type FunctionTask, GRADER_NAME } from "../../../src/model/functions/grader-contract.ts";
import { type Language, LANGUAGE_NAMES } from "../../../src/model/language-table.ts";
import { nearestOf } from "../../../src/model/nearest.ts";
import type { CompileOutcome } from "../../engine.ts";
import type { SourceFile } from "../../sandbox.ts";
import type { Binder } from "./binding.ts";
import { bindC, bindCpp } from "./languages/c.ts";
import { bindGo } from "./languages/go.ts";
import { bindJavaScript } from "./languages/javascript.ts";
import { bindJava, bindKotlin } from "./languages/jvm.ts";
import { bindPython } from "./languages/python.ts";
import { Source } from "./source.ts";
import { compileVersion1 } from "./version-1/compile.ts";

const BINDERS: Readonly<Partial<Record<Language, Binder>>> = {
  c: bindC,
  cpp: bindCpp,
  python3: bindPython,
  javascript: bindJavaScript,
  typescript: bindJavaScript,
  java: bindJava,
  kotlin: bindKotlin,
  go: bindGo,
};

const rejected = (...sentences: readonly string[]): CompileOutcome => ({
  type: "rejected",
  log: `${sentences.join("\n")}\n`,
});

/** The first of `sources` has the function. */
export async function compileFunction(
  task: FunctionTask,
  language: Language,
  sources: readonly SourceFile[],
  compile: (sources: readonly SourceFile[]) => Promise<CompileOutcome>,
): Promise<CompileOutcome> {
  if (task.version === undefined) return await compileVersion1(task, language, sources, compile);
  const [first, ...others] = sources;
  const [code, bind] = [task.code[language], BINDERS[language]];
  if (code === undefined || bind === undefined || first === undefined)
    return rejected(`This function cannot be written in ${LANGUAGE_NAMES[language]}.`);
  if (sources.some((source) => source.name.startsWith(GRADER_NAME)))
    return rejected(`The name ${GRADER_NAME} is reserved. Rename your file.`);
  const { signature } = task;
  const source = new Source(first, language);
  const bound = await bind({ signature, code, source, others, compile: (files) => compile([...files, ...others]) });
  const declareIt = CALL_SENTENCES.declare(code.declaration);
  switch (bound.type) {
    case "compiled":
    case "rejected":
      return { ...bound, log: withoutGraderMessages(bound.log) };
    case "missing":
      return rejected(missingFunction(signature.name, bound.names), declareIt);
    case "only-prints":
      return rejected(CALL_SENTENCES["return-it"], declareIt);
    case "unfit":
      return rejected(
        `The judge cannot call ${signature.name}. Check its parameters and the type of its result.`,
        declareIt,
      );
  }
}

function missingFunction(name: string, names: readonly string[]): string {
  const similar = nearestOf(
    name,
    names.filter((each) => each !== name),
  );
  return `Your code has no function named ${name}.${similar === undefined ? "" : ` Rename ${similar} to ${name}.`}`;
}

/** A message begins with its file's name, and its excerpt follows on indented lines. */
function withoutGraderMessages(log: string): string {
  const messages = log.split(/^(?=\S)/m);
  if (!log.includes(GRADER_NAME)) return log;
  // The count of errors and warnings would include the grader's.
  return messages
    .filter((message) => !message.includes(GRADER_NAME) && !/^\d+ (?:error|warning)/.test(message))
    .join("");
}
