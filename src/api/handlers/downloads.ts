/** Files for the page to download: written by the exports of `dikast export`, below the data directory, one of each kind. */
import { mkdir, stat } from "node:fs/promises";
import path from "node:path";
import type { ArchiveSource } from "../../archive/index.ts";
import type { Board } from "../../contest/index.ts";
import {
  archiveNameOf,
  fileNameOf,
  standingsCsv,
  standingsHtml,
  standingsJson,
  standingsTsv,
} from "../../contest/export/index.ts";
import { API_VERSIONS } from "../../clics/index.ts";
import { writeAtomic } from "../../files/index.ts";
import type { Hash } from "../../model/index.ts";
import { type Fields, malformed, OperationError } from "../answers.ts";
import type { ServiceOptions } from "./node-info.ts";
import type { ReplyOf } from "../operations/index.ts";
import type { DownloadKind } from "../operations/results.ts";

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

type Written = Pick<ReplyOf<"download">, "bytes" | "missing" | "isFrozen">;

/** By file: who asks while it is being written gets the same one. */
const working = new Map<string, Promise<Written>>();

/** @throws OperationError, ArchiveError */
export async function writeDownload(
  { node, dataDirectory }: ServiceOptions,
  { what }: Fields,
  boardOf: () => Promise<Board | null>,
): Promise<ReplyOf<"download">> {
  if (!isKind(what)) throw malformed(`\`what\` is none of ${Object.keys(FILES).join(", ")}`);
  const contestName = node.manifest()?.name ?? "Contest";
  const file = FILES[what](contestName);
  const place = path.join(dataDirectory, FOLDER, file);
  let work = working.get(place);
  if (work === undefined) {
    await mkdir(path.dirname(place), { recursive: true, mode: 0o700 });
    work = write(node.archived, what, place, async () => {
      const board = await boardOf();
      if (board === null) throw new OperationError("DIKAST_NO_BOARD", "the contest has no board yet");
      return { contestName, board };
    }).finally(() => working.delete(place));
    working.set(place, work);
  }
  return { type: "download", file, ...(await work) };
}

/** Where a written file lies; undefined: there is none of that name. */
export async function downloadAt(dataDirectory: string, file: string): Promise<string | undefined> {
  // A name of ours: no path leads out, and nothing half written is handed out.
  if (!/^[A-Za-z0-9][\w.-]{0,120}$/.test(file) || file.endsWith(".partial")) return undefined;
  const place = path.join(dataDirectory, FOLDER, file);
  const found = await stat(place).catch(() => undefined);
  return found?.isFile() === true ? place : undefined;
}

async function write(
  archived: ServiceOptions["node"]["archived"],
  what: DownloadKind,
  place: string,
  standings: () => Promise<Parameters<typeof standingsHtml>[0]>,
): Promise<Written> {
  if (isStandings(what)) {
    const shown = await standings();
    const text = STANDINGS[what](shown);
    await writeAtomic(place, text, { mode: 0o600 });
    return { bytes: Buffer.byteLength(text), missing: [], isFrozen: shown.board.frozen };
  }
  if (archived === undefined) throw new OperationError("DIKAST_FAILURE", "this node keeps nothing to export");
  // Loaded when it is asked for.
  const { exportArchive, exportFeed, exportSubmissions } = await import("../../archive/index.ts");
  if (what === "feed") {
    const { bytes, frozen } = await exportFeed(archived, place, API_VERSIONS[0]);
    return { bytes, missing: [], isFrozen: frozen };
  }
  const missing: Hash[] = [];
  const source: ArchiveSource = { ...archived, onMissing: (submission) => void missing.push(submission) };
  const bytes =
    what === "archive"
      ? await exportArchive(source, place, { sources: true, bundles: true })
      : await exportSubmissions(source, place);
  return { bytes, missing, isFrozen: false };
}

function isKind(what: unknown): what is DownloadKind {
  return typeof what === "string" && Object.hasOwn(FILES, what);
}

function isStandings(what: DownloadKind): what is keyof typeof STANDINGS {
  return Object.hasOwn(STANDINGS, what);
}
