/** For a reply that can change without an event, as when a drive is pulled out or a team's time runs out. */
import { useEffect } from "preact/hooks";
import type { Resource } from "../resource.ts";

const POLL_MS = 5_000;

export function usePolled<T>(reply: Resource<T>): T | null {
  useEffect(() => {
    // No one polled while the view was closed.
    if (reply.isKnown) void reply.reload();
    const timer = setInterval(() => void reply.reload(), POLL_MS);
    return () => clearInterval(timer);
  }, [reply]);
  return reply.value;
}
