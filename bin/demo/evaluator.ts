/**
 * The evaluator that all demo nodes share, so that there is one warm compiler instead of ten. It prints `ready` when it
 * accepts work. On the input line `warm LANGUAGE…` it loads those toolchains, and prints `warming` for each step
 * and `warmed` at the end. The argument `once` says that it will judge only the jury's solutions.
 */
import process from "node:process";
import { createInterface } from "node:readline";
import { monotonicTime } from "../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { serveEvaluator } from "../../sandbox/index.ts";
import { LANGUAGE_NAMES } from "../../protocol/model/language-table.ts";
import type { Language } from "../../protocol/model/index.ts";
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
  const startedMs = monotonicTime();
  const report = (step: string): void => printJson({ type: "warming", language, step });
  if (language === "cpp") {
    report("preparing C++, step 1 of 2: loading clang");
    await host.warm(["c"]).catch(logRoutine(FILE_ERRORS, "load the C compiler"));
    report("preparing C++, step 2 of 2: starting clang on the standard headers");
  } else report(`loading ${LANGUAGE_NAMES[language]}`);
  // If this fails, the first submission reports the error.
  await host.warm([language]).catch(logRoutine(FILE_ERRORS, "load a compiler"));
  printJson({ type: "warmed", language, tookMs: Math.round(monotonicTime() - startedMs) });
}
