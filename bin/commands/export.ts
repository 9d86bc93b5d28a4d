/**
 * `dikast export`: writes the standings in other tools' formats, all submissions, or the archive.
 *
 * CLICS is the ICPC's standard for contest systems.
 */
import path from "node:path";
import process from "node:process";
import { writeFile } from "node:fs/promises";
import { type Command, Option } from "commander";
import { forFormat } from "./export/divisions.ts";
import { API_VERSIONS } from "../../src/clics/index.ts";
import { withSharedOptions } from "../support/options.ts";
import { printJson } from "../support/output.ts";
import { exportFeed, exportFiles, exportPackage } from "./export/files.ts";
import { type ExportOptions, FORMATS, formatOf, FORMAT_NAMES } from "./export/options.ts";
import { officialStandings, unofficialStandings } from "./export/standings.ts";

export function registerExport(program: Command): void {
  withSharedOptions(program.command("export"))
    .description("write the standings, all submissions, or the whole contest as one file that anyone can audit")
    .addOption(
      new Option("-f, --format <format>", "the format (default: from the extension of --out, otherwise tsv)").choices(
        FORMAT_NAMES,
      ),
    )
    .option("-o, --out <file>", "the file, which is replaced (default: standard output)")
    .addOption(
      new Option("--division <name>", "the standings or the feed of one division").conflicts([
        "archive",
        "submissions",
        "contestPackage",
      ]),
    )
    .option("--full", "the standings with the results that the freeze hides (organizers)")
    .addOption(
      new Option("--unofficial", "the unfrozen standings after the end, if the organizer's machine is lost").conflicts([
        "full",
        "archive",
        "submissions",
        "feed",
        "contestPackage",
      ]),
    )
    .option("--submissions <file>", "all submissions as a zip, with submissions.csv")
    .option("--archive <file>", "the whole contest as one file: `dikast audit` verifies it offline")
    .option("--no-sources", "with --archive: without the submissions' sources")
    .option("--no-bundles", "with --archive: without statements and tests")
    .option("--no-packs", "with --archive: without the language packs, which it then only names")
    .option("--solutions <contest>", "with --archive: add the reference solutions and editorials from this folder")
    .option("--feed <file>", "the contest as an event feed (NDJSON) for the ICPC resolver")
    .option(
      "--contest-package <folder>",
      "the contest as a CLICS contest package, in a new folder: every endpoint, the feed and, on a sage's node, the sources",
    )
    .addOption(
      new Option("--api-version <version>", "with --feed and --contest-package: the version of the CLICS Contest API")
        .choices(API_VERSIONS)
        .default(API_VERSIONS[0]),
    )
    .addHelpText(
      "after",
      `
Any node can export the standings. Sources, and the verdicts that a freeze hides, are on a sage (--data-dir), which need not
be running. Missing sources are listed. During the contest, participants' nodes export neither submissions nor an archive.

  tsv   scoreboard.tsv for the ICPC's tools
  icpc  the older results.tsv; the ICPC's registration site takes icpc-csv
  csv   for spreadsheets; names cannot become formulas
  json  with the field names of the CLICS Contest API
  html  a single page without scripts

Examples:
  dikast export --out standings.html
  dikast export --format csv > standings.csv
  dikast export --format icpc-csv --full --out results.csv --data-dir ~/sage
  dikast export --full --out unfrozen.csv --data-dir ~/sage
  dikast export --archive spring.dikast-archive --data-dir ~/sage
  dikast export --submissions spring.zip --data-dir ~/sage
  dikast export --feed spring.ndjson --data-dir ~/sage
  dikast export --contest-package spring --data-dir ~/sage
`,
    )
    .action(async (options: ExportOptions) => {
      const { archive, submissions, feed, contestPackage } = options;
      // These options export the whole contest. The standings are then written too only with --out or --format.
      if ([archive, submissions, feed, contestPackage].some((file) => file !== undefined)) {
        await exportFiles(options);
        if (feed !== undefined) await exportFeed(options, path.resolve(feed));
        if (contestPackage !== undefined) await exportPackage(options, path.resolve(contestPackage));
        if (options.out === undefined && options.format === undefined) return;
      }

      const format = formatOf(options);
      const standings = await (options.unofficial === true ? unofficialStandings : officialStandings)(options);
      const text = FORMATS[format](forFormat(standings, format, options.division));
      if (options.out === undefined) process.stdout.write(text);
      else {
        await writeFile(options.out, text);
        if (options.json === true) printJson({ type: "exported", format, file: options.out });
      }
    });
}
