/** A folder from `problems --download` remembers its contest and problem, so that commands in it need no options. */
import { createHash } from "node:crypto";
import { mkdir } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { stateFile } from "../../system/files/index.ts";
import { contestsIn, hasLeft, isFinished } from "../../src/node/config/index.ts";
import { contestNamed, titleOf } from "./contests.ts";
import { rootDirectory, type SharedOptions } from "./options.ts";
import { CommandError, usageError } from "./output.ts";

export const TEST_FOLDER = "test";

const saved = v.object({
  dataDir: v.string(),
  contest: v.string(),
  problem: v.string(),
  /** The fingerprints of the samples and the template, which tell them from the contestant's own work. */
  downloaded: v.optional(v.record(v.string(), v.string())),
  title: v.optional(v.string()),
  /** The fingerprint of the statement, samples and limits, which shows whether the jury has changed them since. */
  edition: v.optional(v.string()),
  /** The program that the contestant has chosen among several. */
  solution: v.optional(v.string()),
});
type Marker = v.InferOutput<typeof saved>;
const FILE = stateFile(".dikast-problem.json", saved, { hasSpare: false });

export async function markProblemFolder(folder: string, marker: Marker): Promise<void> {
  await mkdir(folder, { recursive: true });
  await FILE.write(folder, marker);
}

export function markerIn(folder: string): Marker | undefined {
  return FILE.read(folder);
}

/** Git may convert line ends, so they do not count. */
export function fingerprintOf(content: Uint8Array): string {
  return createHash("sha256").update(Buffer.from(content).toString("latin1").replaceAll("\r", "")).digest("hex");
}

/** `name` is relative to the problem's folder, with `/` on every system. */
export function isAsDownloaded(marker: Marker | undefined, name: string, content: Uint8Array): boolean {
  const recorded = marker?.downloaded?.[name];
  return recorded !== undefined && recorded === fingerprintOf(content);
}

/** Otherwise the solutions in it would go to the wrong contest. @throws CommandError if another one still uses it */
export function assertFolderIsFor(folder: string, contest: string, options: SharedOptions): void {
  const marked = markerIn(folder)?.contest ?? contest;
  const other = contestsIn(rootDirectory(options)).find((each) => each.contest === marked);
  if (marked === contest || other === undefined || isFinished(other.directory) || hasLeft(other.directory)) return;
  throw new CommandError(
    "DIKAST_FILE_EXISTS",
    `${folder} belongs to ${titleOf(other)}, which is not over; download this contest into another folder`,
  );
}

/** The folder whose marker applies to a file. */
export function problemFolderOf(file: string): string {
  const folder = path.dirname(path.resolve(file));
  return path.basename(folder) === "attachments" ? path.dirname(folder) : folder;
}

/** Fills in what the folder of `file` knows. Given options win. @throws CommandError if they name another contest */
export function withFolderOptions<Options extends SharedOptions & { readonly problem?: string }>(
  options: Options,
  file: string,
): Options {
  const marker = markerIn(problemFolderOf(file));
  if (marker === undefined) return options;
  // The data directory may have moved, or the folder may come from a teammate.
  const isHere = contestsIn(rootDirectory(options)).some(({ contest }) => contest === marker.contest);
  const place = isHere || options.dataDir !== undefined ? options : { ...options, dataDir: marker.dataDir };
  if (options.contest === undefined) return { problem: marker.problem, ...place, contest: marker.contest };
  if (options.problem !== undefined) return options;
  if (contestNamed(rootDirectory(place), options.contest).contest === marker.contest)
    return { problem: marker.problem, ...place };
  throw usageError("this folder belongs to another contest; name the problem with --problem");
}

/** For commands that also work without a node. Undefined if the folder's contest is not running. */
export function withRunningFolderOptions<Options extends SharedOptions>(
  options: Options,
  file: string,
): Options | undefined {
  const filled = withFolderOptions(options, file);
  if (filled.contest === options.contest) return filled;
  const known = contestsIn(rootDirectory(filled)).find(({ contest }) => contest === filled.contest);
  return known?.isRunning === true ? filled : undefined;
}
