/** Runs the quick tests: once to see which mutants each file reaches, and then against single mutants. */
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import type { Cost } from "../testing/costs.ts";
import { QUICK_FLAGS, TestProcess } from "../testing/test-process.ts";
import { AREAS } from "./areas.ts";
import { load, save } from "./files.ts";
import type { Mutant } from "./mutants.ts";

interface Baseline extends Cost {
  readonly digest: string;
}

export interface TracedTest extends Cost {
  readonly file: string;
  readonly reaches: ReadonlySet<string>;
}

export interface Outcome {
  readonly isCaught: boolean;
  readonly reason: string;
}

const HOOK = new URL("hook.ts", import.meta.url).href;
const TRACE_TIMEOUT_MS = 10 * 60_000;
/** A mutant that hangs counts as caught, so a busy machine must not look like one. */
const HANG_FACTOR = 4;
const HANG_EXTRA_SECONDS = 20;

/** A file that fails without a mutant would seem to catch them all, so it is left out. */
export async function traceTests(files: readonly string[], reuse: boolean): Promise<readonly TracedTest[]> {
  let current: TestProcess | undefined;
  for (const file of files) {
    const digest = hash("sha256", readFileSync(file));
    if (reuse && load<Baseline>(`baseline/${file}`)?.digest === digest && load(`reach/${file}`)) continue;
    if (!current?.isReusable) {
      await current?.close();
      current = new TestProcess(
        (failed, message) => {
          if (message.type === "failed")
            console.log(`${failed} fails without a mutant, and is left out: ${message.name}\n${message.details}`);
        },
        [...QUICK_FLAGS, `--import=${HOOK}`],
      );
    }
    save(`reach/${file}`, null);
    const cost = await current.run(file, TRACE_TIMEOUT_MS);
    save(`baseline/${file}`, current.isReusable ? { ...cost, digest } : null);
  }
  await current?.close();
  return files.flatMap((file) => {
    const baseline = load<Baseline>(`baseline/${file}`);
    return baseline ? { ...baseline, file, reaches: new Set(load<string[]>(`reach/${file}`)) } : [];
  });
}

/** No further file is started after `seconds`, because nearly every simulation reaches some of the mutants. */
export async function tryMutant(mutant: Mutant, tests: readonly TracedTest[], seconds: number): Promise<Outcome> {
  const isNear = ({ file }: TracedTest): number => Number(AREAS[mutant.area]?.nearestTests.test(file));
  const candidates = tests
    .filter(({ reaches }) => reaches.has(mutant.name))
    .sort((a, b) => isNear(b) - isNear(a) || a.elapsed - b.elapsed);
  if (candidates.length === 0) return { isCaught: false, reason: "no test reaches it" };

  let failure: string | undefined;
  const worker: TestProcess = new TestProcess(
    (file, message) => {
      if (message.type !== "failed") return;
      failure ??= `${file}: ${message.name}`;
      worker.kill();
    },
    [...QUICK_FLAGS, `--import=${HOOK}?file=${mutant.file}&id=${mutant.id}`],
  );
  const deadline = performance.now() + seconds * 1000;
  let passed = 0;
  for (const { file, elapsed } of candidates) {
    await worker.run(file, (elapsed * HANG_FACTOR + HANG_EXTRA_SECONDS) * 1000);
    if (failure !== undefined) break;
    passed += 1;
    if (performance.now() > deadline) break;
  }
  await worker.close();
  if (failure !== undefined) return { isCaught: true, reason: failure };
  return { isCaught: false, reason: `ran ${passed} of the ${candidates.length} files that reach it` };
}
