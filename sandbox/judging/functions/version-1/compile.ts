/**
 * Compiles a function with a grader that 0.5.0 packed. This folder must not change, even if it is wrong: its contests
 * and archives have to give the same results on every release.
 */
import { CALL_SENTENCES } from "../../../../protocol/model/functions/call-report.ts";
import { type FunctionTask, GRADER_NAME } from "../../../../protocol/model/functions/grader-contract.ts";
import { type Language, LANGUAGE_NAMES } from "../../../../protocol/model/language-table.ts";
import { nearestOf } from "../../../../protocol/model/nearest.ts";
import type { CompileOutcome } from "../../../engine.ts";
import type { SourceFile } from "../../../sandbox.ts";
import { bind, outlined, RENAMED_MAIN } from "./binding.ts";
import type { Outline } from "./outline.ts";

const UNTYPED: readonly Language[] = ["python3", "javascript", "typescript"];
const PRINTS = /\b(?:[pP]rint(?:f|ln)?|puts|putchar|cout)\b/;
/** An error with a line, unlike the one about a missing `main`. Go does not write "error". */
const LOCATED_ERROR = /:\d+: (?:fatal )?error|\.go:\d+:\d+: (?!.*(?:function main|package))/;

const rejected = (...sentences: readonly string[]): CompileOutcome => ({
  type: "rejected",
  log: `${sentences.join("\n")}\n`,
});

/** The first of `sources` has the function. */
export async function compileVersion1(
  { signature: { name }, code }: FunctionTask,
  language: Language,
  sources: readonly SourceFile[],
  compile: (sources: readonly SourceFile[]) => Promise<CompileOutcome>,
): Promise<CompileOutcome> {
  const [first, ...others] = sources;
  const generated = code[language];
  if (generated === undefined || first === undefined)
    return rejected(`This function cannot be written in ${LANGUAGE_NAMES[language]}.`);
  if (sources.some((source) => source.name.startsWith(GRADER_NAME)))
    return rejected(`The name ${GRADER_NAME} is reserved. Rename your file.`);
  const file = outlined(first, language);
  const declareIt = CALL_SENTENCES.declare(generated.declaration);
  if (!file.outline.mentions(name)) return rejected(missingFunction(file.outline, name), declareIt);
  if (!UNTYPED.includes(language) && onlyPrints(file.outline, name))
    return rejected(CALL_SENTENCES["return-it"], declareIt);
  const outcome = await compile([...bind(language, file, name, generated.grader), ...others]);
  const log = outcome.log.replaceAll(RENAMED_MAIN, "main");
  if (outcome.type === "compiled") return { ...outcome, log: log.includes(GRADER_NAME) ? "" : log };
  if (!log.includes(GRADER_NAME) && !log.includes("return 0;}") && !UNTYPED.includes(language))
    return { ...outcome, log };
  // A missing brace shows up as errors in the grader, and excerpts would show the judge's edits.
  const alone = await compile(sources);
  if (alone.type === "rejected" && (UNTYPED.includes(language) || LOCATED_ERROR.test(alone.log))) return alone;
  if (!log.includes(GRADER_NAME)) return { ...outcome, log };
  return rejected(`The judge cannot call ${name}. Check its parameters and the type of its result.`, declareIt);
}

function missingFunction(outline: Outline, name: string): string {
  const similar = nearestOf(name, outline.functionNames());
  return `Your code has no function named ${name}.${similar === undefined ? "" : ` Rename ${similar} to ${name}.`}`;
}

/** C and C++ would compile such a function, and then crash or return anything. */
function onlyPrints(outline: Outline, name: string): boolean {
  const bodies = outline.definitions(name).map(({ body }) => (body ? outline.code.slice(body.start, body.end) : ""));
  const mayReturnInMacro = /#[ \t]{0,9}define(?:\\\r?\n|.){0,300}\breturn\b/.test(outline.code);
  return (
    bodies.length > 0 && !mayReturnInMacro && bodies.every((body) => PRINTS.test(body) && !/\breturn\b/.test(body))
  );
}
