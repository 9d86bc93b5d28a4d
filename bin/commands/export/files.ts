/**
 * Writes the whole contest for `dikast export`: as an archive, as a zip of submissions, or as an event feed or a
 * package of CLICS, the ICPC's standard for contest systems. A running node does the work. If it is stopped, its store
 * is read. A sage has every source and every verdict.
 */
import path from "node:path";
import { existsSync } from "node:fs";
import { expectsReruns, majorityText } from "../../../protocol/model/majority-counts.ts";
import type { ApiClient } from "../../../src/api/client/index.ts";
import type { ArchiveSource, ExportProgress, OnExportProgress } from "../../../src/archive/index.ts";
import { rootOf } from "../../../src/node/config/index.ts";
import { checked, withApi } from "../../support/api.ts";
import { dataDirectory, type SharedOptions } from "../../support/options.ts";
import { version } from "../../../src/host/version.ts";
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
} from "../../support/output.ts";
import { warnOfOpenItems } from "../../support/open-items.ts";
import { warnUnknown } from "../../support/unknown.ts";
import { noteAge } from "./age.ts";
import type { ExportOptions } from "./options.ts";

/** Writes the files of `--archive` and `--submissions`. */
export async function exportFiles(options: ExportOptions): Promise<void> {
  const { archive, submissions, sources, bundles, packs } = options;
  // A target's `archive` says what the archive includes. It is null for the zip of submissions.
  const targets = [
    ...(archive === undefined ? [] : [{ file: path.resolve(archive), archive: { sources, bundles, packs } }]),
    ...(submissions === undefined ? [] : [{ file: path.resolve(submissions), archive: null }]),
  ];
  for (const target of targets) {
    const exported = await exportFile(options, target);
    const { missing, erased = [] } = exported;

    // Adding the reference solutions to an archive changes its size.
    const solutions = target.archive === null ? undefined : options.solutions;
    const bytes =
      solutions === undefined
        ? exported.bytes
        : await (await import("../../support/published-solutions.ts")).publishSolutions(
            target.file,
            solutions,
            dataDirectory(options),
          );

    if (options.json === true) printJson({ type: "exported", ...target, bytes, missing });
    else {
      print(`${target.file}: ${(bytes / 2 ** 20).toFixed(2)} MiB`);
      const uncollected = missing.filter((id) => !erased.includes(id));
      if (erased.length > 0)
        print(`${counted(erased.length, "source was", "sources were")} left out, because the author was erased`);
      if (uncollected.length > 0) print(styled("yellow", missingText(uncollected)));
    }
  }
}

export async function exportFeed(options: ExportOptions, file: string): Promise<void> {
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
    async (source) =>
      await (await import("../../../src/archive/index.ts")).exportFeed(source, file, apiVersion, division),
  );
  if (options.json === true) {
    printJson({ type: "exported", file, feed: apiVersion, bytes, frozen, finalized, notes });
    return;
  }
  print(`${file}: event feed of the Contest API ${apiVersion}`);
  for (const note of notes) print(styled("yellow", printable(note)));
  warnIfNotFinal(frozen, finalized);
}

export async function exportPackage(options: ExportOptions, directory: string): Promise<void> {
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
      const { exportContestPackage } = await import("../../../src/archive/index.ts");
      const versions = { version: apiVersion, programVersion: version(), costPerVirtualMs: null };
      return await exportContestPackage(source, directory, versions);
    },
  );
  if (options.json === true) {
    printJson({ type: "exported", directory, contestPackage: apiVersion, frozen, finalized, sources });
    return;
  }
  print(`${directory}: contest package of the Contest API ${apiVersion}, sources of ${counted(sources, "submission")}`);
  warnIfNotFinal(frozen, finalized);
}

/** Warns if a feed or a package does not have the final results. */
function warnIfNotFinal(frozen: boolean, finalized: boolean): void {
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
  const shownIds = missing.slice(0, MISSING_SHOWN_MAX).map((id) => id.slice(0, 8));
  const more = missing.length > shownIds.length ? ", …" : "";
  return `${counted(missing.length, "source is", "sources are")} not at this node and listed as missing (${shownIds.join(", ")}${more}); sages collect them, so export on a sage or try again shortly`;
}

