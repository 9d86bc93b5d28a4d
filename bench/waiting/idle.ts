/** What an idle participant costs after it has judged one C++ submission. Reads /proc, so it needs Linux. */
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { edited } from "./commands.ts";
import { startContest } from "./contest.ts";
import { row, type Setup, type Subject } from "./setup.ts";

/** Long enough for V8 to finish optimizing, and for the compiler to give back its working memory. */
const SETTLE_MS = 35_000;
const MEASURE_MS = 15_000;

interface Usage {
  readonly residentMib: number;
  readonly processorMs: number;
  readonly wakeUps: number;
}

const read = (file: string): string => readFileSync(`/proc/${file}`, "utf8");
const field = (text: string, name: string): number => Number(new RegExp(`^${name}:\\s*(\\d+)`, "m").exec(text)?.[1]);
const threadsOf = (pid: number): string[] => readdirSync(`/proc/${pid}/task`).map((id) => `${pid}/task/${id}`);
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function treeOf(pid: number): number[] {
  const children = threadsOf(pid).flatMap((thread) => read(`${thread}/children`).split(" ").filter(Boolean));
  return [pid, ...children.map(Number).flatMap(treeOf)];
}

function usageOf(pid: number): Usage {
  const processes = treeOf(pid);
  const threads = processes.flatMap(threadsOf);
  return {
    residentMib: sum(processes.map((each) => field(read(`${each}/status`), "VmRSS"))) / 1024,
    processorMs: sum(threads.map((thread) => Number.parseInt(read(`${thread}/schedstat`)))) / 1e6,
    wakeUps: sum(threads.map((thread) => field(read(`${thread}/status`), "voluntary_ctxt_switches"))),
  };
}

/** Per second, for the two judges. The second one unloads its compilers, as it would on a small machine. */
async function idleUsage(setup: Setup, subject: Subject, file: string): Promise<readonly Usage[]> {
  await using contest = await startContest(setup, subject, "wasm", { DIKAST_UNLOAD_AFTER: "0.2" });
  // The program is wrong for this problem, and `submit --watch` then exits with 3.
  await contest.command("submit", file, "--problem", "A", "--watch").catch((error: Error) => {
    if (!error.message.includes("exited with 3")) throw error;
  });
  await delay(SETTLE_MS);
  const judges = contest.pids.slice(1);
  const before = judges.map(usageOf);
  await delay(MEASURE_MS);
  return judges.map(usageOf).map(({ residentMib, processorMs, wakeUps }, index) => ({
    residentMib,
    processorMs: ((processorMs - (before[index]?.processorMs ?? 0)) * 1000) / MEASURE_MS,
    wakeUps: ((wakeUps - (before[index]?.wakeUps ?? 0)) * 1000) / MEASURE_MS,
  }));
}

export async function idleRows(setup: Setup, beside: Subject): Promise<void> {
  const file = edited(setup, "cpp");
  const [here, [old] = []] = await Promise.all([setup.here, beside].map((subject) => idleUsage(setup, subject, file)));
  for (const [index, state] of ["compiler loaded", "compiler unloaded"].entries()) {
    const usage = here?.[index];
    if (usage === undefined || old === undefined) continue;
    row(`memory, ${state}`, usage.residentMib, "MiB", [beside.label, old.residentMib], 0.5);
    row(`processor, ${state}`, usage.processorMs, "ms/s", [beside.label, old.processorMs], 0.5);
    row(`wake-ups, ${state}`, usage.wakeUps, "/s", [beside.label, old.wakeUps], 0.5);
  }
}
