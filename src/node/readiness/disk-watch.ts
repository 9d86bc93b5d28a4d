/** Checks the free disk space periodically, so that the owner is warned before the node has to stop. */
import { statfs } from "node:fs/promises";
import { setInterval } from "../../../system/clock/index.ts";
import { logRoutine, SYSTEM_ERRORS } from "../../../system/errors/index.ts";
import { formatBytes } from "../../../protocol/model/format.ts";
import { DISK_FREE_BYTES_MIN, DISK_WARN_BYTES } from "./checks.ts";

export type DiskLevel = "roomy" | "low" | "nearly-full";

export interface DiskWatchOptions {
  readonly directory: string;
  readonly onChange: (level: DiskLevel, text: string) => void;
  /** For tests. By default the file system is asked. */
  readonly freeBytes?: () => Promise<number>;
  readonly everyMs?: number;
}

const EVERY_MS = 20_000;
/** A level improves only well above its threshold, so that a disk near the threshold does not warn repeatedly. */
const HYSTERESIS = 1.1;

export class DiskWatch {
  readonly #options: DiskWatchOptions;
  #timer: NodeJS.Timeout | undefined;
  #level: DiskLevel = "roomy";
  #text = "";

  constructor(options: DiskWatchOptions) {
    this.#options = options;
  }

  get level(): DiskLevel {
    return this.#level;
  }

  /** The warning to show, or null if there is enough room. */
  get warning(): string | null {
    return this.#level === "roomy" ? null : this.#text;
  }

  start(): void {
    void this.look();
    this.#timer = setInterval(() => void this.look(), this.#options.everyMs ?? EVERY_MS);
    this.#timer.unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  async look(): Promise<void> {
    const { directory, onChange, freeBytes = async () => await freeBytesOf(directory) } = this.#options;
    // A file system that cannot report its free space is no reason to stop a node.
    const free = await freeBytes().catch(
      logRoutine(SYSTEM_ERRORS, "read the free disk space", Number.POSITIVE_INFINITY),
    );
    const level = levelOf(free, this.#level);
    this.#text = diskMessage(level, free, directory);
    if (level === this.#level) return;
    this.#level = level;
    onChange(level, this.#text);
  }
}

async function freeBytesOf(directory: string): Promise<number> {
  const { bavail, bsize } = await statfs(directory);
  return bavail * bsize;
}

function levelOf(free: number, before: DiskLevel): DiskLevel {
  const within = (bound: number, isIn: boolean): boolean => free < bound * (isIn ? HYSTERESIS : 1);
  if (within(DISK_FREE_BYTES_MIN, before === "nearly-full")) return "nearly-full";
  return within(DISK_WARN_BYTES, before !== "roomy") ? "low" : "roomy";
}

function diskMessage(level: DiskLevel, free: number, directory: string): string {
  switch (level) {
    case "roomy":
      return `there is room again on the disk of ${directory}`;
    case "low":
      return `only ${formatBytes(free)} are left on the disk of ${directory}: make room soon`;
    case "nearly-full":
      return `the disk of ${directory} is nearly full (${formatBytes(free)} left): make room now, or this node stops when nothing is left (it loses nothing by that)`;
  }
}
