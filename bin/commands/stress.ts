/** `dikast stress FILE --brute FILE --generator FILE`: searches for an input on which a solution is wrong. */
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import type { Command } from "commander";
import type { StressView } from "../../src/api/views/index.ts";
import type { Language } from "../../protocol/model/language.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import {
  CommandError,
  counted,
  EXIT_NOT_ACCEPTED,
  print,
  printable,
  printJson,
  printNote,
  Progress,
} from "../support/output.ts";
import { helperBeside, mainFileHere, noteNewerSolution } from "../support/folder-programs.ts";
import { markerIn, TEST_FOLDER, withRunningFolderOptions } from "../support/problem-folder.ts";
import { explanationText } from "./judging/explanation.ts";
import { languageOption, positiveNumber, readProgramOf, withInterrupt } from "./judging/sandbox-choice.ts";
import { findCause, type Program, type Tester, withTester } from "./judging/test-run.ts";
import { beginning, runText } from "./judging/tried.ts";

interface StressOptions extends SharedOptions {
  readonly brute?: string;
  readonly generator?: string;
  readonly problem?: string;
  readonly cases: number;
  readonly seed: number;
  readonly language?: Language;
}

type Programs = Readonly<Record<"solution" | "brute" | "generator", Program>>;

const ROLES = { solution: "the solution", brute: "the brute force", generator: "the generator" } as const;

export function registerStress(program: Command): void {
  withSharedOptions(program.command("stress"))
    .description(
      `Search for an input on which a solution is wrong.

The generator gets a seed as its first argument and prints an input. The brute force gives the right answer for it. The first failure is followed by a short search for a smaller one, which is saved next to the solution, or in test/ in a problem's folder. The exit code is 0 if all cases pass, and 3 if not.`,
    )
    .argument("[file]", "the solution's main source file (default: the solution in this folder)")
    .argument("[more...]", "further files; those that it imports are found automatically")
    .option("--brute <file>", "a slow solution that is right (default: brute.*, slow.* or naive.* beside the solution)")
    .option("--generator <file>", "a program that prints a small random input (default: gen.* beside the solution)")
    .option(
      "-p, --problem <problem>",
      "use this problem's checker and limits: its letter or short name, or a package's folder (default: that of a downloaded folder)",
    )
    .option("--cases <count>", "stop after this many cases", (text) => Math.ceil(positiveNumber(text)), 10_000)
    .option("--seed <number>", "the first seed", (text) => Math.ceil(positiveNumber(text)), 1)
    .addOption(languageOption())
    .addHelpText(
      "after",
      `
Clocks and random numbers are the same in every run, so the generator must use its seed:
  random.seed(int(sys.argv[1]))    # Python
  mt19937 rng(atoi(argv[1]));      // C++

Examples:
  dikast stress                    # in the folder of a problem with main.cpp, brute.py and gen.py
  dikast stress solution.cpp --brute slow.py --generator gen.py
  dikast stress solution.cpp --brute slow.py --generator gen.py --problem A
`,
    )
    .action(async (named: string | undefined, more: string[], given: StressOptions) => {
      const file = named ?? (await mainFileHere("stress"));
      const filled = withRunningFolderOptions(given, file);
      if (filled === undefined && given.problem === undefined)
        printNote(
          "note: this folder's contest is not running, so its problem's checker, grader and limits are not used\n",
        );
      const options = filled ?? given;
      const programs = {
        solution: await readProgramOf([file, ...more], options.language),
        brute: await readProgramOf([options.brute ?? helperBeside(file, "brute")], undefined),
        generator: await readProgramOf([options.generator ?? helperBeside(file, "generator")], undefined),
      };
      await noteNewerSolution("stress", [file, ...more, options.brute ?? file, options.generator ?? file]);
      const place = { ...options, sandbox: "wasm", mayUseNode: options.problem !== undefined } as const;
      await withInterrupt((signal) =>
        withTester(programs.solution, place, signal, (tester) => stress(tester, file, programs, options)),
      );
    });
}

