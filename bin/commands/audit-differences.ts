/** The audit's list of differences between the official scoreboard and the independent one. */
import { handledElsewhere } from "../../system/errors/index.ts";
import {
  type Difference,
  differenceText,
  isClaim,
  isIncomplete,
  isUnexplained,
  rankChangeText,
  statusOfDifference,
} from "../../protocol/contest/index.ts";
import { groupedBy } from "../../protocol/model/grouping.ts";
import type { Hash } from "../../protocol/model/index.ts";
import type { Sandbox } from "../../sandbox/index.ts";
import { afterRerun, type AuditedArchive, claimedVerdicts, reexecute, reproduces } from "../../src/archive/index.ts";
import { counted, printable, Progress, shortId, styled } from "../support/output.ts";
import { capped } from "./audit-facts.ts";

export interface CheckedDifferences {
  readonly differences: readonly Difference[];
  /** The differing verdicts that no run has proved or disproved. */
  readonly unverified: readonly { readonly submission: Hash; readonly reason: string }[];
}

/** Runs the differing verdicts again. Most contests have none, and need no sandbox. */
export async function checkDifferences(
  audited: AuditedArchive,
  open: () => Promise<Sandbox>,
): Promise<CheckedDifferences> {
  const { ledger, comparison, differing } = audited;
  const found = comparison?.differences ?? [];
  const claims = claimedVerdicts(ledger, found);
  const reasons = new Map([...claims.keys()].map((id) => [id, "the archive lacks the source, the tests or their key"]));
  const settled = new Map<Difference, Difference>();
  const progress = new Progress();
  let opening: Promise<Sandbox> | undefined;
  for (const [index, stored] of differing.entries()) {
    const { id } = stored.submission;
    const claim = claims.get(id) as Difference;
    progress.show(`${index} of ${counted(differing.length, "differing verdict")} run again`);
    try {
      const sandbox = await (opening ??= open());
      const runs = reexecute(sandbox, [stored], undefined, (language) =>
        reproduces(sandbox.profile, audited, language) ? "bits" : "verdicts",
      );
      for await (const run of runs) {
        const after = afterRerun(ledger, claim, run);
        settled.set(claim, after ?? claim);
        if (after !== undefined) reasons.delete(id);
        else reasons.set(id, `the result here is ${run.found.split(" ")[0]}, but the sandbox or the tests may differ`);
      }
    } catch (error) {
      // The user has not asked for these runs, so a machine without a working sandbox can still audit.
      reasons.set(id, (error as Error).message);
    }
  }
  progress.clear();
  await (await opening?.catch(handledElsewhere))?.close();
  return {
    differences: found.map((each) => settled.get(each) ?? each),
    unverified: [...reasons].map(([submission, reason]) => ({ submission, reason })),
  };
}

export function differenceLines(
  { comparison }: AuditedArchive,
  { differences, unverified }: CheckedDifferences,
): readonly string[] {
  if (comparison === null) return [];
  const source = "the teams' signatures, the council's times and the judges' verdicts";
  if (differences.length === 0) return [`this follows from ${source}`];
  // Each kind has its own limit, so that a flood of one kind hides no other.
  const sorted = differences.toSorted((a, b) => Number(isUnexplained(b)) - Number(isUnexplained(a)));
  const kinds = groupedBy(sorted, ({ type, basis }) => `${type}/${basis}`);
  const ranks = comparison.ranks.map((each) => `${printable(each.displayName)}: ${rankChangeText(each)}`);
  const skipped = [...groupedBy(unverified, ({ reason }) => reason)].map(
    ([reason, { length }]) => `could not verify ${counted(length, "differing verdict")}: ${printable(reason)}`,
  );
  return [
    `${counted(differences.length, "difference")} from ${source}:`,
    ...[...kinds.values()].flatMap((kind) => capped(kind.map(lineOf))),
    ...(ranks.length === 0
      ? [differences.some(isClaim) ? "no rank changes, apart from any that delays have caused" : "no rank changes"]
      : ["changed ranks:", ...capped(ranks)]),
    ...skipped.map((line) => styled("yellow", line)),
  ];
}

function lineOf(difference: Difference): string {
  const status = isIncomplete(difference) ? "incomplete" : statusOfDifference(difference);
  // A reason must not be able to imitate further lines of the report.
  const text = printable(differenceText(difference)).replaceAll(/\s+/g, " ");
  return `${isUnexplained(difference) ? styled("red", status) : status}: ${text}; signed by ${shortId(difference.signer)}`;
}
