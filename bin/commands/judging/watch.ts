/** `dikast test --watch`: runs a job again whenever one of its files is saved. */
import { statSync, watch } from "node:fs";
import path from "node:path";
import process from "node:process";
import { print, printJson, reportError, styled } from "../../support/output.ts";

/** Editors save in several steps: truncate and write, or write a copy and rename it. */
const DEBOUNCE_MS = 40;
/** Network drives and folders shared with a virtual machine send no change events. */
const POLL_INTERVAL_MS = 1_000;
const HOME_AND_CLEAR = "\u001b[H\u001b[2J\u001b[3J";

/** Runs until `signal` aborts. A save cancels the run in progress, and a failed run does not end the loop. */
export async function runOnEverySave(
  files: readonly string[],
  { json, signal }: { readonly json: boolean; readonly signal: AbortSignal },
  run: (signal: AbortSignal) => Promise<unknown>,
): Promise<never> {
  let state = stateOf(files);
  let saved = new AbortController();
  let debounce: NodeJS.Timeout | undefined;
  const check = (): void => {
    const before = state;
    state = stateOf(files);
    if (state === before) return;
    clearTimeout(debounce);
    debounce = setTimeout(() => saved.abort(), DEBOUNCE_MS);
  };
  const poll = setInterval(check, POLL_INTERVAL_MS);
  for (const folder of new Set(files.map((file) => path.dirname(file)))) watchFolder(folder, signal, check);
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
        else print(styled("dim", `\n${new Date().toLocaleTimeString()}  waiting for the next save; Ctrl-C stops`));
        await new Promise((resolve) => cancelled.addEventListener("abort", resolve));
      }
      signal.throwIfAborted();
    }
  } finally {
    clearInterval(poll);
    clearTimeout(debounce);
  }
}

function stateOf(files: readonly string[]): string {
  return files
    .map((file) => statSync(file, { throwIfNoEntry: false }))
    .map((found) => `${found?.ino}:${found?.size}:${found?.mtimeMs}`)
    .join();
}

/** Watches the folder, because a watch on the file itself is lost when an editor replaces the file. */
function watchFolder(folder: string, signal: AbortSignal, onChange: () => void): void {
  try {
    watch(folder, { signal }, onChange).on("error", () => undefined);
  } catch {
    // Polling still notices the change.
  }
}