async function stress(tester: Tester, file: string, programs: Programs, options: StressOptions): Promise<void> {
  const status = new Progress();
  const { brute, generator } = programs;
  const end = options.seed + options.cases;
  let found: StressView = { nextSeed: options.seed };
  try {
    status.show("compiling …");
    while (found.nextSeed < end && found.failure === undefined && found.fault === undefined) {
      const { nextSeed: firstSeed } = found;
      const reply = await tester.run({
        input: null,
        stress: { brute, generator, firstSeed, casesMax: end - firstSeed },
      });
      if (reply.stress === undefined) throw new CommandError("DIKAST_FAILURE", printable(reply.compileLog));
      found = reply.stress;
      status.show(`${counted(found.nextSeed - options.seed, "case")} passed`);
    }
  } finally {
    status.clear();
  }
  const cases = found.nextSeed - options.seed;
  if (found.fault !== undefined) throw faultError(found.fault, programs);
  if (found.failure !== undefined) return await report(tester, file, found.failure, programs.solution, options, cases);
  if (options.json === true) printJson({ type: "stress", cases, failure: null });
  else print(`No difference in ${counted(cases, "case")}.`);
}

async function report(
  tester: Tester,
  file: string,
  { seed, input, run }: NonNullable<StressView["failure"]>,
  solution: Program,
  { json }: StressOptions,
  cases: number,
): Promise<void> {
  process.exitCode = EXIT_NOT_ACCEPTED;
  const saved = await save(file, input, run.expected ?? "");
  if (json !== true) print(`${run.verdict} with seed ${seed}, the smallest failure among ${counted(cases, "case")}`);
  const more = await findCause(tester, input, { verdict: run.verdict });
  const explanation = more.explanation ?? run.explanation;
  if (json === true) {
    const failure = { seed, verdict: run.verdict, input, expected: run.expected, output: run.output, ...saved };
    return printJson({ type: "stress", cases, failure: { ...failure, explanation: explanation ?? null } });
  }
  print(`\n${runText({ ...run, input }, { name: `seed ${seed}`, sources: solution.sources, found: more })}`);
  print(`\nSaved as ${printable(saved.inputFile)} and ${printable(saved.answerFile)}.`);
}

/** In a problem's folder the case becomes a test that `dikast test` runs. It never overwrites an earlier case. */
async function save(file: string, input: string, answer: string): Promise<{ inputFile: string; answerFile: string }> {
  const { dir, name } = path.parse(file);
  const folder = markerIn(path.resolve(dir)) === undefined ? dir : path.join(dir, TEST_FOLDER);
  await mkdir(path.resolve(folder), { recursive: true });
  for (let number = 1; ; number++) {
    const base = path.join(folder, `${name}-stress-${number}`);
    const [inputFile, answerFile] = [`${base}.in`, `${base}.ans`];
    if (existsSync(inputFile) || existsSync(answerFile)) continue;
    await writeFile(inputFile, input, { flag: "wx" });
    await writeFile(answerFile, answer, { flag: "wx" });
    return { inputFile, answerFile };
  }
}

const stressError = (message: string): CommandError =>
  new CommandError("DIKAST_STRESS_FAILED", printable(message).trimEnd());

function faultError(fault: NonNullable<StressView["fault"]>, programs: Programs): CommandError {
  const role = ROLES[fault.role];
  if (fault.type === "compile") return stressError(`${role} does not compile\n${fault.log}`);
  if (fault.type === "same-input")
    return stressError(
      `${role} prints the same input for every seed; seed its random numbers with its first argument, as in random.seed(int(sys.argv[1]))`,
    );
  const input = fault.input === undefined ? "" : `input\n${beginning(fault.input)}`;
  return stressError(
    `${role} failed with seed ${fault.seed}\n${input}${explanationText(fault.explanation, programs[fault.role].sources)}`,
  );
}