async function exportFile(
  options: ExportOptions,
  target: { readonly file: string; readonly archive: { readonly sources: boolean; readonly bundles: boolean } | null },
): Promise<Exported> {
  return await byNodeOrStore<Exported>(
    options,
    async (api, onProgress) => {
      // Asked first, because the reruns may finish while the archive is written without them.
      if (target.archive !== null) await noteReruns(api);
      const request = { type: "export", ...target, withProgress: true } as const;
      return finalReply(checked(await api.request(request, undefined, onProgress)));
    },
    async (stored) => {
      const { exportArchive, exportSubmissions } = await import("../../../src/archive/index.ts");
      const missing: string[] = [];
      const erased: string[] = [];
      const onMissing = (submission: string, isErased: boolean): void => {
        missing.push(submission);
        if (isErased) erased.push(submission);
      };
      const source = { ...stored, onMissing };
      const { file, archive } = target;
      const bytes =
        archive === null
          ? await exportSubmissions(source, file, await namesIn(options))
          : await exportArchive(source, file, archive);
      return { bytes, missing, erased };
    },
  );
}

/** The results are final before the contestants' nodes have rerun anything, so that is when most people export. */
async function noteReruns(api: ApiClient): Promise<void> {
  if (!(await api.call("status", {})).status.final) return;
  const reply = await api.call("result-notes", {}).catch(warnUnknown("how many verdicts a majority has confirmed"));
  if (reply?.majority !== undefined && expectsReruns(reply.majority))
    printNote(`note: ${majorityText(reply.majority)}. Export again when \`dikast status\` shows that they are done.\n`);
}

/** Narrows the type of a request's last reply. Only the replies before it report progress. */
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
  throughNode: (api: ApiClient, onProgress: OnExportProgress) => Promise<T>,
  fromStore: (source: ArchiveSource) => Promise<T>,
): Promise<T> {
  const progressLine = new Progress();
  const onProgress: OnExportProgress = (progress) => progressLine.show(progressText(progress));
  try {
    return await withApi(options, async (api) => {
      const result = await throughNode(api, onProgress).finally(() => progressLine.clear());
      noteAge((await api.call("status", {})).status);
      await warnOfOpenItems(api);
      return result;
    });
  } catch (error) {
    if ((error as { code?: string }).code !== "DIKAST_NOT_RUNNING") throw error;
    const directory = dataDirectory(options);
    if (!existsSync(path.join(directory, "store"))) throw error;

    // A stopped node cannot list what is still open, but it saved that list with its grades when it closed.
    const { GRADES_FILE } = await import("../../../src/classroom/store/index.ts");
    for (const text of GRADES_FILE.read(directory)?.grades.warnings ?? [])
      printVerbatimNote(`warning: ${printable(text)}\n`);
    return await withStore(
      directory,
      async (source) => await fromStore({ ...source, onAge: noteAge, onProgress }),
    ).finally(() => progressLine.clear());
  }
}

/** Locks a stopped node's data directory, and gives `work` its log, files and keys. */
async function withStore<T>(directory: string, work: (source: ArchiveSource) => Promise<T>): Promise<T> {
  const { BundleFiles } = await import("../../../src/node/bundles/index.ts");
  const { appearanceIn, loadOrganized } = await import("../../../src/node/organizer/index.ts");
  const { fastSigner, loadKey } = await import("../../../src/node/identity/index.ts");
  const { lockDirectory, openStore, section } = await import("../../../src/node/store/index.ts");
  const { externalIdsIn } = await import("../../../src/node/roster/index.ts");

  const lock = await lockDirectory(directory);
  try {
    const store = await openStore(path.join(directory, "store"));
    try {
      // A store that has lost records is not exported until the node has caught up or the user has accepted the loss.
      const { forgottenIn } = await import("../../../src/host/damage/index.ts");
      if ((await forgottenIn(store))?.isAccepted === false)
        throw new CommandError(
          "DIKAST_DAMAGED",
          "this node has lost data; start it so that it can catch up, or run `dikast repair`",
        );

      const { problemKeys = [], nodeKeys } = (await loadOrganized(directory)) ?? {};
      // The export withholds what `reader`, the store's owner, may not see. A machine that has taken over has every
      // key, even before the log names it, so it gets no such limit.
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

/** A class's log has only pseudonyms. The returned function gives a team's real name, if the gradebook has it. */
async function namesIn(options: SharedOptions): Promise<(team: string, logged: string) => string> {
  const { GRADES_FILE } = await import("../../../src/classroom/store/index.ts");
  const teams = GRADES_FILE.read(dataDirectory(options))?.grades.teams ?? [];
  const names = new Map<string, string>(teams.map(({ team, name }) => [team, name]));
  return (team, logged) => names.get(team) ?? logged;
}
