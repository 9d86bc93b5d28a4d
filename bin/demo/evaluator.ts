/**
 * The evaluator that all demo nodes share, so that there is one warm compiler instead of ten. It prints `ready` when it
 * accepts work. On the input line `warm LANGUAGE…` it loads those toolchains, and prints `warmed` for each. The
 * argument `once` says that it will judge only the jury's solutions.
 */
import process from "node:process";
import { createInterface } from "node:readline";
import { serveEvaluator } from "../../sandbox/index.ts";
import type { Language } from "../../src/model/index.ts";
import { printJson } from "../support/output.ts";

const [socket, workers, mode] = process.argv.slice(2);
if (socket === undefined || workers === undefined) throw new RangeError("usage: evaluator SOCKET WORKERS [once]");
// Lazy, because the nodes need the cores until the network is up.
const host = await serveEvaluator(socket, { workers: Number(workers), lazy: true, shortLived: mode === "once" });
const input = createInterface({ input: process.stdin });
input.on("line", (line) => {
  const [command, ...languages] = line.split(" ");
  if (command === "warm")
    for (const language of host.profile.languages) if (languages.includes(language)) void warm(language);
});
// The demo has exited.
input.on("close", () => void host.close().finally(() => process.exit(0)));
printJson({ type: "ready", languages: host.profile.languages });

async function warm(language: Language): Promise<void> {
  const startedMs = performance.now();
  // If this fails, the first submission reports the error.
  await host.warm([language]).catch(() => undefined);
  printJson({ type: "warmed", language, tookMs: Math.round(performance.now() - startedMs) });
}
