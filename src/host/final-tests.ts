/** Lets a contest's final tests start automatically, unless an open item waits for the organizer's answer. */
import { setInterval } from "../../system/clock/index.ts";
import { areFinalTestsFree } from "../api/classes/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";

const CHECK_MS = 1_000;
/** This is shorter than any break that counts as an outage. */
const PERMISSION_MS = 5_000;

/** Returns a function that stops it. */
export function superviseFinalTests(node: RunningNode): () => void {
  const allowFor = (forMs: number): void => {
    const command = { type: "allow-final-tests", forMs };
    node.command(command, () => {});
  };
  allowFor(0);
  const timer = setInterval(() => {
    if (areFinalTestsFree(node)) allowFor(PERMISSION_MS);
  }, CHECK_MS).unref();
  return () => clearInterval(timer);
}
