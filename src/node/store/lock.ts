/**
 * Allows one node per data directory. The lock file names its holder. A dead holder is recognized by its process id and
 * start time, so a stale lock is detected even if the id has been reused. macOS and Windows do not expose start times,
 * so there the holder listens on a socket for as long as it lives.
 */
import { readFileSync, unlinkSync } from "node:fs";
import { link, open, readFile, unlink, writeFile } from "node:fs/promises";
import { connect, createServer, type Server } from "node:net";
import { uptime } from "node:os";
import path from "node:path";
import { currentTime, delay } from "../../../system/clock/index.ts";
import { expectSystemError, logRoutine, SYSTEM_ERRORS } from "../../../system/errors/index.ts";
import { ifMissing, statOf } from "../../../system/files/index.ts";
import { isPipe, socketIn } from "../../../system/platform/index.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";

export const LOCK_FILE = "lock";

interface Holder {
  readonly pid: number;
  /** ISO 8601. */
  readonly since: string;
  /** Clock ticks since boot, from /proc; empty where the system has none. */
  readonly started: string;
  readonly boot: string;
  /** The suffix of the socket on which the holder listens while it lives. */
  readonly answers?: string | undefined;
}

/** The operating system services that the lock uses. Tests substitute other systems. */
export interface LockSystem {
  /** The path of Linux's process information. On Windows it would be an ordinary folder of the current drive. */
  readonly processes: string | undefined;
  readonly link: (from: string, to: string) => Promise<void>;
}

const SYSTEM: LockSystem = { processes: process.platform === "win32" ? undefined : "/proc", link };

export class LockError extends Error {
  override readonly name = "LockError";
  readonly code = "DIKAST_LOCKED";
  readonly pid: number;
  readonly since: string;
  constructor(directory: string, pid: number, since: string) {
    super(
      `the data directory ${directory} is in use by process ${pid} since ${since}; ` +
        "stop that node first, or choose another directory with --data-dir",
    );
    this.pid = pid;
    this.since = since;
  }
}

export interface Lock {
  release(): Promise<void>;
  /** For exit handlers. */
  releaseSync(): void;
}

/** @throws LockError naming the living holder. */
export async function lockDirectory(directory: string, system: LockSystem = SYSTEM): Promise<Lock> {
  const file = path.join(directory, LOCK_FILE);
  const holder: Holder = {
    pid: process.pid,
    since: new Date(currentTime()).toISOString(),
    started: startOf(process.pid, system) ?? "",
    boot: bootId(system),
  };
  const own = `${file}.${process.pid}.${process.hrtime.bigint()}`;
  const answers = `${process.pid}-${process.hrtime.bigint().toString(36)}`;
  const server = holder.started === "" ? await listen(socketOf(directory, answers)) : undefined;
  const content = JSON.stringify(server === undefined ? holder : { ...holder, answers });
  let isHeld = false;
  await writeFile(own, content, { mode: 0o600 });
  try {
    for (let attempt = 0; attempt < 200; attempt += 1) {
      if (await linked(own, file, content, system)) {
        isHeld = true;
        return lockAt(file, content, server);
      }
      const text = await readFile(file, "utf8").catch(ifMissing(undefined));
      if (text === undefined) continue;
      const other = parseHolder(text);
      if (other !== undefined && (await isAlive(other, directory, system)))
        throw new LockError(directory, other.pid, other.since);
      if (other === undefined && (await isBeingWritten(file))) {
        await delay(20);
        continue;
      }
      await removeDead(file, text);
    }
    throw new Error(`cannot lock ${directory}: others keep taking the lock`);
  } finally {
    if (!isHeld) server?.close();
    await unlink(own).catch(logRoutine(SYSTEM_ERRORS, "remove a temporary lock file"));
  }
}

/** Waits for the holder to release the lock. @throws LockError if it has not done so after `waitMs` */
export async function lockSoon(directory: string, waitMs: number): Promise<Lock> {
  for (const untilMs = currentTime() + waitMs; ; await delay(100)) {
    try {
      return await lockDirectory(directory);
    } catch (error) {
      if (!(error instanceof LockError) || currentTime() > untilMs) throw error;
    }
  }
}

/** The living holder's process id, or undefined. */
export async function holderOf(directory: string, system: LockSystem = SYSTEM): Promise<number | undefined> {
  const text = await readFile(path.join(directory, LOCK_FILE), "utf8").catch(ifMissing(undefined));
  const holder = text === undefined ? undefined : parseHolder(text);
  return holder !== undefined && (await isAlive(holder, directory, system)) ? holder.pid : undefined;
}

/** A synchronous {@link holderOf} that does not contact the holder. It is enough to choose which contest is meant. */
export function holderIn(directory: string): number | undefined {
  try {
    const holder = parseHolder(readFileSync(path.join(directory, LOCK_FILE), "utf8"));
    if (holder === undefined || holder.boot !== bootId(SYSTEM)) return undefined;
    process.kill(holder.pid, 0);
    const started = startOf(holder.pid, SYSTEM);
    return started === undefined || holder.started === "" || started === holder.started ? holder.pid : undefined;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM" ? 0 : undefined;
  }
}

