/** Decides which of the user's files must wait when the drive is full, so that the keys and logs are still saved. */
import { statfs } from "node:fs/promises";
import { realCause } from "../../../protocol/model/errors.ts";
import type { FoundFile } from "./files.ts";
import { codeOf } from "./unreadable.ts";

/** The code that a file gets among the failures if it is left out for lack of room. */
export const NO_ROOM = "ENOSPC";

export const isDriveFull = (error: unknown): boolean => [NO_ROOM, "EDQUOT"].includes(codeOf(realCause(error)));

const sizeOf = ({ stats }: FoundFile): number => stats?.size ?? 0;

/** The smallest files go first, and together they may take half of the free room. Returns the others. */
export async function filesWithoutRoom(folder: string, files: readonly FoundFile[]): Promise<readonly FoundFile[]> {
  const { bavail, bsize } = await statfs(folder);
  let room = (bavail * bsize) / 2;
  return files
    .toSorted((a, b) => sizeOf(a) - sizeOf(b))
    .filter((file) => {
      room -= sizeOf(file);
      return room < 0;
    });
}
