/** A ready node's first verdicts, and its memory outside the contest. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Language } from "../../protocol/model/index.ts";
import type { Round } from "../../test/bin/tui/round.ts";
import { descendantsOf, processorMs } from "../support/processes.ts";

const MINUTE_MS = 60_000;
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

export async function measureFirstVerdicts(round: Round, work: string): Promise<void> {
  await round.host("duration: 2h\n", "--slots", "0");
  const node = await round.join("Ada", [], { ...WARMING, XDG_CACHE_HOME: path.join(work, "empty-cache") });
  const pid = node.process.pid ?? 0;
  await round.begin("Ada");
  console.log("language: the first and the second verdict on the clock, then on the processors");
  for (const program of PROGRAMS) {
    const times: (readonly [number, number])[] = [];
    for (const n of [1, 2]) {
      await delay(1_000);
      const [fromMs, usedMs] = [performance.now(), processorMs(pid)];
      await judge(round, program, n);
      times.push([performance.now() - fromMs, processorMs(pid) - usedMs]);
    }
    const columns = ([0, 1] as const).map((kind) => {
      const [first = 0, second = 0] = times.map((each) => each[kind]);
      return `${first.toFixed(0)} ms, ${second.toFixed(0)} ms, ${(first / second).toFixed(2)}×`;
    });
    console.log(`${program[0]}: ${columns.join("; ")}`);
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
  await today.host("duration: 2h\n", "--slots", "0");
  const late = (await today.join("Ada", [], WARMING)).process.pid ?? 0;
  await today.begin("Ada");
  for (const program of PROGRAMS.slice(0, 2)) await judge(today, program, 1);
  console.log(`during the contest: ${residentMib(late)}; just after joining a day early: ${residentMib(early)}`);
  await today.run("sage", "contest", "end");
  for (let minutes = 1; minutes <= 10; minutes++) {
    await delay(MINUTE_MS);
    console.log(
      `${minutes} min later: after the end ${residentMib(late)}; a day before the start ${residentMib(early)}`,
    );
  }
}
