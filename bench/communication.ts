/**
 * A manager and two instances pass a number on 100,000 times: in the embedded sandbox, and natively over named pipes.
 * An exchange is one request and its reply. The runs alternate, and starting the programs is part of both. Needs g++.
 *
 *   node bench/communication.ts [rounds]
 */
import { execFileSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { createWasmSandbox } from "../sandbox/index.ts";
import { readPackage } from "../problems/packages/index.ts";
import { writeTree } from "../test/support/trees.ts";
import { median } from "./support/statistics.ts";

const ROUNDS = Number(process.argv[2] ?? 5);
const EXCHANGES = 100_000;

const MANAGER = String.raw`#include <cstdio>
int main(int, char** argv) {
    FILE *to[2], *from[2];
    for (int i = 0; i < 2; i++) to[i] = fopen(argv[2 * i + 2], "w"), from[i] = fopen(argv[2 * i + 1], "r");
    int exchanges, value = 0;
    if (scanf("%d", &exchanges) != 1) return 1;
    for (int i = 0; i < exchanges; i++) {
        fprintf(to[i % 2], "%d\n", value);
        fflush(to[i % 2]);
        if (fscanf(from[i % 2], "%d", &value) != 1) break;
    }
    puts(value == exchanges ? "1" : "0");
}
`;
const SOLUTION = String.raw`#include <cstdio>
int main() {
    for (int value; scanf("%d", &value) == 1; fflush(stdout)) printf("%d\n", value + 1);
}
`;
const NATIVE = "./solution <to0 >from0 & ./solution <to1 >from1 & ./native from0 to0 from1 to1 <data/secret/1.in; wait";

const folder = await mkdtemp(path.join(tmpdir(), "dikast-bench-"));
const sandbox = await createWasmSandbox();

const timed = async (run: () => Promise<boolean>): Promise<number> => {
  const startMs = performance.now();
  if (!(await run())) throw new Error("the manager did not accept");
  return performance.now() - startMs;
};

const row = (name: string, times: readonly number[]): string =>
  `${name}: median ${median(times).toFixed(0)} ms (${times.map((ms) => ms.toFixed(0)).join(", ")})`;
try {
  await writeTree(folder, {
    "problem.yaml":
      "problem_format_version: 2025-09\ntype: communication\ncommunication: {instances: 2}\nlimits: {time_limit: 10}\n",
    "manager/manager.cpp": MANAGER,
    "solution.cpp": SOLUTION,
    "data/secret/1.in": `${EXCHANGES}\n`,
    "data/secret/1.ans": "",
  });
  const shell = (script: string): string => execFileSync("sh", ["-c", script], { cwd: folder, encoding: "utf8" });
  shell("g++ -O2 manager/manager.cpp -o native && g++ -O2 solution.cpp -o solution");
  const { problem, directory } = await readPackage(folder);
  shell("mkfifo to0 from0 to1 from1");
  const sources = [{ name: "solution.cpp", bytes: Buffer.from(SOLUTION) }];
  const task = { language: "cpp", sources, problem, packageDirectory: directory, tests: "all" } as const;
  const judged = async (): Promise<boolean> => (await sandbox.judge(task)).verdict === "AC";
  // This compiles the programs and starts the threads.
  await timed(judged);
  const [ours, native]: [number[], number[]] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    ours.push(await timed(judged));
    native.push(await timed(async () => shell(NATIVE) === "1\n"));
  }
  console.log(`${row("sandbox", ours)}\n${row("native", native)}\nratio ${(median(ours) / median(native)).toFixed(2)}`);
} finally {
  await sandbox.close();
  await rm(folder, { recursive: true, force: true });
}
