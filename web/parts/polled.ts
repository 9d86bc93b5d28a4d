/** For a reply that can change without an event, as when a drive is pulled out or a team's time runs out. */
import { useEffect } from "preact/hooks";
import { poll } from "../../system/clock/index.ts";
import type { Resource } from "../resource.ts";

const POLL_MS = 5_000;

export function usePolled<T>(reply: Resource<T>, intervalMs = POLL_MS): T | null {
  useEffect(() => {
    // No one polled while the view was closed.
    if (reply.isKnown) void reply.reload();
    return poll(() => void (document.hidden || reply.reload()), intervalMs);
  }, [reply]);
  return reply.value;
}
