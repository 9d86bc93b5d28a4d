/** Measures what the process of a data directory uses, for all its contests together. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { lstat, readdir } from "node:fs/promises";
import type { Socket } from "node:net";
import { availableParallelism } from "node:os";
import path from "node:path";
import { monotonicTime, setInterval } from "../../system/clock/index.ts";
import type { ResourceUse } from "../api/views/index.ts";
import { ifUnreadable } from "../../system/files/index.ts";
import { type ProcessTree, processTree } from "../../system/platform/index.ts";

/** Rates compare with an earlier reading, so that no one has to wait for a second one. */
const READ_EVERY_MS = 20_000;
const INTERVAL_MS_MIN = 2_000;
/** A data directory can have a million test files. */
const DISK_MS_MAX = 500;
const FILES_AT_ONCE = 64;
const CHANNELS = ["net.client.socket", "net.server.socket"];

interface Reading extends ProcessTree {
  readonly atMs: number;
  readonly receivedBytes: number;
  readonly sentBytes: number;
}

const AT_START: Reading = { atMs: 0, processes: [], isComplete: true, receivedBytes: 0, sentBytes: 0 };

export class ResourceMeter {
  readonly #root: string;
  readonly #sockets = new Set<Socket>();
  readonly #ofClosedSockets = { receivedBytes: 0, sentBytes: 0 };
  readonly #timer = setInterval(() => void this.#read(), READ_EVERY_MS).unref();
  #earlier = AT_START;
  #latest = AT_START;

  constructor(root: string) {
    this.#root = root;
    for (const channel of CHANNELS) subscribe(channel, this.#onSocket);
  }

  close(): void {
    clearInterval(this.#timer);
    for (const channel of CHANNELS) unsubscribe(channel, this.#onSocket);
  }

  async measure(): Promise<ResourceUse> {
    const now = await this.#read();
    const earlier = this.#earlier;
    const intervalMs = Math.round(now.atMs - earlier.atMs);
    const before = new Map(earlier.processes.map(({ pid, processorMs }) => [pid, processorMs]));
    const usedMs = sum(now.processes.map(({ pid, processorMs }) => Math.max(0, processorMs - (before.get(pid) ?? 0))));
    const perSecond = (bytes: number): number => Math.max(0, Math.round((1000 * bytes) / intervalMs));
    return {
      intervalMs,
      cores: Math.round((100 * usedMs) / intervalMs) / 100,
      machineCores: availableParallelism(),
      memoryBytes: sum(now.processes.map(({ residentBytes }) => residentBytes)),
      includesSandboxes: now.isComplete,
      receivedBytesPerSecond: perSecond(now.receivedBytes - earlier.receivedBytes),
      sentBytesPerSecond: perSecond(now.sentBytes - earlier.sentBytes),
      ...(await diskUseOf(this.#root)),
    };
  }

  async #read(): Promise<Reading> {
    const reading = { ...(await processTree()), ...this.#ofClosedSockets, atMs: monotonicTime() };
    for (const socket of this.#sockets) addTraffic(reading, socket);
    if (reading.atMs - this.#latest.atMs >= INTERVAL_MS_MIN) [this.#earlier, this.#latest] = [this.#latest, reading];
    return reading;
  }

  readonly #onSocket = (message: unknown, channel: string | symbol): void => {
    const { socket } = message as { readonly socket: Socket };
    if (channel === "net.client.socket") socket.once("connect", () => this.#watch(socket));
    else this.#watch(socket);
  };

  #watch(socket: Socket): void {
    // Local sockets and pipes have no address.
    if (socket.remoteAddress === undefined) return;
    this.#sockets.add(socket);
    socket.once("close", () => this.#sockets.delete(socket) && addTraffic(this.#ofClosedSockets, socket));
  }
}

function addTraffic(total: { receivedBytes: number; sentBytes: number }, socket: Socket): void {
  total.receivedBytes += socket.bytesRead;
  total.sentBytes += socket.bytesWritten;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

/** Files come and go while it counts, so one that cannot be read counts as empty. */
async function diskUseOf(root: string): Promise<Pick<ResourceUse, "diskBytes" | "isDiskCounted">> {
  const endMs = monotonicTime() + DISK_MS_MAX;
  const left: string[] = [];
  const list = async (folder: string): Promise<void> => {
    for (const name of await readdir(folder).catch(ifUnreadable([]))) left.push(path.join(folder, name));
  };
  let diskBytes = 0;
  const count = async (file: string): Promise<void> => {
    const found = await lstat(file).catch(ifUnreadable(undefined));
    if (found?.isDirectory() === true) await list(file);
    else diskBytes += found?.size ?? 0;
  };
  await list(root);
  do await Promise.all(left.splice(-FILES_AT_ONCE).map(count));
  while (left.length > 0 && monotonicTime() < endMs);
  return { diskBytes, isDiskCounted: left.length === 0 };
}
