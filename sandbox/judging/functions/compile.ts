/** Compiles a function with its grader. The contestant sees errors in their own files, or a plain sentence. */
import { CALL_SENTENCES } from "../../../protocol/model/functions/call-report.ts";
import { type FunctionTask, GRADER_NAME } from "../../../protocol/model/functions/grader-contract.ts";
import { type Language, LANGUAGE_NAMES } from "../../../protocol/model/language-table.ts";
import { nearestOf } from "../../../protocol/model/nearest.ts";
import type { CompileOutcome } from "../../engine.ts";
import type { SourceFile } from "../../sandbox.ts";
import { explainMissingLibrary } from "../hints.ts";
import { withoutAbsentLibraries } from "./absent-libraries.ts";
import type { Binder, Bound, Submission } from "./binding.ts";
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
  const bound = await bindWithoutAbsent(bind, {
    signature,
    version: task.version,
    code,
    source,
    others,
    compile: (files) => compile([...files, ...others]),
  });
  const declareIt = CALL_SENTENCES.declare(code.declaration);
  switch (bound.type) {
    case "compiled":
    case "rejected":
      return { ...bound, log: withoutGraderMessages(bound.log) };
    case "missing":
      return rejected(missingFunction(signature.name, bound.names), declareIt);
    case "only-prints":
      return rejected(CALL_SENTENCES["return-it"], declareIt);
    case "no-return":
      return rejected(`${signature.name} has no return statement.`, declareIt);
    case "unfit":
      return rejected(
        `The judge cannot call ${signature.name}. ${bound.advice ?? "Check its parameters and the type of its result."}`,
        declareIt,
      );
  }
}

/** A C compiler stops at the first header that it cannot find. */
const ROUNDS_MAX = 4;

async function bindWithoutAbsent(bind: Binder, submission: Submission): Promise<Bound> {
  const first = await bind(submission);
  let [bound, source] = [first, submission.source];
  const absent: string[] = [];
  for (let round = 0; round < ROUNDS_MAX && bound.type === "rejected"; round += 1) {
    const reduced = withoutAbsentLibraries(source, bound.log, submission.signature.name);
    if (reduced === undefined) break;
    source = reduced.source;
    absent.push(...reduced.libraries.filter((name) => submission.code.modules?.[name] === undefined));
    bound = await bind({ ...submission, source });
  }
  if (bound.type !== "rejected" || absent.length === 0) return bound;
  // There is better advice for a library that the organizer can offer.
  if (first.type === "rejected" && explainMissingLibrary(first.log) !== first.log) return first;
  const hint = `hint: the judge does not have ${absent.join(", ")}. Use the standard library, or paste the code that you need into your source.`;
  return { ...bound, log: `${hint}\n${bound.log}` };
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
