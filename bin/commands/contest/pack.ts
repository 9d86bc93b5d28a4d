/**
 * `dikast contest pack DIR --out DIR|FILE`: encrypts a contest so that it can be handed around before its start. The
 * files of each problem become *bundles*, which are named by their hashes. The sage that will host the contest needs
 * the key file.
 *
 * A problem's *sealed* bundle has its encrypted files. Its *open* bundle is a small public description of that one.
 */
import { chmod, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import type { Command } from "commander";
import {
  completedKeys,
  loadKeys,
  packContestProblem,
  type ProblemKeys,
  saveKeys,
} from "../../../src/node/packing/index.ts";
import type { ProblemEntry } from "../../../protocol/model/index.ts";
import { packBundle, planBundle } from "../../../problems/packages/bundle/index.ts";
import { ghostsOf } from "./ghosts.ts";
import { checkFolder, judgingTable, printMistakes } from "./folder-check.ts";
import { type Contest, packSettings, readContest, withPublicIds } from "../../../problems/packages/index.ts";
import { type SandboxKind, sandboxOption } from "../judging/sandbox-choice.ts";
import { passGate } from "../judging/gate.ts";
import { requireNoBlockers } from "../../../problems/packages/check/index.ts";
import { CommandError, counted, print, printJson, printNote, Progress } from "../../support/output.ts";
import { exists, replaceFile } from "../../../system/files/index.ts";
import { isSecretLevel } from "../../../protocol/model/secrecy.ts";

interface Options {
  readonly out: string;
  readonly keys?: string;
  readonly force?: true;
  readonly sandbox: SandboxKind;
  readonly json?: true;
}

export function registerPack(contest: Command): void {
  contest
    .command("pack")
    .summary("build the public and encrypted bundles that are distributed")
    .description(
      `Encrypt a contest's problems, without their reference solutions and generators. The keys go into a separate file; anyone
who has it can read the problems. Packing again with the same keys gives the same bytes.`,
    )
    .argument("<dir>", "the folder of the contest")
    .requiredOption("-o, --out <path>", "a new folder, or a file, if the name ends in .dikast")
    .option("--keys <file>", "the key file, created if it is missing (default: the output's name with .keys.json)")
    .option("--force", "pack even if the check finds errors")
    .addOption(sandboxOption())
    .option("--json", "print JSON Lines")
    .action(async (directory: string, options: Options) => {
      const contest = await readCheckedContest(directory, options);
      if (options.json !== true) print(judgingTable(contest));
      if ((await ghostsOf(contest)) !== undefined)
        printNote("note: the ghosts are not packed, so host the folder itself to have them\n");

      const controller = new AbortController();
      const cancel = (): void =>
        controller.abort(new CommandError("DIKAST_CANCELLED", "cancelled; nothing was packed"));
      process.once("SIGINT", cancel);
      process.once("SIGTERM", cancel);
      try {
        await pack(withPublicIds(contest), options, controller.signal);
      } finally {
        process.removeListener("SIGINT", cancel);
        process.removeListener("SIGTERM", cancel);
      }
    });
}

/** Runs the contest's check and prints its findings. Errors stop the command, unless `--force` is given. */
async function readCheckedContest(directory: string, options: Options): Promise<Contest> {
  const checked = await checkFolder(directory, options);
  // The roster is not packed.
  const errors = checked.findings.filter(
    ({ severity, rule, isBlocking }) => severity === "error" && isBlocking !== true && rule !== "roster-unreadable",
  );
  if (errors.length > 0 && options.force !== true) {
    printMistakes(checked.findings, directory);
    throw new CommandError(
      "DIKAST_CONTEST_INVALID",
      `${counted(errors.length, "error")}: fix ${errors.length === 1 ? "it" : "them"} (dikast contest check ${directory}), or pack anyway with --force`,
    );
  }
  // A pack has no solutions, so its sage cannot run them.
  const { findings, contest } = await passGate(checked, options);
  printMistakes(findings, directory);
  if (options.force !== true) requireNoBlockers(findings);
  return contest ?? (await readContest(directory));
}

async function pack(contest: Contest, options: Options, signal: AbortSignal): Promise<void> {
  const out = resolve(options.out);
  const keyFile = resolve(options.keys ?? `${out}.keys.json`);
  if (await exists(out))
    throw new CommandError(
      "DIKAST_CONTEST_OUTPUT_EXISTS",
      `"${options.out}" already exists; choose another name, or remove it`,
    );
  if ((keyFile + sep).startsWith(out + sep))
    throw new CommandError(
      "DIKAST_CONTEST_KEYS_INSIDE",
      "the key file must not be inside the folder that you distribute",
    );

  // Everyone gets the tests at the start, unless the contest keeps them secret or has final tests.
  const hasSecrets = isSecretLevel(contest.settings) || contest.problems.some(({ finalTests }) => finalTests);
  const secretUntil = hasSecrets ? "ends" : "starts";
  const savedKeys = await loadKeys(keyFile);
  if (hasSecrets && savedKeys !== undefined)
    process.stderr.write(`warning: reusing the keys in ${keyFile}; delete it first if they have been published\n`);
  const keys = completedKeys(
    contest.problems.map((problem) => problem.id),
    savedKeys,
  );
  // The keys are saved before anything is encrypted with them.
  await saveKeys(keyFile, new Map([...(savedKeys ?? []), ...keys]));

  // The pack is built in a temporary folder, so that a failure leaves nothing half written under its name.
  const partial = await mkdtemp(join(dirname(out), ".dikast-pack-"));
  try {
    const problems = await packProblems(contest, keys, partial, options, signal);
    await writeFile(join(partial, "contest.json"), `${JSON.stringify(describeContest(contest, problems), null, 2)}\n`);
    await moveIntoPlace(partial, out);
  } catch (error) {
    await rm(partial, { recursive: true, force: true });
    throw error;
  }

  if (options.json === true)
    printJson({
      type: "packed",
      out,
      keys: keyFile,
      keysReused: savedKeys !== undefined,
      problems: contest.problems.length,
    });
  else
    print(
      `Packed into ${options.out}. The keys are in ${keyFile}: keep that file to yourself until the contest ${secretUntil}.`,
    );
}

/** Encrypts each problem into `directory`, and prints a line for it. Returns the problems' entries for contest.json. */
async function packProblems(
  contest: Contest,
  keys: ProblemKeys,
  directory: string,
  { json }: Options,
  signal: AbortSignal,
): Promise<ProblemEntry[]> {
  // This module loads the network's libraries, which the other commands do not need.
  const { BundleFiles } = await import("../../../src/node/bundles/index.ts");
  const files = new BundleFiles(join(directory, "bundles"));
  const progress = new Progress();
  const entries: ProblemEntry[] = [];

  for (const problem of contest.problems) {
    const key = keys.get(problem.id) ?? new Uint8Array();
    const onProgress = ({ doneBytes, totalBytes }: { doneBytes: number; totalBytes: number }): void =>
      progress.show(
        `${problem.label} ${problem.id}: ${Math.floor((100 * doneBytes) / totalBytes)} % of ${(totalBytes / 2 ** 20).toFixed(1)} MiB`,
      );
    const entry = await packContestProblem(problem, key, files, {
      signal,
      onProgress,
      evaluators: contest.settings.evaluators,
      hidesTitle: true,
    });
    progress.clear();
    entries.push(entry);
    if (json === true) printJson({ type: "problem-packed", ...entry, name: problem.name });
    else
      print(
        `${problem.label}  ${problem.id}  sealed ${entry.sealedBundle?.slice(0, 12) ?? ""}  open ${entry.openBundle?.slice(0, 12) ?? ""}`,
      );
  }
  return entries;
}

/** The content of contest.json. None of it depends on when or where the contest was packed. */
function describeContest(contest: Contest, problems: readonly ProblemEntry[]): object {
  const colors = new Map(
    contest.problems.map(({ id, color, rgb }) => [id, { color: color ?? null, rgb: rgb ?? null }]),
  );
  // 0.5.0 would misjudge problems with `function` or `endsWithInput`, so it must refuse such a contest.
  const needsNewJudges = contest.problems.some(({ package: { problem } }) => problem.function ?? problem.endsWithInput);
  return {
    version: needsNewJudges ? 2 : 1,
    id: contest.id,
    ...packSettings(contest),
    problems: problems.map((problem) => ({ ...problem, ...colors.get(problem.id) })),
  };
}

/** Gives the finished folder its name, or makes one file of it if `out` ends in .dikast. */
async function moveIntoPlace(partial: string, out: string): Promise<void> {
  if (!out.endsWith(".dikast")) {
    // Temporary folders are private, but this one is meant to be shared.
    await chmod(partial, 0o755);
    return await replaceFile(partial, out);
  }

  const entries = await readdir(partial, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map((entry) => relative(partial, join(entry.parentPath, entry.name)).replaceAll(sep, "/"));
  await writeFile(`${out}.partial`, packBundle(await planBundle(partial, files)), { flush: true });
  await replaceFile(`${out}.partial`, out);
  await rm(partial, { recursive: true, force: true });
}
