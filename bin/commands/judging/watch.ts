/** `dikast test --watch`: runs a job again whenever one of its files is saved. */
import process from "node:process";
import { currentTime } from "../../../system/clock/index.ts";
import { print, printJson, reportError, styled } from "../../support/output.ts";
import { watchSaves } from "../../support/saves.ts";
import { formatTimeOfDay } from "../../../system/platform/index.ts";

const HOME_AND_CLEAR = "\u001b[H\u001b[2J\u001b[3J";

interface WatchOptions {
  readonly json: boolean;
  readonly signal: AbortSignal;
  /** Folders in which any file counts. */
  readonly folders?: readonly string[];
}

/** Runs until `signal` aborts. A save cancels the run in progress, and a failed run does not end the loop. */
export async function runOnEverySave(
  files: readonly string[],
  { json, signal, folders = [] }: WatchOptions,
  run: (signal: AbortSignal) => Promise<unknown>,
): Promise<never> {
  let saved = new AbortController();
  const stop = watchSaves({ files, folders }, () => saved.abort());
  try {
    for (;;) {
      saved = new AbortController();
      const cancelled = AbortSignal.any([signal, saved.signal]);
      if (process.stdout.isTTY && !json) process.stdout.write(HOME_AND_CLEAR);
      await run(cancelled).catch((error: unknown) => {
        if (!cancelled.aborted) reportError(error, json);
      });
      if (!cancelled.aborted) {
        if (json) printJson({ type: "watching", files });
        else print(styled("dim", `\n${formatTimeOfDay(currentTime())}  waiting for the next save; Ctrl-C stops`));
        await new Promise((resolve) => cancelled.addEventListener("abort", resolve));
      }
      signal.throwIfAborted();
    }
  } finally {
    stop();
  }
}
