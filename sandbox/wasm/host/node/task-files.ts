/** Reads the files of problem packages, also in a confined process. */
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { readPart } from "../../../../system/files/index.ts";
import type { Host } from "../host.ts";

/** Most files are read in one step, and a larger one only after its size was checked. */
const SMALL_BYTES = 256 * 1024;

export const readTaskFile: Host["readTaskFile"] = async (directory, parts, bytesMax) => {
  const path = join(directory, ...parts);
  const start = readPart(path, 0, SMALL_BYTES);
  if (start.sizeBytes > bytesMax) return undefined;
  if (start.sizeBytes <= SMALL_BYTES) return start.bytes;
  // Large files take long enough that the thread should handle its messages and timers between them.
  await setImmediate();
  return readPart(path, 0, start.sizeBytes).bytes;
};
