/** How many submissions a node judges at a time. */
import { availableParallelism } from "node:os";
import { type MemoryReading, readMemory } from "../../../system/platform/index.ts";
import { hasAutomaticSlots, type Settings } from "../config/index.ts";

const GIB = 2 ** 30;
/** A run process with a program near a usual memory limit, and its share of a compiler. */
const BYTES_PER_SLOT = GIB;
/** What a slot needs beside its program's memory. */
const SLOT_OVERHEAD_BYTES = GIB / 4;
/** For the node itself, the first compiler and the quick lane. */
const RESERVED_BYTES = 1.5 * GIB;

export interface Hardware extends MemoryReading {
  readonly cores: number;
  readonly platform: NodeJS.Platform;
}

/** Node reduces the cores to the process's affinity and its control group's quota. */
export function readHardware(): Hardware {
  return { ...readMemory(), cores: availableParallelism(), platform: process.platform };
}

/** @param isDedicated whether it is an organizer's machine or one that only judges. */
export function slotsFor(
  settings: Pick<Settings, "slots" | "areSlotsAutomatic" | "sandbox" | "evaluator">,
  isDedicated: boolean,
  hardware: Hardware = readHardware(),
): number {
  const { slots, sandbox, evaluator } = settings;
  if (!hasAutomaticSlots(settings)) return slots;
  // Containers measure time, which their neighbours would disturb. A shared evaluator serves other nodes too.
  if (!isDedicated || sandbox !== "wasm" || evaluator !== "") return 1;
  return Math.max(1, Math.min(hardware.cores - 1, slotsInMemory(hardware)));
}

/** How many programs with this memory limit fit. An endless loop that appends to a list reaches it on every test. */
export function slotsInMemory({ totalBytes, availableBytes, platform }: Hardware, limitMiB = 0): number {
  // macOS and control groups count the file cache as used, although they give it up on demand.
  const usableBytes = platform === "win32" ? availableBytes : Math.max(availableBytes, totalBytes / 2);
  const slotBytes = Math.max(BYTES_PER_SLOT, limitMiB * 2 ** 20 + SLOT_OVERHEAD_BYTES);
  return Math.max(1, Math.floor((usableBytes - RESERVED_BYTES) / slotBytes));
}
