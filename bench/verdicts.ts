/**
 * The processor time of a real verdict, beside the native tools: `node bench/verdicts.ts PACKAGE…`. It needs Linux.
 *
 * Each package's last accepted solution in C++ and in Python is compiled, and run on all tests. The native side is the
 * least that a judge could do: it has no sandbox, and does not check the output.
 */
import { execFileSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type ProblemPackage, readPackage } from "../problems/packages/index.ts";
import { testsOf } from "../protocol/model/problem.ts";
import { createWasmSandbox } from "../sandbox/index.ts";
import { treeMs } from "./support/processes.ts";
import { median } from "./support/statistics.ts";

const NATIVE = {
  cpp: 'g++ -O2 -w -o main "$0"; for input; do ./main <"$input"; done',
  python3: 'for input; do /usr/bin/python3 "$0" <"$input"; done',
};

if (process.argv.length < 3) throw new Error("usage: node bench/verdicts.ts PACKAGE…");
const packages = await Promise.all(process.argv.slice(2).map(async (folder) => await readPackage(folder)));
const work = mkdtempSync(path.join(tmpdir(), "dikast-verdicts-"));
const sandbox = await createWasmSandbox({ workers: 1 });

interface Solution {
  readonly language: keyof typeof NATIVE;
  readonly file: string;
  readonly from: ProblemPackage;
}

function solutionsIn(language: Solution["language"]): readonly Solution[] {
  return packages.flatMap((from) => {
    const last = from.submissions.findLast((each) => each.language === language && each.path.startsWith("accepted/"));
    const name = last?.files[0];
    return name === undefined ? [] : [{ language, file: path.join(from.directory, name), from }];
  });
}

async function judge({ language, file, from: { problem, directory } }: Solution): Promise<void> {
  // The edit changes the compiled program, so that no cache has it.
  const edit = `\n${language === "cpp" ? "volatile int kept_; int " : ""}edited_ = kept_ = ${randomInt(1e9)};\n`;
  const sources = [{ name: path.basename(file), bytes: Buffer.concat([readFileSync(file), Buffer.from(edit)]) }];
  const { verdict } = await sandbox.judge({ language, sources, problem, packageDirectory: directory, tests: "all" });
  if (verdict !== "AC") console.log(`${file} got ${verdict}, so the sides are not comparable`);
}

function runNatively({ language, file, from: { problem, directory } }: Solution): void {
  const inputs = testsOf(problem.root).map(({ inputFile }) => path.join(directory, inputFile));
  execFileSync("sh", ["-ec", NATIVE[language], file, ...inputs], { cwd: work, stdio: ["ignore", "ignore", "pipe"] });
}

async function measure(what: string, solutions: readonly Solution[], run: (each: Solution) => unknown): Promise<void> {
  const times: number[] = [];
  for (const solution of solutions) {
    const startMs = treeMs();
    await run(solution);
    times.push(treeMs() - startMs);
  }
  const perMinute = (60_000 * times.length) / times.reduce((sum, ms) => sum + ms, 0);
  console.log(`${what}: ${perMinute.toFixed(1)} verdicts a minute; median ${median(times)} ms of ${times.join(", ")}`);
}

try {
  for (const language of ["cpp", "python3"] as const) {
    const solutions = solutionsIn(language);
    if (solutions.length === 0) continue;
    await sandbox.warm([language]);
    await measure(`${language}, first pass`, solutions, judge);
    await measure(`${language}, second pass`, solutions, judge);
    await measure(`${language}, native`, solutions, runNatively);
  }
} finally {
  await sandbox.close();
  rmSync(work, { recursive: true, force: true });
}
