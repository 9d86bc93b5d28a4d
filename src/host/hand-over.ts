/** Lets a node hand over its duties before it is closed (liveness.md, "Clean stops"). */
import { setTimeout } from "../../system/clock/index.ts";
import { HAND_OVER_MS_MAX, type HandOverOutcome } from "../../sessions/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";

/** For every other reason the node restarts at once, has been moved, or has lost the process that started it. */
const CLEAN_STOPS: ReadonlySet<unknown> = new Set([
  "SIGINT",
  "SIGTERM",
  "SIGHUP",
  "asked to stop",
  "its command was stopped",
]);

/** Most hand-overs end sooner, and need no explanation. */
const NOTE_AFTER_MS = 3000;
const NOTE = `handing over to the other machines, for at most ${HAND_OVER_MS_MAX / 1000} s; press Ctrl-C again to stop at once`;

type Outcome = HandOverOutcome | "skipped";

export function isCleanStop(reason: unknown): boolean {
  return CLEAN_STOPS.has(reason);
}

export async function handOver(
  node: RunningNode,
  hurried: Promise<unknown> | undefined,
  onSlow: ((text: string) => void) | undefined,
): Promise<Outcome> {
  if (node.isReadOnly) return "skipped";
  const { promise, resolve } = Promise.withResolvers<Outcome>();
  const onReply = (reply: unknown): void => resolve((reply as { readonly outcome: HandOverOutcome }).outcome);
  if (node.command({ type: "hand-over" }, onReply) === undefined) return "skipped";
  void hurried?.then(() => resolve("skipped"));
  // The machine has the same limit, but its clock can be set back and its disk can hang.
  const limit = setTimeout(() => resolve("timed-out"), HAND_OVER_MS_MAX);
  const note = setTimeout(() => onSlow?.(NOTE), NOTE_AFTER_MS);
  const outcome = await promise;
  clearTimeout(limit);
  clearTimeout(note);
  return outcome;
}
