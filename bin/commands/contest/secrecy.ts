/** What `dikast contest check` says about secrecy, and `dikast contest keys`. */
import type { Command } from "commander";
import { capacitiesFor, coresNeeded, describeCapacity, describeLevel } from "../../../protocol/contest/index.ts";
import { fromHex } from "../../../protocol/model/index.ts";
import type { Contest, ContestProblem } from "../../../problems/packages/index.ts";
import { counted } from "../../../protocol/model/words.ts";
import { guessedProblems, type KnownProblem } from "../../../src/api/views/index.ts";
import { withApi } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { FORCE_HELP, sendIrreversibleCommand } from "../../support/admin-commands.ts";
import { CommandError, print, printJson, usageError } from "../../support/output.ts";
import { contestLoadOf } from "../../../problems/packages/load/index.ts";

export interface SecrecyReport {
  readonly level: Contest["settings"]["evaluators"];
  readonly teams: number;
  /** An estimate for the trusted judges together, if every team has a node. */
  readonly cores: number;
  readonly capacity: ReturnType<typeof capacitiesFor>;
  readonly knownTests: readonly KnownProblem[];
  readonly notes: readonly string[];
}

/** `measured` has the time of the slowest accepted reference solution, by package folder. */
export function secrecyReport(
  contest: Contest,
  teams: number,
  measured: ReadonlyMap<string, number>,
  knownTests: readonly KnownProblem[] = [],
): SecrecyReport {
  const { problems } = contest;
  const load = contestLoadOf(contest, measured);
  const { level } = load;
  const [cores, capacity] = [coresNeeded({ ...load, teams }), capacitiesFor(load, teams)];
  const labels = (keep: (problem: ContestProblem) => boolean): string =>
    problems.flatMap((problem) => (keep(problem) ? [problem.label] : [])).join(", ");
  const final = labels(({ finalTests }) => finalTests !== undefined);
  const trustedOnly =
    level === "solvers" ? labels((problem) => !load.problems[problems.indexOf(problem)]?.hasPanels) : "";
  const guessed = guessedProblems(load, capacity.browsers.cores);
  const notes = [
    describeLevel(level, knownTests.length > 0),
    final === "" ? "" : `The final tests of ${final} stay encrypted until the end. A sage must be online then.`,
    trustedOnly === "" ? "" : `Only trusted judges take ${trustedOnly}, because a full score there is not final.`,
    ...Object.values(capacity).map(describeCapacity),
    guessed > 0
      ? `The cores are a high guess for ${counted(guessed, "problem")}. Timing a problem takes --verify and an accepted solution.`
      : "",
  ];
  return { level, teams, cores, capacity, knownTests, notes: notes.filter((note) => note !== "") };
}

/** `root` is the data directory, which knows the earlier contests. */
export async function knownProblemsIn({ problems }: Contest, root: string): Promise<readonly KnownProblem[]> {
  const { currentBank, knownTestsIn } = await import("../../../src/classroom/bank/index.ts");
  const known = await knownTestsIn(
    await currentBank(root),
    problems.map((problem) => problem.package),
  );
  return problems.flatMap(({ label, package: { directory } }) => {
    const tests = known.get(directory);
    return tests === undefined ? [] : { ...tests, label };
  });
}

export function registerKeys(contest: Command): void {
  withSharedOptions(contest.command("keys"))
    .description("save the problems' keys for an auditor, or publish withheld keys")
    .option("-o, --out <file>", "write the keys to this file, for `dikast audit --keys`")
    .option("--publish", "publish withheld keys, which opens all tests and programs to every node")
    .option("--force", FORCE_HELP)
    .addHelpText(
      "after",
      `
The keys open all hidden tests, sources and frozen verdicts. Give them only to people whom you trust with those.

Example:
  dikast contest keys --out spring.keys.json && dikast audit spring.dikast-archive --keys spring.keys.json
`,
    )
    .action(
      async (options: SharedOptions & { readonly out?: string; readonly publish?: true; readonly force?: true }) => {
        const { out, publish } = options;
        if ((out === undefined) === (publish === undefined)) throw usageError("give either --out FILE or --publish");
        if (out === undefined) {
          await sendIrreversibleCommand(
            options,
            { type: "publish-keys" },
            "the keys are published; anyone can audit and upsolve",
          );
          return;
        }
        const reply = await withApi(options, async (api) => await api.request({ type: "root-keys" }));
        if (reply.type === "failed") throw new CommandError("DIKAST_NOT_A_SAGE", reply.reason);
        const { keys } = reply;
        const { saveKeys } = await import("../../../src/node/packing/index.ts");
        await saveKeys(out, new Map(Object.entries(keys).map(([problem, key]) => [problem, fromHex(key)])));
        if (options.json === true) printJson({ type: "keys-saved", out, problems: Object.keys(keys).length });
        else print(`the keys are in ${out}; they open all hidden tests and sources`);
      },
    );
}
