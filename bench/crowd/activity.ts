/** Knows which of a process's nodes is at work, and when all of them have finished. */
import { AsyncLocalStorage } from "node:async_hooks";
import process from "node:process";
import { setTimeout as realTimeout } from "node:timers";
import { setImmediate as nextTurn } from "node:timers/promises";

export interface Account {
  processorMicros: number;
}

const QUIET_TURNS = 2;
/** Nodes that never rest must not stop the clock. */
const TURNS_MAX = 2000;

const owner = new AsyncLocalStorage<Account | undefined>();
let current: Account | undefined;
let sinceMicros = 0;
let callbacks = 0;
let unfinished = 0;
let hasSent = false;

/** The thread's time goes to this account until another node's callback begins. */
export function workFor<T>(account: Account | undefined, work: () => T): T {
  callbacks += 1;
  if (account !== current) {
    const { user, system } = process.threadCpuUsage();
    if (current !== undefined) current.processorMicros += user + system - sinceMicros;
    [current, sinceMicros] = [account, user + system];
  }
  return owner.run(account, work);
}

/** A timer's work then counts for the node that set it. */
export function followTimers(): void {
  type Callback = (...args: unknown[]) => void;
  const owned = (callback: Callback, args: unknown[]): (() => void) => {
    const account = owner.getStore();
    return () => workFor(account, () => callback(...args));
  };
  const { setTimeout: once, setInterval: repeat, setImmediate: soon } = globalThis;
  Object.assign(globalThis, {
    setTimeout: (callback: Callback, waitMs: number, ...args: unknown[]) => once(owned(callback, args), waitMs),
    setInterval: (callback: Callback, waitMs: number, ...args: unknown[]) => repeat(owned(callback, args), waitMs),
    setImmediate: (callback: Callback, ...args: unknown[]) => soon(owned(callback, args)),
  });
}

export function noteSent(): void {
  callbacks += 1;
  hasSent = true;
}

/** For work on another thread, which the clock must wait for. */
export async function waitFor<T>(work: Promise<T>): Promise<T> {
  unfinished += 1;
  try {
    return await work;
  } finally {
    workFor(owner.getStore(), () => (unfinished -= 1));
  }
}

/** `getActiveResourcesInfo` would list every socket too. */
function usesFiles(): boolean {
  const requests = (process as unknown as { _getActiveRequests(): object[] })["_getActiveRequests"]();
  return requests.some((request) => /^(?:FS|FileHandle)/.test(request.constructor.name));
}

/** Waits until no node has anything to do. Returns whether one has sent something since the last call. */
export async function comeToRest(): Promise<boolean> {
  for (let turn = 0, quiet = 0; turn < TURNS_MAX && quiet < QUIET_TURNS; turn += 1) {
    const before = callbacks;
    await nextTurn();
    quiet = callbacks === before ? quiet + 1 : 0;
    if (quiet < QUIET_TURNS || (unfinished === 0 && !usesFiles())) continue;
    quiet = 0;
    await new Promise((resolve) => realTimeout(resolve, 1));
  }
  const result = hasSent;
  workFor(undefined, () => (hasSent = false));
  return result;
}
