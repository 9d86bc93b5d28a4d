/** Connects to this user's background evaluator, and starts it first if necessary. */
import { spawn } from "node:child_process";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { setTimeout } from "../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { Sandbox } from "../../sandbox/index.ts";
import { connectEvaluator, defaultCacheDirectory } from "../../sandbox/wasm/evaluator/index.ts";
import type { Language } from "../../protocol/model/language.ts";
import { keepWarmMs, readRecord, recordFile, registryDirectory, removeRecord } from "./registry.ts";

/** An evaluator that does not answer in this time is stuck or suspended. */
const ANSWER_TIMEOUT_MS = 20_000;

/**
 * Undefined if background evaluators are turned off or cannot run here. The caller then uses a sandbox of its own.
 * @param language is loaded while the evaluator starts.
 */
export async function connectBackgroundEvaluator(language: Language): Promise<Sandbox | undefined> {
  const idleMs = keepWarmMs();
  const directory = idleMs === 0 ? undefined : registryDirectory();
  if (directory === undefined) return undefined;
  const entry = fileURLToPath(new URL(`./process${path.extname(import.meta.url)}`, import.meta.url));
  const cacheDirectory = path.resolve(defaultCacheDirectory());
  const file = recordFile(directory, [entry, process.execPath, cacheDirectory]);
  const running = await connectTo(file);
  if (running !== undefined) return running;
  await start(entry, [file, cacheDirectory, `${idleMs}`, language], cacheDirectory);
  return await connectTo(file);
}

/** Removes the record of an evaluator that has crashed, is stuck, or refuses because its code has changed. */
async function connectTo(file: string): Promise<Sandbox | undefined> {
  const record = readRecord(file);
  const sandbox =
    record &&
    (await connectEvaluator(record.socket, ANSWER_TIMEOUT_MS).catch(
      logRoutine(FILE_ERRORS, "connect to the running evaluator"),
    ));
  if (sandbox === undefined && record !== undefined) removeRecord(file, record);
  return sandbox;
}

/** Resolves when the new process is ready or has exited, for example because another one was faster. */
async function start(entry: string, args: readonly string[], cacheDirectory: string): Promise<void> {
  const child = spawn(process.execPath, [entry, ...args], {
    // It must hold on to nothing of this command: no terminal, pipe, working directory or secret.
    detached: true,
    stdio: ["ignore", "pipe", "ignore"],
    cwd: path.parse(entry).root,
    env: {
      // Outside the sandbox's cache, to which confined processes can write.
      NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"] ?? path.join(cacheDirectory, "..", "modules"),
      // These decide whether its processes are confined.
      PATH: process.env["PATH"],
      DIKAST_CONFINE: process.env["DIKAST_CONFINE"],
    },
    windowsHide: true,
  });
  await new Promise((resolve) => {
    child.once("error", resolve).once("exit", resolve).stdout.once("data", resolve);
    setTimeout(resolve, ANSWER_TIMEOUT_MS).unref();
  });
  child.stdout.destroy();
  child.unref();
}
