/**
 * Two further nodes, in processes of their own: one is killed again and again, the disk of the other fills up and is
 * emptied.
 */
import { execFileSync } from "node:child_process";
import { closeSync, mkdirSync, openSync, rmSync, writeSync } from "node:fs";
import path from "node:path";
import type { Running } from "../../test/support/command.ts";
import { end, join, type Joining } from "./processes.ts";

const DISK_MIB = 48;

export class Trouble {
  readonly #root: string;
  readonly #joining: Joining;
  readonly #disk: string;
  #killed: Running | undefined;
  #crowded: Running | undefined;
  readonly counted = { kills: 0, fullDisks: 0, stops: 0 };

  constructor(root: string, joining: Joining) {
    this.#root = root;
    this.#joining = joining;
    this.#disk = path.join(root, "disk");
    mkdirSync(this.#disk);
    execFileSync("mount", ["-t", "tmpfs", "-o", `size=${DISK_MIB}m`, "tmpfs", this.#disk]);
  }

  begin(): void {
    this.#killed = join(this.#joining, "Kim", path.join(this.#root, "kim"));
    this.#crowded = join(this.#joining, "Dee", path.join(this.#disk, "dee"));
  }

  /** Kills it without warning, like a laptop that loses power. It restarts at once. */
  async kill(): Promise<void> {
    this.counted.kills += 1;
    await end(this.#killed, "SIGKILL");
    this.#killed = join(this.#joining, "Kim", path.join(this.#root, "kim"));
  }

  async fillDisk(forMs: number): Promise<void> {
    this.counted.fullDisks += 1;
    const filler = path.join(this.#disk, "filler");
    fill(filler);
    await Promise.race([this.#crowded?.ended, new Promise((resolve) => setTimeout(resolve, forMs))]);
    rmSync(filler);
    if (this.#crowded?.process.exitCode === null) return;
    this.counted.stops += 1;
    this.#crowded = join(this.#joining, "Dee", path.join(this.#disk, "dee"));
  }

  /** How many verdicts each of them knows at last. */
  get directories(): readonly string[] {
    return [path.join(this.#root, "kim"), path.join(this.#disk, "dee")];
  }

  async end(): Promise<void> {
    await Promise.all([end(this.#killed, "SIGTERM"), end(this.#crowded, "SIGTERM")]);
    execFileSync("umount", ["-l", this.#disk]);
  }
}

/** To the last byte: the node writes beside it. */
function fill(file: string): void {
  const open = openSync(file, "w");
  const piece = Buffer.alloc(64 * 1024);
  try {
    for (;;) writeSync(open, piece);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
  } finally {
    closeSync(open);
  }
}
