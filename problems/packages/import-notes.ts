/**
 * An import's warnings scroll away, so those that could change verdicts are kept in the package. The check repeats each
 * line until the organizer deletes it.
 */
import { YAML_BYTES_MAX } from "./bounds.ts";
import type { Warning } from "./errors.ts";
import type { ProblemPackage } from "./model.ts";
import type { PackageTree } from "./tree.ts";

export const IMPORT_NOTES = "import-warnings.txt";
/** A warning that says this is settled as soon as the problem has a checker or an interactor. */
export const MAY_BE_CHECKER = "may be the problem's checker or interactor, but is not used";

const HEADER = "# The check repeats these warnings of the import. Delete each line once you have dealt with it.";

export function importNotesText(warnings: readonly string[]): string {
  return [HEADER, ...warnings.map((warning) => warning.replaceAll(/\s+/g, " ")), ""].join("\n");
}

export async function importNoteLines(tree: PackageTree): Promise<string[]> {
  if (!tree.has(IMPORT_NOTES)) return [];
  return (await tree.readTextHead(IMPORT_NOTES, YAML_BYTES_MAX)).split("\n").map((line) => line.trim());
}

export async function openImportNotes(tree: PackageTree, { problem }: ProblemPackage): Promise<Warning[]> {
  const hasChecker = problem.validator.type !== "default";
  return (await importNoteLines(tree)).flatMap((message, index) => {
    const isSettled = hasChecker && (message.includes(MAY_BE_CHECKER) || message.endsWith("it has no interactor"));
    return message === "" || message.startsWith("#") || isSettled
      ? []
      : { file: IMPORT_NOTES, line: index + 1, message };
  });
}
