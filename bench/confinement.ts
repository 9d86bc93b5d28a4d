/**
 * What confining the evaluator's processes adds to a verdict (target: at most 1.05×). A confined and an unconfined
 * sandbox take turns on the same new sources.
 *
 *     node bench/confinement.ts        DIKAST_BENCH_ROUNDS=15
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createWasmSandbox } from "../sandbox/wasm/evaluator/index.ts";
import { readPackage } from "../problems/packages/index.ts";
import { confinement } from "../system/platform/index.ts";
import { processorMs } from "./support/processes.ts";
import { median } from "./support/statistics.ts";

const ROUNDS = Number(process.env["DIKAST_BENCH_ROUNDS"] ?? 15);
const SOURCES = {
  cpp: '#include <bits/stdc++.h>\nint main() { long a, sum = 0; while (scanf("%ld", &a) == 1) sum += a; printf("%ld\\n", sum); }\n//',
  python3: "import sys\nprint(sum(map(int, sys.stdin.read().split())))\n#",
} as const;
const CASES = [
  { language: "cpp", tests: 30, numbers: 10 },
  { language: "cpp", tests: 3, numbers: 500_000 },
  { language: "python3", tests: 30, numbers: 10 },
] as const;

interface Request {
  readonly language: keyof typeof SOURCES;
  readonly folder: string;
  readonly round: number;
}

async function serve(): Promise<void> {
  const sandbox = await createWasmSandbox({ workers: 1 });
  const judge = async ({ language, folder, round }: Request): Promise<void> => {
    const { problem } = await readPackage(folder);
    const sources = [{ name: language === "cpp" ? "a.cpp" : "a.py", bytes: Buffer.from(SOURCES[language] + round) }];
    const [cpuMs, wallMs] = [processorMs(process.pid), performance.now()];
    const { verdict, compileLog } = await sandbox.judge({
      language,
      sources,
      problem,
      packageDirectory: folder,
      tests: "all",
    });
    if (verdict !== "AC") throw new Error(`${verdict}: ${compileLog}`);
    process.send?.([performance.now() - wallMs, processorMs(process.pid) - cpuMs]);
  };
  process.on("message", (request: Request) => void judge(request)).on("disconnect", () => process.exit());
  process.send?.([]);
}

async function compare(): Promise<void> {
  const system = confinement();
  if (system.type === "none") throw new Error(`nothing is confined here: ${system.reason}`);
  const directory = mkdtempSync(join(tmpdir(), "dikast-confinement-"));
  const judges = ["on", "off"].map((DIKAST_CONFINE) =>
    fork(import.meta.filename, { env: { ...process.env, DIKAST_CONFINE } }),
  );
  await Promise.all(judges.map((judge) => once(judge, "message")));
  for (const { language, tests, numbers } of CASES) {
    const folder = join(directory, `${language}${tests}`);
    mkdirSync(join(folder, "data", "secret"), { recursive: true });
    writeFileSync(join(folder, "problem.yaml"), "name: sum\nlimits: { time_limit: 10 }\n");
    for (let test = 0; test < tests; test += 1) {
      writeFileSync(join(folder, "data", "secret", `${test}.in`), "1000 ".repeat(numbers));
      writeFileSync(join(folder, "data", "secret", `${test}.ans`), `${1000 * numbers}\n`);
    }
    const ratios: number[][] = [];
    // The first rounds only warm up.
    for (let round = -2; round < ROUNDS; round += 1) {
      const times: number[][] = [];
      for (const index of round % 2 === 0 ? [0, 1] : [1, 0]) {
        judges[index]!.send({ language, folder, round } satisfies Request);
        [times[index]] = (await once(judges[index]!, "message")) as [number[]];
      }
      if (round >= 0) ratios.push([0, 1].map((kind) => times[0]![kind]! / times[1]![kind]!));
    }
    const [wall, cpu] = [0, 1].map((kind) => median(ratios.map((ratio) => ratio[kind]!)).toFixed(3));
    console.log(`${language}, ${tests} tests of ${numbers} numbers: ${wall}× the time, ${cpu}× the processor time`);
  }
  for (const judge of judges) judge.disconnect();
  rmSync(directory, { recursive: true });
}

await (process.send === undefined ? compare() : serve());
