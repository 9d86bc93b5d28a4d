/**
 * The contest as a CLICS contest package: a folder with the objects of every endpoint, the event feed, and the sources
 * of submissions.
 */
import { randomUUID } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, readdir, rm, rmdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { currentTime } from "../../system/clock/index.ts";
import {
  type ApiVersion,
  endpointsOf,
  informationOf,
  NO_KNOWLEDGE,
  SOURCES_FILE,
  submissionIdOf,
  viewOf,
} from "../clics/index.ts";
import { ifMissing, move } from "../../system/files/index.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import type { Hash } from "../../protocol/model/index.ts";
import { zipFiles } from "../../problems/packages/archive/index.ts";
import { type ArchiveSource, readableLogIn, sourceOf } from "./collect.ts";
import { storedTitles } from "./titles.ts";
import { inSlices } from "./progress.ts";
import { type ExportedFeed, writeFeed } from "./feed.ts";
import { ArchiveError } from "./format.ts";

export interface ExportedPackage extends Omit<ExportedFeed, "bytes"> {
  /** The number of submissions whose sources are included. Participants' nodes include none. */
  readonly sources: number;
}

export interface PackageOptions {
  readonly version: ApiVersion;
  /** Version of this program. */
  readonly programVersion: string;
  /** The cost of a virtual millisecond in the contest's judge profile, if a running node supplies it. */
  readonly costPerVirtualMs: number | null;
}

/** `directory` must be new or empty, and is written atomically. @throws ArchiveError */
export async function exportContestPackage(
  source: Pick<ArchiveSource, "store" | "reader" | "at" | "appearance" | "externalIds" | "rootKeys" | "onProgress">,
  directory: string,
  { version, programVersion, costPerVirtualMs }: PackageOptions,
): Promise<ExportedPackage> {
  const there = await readdir(directory).catch(ifMissing([]));
  if (there.length > 0)
    throw new ArchiveError("DIKAST_ARCHIVE_REFUSED", `${directory} is not empty; choose a new folder`, 0);
  const { store, reader, at = currentTime(), appearance } = source;
  const { audit, open } = await readableLogIn(source);
  const { ledger } = audit;
  const role = reader === undefined || mayOrder(ledger, reader) ? "admin" : "public";
  const given = { ledger, at: Math.max(at, ledger.blockAt), role, version } as const;
  const partial = `${directory}.${randomUUID()}.partial`;
  try {
    await mkdir(partial, { recursive: true });
    const held = new Set<Hash>();
    const wanted = role === "admin" ? [...viewOf(given).submissions] : [];
    const reportSources = (done: number): void => source.onProgress?.({ step: "sources", done, total: wanted.length });
    for await (const submission of inSlices(wanted, reportSources)) {
      const files = await sourceOf(store, submission.id, open);
      if (files === undefined) continue;
      held.add(submission.id);
      const folder = path.join(partial, "submissions", submissionIdOf(submission));
      await mkdir(folder, { recursive: true });
      const zipped = zipFiles(files.map(({ filename, source }) => ({ path: filename, bytes: source })));
      await pipeline(zipped, createWriteStream(path.join(folder, SOURCES_FILE)));
    }
    const hasSource = (submission: Hash): boolean => held.has(submission);
    const externalIdOf = await source.externalIds?.();
    const knowledge = {
      ...NO_KNOWLEDGE,
      externalIdOf,
      costPerVirtualMs,
      hasSource,
      titles: await storedTitles(source, given.ledger),
      appearance: (await appearance?.()) ?? null,
    };
    const view = viewOf({ ...given, knowledge });
    const write = async (name: string, value: unknown): Promise<void> =>
      await writeFile(path.join(partial, `${name}.json`), `${JSON.stringify(value, null, 2)}\n`);
    await write("api", informationOf(version, programVersion));
    for (const [endpoint, objects] of Object.entries(endpointsOf(view))) await write(endpoint, objects);
    await writeFeed(path.join(partial, "event-feed.ndjson"), view, source.onProgress);
    await rmdir(directory).catch(ifMissing(undefined));
    await move(partial, directory);
    return {
      frozen: view.hiddenFrom !== null,
      finalized: ledger.administration.finalized !== null,
      sources: held.size,
    };
  } catch (error) {
    await rm(partial, { recursive: true, force: true });
    throw error;
  }
}
