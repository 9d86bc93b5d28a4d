import { totalmem } from "node:os";
import process from "node:process";

const GIB = 2 ** 30;
/** A machine sold with 4 GB or 6 GB, where the browser and the editor need all of it. */
const SMALL_MACHINE_BYTES = 6 * GIB;
const AVAILABLE_BYTES_MIN = 1.5 * GIB;

export interface MemoryReading {
  readonly totalBytes: number;
  readonly availableBytes: number;
}

/** Both figures respect a container's limit. */
export function readMemory(): MemoryReading {
  return {
    totalBytes: Math.min(totalmem(), process.constrainedMemory() || Infinity),
    availableBytes: process.availableMemory(),
  };
}

/** Whether idle processes should give their memory back. */
export function isMemoryShort(
  reading: MemoryReading = readMemory(),
  platform: NodeJS.Platform = process.platform,
): boolean {
  return reading.totalBytes <= SMALL_MACHINE_BYTES || isMemoryRunningOut(reading, platform);
}

/** Whether other programs need the memory right now, however much the machine has. */
export function isMemoryRunningOut(
  { availableBytes }: MemoryReading,
  platform: NodeJS.Platform = process.platform,
): boolean {
  // macOS counts its file cache as used, so it always seems to have little memory available.
  return platform !== "darwin" && availableBytes < AVAILABLE_BYTES_MIN;
}
