/** Nodes in processes of their own, beside those that the bench holds itself. */
import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { type Running, start } from "../../test/support/command.ts";
import { eventually } from "../../test/support/eventually.ts";

const DAY_MS = 24 * 60 * 60 * 1000;

/** What a node is loaded with. */
const LOADED = ["tell-memory.mjs", "heartbeat.ts"].map((name) => pathToFileURL(path.join(import.meta.dirname, name)));

/** In bytes. */
export interface Memory {
  /** All that is resident once garbage is collected: code, buffers, the database, objects. */
  readonly needed: number;
  /** JavaScript's objects in use. */
  readonly objects: number;
  /** What the system counted before, and at most. */
  readonly resident: number;
  readonly residentMax: number;
}

/** How nodes in processes of their own join the contest of the bench. */
export interface Joining {
  readonly invite: string;
  readonly heartbeatMs: number;
}

/** `memoryFile`: where the node answers {@link memoryOf}. */
export function join({ invite, heartbeatMs }: Joining, name: string, directory: string, memoryFile = ""): Running {
  const environment = {
    DIKAST_SANDBOX: "fake",
    DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
    DIKAST_WEB: "off",
    NODE_OPTIONS: LOADED.map(({ href }) => `--import=${href}`).join(" "),
    BENCH_HEARTBEAT_MS: String(heartbeatMs),
    BENCH_MEMORY_FILE: memoryFile,
  };
  return start(["join", invite, "--name", name, "--data-dir", directory, "--json"], environment, DAY_MS);
}

/** The environment that makes a separately started process answer {@link memoryOf}. */
export function tellsMemory(file: string): Readonly<Record<string, string>> {
  return { NODE_OPTIONS: `--import=${LOADED[0]?.href}`, BENCH_MEMORY_FILE: file };
}

export async function end(running: Running | undefined, signal: NodeJS.Signals): Promise<void> {
  running?.process.kill(signal);
  await running?.ended;
}

export async function memoryOf({ process }: Running, file: string): Promise<Memory> {
  let told: Memory | undefined;
  process.kill("SIGUSR2");
  await eventually(
    "the node tells its memory",
    () => {
      told = read(file);
      return told !== undefined;
    },
    60_000,
  );
  rmSync(file);
  return told as Memory;
}

function read(file: string): Memory | undefined {
  try {
    return JSON.parse(readFileSync(file, "utf8")) as Memory;
  } catch {
    return undefined;
  }
}
