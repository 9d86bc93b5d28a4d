/** Runs the quick tests: once to see which mutants each file reaches, and then against single mutants. */
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import type { Cost } from "../testing/costs.ts";
import { isLong } from "../testing/schedule.ts";
import { QUICK_FLAGS, TestProcess } from "../testing/test-process.ts";
import { AREAS } from "./areas.ts";
import { load, type Reach, save } from "./files.ts";
import type { Mutant } from "./mutants.ts";

interface Baseline extends Cost {
  readonly digest: string;
  /** The names of the mutants that were looked for. */
  readonly sample: readonly string[];
}

export interface TracedTest extends Cost, Reach {
  readonly file: string;
}

export interface Outcome {
  readonly isCaught: boolean;
  readonly reason: string;
}

interface Failure {
  readonly reason: string;
  /** A busy machine could have caused it too. */
  readonly isTimeout: boolean;
}

const HOOK = new URL("hook.ts", import.meta.url).href;
const TRACE_TIMEOUT_MS = 10 * 60_000;
/** A file hangs if it takes this much longer than without a mutant. */
const HANG_FACTOR = 3;
const HANG_EXTRA_SECONDS = 20;
const TIMEOUT = /timed? ?out|did not finish within|waiting for/i;
/** A test file that is near the mutant runs before others that are up to this many times cheaper. */
const NEARNESS_FACTOR = 6;
/** Loading a test file costs about this much, even if the trace found its imports already loaded. */
const LOADING_SECONDS = 0.1;

/** A file that fails without a mutant would seem to catch them all, so it is left out. */
export async function traceTests(
  files: readonly string[],
  mutants: readonly Mutant[],
  reuse: boolean,
): Promise<readonly TracedTest[]> {
  save("sample", mutants);
  const sample = mutants.map(({ name }) => name);
  let current: TestProcess | undefined;
  for (const file of files) {
    const digest = hash("sha256", readFileSync(file));
    const earlier = reuse && load(`reach/${file}`) ? load<Baseline>(`baseline/${file}`) : undefined;
    if (earlier?.digest === digest && sample.every((name) => earlier.sample.includes(name))) continue;
    if (!current?.isReusable || isLong(file)) {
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
    save(`baseline/${file}`, current.isReusable ? { ...cost, digest, sample } : null);
  }
  await current?.close();
  return files.flatMap((file) => {
    const baseline = load<Baseline>(`baseline/${file}`);
    const reach = load<Reach>(`reach/${file}`);
    return baseline && reach ? { ...baseline, ...reach, file } : [];
  });
}

/** No further file is started after `seconds`, because nearly every simulation reaches some of the mutants. */
export async function tryMutant(mutant: Mutant, tests: readonly TracedTest[], seconds: number): Promise<Outcome> {
  const candidates = candidatesFor(mutant, tests);
  if (candidates.length === 0) return { isCaught: false, reason: "no test reaches it" };

  let worker = new MutatedProcess(mutant);
  let passed = 0;
  for (let spent = 0; passed < candidates.length && spent <= seconds; passed += 1) {
    const test = candidates[passed]!;
    if (passed > 0 && isLong(test.file)) {
      await worker.close();
      worker = new MutatedProcess(mutant);
    }
    let { failure, cost } = await worker.run(test);
    if (failure?.isTimeout) {
      await worker.close();
      worker = new MutatedProcess(mutant);
      ({ failure, cost } = await worker.run(test));
    }
    if (failure !== undefined) {
      await worker.close();
      return {
        isCaught: true,
        reason: failure.isTimeout ? `${failure.reason}, which timed out twice` : failure.reason,
      };
    }
    // Processor time does not depend on the machine's load, but it is only measured on Linux.
    spent += process.platform === "linux" ? cost.processor : cost.elapsed;
  }
  await worker.close();
  return { isCaught: false, reason: `ran ${passed} of the ${candidates.length} files that reach it` };
}

/** The files that may notice the mutant, in the order in which they should run. */
function candidatesFor(mutant: Mutant, tests: readonly TracedTest[]): readonly TracedTest[] {
  const topics = [path.posix.basename(mutant.file, ".ts"), path.posix.basename(path.posix.dirname(mutant.file))];
  const priceOf = ({ file, elapsed, likely }: TracedTest): number => {
    const signs = [
      likely.includes(mutant.name),
      AREAS[mutant.area]?.nearestTests.test(file),
      topics.some((topic) => file.includes(topic)),
    ];
    return (elapsed + LOADING_SECONDS) / NEARNESS_FACTOR ** signs.filter(Boolean).length;
  };
  return tests
    .filter(({ likely, possible }) => likely.includes(mutant.name) || possible.includes(mutant.name))
    .sort((a, b) => priceOf(a) - priceOf(b));
}

/** A test process with one mutant switched on. It is killed at its first failure. */
class MutatedProcess {
  readonly #process: TestProcess;
  #failure: { readonly reason: string; readonly details: string } | undefined;

  constructor({ file: source, id }: Mutant) {
    this.#process = new TestProcess(
      (file, message) => {
        if (message.type !== "failed") return;
        this.#failure ??= { reason: `${file}: ${message.name}`, details: message.details };
        this.#process.kill();
      },
      [...QUICK_FLAGS, `--import=${HOOK}?file=${source}&id=${id}`],
    );
  }

  async run(test: TracedTest): Promise<{ failure: Failure | undefined; cost: Cost }> {
    const cost = await this.#process.run(test.file, (test.elapsed * HANG_FACTOR + HANG_EXTRA_SECONDS) * 1000);
    if (this.#failure === undefined) return { failure: undefined, cost };
    // Load cannot explain that a file used much more processor time than usual.
    const hasSpun = cost.processor > test.processor * HANG_FACTOR + HANG_EXTRA_SECONDS / 2;
    const isTimeout = !hasSpun && TIMEOUT.test(this.#failure.details);
    return { failure: { reason: this.#failure.reason, isTimeout }, cost };
  }

  async close(): Promise<void> {
    await this.#process.close();
  }
}
