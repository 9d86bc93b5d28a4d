/** What `dikast contest check` says about a folder's roster.csv, which is imported without a preview. */
import { ifError } from "../../../system/errors/index.ts";
import { disclosureOf, ROSTER_FILE } from "../../../src/classroom/rules/roster/index.ts";
import { readFolderRoster } from "../../../src/node/roster/index.ts";
import type { Finding, Severity } from "../../../problems/packages/check/index.ts";
import { RosterError } from "../../../src/classroom/lists/index.ts";
import { type Medals, unusedMedalNotes } from "../../../protocol/contest/index.ts";

export async function rosterFindings(directory: string): Promise<readonly Finding[]> {
  try {
    const notes = (await readFolderRoster(directory))?.notes ?? [];
    return notes.map((note) => findingOf("warning", "roster-guess", note));
  } catch (error) {
    if (!(error instanceof RosterError)) throw error;
    return [findingOf("error", "roster-unreadable", error.message)];
  }
}

/** Empty if there is no readable list. */
export async function rosterDisclosure(directory: string): Promise<readonly string[]> {
  return disclosureOf((await readFolderRoster(directory).catch(ifError(["RosterError"])))?.rows ?? []);
}

function findingOf(severity: Severity, rule: string, text: string): Finding {
  return { file: ROSTER_FILE, severity, rule, message: text.replaceAll(/^roster\.csv[:,] |\.$/gi, "") };
}

/** A typo would silently give a division the usual medals. Without a roster.csv, the teams may still be imported. */
export async function medalFindings(directory: string, medals: Medals | undefined): Promise<readonly Finding[]> {
  const named = Object.keys(medals?.divisions ?? {});
  // `rosterFindings` reports a list that cannot be read.
  const roster = named.length === 0 ? undefined : await readFolderRoster(directory).catch(ifError(["RosterError"]));
  if (roster === undefined) return [];
  const finding = { file: "contest.yaml", severity: "warning", rule: "medals-division" } as const;
  return unusedMedalNotes(medals, roster.rows).map((message) => ({ ...finding, message }));
}
