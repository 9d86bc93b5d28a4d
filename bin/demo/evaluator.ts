/**
 * The evaluator that all demo nodes share, so that there is one warm compiler instead of ten. It prints `ready` when it
 * accepts work. On the input line `warm` it loads its toolchains, prints `warmed` for each language, and then `warm`.
 */
import process from "node:process";
import { createInterface } from "node:readline";
import { serveEvaluator } from "../../sandbox/index.ts";
import { printJson } from "../support/output.ts";

const [socket, workers] = process.argv.slice(2);
if (socket === undefined || workers === undefined) throw new RangeError("usage: evaluator SOCKET WORKERS");
// Lazy, because the nodes need the cores until the network is up.
const host = await serveEvaluator(socket, { workers: Number(workers), lazy: true });
const input = createInterface({ input: process.stdin });
input.on("line", (line) => {
  if (line === "warm") void warm();
});
// The demo has exited.
input.on("close", () => void host.close().finally(() => process.exit(0)));
printJson({ type: "ready", languages: host.profile.languages });

async function warm(): Promise<void> {
  const startedMs = performance.now();
  const languages = host.profile.languages.map(async (language) => {
    // If this fails, the first submission reports the error.
    await host.warm([language]).catch(() => undefined);
    printJson({ type: "warmed", language, tookMs: Math.round(performance.now() - startedMs) });
  });
  await Promise.all(languages);
  printJson({ type: "warm" });
}
