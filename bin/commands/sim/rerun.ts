/** `dikast sim rerun`: repeats one run of a study, to verify or inspect it. */
import { writeFileSync } from "node:fs";
import path from "node:path";
import type { Command } from "commander";
import type { Inputs, RunRecord } from "../../../sim/laboratory/index.ts";
import { CommandError, EXIT_FAILURE, EXIT_USAGE, print, printJson } from "../../support/output.ts";
import { parseCount } from "./testing.ts";
import { inputsIn } from "./scenario.ts";

interface Options {
  readonly run: number;
  readonly replay?: string;
  readonly traffic?: string;
  readonly submissions?: string;
  readonly json?: true;
}

export function registerRerun(sim: Command): void {
  sim
    .command("rerun")
    .summary("repeat one run of a study and check that the result is the same")
    .description(
      "Repeat one run of a study from the manifest in its results folder. The exit code is 1 if the run differs, which means that the code or an input file has changed.",
    )
    .argument("<manifest>", "manifest.json")
    .requiredOption("--run <n>", "the run's number in runs.csv", parseCount)
    .option("--replay <file>", "write an HTML replay with a time slider and the transcript (up to 100 nodes)")
    .option("--traffic <file>", "write a CSV file of messages and bytes by node and message kind")
    .option("--submissions <file>", "write a CSV file with the times and verdicts of each submission")
    .option("--json", "print JSON Lines")
    .action(async (manifest: string, options: Options) => {
      process.exitCode = await rerun(manifest, options);
    });
}

async function rerun(file: string, options: Options): Promise<number> {
  const { amountText, codeHash, isMadeFrom, keptScenario, readManifest, unitOf } = await import(
    "../../../sim/laboratory/index.ts"
  );
  const { run, json } = options;
  const manifest = readManifest(file);
  if (manifest === undefined)
    throw new CommandError("DIKAST_MANIFEST", `${file} is not the manifest of a study`, EXIT_USAGE);
  const expected = manifest.traces[run - 1];
  if (expected === undefined || expected === null)
    throw new CommandError(
      "DIKAST_MANIFEST",
      `run ${run} has no result; the study has ${manifest.runs} runs`,
      EXIT_USAGE,
    );
  const inputs = await inputsIn(keptScenario(path.join(path.dirname(file), "inputs")), { ...(json && { json }) });
  if (inputs === undefined) return EXIT_USAGE;
  const record = await perform(inputs, options);
  // A changed measure would leave the trace as it was.
  const isOtherInput = !isMadeFrom(manifest, inputs);
  const isSameTrace = record.trace === expected;
  const isSame = isSameTrace && !isOtherInput;
  const isOtherCode = manifest.code !== codeHash();
  if (json === true)
    printJson({ type: "rerun", ...record, expected, same: isSame, otherCode: isOtherCode, otherInputs: isOtherInput });
  else {
    for (const name of inputs.study.measures) {
      const value = record.values[name] ?? null;
      const caveat = record.lowerBounds?.includes(name)
        ? " or more"
        : record.incomplete?.includes(name)
          ? " (incomplete)"
          : "";
      print(
        `${name}: ${value === null ? "nothing to measure" : amountText(rounded(value), unitOf(inputs, name))}${caveat}`,
      );
    }
    print(
      isSameTrace ? `the trace matches (${record.trace})` : `the trace differs: ${record.trace} instead of ${expected}`,
    );
    if (isOtherInput) print("the files in inputs/ have changed since the study was run");
    if (!isSame && isOtherCode) print(`the results were made by version ${manifest.version} (${manifest.code})`);
  }
  return isSame ? 0 : EXIT_FAILURE;
}

/** Counts stay exact; `--json` has every digit. */
const rounded = (value: number): number => (Number.isInteger(value) ? value : Number(value.toPrecision(3)));

async function perform(inputs: Inputs, { run, replay, traffic, submissions }: Options): Promise<RunRecord> {
  const { csvLine, recordRun, replayRun } = await import("../../../sim/laboratory/index.ts");
  if (replay !== undefined) {
    try {
      writeFileSync(replay, replayRun(inputs, run).page);
    } catch (error) {
      if (error instanceof RangeError) throw new CommandError("DIKAST_REPLAY", error.message, EXIT_USAGE);
      throw error;
    }
  }
  return recordRun(inputs, run, {
    submissions(records, endedMs) {
      if (submissions === undefined) return;
      const columns = ["submitter", "madeMs", "verdictMs", "truth", "verdict", "lastVerdict", "cluster"] as const;
      const rows = records.map((record) => csvLine([...columns.map((name) => record[name] ?? null), endedMs]));
      writeFileSync(submissions, `${[csvLine([...columns, "runEndedMs"]), ...rows].join("\n")}\n`);
    },
    traffic(byNode) {
      if (traffic === undefined) return;
      const rows = byNode.flatMap((kinds, node) =>
        [...kinds].map(([kind, { messages, bytes }]) => csvLine([node, kind, messages, bytes])),
      );
      writeFileSync(traffic, `${["node,kind,messages,bytes", ...rows].join("\n")}\n`);
    },
  });
}
