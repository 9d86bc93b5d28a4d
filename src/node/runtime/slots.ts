/** How many submissions a node judges at a time. */
import { availableParallelism } from "node:os";
import { type MemoryReading, readMemory } from "../../platform/index.ts";
import { hasAutomaticSlots, type Settings } from "../config/index.ts";

const GIB = 2 ** 30;
/** A run process with a program near a usual memory limit, and its share of a compiler. */
const BYTES_PER_SLOT = GIB;
/** For the node itself, the first compiler and the quick lane. */
const RESERVED_BYTES = 1.5 * GIB;

export interface Hardware extends MemoryReading {
  readonly cores: number;
  readonly platform: NodeJS.Platform;
}

/** Node reduces the cores to the process's affinity and its control group's quota. */
function readHardware(): Hardware {
  return { ...readMemory(), cores: availableParallelism(), platform: process.platform };
}

/** @param isDedicated whether it is an organizer's machine or one that only judges. */
export function slotsFor(
  settings: Pick<Settings, "slots" | "areSlotsAutomatic" | "sandbox" | "evaluator">,
  isDedicated: boolean,
  { cores, totalBytes, availableBytes, platform }: Hardware = readHardware(),
): number {
  const { slots, sandbox, evaluator } = settings;
  if (!hasAutomaticSlots(settings)) return slots;
  // Containers measure time, which their neighbours would disturb. A shared evaluator serves other nodes too.
  if (!isDedicated || sandbox !== "wasm" || evaluator !== "") return 1;
  // macOS and control groups count the file cache as used, although they give it up on demand.
  const usableBytes = platform === "win32" ? availableBytes : Math.max(availableBytes, totalBytes / 2);
  return Math.max(1, Math.min(cores - 1, Math.floor((usableBytes - RESERVED_BYTES) / BYTES_PER_SLOT)));
}
