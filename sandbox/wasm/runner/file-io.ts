/** Runs a program of a problem that names its input and output files. */
import type { Program, RunInput, RunLimits, ValidatorOutcome } from "../../engine.ts";
import { WORKING_DIRECTORIES } from "../../judging/index.ts";

/**
 * The input is both the file and standard input. The output is the file if the program created it, and otherwise what
 * the program printed. So a solution passes whichever way it was written.
 */
export function runWithFileIo(
  program: Program,
  input: RunInput,
  limits: RunLimits,
  run: (input: RunInput, limits: RunLimits) => ValidatorOutcome,
): ValidatorOutcome {
  const { input: inputName, output: outputName } = input.fileIo ?? {};
  const directory = WORKING_DIRECTORIES[program.type] ?? "/";
  const given =
    inputName === undefined ? input : { ...input, files: { ...input.files, [directory + inputName]: input.stdin } };
  if (outputName === undefined) return run(given, limits);
  // A full disk only makes a write fail. With room beyond the limit, the output's length shows that it was exceeded.
  const roomy = { ...limits, stdoutBytesMax: 2 * limits.stdoutBytesMax };
  const outcome = run({ ...given, writableDirectory: directory }, roomy);
  const output = outcome.writtenFiles[directory + outputName] ?? outcome.stdout;
  const isTooLong = output.length > limits.stdoutBytesMax && outcome.status.type !== "abstained";
  return {
    ...outcome,
    status: isTooLong ? { type: "output-exceeded" } : outcome.status,
    stdout: output.subarray(0, limits.stdoutBytesMax),
  };
}
