/** Asks a person at a terminal before a step that is hard to undo. */
import process from "node:process";
import { ifError } from "../../system/errors/index.ts";

export function canAsk(): boolean {
  return process.stdin.isTTY && process.stderr.isTTY;
}

/** Returns undefined if there is no terminal to ask at. */
export async function confirm(question: string): Promise<boolean | undefined> {
  if (!canAsk()) return undefined;
  const { createInterface } = await import("node:readline/promises");
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal
    .question(`${question} [y/N] `)
    .catch(ifError(["AbortError", "ERR_USE_AFTER_CLOSE"], ""));
  terminal.close();
  return /^y/i.test(answer.trim());
}
