/**
 * `npm start` is a chain of processes, and killing the first one does not notify the others. The demo watches the chain
 * up to npm, and exits when a link is gone.
 */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import process from "node:process";
import { setInterval } from "../../system/clock/index.ts";
import { isAlive } from "../../system/platform/index.ts";
import { expectSystemError } from "../../system/errors/index.ts";

export interface ProcessFacts {
  readonly parent: number;
  /** Distinguishes two processes with the same id. */
  readonly started: string;
  readonly command: string;
}

type ReadProcess = (pid: number) => ProcessFacts | undefined;

/** npm, a shell, and the launcher that finds the right Node. */
const LINKS_MAX = 6;
const POLL_INTERVAL_MS = 500;

/** Undefined if there is no such process, or if this system does not expose it. */
export function factsOf(pid: number): ProcessFacts | undefined {
  if (process.platform === "linux") {
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
      // The second field, the command, may contain anything but ends at the last parenthesis.
      const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
      if (fields[0] === "Z") return undefined;
      const command = readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ");
      return { parent: Number(fields[1]), started: fields[19] ?? "", command };
    } catch (error) {
      expectSystemError(error);
      return undefined;
    }
  }
  if (process.platform === "win32") return undefined;
  const { stdout } = spawnSync("ps", ["-o", "ppid=,lstart=,command=", "-p", `${pid}`], { encoding: "utf8" });
  // `  501 Fri Dec 18 04:50:34 2026     npm start`
  const [, parent, started = "", command = ""] = /^\s*(\d+)\s+((?:\S+\s+){4}\d{4})\s+(.*)$/m.exec(stdout) ?? [];
  return parent === undefined ? undefined : { parent: Number(parent), started, command };
}

/** From the parent of `pid` up to npm; empty where npm did not start it. */
export function chainToNpm(pid: number, look: ReadProcess = factsOf): ReadonlyMap<number, string> {
  const chain = new Map<number, string>();
  let next = look(pid)?.parent ?? 0;
  while (next > 1 && chain.size < LINKS_MAX) {
    const facts = look(next);
    if (facts === undefined) break;
    chain.set(next, facts.started);
    if (/(?:^|[\s/])npm(?:-cli\.c?js)?(?:\s|$)/.test(facts.command)) return chain;
    next = facts.parent;
  }
  return new Map();
}

/** Calls back once when npm, or a process between it and this one, has exited. */
export function watchNpm(onGone: () => void): void {
  if (process.env["npm_lifecycle_event"] === undefined) return;
  const chain = chainToNpm(process.pid);
  if (chain.size === 0) return;
  const timer = setInterval(() => {
    if ([...chain].every(([pid, started]) => isAlive(pid) && factsOf(pid)?.started === started)) return;
    clearInterval(timer);
    onGone();
  }, POLL_INTERVAL_MS);
  timer.unref();
}
