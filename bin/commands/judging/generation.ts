/** Generated tests, for the commands that read packages. */
import path from "node:path";
import { handledElsewhere } from "../../../system/errors/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import type { GenerationOptions } from "../../../problems/packages/generate/index.ts";
import { printable, Progress } from "../../support/output.ts";
import { checkMemory } from "./check-memory.ts";
import { openSandbox } from "./sandbox-choice.ts";
import { jobsFor } from "./workers.ts";

/** Calls `use` with what generation needs. The sandbox is opened only if something must be generated or compiled. */
export async function withGeneration<T>(
  options: { readonly jobs?: number },
  use: (generation: GenerationOptions) => Promise<T>,
): Promise<T> {
  // Only the embedded sandbox gives the same tests everywhere.
  const jobs = jobsFor({ ...options, sandbox: "wasm" });
  const progress = new Progress();
  let opened: Promise<Sandbox> | undefined;
  try {
    const sandbox = async (): Promise<Sandbox> => await (opened ??= openSandbox("wasm", jobs));
    return await use({ sandbox, jobs, memory: checkMemory(), onProgress: (text) => progress.show(text) });
  } finally {
    progress.clear();
    await (await opened?.catch(handledElsewhere))?.close();
  }
}

/**
 * Brings the generated tests of a package, or of a contest's packages, up to date. Returns the folder. It warns about
 * tests that may differ, and leaves other warnings to `contest check`.
 */
export async function generateAll(
  folder: string,
  options: { readonly jobs?: number },
  signal: AbortSignal,
): Promise<string> {
  const [{ packageFolders }, { generateTests, warnsOfOtherTests }] = await Promise.all([
    import("../../../problems/packages/check/index.ts"),
    import("../../../problems/packages/generate/index.ts"),
  ]);
  await withGeneration(options, async (generation) => {
    for (const packageFolder of await packageFolders(folder))
      await generateTests(packageFolder, { ...generation, signal }, (warning) => {
        if (warnsOfOtherTests(warning))
          process.stderr.write(
            `warning: ${printable(`${path.join(packageFolder, warning.file)}: ${warning.message}`)}\n`,
          );
      });
  });
  return folder;
}
