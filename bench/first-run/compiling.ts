/** How fast a judge compiles once the contest is under way. */
import { globSync, mkdtempSync, readFileSync } from "node:fs";
import path from "node:path";
import type { CompileService } from "../../sandbox/wasm/evaluator/compile-service.ts";
import type { Clone } from "./clones.ts";

/** A single compilation's time is too noisy, so the figure is the mean of those around the hundredth. */
const [FIRST, LAST] = [90, 110];
const LIMITS = { timeMs: 60_000, memoryMiB: 2048 };

/** The compile process of a clone's judge, with an empty cache. */
async function compilerOf(directory: string, { cwd }: Clone): Promise<CompileService> {
  const folder = path.join(cwd, "sandbox/wasm/evaluator");
  const service = (await import(`${folder}/compile-service.ts`)) as { CompileService: typeof CompileService };
  const flags = (await import(`${folder}/process-flags.ts`)) as { COMPILE_PROCESS_FLAGS: string[] };
  const cacheDirectory = mkdtempSync(path.join(directory, "cache-"));
  const execArgv = flags.COMPILE_PROCESS_FLAGS;
  return new service.CompileService({ processes: 1, cacheDirectory, execArgv, lowPriority: false });
}

/** The clones take turns at compiling the programs of the corpus. */
export async function hundredthCompilationMs(directory: string, clones: readonly Clone[]): Promise<number[]> {
  const files = globSync(path.join(import.meta.dirname, "../corpus/cpp/*.cc")).sort();
  const sides = await Promise.all(clones.map(async (each) => ({ compiler: await compilerOf(directory, each), ms: 0 })));
  try {
    for (let count = 1; count <= LAST; count += 1) {
      // The comment keeps an earlier result from being reused.
      const bytes = Buffer.from(`${readFileSync(files[count % files.length] as string, "utf8")}// ${count}\n`);
      const request = { language: "cpp", sources: [{ name: "main.cc", bytes }], limits: LIMITS } as const;
      for (const side of sides) {
        const startedMs = performance.now();
        const reply = await side.compiler.compile(request);
        if (reply.type !== "outcome" || reply.outcome.type !== "compiled") throw new Error(JSON.stringify(reply));
        if (count >= FIRST) side.ms += performance.now() - startedMs;
      }
    }
    return sides.map(({ ms }) => ms / (LAST - FIRST + 1));
  } finally {
    for (const { compiler } of sides) await compiler.close();
  }
}
