/** Checks the signature and the tests of a function problem in the editor. */
import type { FunctionTask } from "../../protocol/model/functions/grader-contract.ts";
import { NotationError, orMistake } from "../../protocol/model/functions/signature.ts";
import { mistakeInArguments, mistakeInResult } from "../../protocol/model/functions/test-mistakes.ts";
import { functionTaskOf } from "../../problems/packages/functions/index.ts";
import type { ProblemPackage } from "../../problems/packages/index.ts";
import { SetupError } from "./errors.ts";

/** Undefined for a problem without a function. `old` may limit the languages. @throws SetupError */
export function taskOf(signature: string | null, old: ProblemPackage | undefined): FunctionTask | undefined {
  if (signature === null) return undefined;
  const task = orMistake(() => functionTaskOf(signature, old?.problem.languages));
  if (task instanceof NotationError) throw new SetupError("DIKAST_BAD_FUNCTION", `the signature: ${task.message}`);
  return task;
}

/** @throws SetupError unless the test with this number fits the signature. */
export function checkTest({ signature }: FunctionTask, number: number, input: Uint8Array, answer?: Uint8Array): void {
  const refuse = (part: string, mistake: string | undefined): void => {
    if (mistake !== undefined) throw new SetupError("DIKAST_BAD_FUNCTION", `the ${part} of test ${number}: ${mistake}`);
  };
  refuse("arguments", mistakeInArguments(input, signature));
  refuse("result", answer && mistakeInResult(answer, signature));
}
