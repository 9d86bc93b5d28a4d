/** `dikast export`: writes the standings in other tools' formats, all submissions, or the archive. */
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { type Command, Option } from "commander";
import {
  type ExportedStandings,
  icpcResultsCsv,
  icpcResultsTsv,
  standingsCsv,
  standingsHtml,
  standingsJson,
  standingsTsv,
} from "../../protocol/contest/export/index.ts";
import { forFormat } from "./export/divisions.ts";
import { withExternalIds } from "./export/external-ids.ts";
import { API_VERSIONS, type ApiVersion } from "../../src/clics/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { Status } from "../../sessions/index.ts";
import type { ArchiveSource, ExportProgress, OnExportProgress } from "../../src/archive/index.ts";
import { rootOf } from "../../src/node/config/index.ts";
import { checked, withApi, withReading } from "../support/api.ts";
import { concealmentAt } from "../support/hidden-board.ts";
import { dataDirectory, type SharedOptions, withSharedOptions } from "../support/options.ts";
import { version } from "../../src/host/version.ts";
import {
  CommandError,
  counted,
  print,
  printable,
  printJson,
  printNote,
  printVerbatimNote,
  Progress,
  styled,
  usageError,
} from "../support/output.ts";
import { REPLACE_OPTION } from "../support/replacing.ts";
import { ageLines, noteLines, notesAt } from "../support/results-age.ts";
import { IF_ORGANIZER_IS_LOST } from "../support/survival.ts";
import { warnOfOpenItems } from "../support/open-items.ts";
import { warnUnknown } from "../support/unknown.ts";

const FORMATS = {
  tsv: standingsTsv,
  csv: standingsCsv,
  json: standingsJson,
  html: standingsHtml,
  icpc: icpcResultsTsv,
  "icpc-csv": icpcResultsCsv,
} as const;
type Format = keyof typeof FORMATS;
const NAMES = Object.keys(FORMATS) as Format[];

interface ExportOptions extends SharedOptions {
  readonly format?: Format;
  readonly out?: string;
  readonly full?: true;
  readonly division?: string;
  readonly unofficial?: true;
  readonly archive?: string;
  readonly submissions?: string;
  readonly feed?: string;
  readonly contestPackage?: string;
  readonly apiVersion: ApiVersion;
  readonly sources: boolean;
  readonly bundles: boolean;
  readonly packs: boolean;
  readonly solutions?: string;
}

export function registerExport(program: Command): void {
  withSharedOptions(program.command("export"))
    .description("write the standings, all submissions, or the whole contest as one file that anyone can audit")
    .addOption(
      new Option("-f, --format <format>", "the format (default: from the extension of --out, otherwise tsv)").choices(
        NAMES,
      ),
    )
    .option("-o, --out <file>", "the file, which is replaced (default: standard output)")
    .option(...REPLACE_OPTION)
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
      if ([archive, submissions, feed, contestPackage].some((file) => file !== undefined)) {
        await exportFiles(options);
        if (feed !== undefined) await exportFeed(options, path.resolve(feed));
        if (contestPackage !== undefined) await exportPackage(options, path.resolve(contestPackage));
        if (options.out === undefined && options.format === undefined) return;
      }
      const format = formatOf(options);
      const whole = await (options.unofficial === true ? unofficialStandings : standings)(options);
      const text = FORMATS[format](forFormat(whole, format, options.division));
      if (options.out === undefined) process.stdout.write(text);
      else {
        await writeFile(options.out, text);
        if (options.json === true) printJson({ type: "exported", format, file: options.out });
      }
    });
}

