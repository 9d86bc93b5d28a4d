/** A ready node's first verdicts, and its memory outside the contest. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Language } from "../../protocol/model/index.ts";
import type { Round } from "../../test/bin/tui/round.ts";
import { descendantsOf, processorMs } from "../support/processes.ts";
import { median } from "../support/statistics.ts";

const MINUTE_MS = 60_000;
const NODES = Number(process.env["DIKAST_BENCH_ROUNDS"] ?? 5);
const WARMING = { DIKAST_WARM_UP: "auto" };
const IN_JAVASCRIPT = 'console.log(require("fs").readFileSync(0, "utf8").split(" ").reduce((a, b) => a + +b, N - N));';

/** `N` stands for a number that makes each program a new one. */
const PROGRAMS: readonly (readonly [Language, filename: string, source: string])[] = [
  [
    "cpp",
    "a.cpp",
    "#include <bits/stdc++.h>\nint main() { long s = N; for (long x; std::cin >> x;) s += x; std::cout << s - N; }",
  ],
  ["python3", "a.py", "print(sum(map(int, input().split())) + N - N)"],
  [
    "c",
    "a.c",
    '#include <stdio.h>\nint main() { long s = N, x; while (scanf("%ld", &x) == 1) s += x; printf("%ld", s - N); }',
  ],
  ["javascript", "a.js", IN_JAVASCRIPT],
  ["typescript", "a.ts", `const unused: number = N;\n${IN_JAVASCRIPT}`],
];

/** Judges a program on the samples, in the sandbox that judges the contest's submissions. */
async function judge(round: Round, [language, filename, text]: (typeof PROGRAMS)[number], n: number): Promise<void> {
  const api = await round.apiOf("Ada");
  const files = [{ filename, source: btoa(text.replaceAll(/\bN\b/g, `${n}`)) }];
  const { verdict, compileLog } = await api.call("try", { problem: "sum", language, files });
  api.close();
  if (verdict !== "AC") throw new Error(`${language}: ${verdict} ${compileLog}`);
}

/** On the clock, and on the processors. */
type Times = readonly [wallMs: number, usedMs: number];

/** The first and the second verdict in each language, on a node that starts with empty caches. */
async function timeNewNode(round: Round, cache: string): Promise<(readonly Times[])[]> {
  await round.host("duration: 2h\n", "--slots", "0");
  const pid = (await round.join("Ada", [], { ...WARMING, XDG_CACHE_HOME: cache })).process.pid ?? 0;
  await round.begin("Ada");
  const time = async (program: (typeof PROGRAMS)[number], n: number): Promise<Times> => {
    await delay(1_000);
    const [usedMs, fromMs] = [processorMs(pid), performance.now()];
    await judge(round, program, n);
    return [performance.now() - fromMs, processorMs(pid) - usedMs];
  };
  const times = [];
  for (const program of PROGRAMS) times.push([await time(program, 1), await time(program, 2)]);
  await round.stop();
  return times;
}

/**
 * A verdict takes 20 ms, and one of the node's garbage collections 100 ms, whichever verdict it falls on. A node has
 * only one first verdict, so the medians are taken over several nodes.
 */
export async function measureFirstVerdicts(newRound: () => Round, work: string): Promise<void> {
  const nodes: (readonly Times[])[][] = [];
  for (let n = 0; n < NODES; n++) nodes.push(await timeNewNode(newRound(), path.join(work, `empty-cache-${n}`)));
  for (const [index, [language]] of PROGRAMS.entries())
    for (const [kind, name] of ["time", "processor time"].entries()) {
      const [firsts = [], seconds = []] = [0, 1].map((n) => nodes.map((node) => node[index]?.[n]?.[kind] ?? 0));
      const ratio = (median(firsts) / median(seconds)).toFixed(2);
      console.log(
        `${language}, ${name}: ${ratio}× (${firsts.map(Math.round).join()} ms against ${seconds.map(Math.round).join()} ms)`,
      );
    }
}

function residentKib(pid: number): number {
  return Number(/^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0);
}

function residentMib(pid: number): string {
  return `${Math.round([pid, ...descendantsOf(pid)].reduce((sum, each) => sum + residentKib(each), 0) / 1024)} MiB`;
}

export async function measureMemory(tomorrow: Round, today: Round): Promise<void> {
  const startTime = new Date(Date.now() + 24 * 60 * MINUTE_MS).toISOString().slice(0, 19);
  await tomorrow.host(`duration: 2h\nstart_time: ${startTime}Z\n`, "--slots", "0");
  const early = (await tomorrow.join("Ada", [], WARMING)).process.pid ?? 0;
  console.log(`when it is ready, a day before the start: ${residentMib(early)}`);
  await today.host("duration: 2h\n", "--slots", "0");
  const late = (await today.join("Ada", [], WARMING)).process.pid ?? 0;
  await today.begin("Ada");
  for (const program of PROGRAMS.slice(0, 2)) await judge(today, program, 1);
  console.log(`during the contest: ${residentMib(late)}; a day before the start: ${residentMib(early)}`);
  await today.run("sage", "contest", "end");
  for (let minutes = 1; minutes <= 10; minutes++) {
    await delay(MINUTE_MS);
    console.log(
      `${minutes} min later: after the end ${residentMib(late)}; a day before the start ${residentMib(early)}`,
    );
  }
}

/** A contestant of a secret contest who has only run Python, and has solved nothing. */
export async function measureContestantMemory(round: Round): Promise<string> {
  await round.host("duration: 2h\nevaluators: solvers\n", "--slots", "0");
  const pid = (await round.join("Ada", [], WARMING)).process.pid ?? 0;
  await round.begin("Ada");
  for (const program of PROGRAMS.filter(([language]) => language === "python3")) await judge(round, program, 1);
  await delay(10_000);
  const memory = residentMib(pid);
  await round.stop();
  return memory;
}
