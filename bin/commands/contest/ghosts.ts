/** What the commands say and do about a contest's ghosts. */
import { InvalidArgumentError } from "commander";
import type { Contest } from "../../../problems/packages/index.ts";
import { type GhostsReport, readGhostsFile, reportLines, reportOn } from "../../../src/ghosts/index.ts";
import type { GivenMatch } from "../../../src/setup/index.ts";
import { counted, print, printable, printJson } from "../../support/output.ts";

/** Undefined if the folder has none. @throws GhostsError */
export async function ghostsOf(contest: Contest): Promise<GhostsReport | undefined> {
  const file = await readGhostsFile(contest.directory);
  return file && reportOn(file, contest);
}

export function printGhosts(report: GhostsReport): void {
  for (const line of reportLines(report)) print(printable(line));
}

export function parseMatch(text: string): GivenMatch {
  const [, problem, label] = /^(.+)=(.+)$/.exec(text) ?? [];
  if (problem === undefined || label === undefined) throw new InvalidArgumentError("write it like hello=C.");
  return [problem, label === "none" ? null : label];
}

/** Reads the standings, and returns a function that saves them in a contest's folder. @throws GhostsError */
export async function prepareGhosts(
  standings: string | undefined,
  matches: readonly GivenMatch[],
  { dryRun, json }: { readonly dryRun?: true; readonly json?: true },
): Promise<(directory: string) => Promise<void>> {
  const { ghostsIn, saveGhosts } = await import("../../../src/setup/index.ts");
  const ghosts = standings === undefined ? undefined : await ghostsIn(standings);
  return async (directory) => {
    if (dryRun === true) {
      if (ghosts !== undefined && json !== true) print(`${counted(ghosts.teams.length, "ghost")} can be imported.`);
      return;
    }
    const report = await saveGhosts(directory, ghosts, matches);
    if (json === true) return printJson({ type: "ghosts-imported", ...report });
    printGhosts(report);
    if (report.matches.some(({ index, by }) => by === "letter" || (index === null && by !== "choice")))
      print("To give a problem their letter, run this command on the folder alone, with --match PROBLEM=LETTER.");
  };
}
