/** `dikast contest check DIR` */
import { realpath } from "node:fs/promises";
import { type Command, InvalidArgumentError } from "commander";
import type { Sandbox } from "../../../sandbox/index.ts";
import {
  byImportance,
  type CheckedContest,
  type Finding,
  isAdvice,
  judgingOf,
  withoutRepeats,
} from "../../../problems/packages/check/index.ts";
import type { ProblemPackage } from "../../../problems/packages/index.ts";
import { distributionOf } from "../../../src/node/packing/index.ts";
import { isLonePackage } from "../../support/lone-package.ts";
import { counted, EXIT_FAILURE, print, printJson, printable, styled } from "../../support/output.ts";
import { withPackageFolder } from "../../support/package-source.ts";
import { type SandboxKind, sandboxOption, withSandbox } from "../judging/sandbox-choice.ts";
import { ghostsOf, printGhosts } from "./ghosts.ts";
import { rosterDisclosure } from "./roster-findings.ts";
import { checkMemory } from "../judging/check-memory.ts";
import { passGate } from "../judging/gate.ts";
import { jobsFor, jobsOption, Workers } from "../judging/workers.ts";
import { printDistribution } from "./distribution.ts";
import { checkRules } from "./rules.ts";
import { rememberingJudge, verifyPackage } from "../../../src/verification/index.ts";
import { knownProblemsIn, secrecyReport } from "./secrecy.ts";
import { knownTestsLine } from "../../support/known-tests.ts";
import { rootDirectory } from "../../support/options.ts";
import { rulesSummary } from "../../support/rules-summary.ts";
import { LANGUAGES } from "../../../protocol/model/language.ts";
import { type Distribution, effectiveSettings } from "../../../src/api/views/index.ts";
import { checkFolder, findingLine, judgingTable } from "./folder-check.ts";

interface Options {
  readonly verify?: true;
  readonly verbose?: true;
  readonly jobs?: number;
  readonly teams: number;
  readonly dataDir?: string;
  readonly json?: true;
  readonly sandbox: SandboxKind;
}

/** `--verify` reports these solutions under rules of its own. */
const ALSO_VERIFIED: ReadonlySet<string> = new Set(["solution-fails", "solution-skipped"]);

export function registerCheck(contest: Command): void {
  contest
    .command("check")
    .summary("check a contest's settings and problem packages")
    .description(
      `Check contest.yaml and every problem package, and run each solution until its verdict is certain, as hosting does. A warning
means that contestants would notice; anything else is advice. The exit code is 1 if there are errors, and 0 if there are only warnings. Missing or outdated tests from generators/generators.yaml are generated first.`,
    )
    .argument("<dir>", "the folder of a contest or of one problem package, or a .zip of it")
    .option("--verify", "also run the input validators, and check the margins of the time limits")
    .option("--verbose", "also show the advice, and who receives each file")
    .option(
      "--teams <n>",
      "the expected number of teams, to estimate the upload and the cores that you need",
      teamCount,
      100,
    )
    .addOption(sandboxOption())
    .addOption(jobsOption())
    .option(
      "--data-dir <directory>",
      "the data directory that knows which tests are no longer secret (default: ~/.dikast)",
    )
    .option("--json", "print JSON Lines: one object per finding, then a summary")
    .action(async (directory: string, given: Options, command: Command) => {
      // `dikast sage` would obey the variable.
      const isDocker =
        command.getOptionValueSource("sandbox") === "default" && process.env["DIKAST_SANDBOX"] === "docker";
      const options: Options = isDocker ? { ...given, sandbox: "docker" } : given;
      await withPackageFolder(directory, async (folder) => await check(folder, options));
    });
}

