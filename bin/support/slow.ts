/** Tells the user that a command is still waiting. */
import { setTimeout } from "../../system/clock/index.ts";
import { printNote } from "./output.ts";

/** People who see nothing for this long press Ctrl-C and run the command again. */
export const SLOW_MS = 5_000;

export async function noteIfSlow<T>(note: string, work: Promise<T>): Promise<T> {
  const timer = setTimeout(() => printNote(`${note}\n`), SLOW_MS);
  return await work.finally(() => clearTimeout(timer));
}
