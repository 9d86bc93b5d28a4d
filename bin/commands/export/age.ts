/** Says how current the exported results are. */
import type { Status } from "../../../sessions/index.ts";
import { printNote } from "../../support/output.ts";
import { ageLines } from "../../support/results-age.ts";

let notedAge: string | undefined;

/** Writes to standard error, so that the formats that programs read keep their shape. */
export function noteAge(status: Pick<Status, "final" | "asOf" | "hasLateFacts">, isFrozen = false): void {
  const line = ageLines(status, isFrozen).join("\n");
  // One command can write several files.
  if (line !== notedAge) printNote(`${line}\n`);
  notedAge = line;
}
