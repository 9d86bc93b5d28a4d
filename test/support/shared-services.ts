/** The evaluator and the browser that the runner starts once for all integration tests. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { serveEvaluator } from "../../sandbox/wasm/evaluator/index.ts";
import { NO_BROWSER, serveBrowser } from "../web/browser.ts";

/** Test processes find them through the environment. Returns a function that stops them. */
export async function startSharedServices(workers: number): Promise<() => Promise<void>> {
  // Built here once, or the first files would each build the command.
  await import("./main.ts");
  const directory = await mkdtemp(path.join(tmpdir(), "dikast-shared-"));
  const socket = path.join(directory, "evaluator.sock");
  // With two compilers, one file's large checker does not hold up the others.
  const evaluator = await serveEvaluator(socket, { workers, compileWorkers: 2, lazy: true });
  // Otherwise, the first tests on a new machine would spend their timeouts on preparing the compilers.
  await evaluator.warm(["cpp", "python3"]);
  const browser = NO_BROWSER === false ? await serveBrowser() : undefined;
  process.env["DIKAST_TEST_EVALUATOR"] = socket;
  if (browser !== undefined) process.env["DIKAST_TEST_BROWSER"] = browser.wsEndpoint();
  return async () => {
    delete process.env["DIKAST_TEST_EVALUATOR"];
    delete process.env["DIKAST_TEST_BROWSER"];
    await Promise.all([evaluator.close(), browser?.close()]);
    await rm(directory, { recursive: true, force: true });
  };
}