async function exportFiles(options: ExportOptions): Promise<void> {
  const { archive, submissions, sources, bundles } = options;
  // A node of an earlier release does not know this field.
  const packs = options.packs ? {} : { packs: false };
  const wanted = [
    ...(archive === undefined ? [] : [{ file: path.resolve(archive), archive: { sources, bundles, ...packs } }]),
    ...(submissions === undefined ? [] : [{ file: path.resolve(submissions), archive: null }]),
  ];
  for (const each of wanted) {
    const exported = await exportFile(options, each);
    const { missing, erased = [] } = exported;
    const solutions = each.archive === null ? undefined : options.solutions;
    const bytes =
      solutions === undefined
        ? exported.bytes
        : await (await import("../support/published-solutions.ts")).publishSolutions(
            each.file,
            solutions,
            dataDirectory(options),
          );
    if (options.json === true) printJson({ type: "exported", ...each, bytes, missing });
    else {
      print(`${each.file}: ${(bytes / 2 ** 20).toFixed(2)} MiB`);
      const awaited = missing.filter((id) => !erased.includes(id));
      if (erased.length > 0)
        print(`${counted(erased.length, "source was", "sources were")} left out, because the author was erased`);
      if (awaited.length > 0) print(styled("yellow", missingText(awaited)));
    }
  }
}

async function exportFeed(options: ExportOptions, file: string): Promise<void> {
  const { apiVersion, division } = options;
  const {
    bytes,
    frozen,
    finalized,
    notes = [],
  } = await byNodeOrStore(
    options,
    async (api, onProgress) =>
      finalReply(
        checked(
          await api.request(
            { type: "export-feed", file, version: apiVersion, ...(division && { division }), withProgress: true },
            undefined,
            onProgress,
          ),
        ),
      ),
    async (source) => await (await import("../../src/archive/index.ts")).exportFeed(source, file, apiVersion, division),
  );
  if (options.json === true) {
    printJson({ type: "exported", file, feed: apiVersion, bytes, frozen, finalized, notes });
    return;
  }
  print(`${file}: event feed of the Contest API ${apiVersion}`);
  for (const note of notes) print(styled("yellow", printable(note)));
  printState(frozen, finalized);
}

async function exportPackage(options: ExportOptions, directory: string): Promise<void> {
  const { apiVersion } = options;
  const { frozen, finalized, sources } = await byNodeOrStore(
    options,
    async (api, onProgress) =>
      finalReply(
        checked(
          await api.request(
            { type: "export-contest-package", directory, version: apiVersion, withProgress: true },
            undefined,
            onProgress,
          ),
        ),
      ),
    async (source) => {
      const { exportContestPackage } = await import("../../src/archive/index.ts");
      const given = { version: apiVersion, programVersion: version(), costPerVirtualMs: null };
      return await exportContestPackage(source, directory, given);
    },
  );
  if (options.json === true) {
    printJson({ type: "exported", directory, contestPackage: apiVersion, frozen, finalized, sources });
    return;
  }
  print(`${directory}: contest package of the Contest API ${apiVersion}, sources of ${counted(sources, "submission")}`);
  printState(frozen, finalized);
}

function printState(frozen: boolean, finalized: boolean): void {
  if (frozen)
    print(styled("yellow", "the scoreboard is frozen: only a sage's export has the hidden verdicts (--data-dir)"));
  else if (!finalized)
    print(styled("yellow", "the contest is not finalized: the resolver accepts this only with --test"));
}

interface Exported {
  readonly bytes: number;
  /** Submissions whose sources this node lacks. */
  readonly missing: readonly string[];
  /** Those of them that belonged to an erased person. */
  readonly erased?: readonly string[];
}

const MISSING_SHOWN_MAX = 5;

function missingText(missing: readonly string[]): string {
  const some = missing.slice(0, MISSING_SHOWN_MAX).map((id) => id.slice(0, 8));
  const more = missing.length > some.length ? ", …" : "";
  return `${counted(missing.length, "source is", "sources are")} not at this node and listed as missing (${some.join(", ")}${more}); sages collect them, so export on a sage or try again shortly`;
}