/**
 * Returns false if another process has the lock. A link shows the whole file at once; exFAT and some shared folders
 * have no links.
 */
async function linked(own: string, file: string, content: string, system: LockSystem): Promise<boolean> {
  const failure = await system.link(own, file).then(
    () => undefined,
    (error: NodeJS.ErrnoException) => error.code ?? "unknown",
  );
  if (failure === undefined || failure === "EEXIST") return failure === undefined;
  try {
    await writeFile(file, content, { flag: "wx", mode: 0o600 });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/** On a file system without hard links, others may see the lock file before its contents. */
const WRITING_MS_MAX = 1_000;

async function isBeingWritten(file: string): Promise<boolean> {
  const found = await statOf(file);
  return found !== undefined && currentTime() - found.mtimeMs < WRITING_MS_MAX;
}

/** A process that dies while removing a stale lock blocks others for this long. */
const STALE_REMOVAL_TIMEOUT_MS = 3_000;

/**
 * Only one process at a time may remove a stale lock, and it checks again first, so that it never removes a
 * successor's.
 */
async function removeDead(file: string, deadText: string): Promise<void> {
  const guard = `${file}.healing`;
  try {
    await (await open(guard, "wx")).close();
  } catch (error) {
    logRoutine(SYSTEM_ERRORS, "take over a stale lock")(error);
    const since = await statOf(guard);
    if (since !== undefined && currentTime() - since.mtimeMs > STALE_REMOVAL_TIMEOUT_MS)
      await unlink(guard).catch(logRoutine(SYSTEM_ERRORS, "remove a stale lock"));
    await delay(20);
    return;
  }
  try {
    if ((await readFile(file, "utf8").catch(ifMissing(undefined))) === deadText) await unlink(file);
    const { answers } = parseHolder(deadText) ?? {};
    const socket = answers === undefined ? undefined : socketOf(path.dirname(file), answers);
    if (socket !== undefined && !isPipe(socket))
      await unlink(socket).catch(logRoutine(SYSTEM_ERRORS, "remove a stale socket"));
  } finally {
    await unlink(guard).catch(logRoutine(SYSTEM_ERRORS, "remove a temporary lock file"));
  }
}

function lockAt(file: string, text: string, server: Server | undefined): Lock {
  const releaseSync = (): void => {
    server?.close();
    try {
      if (readFileSync(file, "utf8") === text) unlinkSync(file);
    } catch (error) {
      // Gone already: the directory was removed.
      expectSystemError(error);
    }
  };
  return { releaseSync, release: async () => releaseSync() };
}

function parseHolder(text: string): Holder | undefined {
  const value = (jsonIn(text) ?? {}) as Partial<Holder>;
  if (!Number.isSafeInteger(value.pid) || typeof value.since !== "string") return undefined;
  return {
    pid: value.pid as number,
    since: value.since,
    started: value.started ?? "",
    boot: value.boot ?? "",
    answers: nameOf(value.answers),
  };
}

async function isAlive(holder: Holder, directory: string, system: LockSystem): Promise<boolean> {
  if (holder.boot !== bootId(system)) return false;
  try {
    process.kill(holder.pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ESRCH") return false;
  }
  const started = startOf(holder.pid, system);
  if (started !== undefined && holder.started !== "") return started === holder.started;
  const ageMs = currentTime() - Date.parse(holder.since);
  // A lock from before this system booted is stale, whichever process has its id now.
  if (ageMs > uptime() * 1_000 + CLOCK_STEP_MS) return false;
  return holder.answers === undefined || (await isAnswered(socketOf(directory, holder.answers)));
}

/** Clocks are often corrected just after booting. */
const CLOCK_STEP_MS = 60_000;

/** Validated, because it becomes part of a path. */
function nameOf(value: unknown): string | undefined {
  return typeof value === "string" && /^\d{1,10}-[0-9a-z]{1,16}$/.test(value) ? value : undefined;
}

function socketOf(directory: string, name: string): string {
  return socketIn(directory, `lock-${name}.sock`, `\0lock-${name}`);
}

/** Returns undefined on failure. The process id alone then shows whether the holder is alive. */
async function listen(address: string): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy());
  return await new Promise((resolve) => {
    server.on("error", () => resolve(undefined));
    server.listen(address, () => resolve(server.unref()));
  });
}

function isAnswered(address: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(address);
    socket.on("connect", () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", () => resolve(false));
  });
}

/**
 * When a process started, in clock ticks since boot (proc(5), /proc/pid/stat field 22); undefined elsewhere than on
 * Linux.
 */
function startOf(pid: number, { processes }: LockSystem): string | undefined {
  if (processes === undefined) return undefined;
  try {
    const stat = readFileSync(`${processes}/${pid}/stat`, "utf8");
    // The second field, the command, may contain anything but ends at the last parenthesis; a zombie is dead.
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return fields[0] === "Z" ? "zombie" : fields[19];
  } catch (error) {
    expectSystemError(error);
    return undefined;
  }
}

function bootId({ processes }: LockSystem): string {
  if (processes === undefined) return "";
  try {
    return readFileSync(`${processes}/sys/kernel/random/boot_id`, "utf8").trim();
  } catch (error) {
    expectSystemError(error);
    return "";
  }
}