async function check(directory: string, options: Options): Promise<void> {
  const read = await checkFolder(directory, options);
  // Docker may be only on the machine that will host the contest.
  const runsSolutions = options.sandbox === "wasm" || options.verify === true;
  const gated = runsSolutions ? await passGate(read, options) : read;
  const isRepeated = ({ rule }: Finding): boolean => options.verify === true && ALSO_VERIFIED.has(rule);
  const checked = { ...gated, findings: gated.findings.filter((finding) => !isRepeated(finding)) };
  const { findings, contest, packages } = checked;
  const showsAll = options.json === true || options.verbose === true;
  const distribution = contest === undefined || !showsAll ? [] : await distributionOf(contest);
  // A class's contest does not use the folder's list.
  const roster = contest?.settings.class === undefined ? await rosterDisclosure(directory) : [];
  const ghosts = contest && (await ghostsOf(contest));
  if (options.json === true) for (const finding of findings) show(finding, options);
  else printReport(checked, distribution, options);
  const verified =
    options.verify === true && packages.length > 0
      ? await verify(await realpath(directory), packages, options)
      : undefined;
  const all = [...findings, ...(verified?.findings ?? [])];
  const errors = all.filter((finding) => finding.severity === "error").length;
  const warnings = all.length - errors;
  const advice = all.filter(isAdvice).length;
  const isContest = contest !== undefined && !isLonePackage(contest);
  const known = isContest ? await knownProblemsIn(contest, rootDirectory(options)) : [];
  const secrecy = isContest ? secrecyReport(contest, options.teams, verified?.measured ?? new Map(), known) : undefined;
  const available = options.sandbox === "docker" ? LANGUAGES : (checkRules().embeddedLanguages ?? LANGUAGES);
  const effective = isContest ? effectiveSettings(contest, available) : undefined;
  if (options.json === true)
    printJson({
      type: "summary",
      contest: contest?.id ?? null,
      problems: packages.length,
      errors,
      warnings,
      advice,
      secrecy,
      effective,
      judging: contest?.problems.map(({ label, id, package: read }) => ({ label, id, text: judgingOf(read) })),
      distribution,
      roster,
      ghosts,
    });
  else {
    if (roster.length > 0) print(printable(`note: roster.csv: ${roster.join(" ")}`));
    if (ghosts !== undefined) printGhosts(ghosts);
    if (effective !== undefined) print(rulesSummary(effective));
    for (const note of secrecy?.notes ?? []) print(`note: ${note}`);
    for (const problem of known) print(styled("yellow", `note: ${knownTestsLine(problem)}`));
    if (advice > 0 && !showsAll)
      print(`${counted(advice, "piece")} of advice, which contestants would not notice; --verbose shows all.`);
    const name = contest === undefined ? "the contest cannot be read" : counted(packages.length, "problem");
    const text = `${name}: ${counted(errors, "error")}, ${counted(warnings - advice, "warning")}`;
    print(errors > 0 ? styled("red", text) : styled("green", text));
  }
  if (errors > 0) process.exitCode = EXIT_FAILURE;
}

/** What blocks leads. Then come the problems, and what needs a decision. */
function printReport(
  { findings, contest }: CheckedContest,
  distribution: readonly Distribution[],
  options: Options,
): void {
  const { failures = [], others = [] } = Object.groupBy(byImportance(findings), ({ isBlocking }) =>
    isBlocking === true ? "failures" : "others",
  );
  for (const finding of failures) show(finding, options);
  if (contest !== undefined) print(judgingTable(contest));
  for (const problem of distribution) printDistribution(problem);
  const { advice = [], mistakes = [] } = Object.groupBy(others, (each) => (isAdvice(each) ? "advice" : "mistakes"));
  for (const finding of [mistakes, advice].flatMap(withoutRepeats)) show(finding, options);
}

function show(finding: Finding, { json, verbose }: Options): void {
  if (json === true) printJson({ type: "finding", ...finding, isAdvice: isAdvice(finding) });
  else if (verbose === true || !isAdvice(finding)) print(findingLine(finding));
}

interface Verified {
  readonly findings: readonly Finding[];
  readonly measured: ReadonlyMap<string, number>;
}

async function verify(root: string, packages: readonly ProblemPackage[], options: Options): Promise<Verified> {
  const measured = new Map<string, number>();
  const findings: Finding[] = [];
  const jobs = jobsFor(options);
  const verifyAll = async (sandbox: Sandbox, signal: AbortSignal): Promise<number> => {
    await new Workers(sandbox, jobs).verifyAll(packages, true, async (read, { judge, output }) => {
      const prefix = read.directory === root ? "" : `${read.problem.id}/`;
      const onFinding = (finding: Finding): void => {
        findings.push(finding);
        output(() => show(finding, options));
      };
      const submissions = read.submissions.filter(({ path }) => !read.intended?.includes(`submissions/${path}`));
      const remembering = await rememberingJudge(read, judge, checkMemory(options.sandbox));
      const ms = await verifyPackage(
        { ...read, submissions },
        { prefix, sandbox: remembering, signal, onFinding, onProgress: () => {} },
      );
      if (ms !== undefined) measured.set(read.directory, ms);
    });
    return 0;
  };
  await withSandbox(options.sandbox, verifyAll, jobs);
  return { findings, measured };
}

function teamCount(text: string): number {
  if (!/^[1-9]\d{0,5}$/.test(text)) throw new InvalidArgumentError("expected a number from 1 to 999999");
  return Number(text);
}
