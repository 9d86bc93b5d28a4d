/** `ghosts.json` in a contest's folder. */
import { readFile, rm } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { jsonIn } from "../../protocol/model/decoding.ts";
import { ifMissing, writeAtomic } from "../../system/files/index.ts";
import { type GhostsFile, ghostsFileSchema } from "./recorded.ts";

export const GHOSTS_FILE = "ghosts.json";

export class GhostsError extends Error {
  override readonly name = "GhostsError";
  readonly code = "DIKAST_STANDINGS";
}

/** Undefined if the folder has no ghosts. @throws GhostsError */
export async function readGhostsFile(folder: string): Promise<GhostsFile | undefined> {
  const bytes = await readFile(path.join(folder, GHOSTS_FILE)).catch(ifMissing(undefined));
  if (bytes === undefined) return undefined;
  const { success, output } = v.safeParse(ghostsFileSchema, jsonIn(new TextDecoder().decode(bytes)));
  if (success) return output;
  throw new GhostsError(
    `${GHOSTS_FILE} is damaged or was not written by dikast; delete it, or import the standings again`,
  );
}

export async function writeGhostsFile(folder: string, file: GhostsFile): Promise<void> {
  await writeAtomic(path.join(folder, GHOSTS_FILE), `${JSON.stringify(file)}\n`);
}

export async function removeGhostsFile(folder: string): Promise<void> {
  await rm(path.join(folder, GHOSTS_FILE), { force: true });
}
