/**
 * `dikast team import` and `dikast team undo`. The node reads the list of teams; the command only sends the files.
 *
 * The list becomes the *roster*, the organizer's teams with their logins. An *upload* is the request with the files and
 * the options for reading them. The node returns a *question* for each row that could be one of several people.
 */
import path from "node:path";
import { readFile } from "node:fs/promises";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { RequestOf, RosterPreview } from "../../../src/api/operations/index.ts";
import {
  ROSTER_COLUMNS,
  ROSTER_ENCODINGS,
  ROSTER_FILE_BYTES_MAX,
  type RosterColumn,
} from "../../../src/classroom/rules/roster/index.ts";
import { statOf } from "../../../system/files/index.ts";
import { withApi } from "../../support/api.ts";
import type { SharedOptions } from "../../support/options.ts";
import { CommandError, counted, EXIT_USAGE, print, printable, printJson, styled } from "../../support/output.ts";
import { type AnswerOptions, answersTo, withMatch } from "./questions.ts";
import { hinted } from "../../support/command-scope.ts";
import { cellsOf, printTable } from "./table.ts";

export interface ImportOptions extends AnswerOptions {
  readonly columns?: readonly RosterColumn[];
  readonly header?: boolean;
  readonly sheet?: string;
  readonly encoding?: (typeof ROSTER_ENCODINGS)[number];
}

/** Adds the options that correct how a list is read. */
export function withListOptions(command: Command): Command {
  return command
    .option(
      "--columns <list>",
      `what each column holds, separated by commas: ${ROSTER_COLUMNS.join(", ")}`,
      parseColumns,
    )
    .option("--header", "the first row has headings (default: detected)")
    .option("--no-header", "the first row has no headings")
    .option("--match <row=person>", 'decide an unclear row with a username, an id or "new" (repeatable)', withMatch)
    .option("--accept-suggestions", "decide the other unclear rows as --dry-run suggests")
    .option("--sheet <name>", "the sheet of a workbook")
    .addOption(new Option("--encoding <name>", "the encoding of a file that is not UTF-8").choices(ROSTER_ENCODINGS));
}

function parseColumns(text: string): readonly RosterColumn[] {
  return text.split(",").map((part) => {
    const column = ROSTER_COLUMNS.find((candidate) => candidate === (part.trim() || "ignore"));
    if (column === undefined)
      throw new InvalidArgumentError(`Each column must be one of ${ROSTER_COLUMNS.join(", ")}.`);
    return column;
  });
}

export async function importFiles(names: readonly string[], options: ImportOptions): Promise<void> {
  const { dryRun = false } = options;
  const upload = await uploadOf(names, options);

  // A preview comes first, because the user must decide the rows that could be one of several people.
  const reply = await withApi(options, async (api) => {
    const { questions } = await api.call("roster-preview", upload);
    const answers = await answersTo(questions, options);
    return await api.call(dryRun ? "roster-preview" : "import-roster", { ...upload, answers });
  });

  if (options.json === true) return printJson(reply);

  printPreview(reply);
  const { added, updated } = reply;
  if (dryRun) print(`Nothing was changed. The import would add ${counted(added, "team")} and update ${updated}.`);
  else
    print(hinted(`Added ${counted(added, "team")} and updated ${updated}. Print their logins with: dikast team cards`));
}

export async function undoImport(options: SharedOptions): Promise<void> {
  const reply = await withApi(options, async (api) => await api.call("roster-undo", {}));
  if (options.json === true) return printJson(reply);
  print("The last import was undone.");
  for (const note of reply.notes) print(printable(note));
  if (reply.staying.length > 0)
    print(`These added teams stay, because the contest has started: ${printable(reply.staying.join(", "))}`);
}

/** Reads the files, and makes the request that imports them. */
export async function uploadOf(names: readonly string[], options: ImportOptions): Promise<RequestOf<"import-roster">> {
  const { columns, header: hasHeader, sheet, encoding, match: answers } = options;
  return { files: await filesOf(names), columns, hasHeader, sheet, encoding, answers } as never;
}

/** Reads the files as base64, after checking that together they are within the size limit. */
async function filesOf(
  names: readonly string[],
): Promise<readonly { readonly name: string; readonly bytes: string }[]> {
  let totalBytes = 0;
  for (const name of names) {
    const stats = await statOf(name);
    if (stats?.isFile() !== true) throw new CommandError("DIKAST_NOT_FOUND", `${name} is not a file`, EXIT_USAGE);
    totalBytes += stats.size;
  }
  if (totalBytes > ROSTER_FILE_BYTES_MAX)
    throw new CommandError(
      "DIKAST_ROSTER_FILE",
      `the files are larger than ${ROSTER_FILE_BYTES_MAX / 1e6} MB; save only the list as CSV`,
    );
  return await Promise.all(
    names.map(async (name) => ({ name: path.basename(name), bytes: await readFile(name, "base64") })),
  );
}

/** Prints how the columns were understood, the first teams, and the node's notes on the import. */
function printPreview({ table: layout, rows, notes, disclosure, added, updated }: RosterPreview): void {
  const columns = layout?.columns.map((column, index) => `${layout.headings?.[index] || index + 1} → ${column}`);
  if (columns !== undefined) print(`Columns: ${printable(columns.join(", "))}\n`);
  if (rows.length > 0) printTable(rows.map((row) => cellsOf({ ...row, password: null })));
  if (rows.length < added + updated) print(`… and ${added + updated - rows.length} more`);
  print();
  for (const note of notes) print(styled("yellow", `note: ${printable(note)}`));
  for (const sentence of disclosure) print(printable(sentence));
}