async function exportFile(
  options: ExportOptions,
  wanted: { readonly file: string; readonly archive: { readonly sources: boolean; readonly bundles: boolean } | null },
): Promise<Exported> {
  return await byNodeOrStore<Exported>(
    options,
    async (api, onProgress) =>
      finalReply(checked(await api.request({ type: "export", ...wanted, withProgress: true }, undefined, onProgress))),
    async (stored) => {
      const { exportArchive, exportSubmissions } = await import("../../src/archive/index.ts");
      const missing: string[] = [];
      const erased: string[] = [];
      const onMissing = (submission: string, isErased: boolean): void => {
        missing.push(submission);
        if (isErased) erased.push(submission);
      };
      const source = { ...stored, onMissing };
      const { file, archive } = wanted;
      const bytes =
        archive === null
          ? await exportSubmissions(source, file, await namesIn(options))
          : await exportArchive(source, file, archive);
      return { bytes, missing, erased };
    },
  );
}

let notedAge: string | undefined;

/** Writes to standard error, so that the formats that programs read keep their shape. */
function noteAge(status: Pick<Status, "final" | "asOf" | "hasLateFacts">, isFrozen = false): void {
  const line = ageLines(status, isFrozen).join("\n");
  // One command can write several files.
  if (line !== notedAge) printNote(`${line}\n`);
  notedAge = line;
}

/** Only the updates before it are of the other type. */
function finalReply<Reply>(reply: Reply): Exclude<Reply, { readonly type: "export-progress" }> {
  return reply as Exclude<Reply, { readonly type: "export-progress" }>;
}

const STEPS = { log: "verifying the log", sources: "collecting the sources", writing: "writing" };

function progressText({ step, done, total }: ExportProgress): string {
  return total === null ? `${STEPS[step]}: ${done}` : `${STEPS[step]}: ${done} of ${total}`;
}

/** Uses the running node, or the store if the node is stopped. */
async function byNodeOrStore<T>(
  options: ExportOptions,
  running: (api: ApiClient, onProgress: OnExportProgress) => Promise<T>,
  stopped: (source: ArchiveSource) => Promise<T>,
): Promise<T> {
  const line = new Progress();
  const onProgress: OnExportProgress = (progress) => line.show(progressText(progress));
  try {
    return await withApi(options, async (api) => {
      const result = await running(api, onProgress).finally(() => line.clear());
      noteAge((await api.call("status", {})).status);
      await warnOfOpenItems(api);
      return result;
    });
  } catch (error) {
    if ((error as { code?: string }).code !== "DIKAST_NOT_RUNNING") throw error;
    const directory = dataDirectory(options);
    if (!existsSync(path.join(directory, "store"))) throw error;
    const { GRADES_FILE } = await import("../../src/classroom/store/index.ts");
    for (const text of GRADES_FILE.read(directory)?.grades.warnings ?? [])
      printVerbatimNote(`warning: ${printable(text)}\n`);
    return await withStored(
      directory,
      async (source) => await stopped({ ...source, onAge: noteAge, onProgress }),
    ).finally(() => line.clear());
  }
}

async function withStored<T>(directory: string, work: (source: ArchiveSource) => Promise<T>): Promise<T> {
  const { BundleFiles } = await import("../../src/node/bundles/index.ts");
  const { appearanceIn, loadOrganized } = await import("../../src/node/organizer/index.ts");
  const { fastSigner, loadKey } = await import("../../src/node/identity/index.ts");
  const { lockDirectory, openStore, section } = await import("../../src/node/store/index.ts");
  const { externalIdsIn } = await import("../../src/node/roster/index.ts");
  const lock = await lockDirectory(directory);
  try {
    const store = await openStore(path.join(directory, "store"));
    try {
      const { forgottenIn } = await import("../../src/host/damage/index.ts");
      if ((await forgottenIn(store))?.isAccepted === false)
        throw new CommandError(
          "DIKAST_DAMAGED",
          "this node has lost data; start it so that it can catch up, or run `dikast repair`",
        );
      const { problemKeys = [], nodeKeys } = (await loadOrganized(directory)) ?? {};
      // A machine that has taken over has every key, even before the log names it.
      const key = nodeKeys === undefined ? await loadKey(rootOf(directory)) : undefined;
      return await work({
        rootKeys: () => new Map(problemKeys.map(({ problem, key }) => [problem, key])),
        store: section(store, "machine/"),
        files: new BundleFiles(path.join(directory, "bundles")),
        externalIds: async () => await externalIdsIn(store),
        appearance: async () => await appearanceIn(directory),
        ...(key === undefined ? {} : { reader: fastSigner(key).id }),
      });
    } finally {
      await store.close();
    }
  } finally {
    await lock.release();
  }
}

