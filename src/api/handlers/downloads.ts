/** Writes the files that the page offers for download. The data directory keeps the latest one of each kind. */
import { mkdir, readdir, rm } from "node:fs/promises";
import path from "node:path";
import {
  addExternalIds,
  archiveNameOf,
  fileNameOf,
  standingsCsv,
  standingsHtml,
  standingsJson,
  standingsTsv,
} from "../../../protocol/contest/export/index.ts";
import type { OnExportProgress } from "../../archive/index.ts";
import { API_VERSIONS } from "../../clics/index.ts";
import { ifMissing, statOf, writeAtomic } from "../../../system/files/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { ApiError } from "../client/errors.ts";
import type { DownloadKind } from "../views/index.ts";
import { askMachine } from "./machine.ts";
import type { ServiceNode, ServiceOptions } from "./node-info.ts";
import { majorityFor } from "./majority.ts";
import { confirmationCounts } from "../../../protocol/ledger/confirmation/status.ts";
import { resultsAgeOf } from "../../../protocol/ledger/results-age.ts";
import { logOf } from "../../../sessions/index.ts";
import { notesFor } from "./results-review.ts";

const FOLDER = "downloads";
const STANDINGS = { html: standingsHtml, csv: standingsCsv, json: standingsJson, tsv: standingsTsv } as const;

const FILES: { readonly [Kind in DownloadKind]: (contest: string) => string } = {
  html: (contest) => `${fileNameOf(contest)}-standings.html`,
  csv: (contest) => `${fileNameOf(contest)}-standings.csv`,
  json: (contest) => `${fileNameOf(contest)}-standings.json`,
  tsv: (contest) => `${fileNameOf(contest)}-standings.tsv`,
  submissions: (contest) => `${fileNameOf(contest)}-submissions.zip`,
  archive: archiveNameOf,
  feed: (contest) => `${fileNameOf(contest)}-feed.ndjson`,
};

export interface Written {
  readonly bytes: number;
  /** Submissions whose sources this node does not have. */
  readonly missing: readonly Hash[];
  /** Those of `missing` that belonged to an erased person. */
  readonly erased?: readonly Hash[];
  /** True if verdicts are left out because the scoreboard is frozen. */
  readonly isFrozen: boolean;
}

interface Write {
  readonly written: Promise<Written>;
  readonly listeners: Set<OnExportProgress>;
}

/** Concurrent requests for the same file share one write. */
const writing = new Map<string, Write>();

/** @throws ApiError, ArchiveError */
export async function writeDownload(
  { node, dataDirectory }: ServiceOptions,
  what: DownloadKind,
  full = false,
  onProgress?: OnExportProgress,
): Promise<{ readonly type: "download"; readonly file: string } & Written> {
  const contestName = node.manifest()?.name ?? "Contest";
  const name = FILES[what](contestName);
  const file = full ? unfrozen(name) : name;
  const target = path.join(dataDirectory, FOLDER, file);

  const listeners = writing.get(target)?.listeners ?? new Set();
  if (onProgress !== undefined) listeners.add(onProgress);
  const report: OnExportProgress = (progress) => listeners.forEach((listener) => listener(progress));
  const written =
    writing.get(target)?.written ??
    write(node, what, target, contestName, full, report).finally(() => writing.delete(target));
  writing.set(target, { written, listeners });
  return { type: "download", file, ...(await written) };
}

function unfrozen(name: string): string {
  return name.replace(/-standings\./, "-unfrozen-standings.");
}

/** Deletes this contest's exports only. The folder also has the organizer's installers and the page's backups. */
export async function removeDownloads(dataDirectory: string, contestName = "Contest"): Promise<void> {
  const own = Object.values(FILES).flatMap((nameOf) => [nameOf(contestName), unfrozen(nameOf(contestName))]);
  own.push(`${fileNameOf(contestName)}-website.zip`);
  const folder = path.join(dataDirectory, FOLDER);
  for (const name of await readdir(folder).catch(ifMissing([])))
    if (own.some((each) => name === each || (name.startsWith(`${each}.`) && name.endsWith(".partial"))))
      await rm(path.join(folder, name), { force: true, maxRetries: 5 });
}

