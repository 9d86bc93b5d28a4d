/** `dikast grades`, `gradebook` and `combine`: results as a table, a workbook or a CSV file. */
import path from "node:path";
import process from "node:process";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Spreadsheet } from "../../src/archive/index.ts";
import type { Platform } from "../../src/classroom/rules/grades/index.ts";
import { writeAtomic } from "../../system/files/index.ts";
import { withReading } from "../support/api.ts";
import { rootDirectory, type SharedOptions, withDirectoryOptions, withSharedOptions } from "../support/options.ts";
import { print, printable, printJson, printNote, styled, table, usageError } from "../support/output.ts";
import { callClasses } from "./class/call.ts";

interface Options extends SharedOptions {
  readonly out?: string;
  readonly for?: Platform;
  readonly best?: number;
}
import { ageLine } from "../support/results-age.ts";

const OUT = ["-o, --out <file>", "write a spreadsheet (.xlsx or .csv) instead of printing the table"] as const;

export function registerGrades(program: Command): void {
  withSharedOptions(program.command("grades"))
    .description("list each contestant's points, or write them as a spreadsheet")
    .argument("[archive]", "a contest archive (default: the running contest, on an organizer's node)")
    .option(...OUT, spreadsheetFile)
    .addOption(forPlatform())
    .addHelpText(
      "after",
      `
There is a row for each contestant, including those who never submitted, and a spreadsheet keeps the class list's order and
columns. The results include what a frozen or hidden scoreboard does not show. Prefer .xlsx: a spreadsheet program may turn
a name such as 007 in a CSV file into a number.

Examples:
  dikast grades
  dikast grades --out class-9b.xlsx
  dikast grades class-9b.dikast-archive --out class-9b.csv
`,
    )
    .action(async (archive: string | undefined, options: Options) => {
      const platform = platformOf(options);
      const grades =
        archive === undefined
          ? await withReading(
              options,
              async (api) => await api.call("grades", platform === undefined ? {} : { platform }),
            )
          : await (await import("../../src/archive/index.ts")).gradesInArchive(
              archive,
              rootDirectory(options),
              platform,
            );
      await output(grades, options);
    });
}

export function registerGradeBook(program: Command): void {
  withDirectoryOptions(program.command("gradebook"))
    .description("list a class's points in all of its contests, or a club's standings")
    .argument("[classes...]", "their names or ids (default: all)")
    .option(...OUT, spreadsheetFile)
    .addOption(forPlatform())
    .option("--best <n>", "count only each person's n best contests", positive)
    .addOption(new Option("--ratings", "list one club's ratings after each round").conflicts(["best", "for"]))
    .addHelpText(
      "after",
      `
No contest needs to run, and no archive is needed. In a class, the best contests are those with the highest percentage.

Examples:
  dikast gradebook 9A
  dikast gradebook 9A 9B --best 5 --out term.xlsx
  dikast gradebook 9A --for canvas --out upload.csv
`,
    )
    .action(async (classes: readonly string[], options: Options & { readonly ratings?: true }) => {
      if (options.ratings === true) {
        const [club, ...others] = classes;
        if (club === undefined || others.length > 0) throw usageError("--ratings needs the name of one club");
        return await output(await callClasses(options, "ratings-sheet", { class: club }), options);
      }
      await output(
        await callClasses(options, "grade-book-sheet", { classes, best: options.best, platform: platformOf(options) }),
        options,
      );
    });
}

export function registerCombine(program: Command): void {
  withSharedOptions(program.command("combine"))
    .description("add up the standings of several contest archives")
    .argument("<archives...>", "files written by `dikast export --archive`")
    .option(...OUT, spreadsheetFile)
    .option("--best <n>", "count only each contestant's n best contests", positive)
    .addHelpText(
      "after",
      `
Each archive is audited first. Contestants are matched by their key, and on the machine that hosted the contests also by
their class, login or student ID. Each match that rests on a name alone is reported. Contests without points are added up
by problems solved, then by penalty time. If any contest gives points, a problem solved in the others is worth 100.
An archive of a scoreboard that is still hidden can be read only with the data directory that hosted its contest.

Examples:
  dikast combine week1.dikast-archive week2.dikast-archive
  dikast combine season/*.dikast-archive --best 5 --out season.xlsx
`,
    )
    .action(async (archives: readonly string[], options: Options) => {
      const { combineArchives } = await import("../../src/archive/index.ts");
      await output(await combineArchives(archives, rootDirectory(options), options.best), options);
    });
}

async function output(spreadsheet: Spreadsheet, { out, json }: Options): Promise<void> {
  const { rows, xlsx, csv, warnings, age } = spreadsheet;
  if (out !== undefined) await writeAtomic(out, /\.csv$/i.test(out) ? csv : Buffer.from(xlsx, "base64"));
  const [columns = [], ...data] = rows;
  if (json === true) return printJson({ type: "table", columns, rows: data, warnings, ...age, file: out ?? null });
  if (out === undefined) print(table(rows.map((row) => row.map((cell) => printable(String(cell))))));
  else print(`wrote ${out}`);
  if (age !== undefined) printNote(`${ageLine(age)}\n`);
  for (const warning of warnings) process.stderr.write(`${styled("yellow", printable(`warning: ${warning}`))}\n`);
}

function forPlatform(): Option {
  return new Option("--for <platform>", "only the IDs and the points, as this platform imports them")
    .choices(["canvas", "moodle"])
    .conflicts("best");
}

function platformOf({ for: platform, out }: Options): Platform | undefined {
  if (platform !== undefined && /\.xlsx$/i.test(out ?? ""))
    throw usageError("Canvas and Moodle import CSV; give the file the extension .csv");
  return platform;
}

function spreadsheetFile(file: string): string {
  if (!/^\.(?:xlsx|csv)$/i.test(path.extname(file)))
    throw new InvalidArgumentError("Expected a file name that ends in .xlsx or .csv.");
  return file;
}

function positive(text: string): number {
  if (!/^[1-9]\d{0,5}$/.test(text)) throw new InvalidArgumentError("Expected a positive integer.");
  return Number(text);
}