function formatOf({ format, out }: ExportOptions): Format {
  if (format !== undefined) return format;
  if (out === undefined) return "tsv";
  const ending = path.extname(out).slice(1).toLowerCase();
  const found = NAMES.find((name) => name === ending || (name === "html" && ending === "htm"));
  if (found !== undefined) return found;
  throw usageError(`the extension of "${out}" is not a known format; choose one with --format: ${NAMES.join(", ")}`);
}

/** The node must be running, because only then can it tell that no organizer's machine answers. */
async function unofficialStandings(options: ExportOptions): Promise<ExportedStandings> {
  return await withApi(options, async (api) => {
    const { board } = await api.call("unofficial-board", {});
    const { status } = await api.call("status", {});
    const caveats = ["these standings are unofficial, and show only what this node has heard"];
    if (status.pending > 0) caveats.push(`${counted(status.pending, "submission is", "submissions are")} not judged`);
    if ((status.secrecy?.pretests.length ?? 0) > 0) caveats.push("the final tests have not run");
    process.stderr.write(`${caveats.join("; ")}\n`);
    noteAge(status);
    return { contestName: `${status.name ?? "Contest"} (unofficial)`, board, age: ageIn(status) };
  });
}

function ageIn({ final, asOf, hasLateFacts }: Status): ExportedStandings["age"] {
  return asOf === undefined ? undefined : { final, asOf, ...(hasLateFacts && { hasLateFacts }) };
}

async function standings(options: ExportOptions): Promise<ExportedStandings> {
  return await withReading(options, async (api) => {
    const { board } = checked(await api.request({ type: "board", full: options.full === true }));
    if (board === null) throw new CommandError("DIKAST_NO_BOARD", "the contest has no scoreboard yet");
    if (board.frozen && options.full === true)
      throw new CommandError(
        "DIKAST_NOT_AN_ORGANIZER",
        `only organizers can export results hidden by the freeze; ${IF_ORGANIZER_IS_LOST}`,
      );
    if (board.frozen)
      process.stderr.write(
        `these standings are ${await concealmentAt(api, true)}; organizers get all results with --full\n`,
      );
    const { status } = checked(await api.request({ type: "status" }));
    noteAge(status, board.frozen);
    await warnOfOpenItems(api);
    const medals = options.format?.startsWith("icpc") === true ? (await api.call("medals", {})).medals : null;
    const notes = await notesAt(api, status);
    for (const line of noteLines(notes)) printNote(`${line}\n`);
    // A web page is made to be published.
    const shown = formatOf(options) === "html" ? board : await withExternalIds(api, board);
    const standings = { contestName: status.name ?? "Contest", board: shown, medals, age: ageIn(status), notes };
    // A node of an earlier release does not know the operation.
    const counts = board.frozen
      ? undefined
      : await api.call("confirmations", {}).catch(warnUnknown("how many verdicts are confirmed"));
    if (counts === undefined) return standings;
    const { verdicts, confirmed, corrected } = counts;
    return { ...standings, confirmations: { verdicts, confirmed, corrected } };
  });
}

/** A class's log has only pseudonyms. */
async function namesIn(options: SharedOptions): Promise<(team: string, logged: string) => string> {
  const { GRADES_FILE } = await import("../../src/classroom/store/index.ts");
  const teams = GRADES_FILE.read(dataDirectory(options))?.grades.teams ?? [];
  const names = new Map<string, string>(teams.map(({ team, name }) => [team, name]));
  return (team, logged) => names.get(team) ?? logged;
}
