/** Which world is open, and which of its processes is running. This module is small, so that any helper can load it. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { ChildProcessWithoutNullStreams } from "node:child_process";

/** What the helpers whose types are checked need of a world. */
interface OpenWorld {
  readonly clock: { readonly hasRealPace: boolean };
  events: number;
  until<T>(what: string, read: () => T | Promise<T>, limitMs?: number): Promise<T>;
  spawn(args: readonly string[], env: NodeJS.ProcessEnv): ChildProcessWithoutNullStreams;
}

let open: OpenWorld | undefined;

export const currentWorld = (): OpenWorld | undefined => open;

/** The open world, unless it has to keep pace with a browser. */
export const virtualWorld = (): OpenWorld | undefined => (open?.clock.hasRealPace === false ? open : undefined);

export function setCurrentWorld(world: OpenWorld | undefined): void {
  open = world;
}

/**
 * Something has happened that a test could see: a machine has received, printed or written something, or has ended, or
 * one of the test's own pages and nodes has had a timer. Most timers of a machine find nothing to do.
 */
export function noteEvent(): void {
  if (open !== undefined) open.events += 1;
}

/** Set while `until` reads. The timers that this leaves behind are no reason to read again. */
export const looking = new AsyncLocalStorage();

export const runningProcess = new AsyncLocalStorage();

/** Undefined in the test's own code. */
export const currentProcess = () => runningProcess.getStore();
