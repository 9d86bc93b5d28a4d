/** Writes archives and submissions to files, atomically. */
import { createWriteStream } from "node:fs";
import { rm, stat } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import {
  addExternalIds,
  type ExportedSubmission,
  type SubmissionPlace,
  submissionPlaces,
  submissionsCsv,
} from "../../protocol/contest/export/index.ts";
import type { Hash, Manifest, SourceFile } from "../../protocol/model/index.ts";
import { zipFiles, type ZipInput } from "../../problems/packages/archive/index.ts";
import { type ArchiveParts, type ArchiveSource, contestIn, isSourceErased, recordsOf, sourceOf } from "./collect.ts";
import { writeArchive } from "./format.ts";
import { inSlices } from "./progress.ts";
import { replaceFile } from "../../system/files/index.ts";
import { isFull, pointsOf, teamDetailsOf } from "../../protocol/contest/index.ts";
import type { AuditedContest } from "../../protocol/ledger/audit.ts";

/** In bytes. @throws ArchiveError when the node lacks something that belongs in it; errors of the disk. */
export async function exportArchive(source: ArchiveSource, file: string, parts: ArchiveParts): Promise<number> {
  return await writeStream(file, writeArchive(recordsOf(source, parts)));
}

/** All submissions as a zip, with `submissions.csv`; equal stores give equal bytes. @throws as {@link exportArchive} */
export async function exportSubmissions(
  source: ArchiveSource,
  file: string,
  nameFor = (_team: string, logged: string): string => logged,
): Promise<number> {
  const { manifest, contents, open } = await contestIn(source);
  const board = source.externalIds ? addExternalIds(contents.board, await source.externalIds()) : contents.board;
  const details = new Map(board.rows.map((row) => [row.team, teamDetailsOf(row)]));
  const exported = contents.submissions.map((submission): ExportedSubmission => {
    const { id, submitter, problem, language, elapsedMs, practice } = submission;
    const { verdict, ...points } = resultOf(manifest, submission);
    return {
      id,
      submitter,
      displayName: nameFor(submitter, contents.names.get(submitter) ?? ""),
      ...details.get(submitter),
      label: labelOf(manifest, problem),
      problem,
      language,
      filename: "source",
      minutes: Math.floor(elapsedMs / 60_000),
      verdict: practice ? `practice-${verdict ?? "pending"}` : verdict,
      ...points,
    };
  });
  // File names are in the sources.
  const named = new Map<Hash, readonly SourceFile[]>();
  const reportSources = (done: number): void => source.onProgress?.({ step: "sources", done, total: exported.length });
  for await (const { id } of inSlices(exported, reportSources)) {
    const files = await sourceOf(source.store, id, open);
    if (files === undefined) source.onMissing?.(id, await isSourceErased(source.store, id));
    else named.set(id, files);
  }
  const places = submissionPlaces(
    exported.map((each) => {
      const files = named.get(each.id);
      return { ...each, filename: files?.[0]?.filename ?? "source", missing: files === undefined };
    }),
  );
  const report = (done: number): void => source.onProgress?.({ step: "writing", done, total: places.length });
  return await writeStream(file, zipFiles(zipInputs(places, named, report)));
}

/** A package can accept a partial solution, and "AC" would read as full marks. */
export function resultOf(
  { rules, problems }: Pick<Manifest, "rules" | "problems">,
  { problem: id, statement, override }: AuditedContest["submissions"][number],
): Pick<ExportedSubmission, "verdict" | "pointsMicros"> {
  const verdict = override?.verdict ?? statement?.verdict;
  const problem = problems.find((each) => each.id === id);
  if (verdict === undefined || rules.type !== "ioi" || problem === undefined || problem.optimization !== undefined)
    return { verdict };
  const score = {
    verdict,
    scoreMicros: statement?.scoreMicros ?? 0,
    ...(override?.pointsMicros != null && { awardedMicros: override.pointsMicros }),
  };
  const isPartial = verdict === "AC" && !isFull(rules, problem, score);
  return { verdict: isPartial ? "partial" : verdict, pointsMicros: pointsOf(problem, score) };
}

function labelOf(manifest: Manifest, problem: string): string {
  return manifest.problems.find(({ id }) => id === problem)?.label ?? problem;
}

async function* zipInputs(
  places: readonly SubmissionPlace[],
  named: ReadonlyMap<Hash, readonly SourceFile[]>,
  report: (done: number) => void,
): AsyncGenerator<ZipInput> {
  yield { path: "submissions.csv", bytes: new TextEncoder().encode(submissionsCsv(places)) };
  for await (const { path, submission } of inSlices(places, report)) {
    const [main, ...companions] = named.get(submission.id) ?? [];
    if (main === undefined) continue;
    yield { path, bytes: main.source };
    // Extra files go in a folder that is named after the main file.
    for (const { filename, source } of companions) yield { path: `${path}.files/${filename}`, bytes: source };
  }
}

export async function writeStream(file: string, bytes: AsyncIterable<Uint8Array>): Promise<number> {
  const partial = `${file}.partial`;
  try {
    await pipeline(bytes, createWriteStream(partial, { flush: true }));
    const { size } = await stat(partial);
    await replaceFile(partial, file);
    return size;
  } catch (error) {
    await rm(partial, { force: true });
    throw error;
  }
}