/** The path of a written file, or undefined if there is none of that name. */
export async function downloadAt(dataDirectory: string, file: string): Promise<string | undefined> {
  // This rules out paths that leave the folder, and files that are still being written.
  if (!/^[\p{L}\p{N}][\p{L}\p{M}\p{N}_.-]{0,120}$/u.test(file) || file.endsWith(".partial")) return undefined;
  const target = path.join(dataDirectory, FOLDER, file);
  const found = await statOf(target);
  return found?.isFile() === true ? target : undefined;
}

async function write(
  node: ServiceNode,
  what: DownloadKind,
  target: string,
  contestName: string,
  full: boolean,
  onProgress: OnExportProgress,
): Promise<Written> {
  await mkdir(path.dirname(target), { recursive: true, mode: 0o700 });
  if (isStandings(what)) {
    const { board } = await askMachine<"board">({ node }, { type: "board", full });
    if (board === null) throw new ApiError("DIKAST_NO_BOARD", "the contest has no scoreboard yet");
    const { live } = node.state;
    const confirmations = board.frozen || live === null ? undefined : confirmationCounts(live.ledger);
    const majority = board.frozen
      ? undefined
      : node.named(majorityFor(node.state, node.organizing.isOrganizer)).majority;
    const age = live === null ? undefined : resultsAgeOf(live.ledger);
    const notes = node.named(notesFor(node.state, node.organizing.isOrganizer));
    // A web page is made to be published.
    const shown =
      what === "html" ? board : addExternalIds(board, (team) => node.organizing.roster.recordOf(team)?.externalId);
    const text = STANDINGS[what]({ contestName, board: node.named(shown), confirmations, majority, age, notes });
    await writeAtomic(target, text, { mode: 0o600 });
    return { bytes: Buffer.byteLength(text), missing: [], isFrozen: board.frozen };
  }
  if (what !== "feed") {
    const parts = what === "archive" ? { sources: true, bundles: true } : null;
    return { ...(await writeArchive(node, target, parts, onProgress)), isFrozen: false };
  }
  const { exportFeed } = await import("../../archive/index.ts");
  const { bytes, frozen } = await exportFeed({ ...node.archived, onProgress }, target, API_VERSIONS[0]);
  return { bytes, missing: [], isFrozen: frozen };
}

/** Writes the contest's archive with the given parts or, if `parts` is null, a zip of the submissions. */
export async function writeArchive(
  node: ServiceNode,
  target: string,
  parts: { readonly sources: boolean; readonly bundles: boolean } | null,
  onProgress?: OnExportProgress,
): Promise<Omit<Written, "isFrozen">> {
  const { exportArchive, exportSubmissions } = await import("../../archive/index.ts");
  const missing: Hash[] = [];
  const erased: Hash[] = [];
  const onMissing = (submission: Hash, isErased: boolean): void => {
    missing.push(submission);
    if (isErased) erased.push(submission);
  };
  const source = { ...node.archived, knownLog: () => wholeLogAt(node), onMissing, onProgress };
  const bytes =
    parts === null
      ? await exportSubmissions(source, target, (_team, name) => node.named(name))
      : await exportArchive(source, target, parts);
  return { bytes, missing, erased };
}

/** Null unless this node can read every verdict, and has lost nothing. The export then reads the stored log. */
function wholeLogAt(node: ServiceNode): ReturnType<typeof logOf> {
  const isWhole = node.organizing.isOrganizer && node.damage.view()?.missing == null;
  return isWhole ? logOf(node.state) : null;
}

function isStandings(what: DownloadKind): what is keyof typeof STANDINGS {
  return Object.hasOwn(STANDINGS, what);
}
