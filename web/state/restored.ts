/** Whether the drafts that the node keeps have reached this browser. The editor waits for them. */
import { signal } from "@preact/signals";
import { logFailure } from "../../system/errors/index.ts";
import { retrying } from "../../src/guest-client/retrying.ts";
import { onEvent } from "../events.ts";
import { call } from "../node.ts";
import { guest } from "./guest.ts";

export const isRestored = signal(false);

/** Call once at startup. */
export function startRestoring(): void {
  onEvent((event) => {
    // A guest's drafts come from `guest-views/drafts.ts`.
    if (event.type !== "hello" || event.state !== "contest" || guest.peek() !== null) return;
    // Without the node's copy, the editor opens with the browser's.
    void retrying(restore)
      .catch(logFailure("restore the node's drafts"))
      .then(() => (isRestored.value = true));
  });
}

async function restore(): Promise<void> {
  const [{ synchronize }, { status }] = await Promise.all([import("./node-copy.ts"), call("status", {})]);
  await synchronize(status.contest);
}
