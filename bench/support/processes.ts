/** This machine's processes, as Linux shows them. */
import { existsSync, globSync, readdirSync, readFileSync } from "node:fs";

/** Not only the children, because a confined process is a child of bubblewrap. */
export function descendantsOf(pid: number): readonly number[] {
  return globSync(`/proc/${pid}/task/*/children`)
    .flatMap((file) => readFileSync(file, "utf8").split(" ").filter(Boolean).map(Number))
    .flatMap((child) => [child, ...descendantsOf(child)]);
}

/** The processor time so far of all running threads of a process and its descendants. */
export function processorMs(pid: number): number {
  const files = [pid, ...descendantsOf(pid)].flatMap((each) => globSync(`/proc/${each}/task/*/schedstat`));
  return files.reduce((sum, file) => sum + Number.parseInt(readFileSync(file, "utf8"), 10) / 1e6, 0);
}

/** A process's memory, in which a page that several processes share counts in parts. */
export function kibOf(pid: number): number {
  return Number(/Pss: +(\d+)/.exec(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8"))?.[1]);
}

const WATCH_EVERY_MS = 100;
const TICK_MS = 10;

/**
 * Adds up the processor time of a process and its descendants, until the returned function is called. The shell's
 * `time` would miss those that no parent waits for, such as esbuild.
 */
export function watchProcessorMs(pid: number): () => number {
  const ticks = new Map([[`${pid}`, 0]]);
  const others = new Set<string>();
  const timer = setInterval(() => {
    for (const each of readdirSync("/proc").filter((name) => /^\d+$/.test(name) && !others.has(name))) {
      try {
        // The fields after the name, which may contain spaces: proc_pid_stat(5).
        const fields = readFileSync(`/proc/${each}/stat`, "utf8")
          .replace(/^.*\) /s, "")
          .split(" ");
        if (ticks.has(each) || ticks.has(fields[1] ?? "")) ticks.set(each, Number(fields[11]) + Number(fields[12]));
        // Process ids wrap around, so a child can be listed before its parent.
        else if (fields[1] === "0" || others.has(fields[1] ?? "")) others.add(each);
      } catch {
        // It has just ended.
      }
    }
    // Their ids may be used again.
    for (const each of others) if (!existsSync(`/proc/${each}`)) others.delete(each);
  }, WATCH_EVERY_MS);
  return () => {
    clearInterval(timer);
    return [...ticks.values()].reduce((sum, each) => sum + each * TICK_MS, 0);
  };
}

/** The processor time of a process and of all its descendants, living or ended. */
export function treeMs(pid: number | string = process.pid): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ");
  const children = globSync(`/proc/${pid}/task/*/children`).flatMap(
    (file) => readFileSync(file, "utf8").match(/\d+/g) ?? [],
  );
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return children.reduce((sum, child) => sum + treeMs(child), ticks * TICK_MS);
}
