/** A warm `dikast run` beside `pypy3`, each from its start to its exit. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { corpus } from "../support/interpreter-bench.ts";
import { type Comparison, geometricMean, report, type Side, SIDES } from "./comparison.ts";

const PYPY_MS = { min: 100, max: 1_000 };
/** Every third program of the corpus keeps the row below a minute. */
const STRIDE = 3;
const ROUNDS = 2;

function timed(program: string, args: readonly string[], env = process.env): { ms: number; stdout: string } {
  const since = performance.now();
  const ran = spawnSync(program, args, { env, input: "", encoding: "utf8", maxBuffer: 2 ** 28 });
  if (ran.status !== 0) throw new Error(`${program} ${args.join(" ")}: ${ran.error?.message ?? ran.stderr}`);
  return { ms: performance.now() - since, stdout: ran.stdout };
}

export async function pythonRow({ checkouts, isSmall }: Comparison): Promise<void> {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-run-"));
  const env = { ...process.env, XDG_RUNTIME_DIR: directory, DIKAST_DATA_DIR: directory, DIKAST_KEEP_WARM: "2" };
  const dikast = (side: Side, ...args: string[]): ReturnType<typeof timed> =>
    timed(path.join(checkouts[side], "bin", "dikast"), args, env);
  const measure = (file: string): Record<Side | "pypy", number> => {
    const ms = { pypy: Infinity, base: Infinity, ours: Infinity };
    const virtualMs = new Set<number>();
    for (let round = 0; round < ROUNDS; round++) {
      ms.pypy = Math.min(ms.pypy, timed("pypy3", [file]).ms);
      for (const side of SIDES) {
        const ran = dikast(side, "run", file, "--json");
        ms[side] = Math.min(ms[side], ran.ms);
        virtualMs.add((JSON.parse(ran.stdout) as { virtualMs: number }).virtualMs);
      }
    }
    report(`  ${path.basename(file)}`, { ms, virtualMs: [...virtualMs], isSameVirtualTime: virtualMs.size === 1 });
    return ms;
  };
  try {
    const empty = path.join(directory, "empty.py");
    writeFileSync(empty, "pass\n");
    for (const side of [...SIDES, ...SIDES]) dikast(side, "run", empty);
    const programs = corpus("python", ".py").filter(({ name }, at) => at % STRIDE === 0 && !name.startsWith("input_"));
    const counted = (isSmall ? programs.slice(0, 1) : programs)
      .map(({ file }) => measure(file))
      .filter(({ pypy }) => pypy >= PYPY_MS.min && pypy <= PYPY_MS.max);
    measure(empty);
    const timesPypy = (side: Side): number => geometricMean(counted.map((ms) => ms[side] / ms.pypy));
    report("dikast run against PyPy", { programs: counted.length, base: timesPypy("base"), ours: timesPypy("ours") });
  } finally {
    dikast("ours", "evaluator", "stop");
    rmSync(directory, { recursive: true, force: true });
  }
}
