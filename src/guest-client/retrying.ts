/** Repeats a request that is harmless to repeat, while its host is unreachable or busy. */
import { isUnreachable, NodeError, UNREACHABLE } from "./transport.ts";

const RETRY_FIRST_MS = 500;
/** Long enough for a dropped request, and short enough to tell someone at a form that the host is off. */
const FORM_MS_MAX = 2_000;

/** The time limit counts from the first failure. @throws NodeError */
export async function retrying<T>(work: () => Promise<T>, limitMs = FORM_MS_MAX): Promise<T> {
  let until: number | undefined;
  for (let retryMs = RETRY_FIRST_MS; ; retryMs *= 2) {
    try {
      return await work();
    } catch (error) {
      const code = error instanceof NodeError ? error.code : undefined;
      // The guest is registered, and its host only waits for the log to say so.
      if (code === "DIKAST_GUEST_PENDING") continue;
      // A loaded sage answers late.
      if (!isUnreachable(error) && code !== "DIKAST_NO_SAGE") throw error;
      until ??= Date.now() + limitMs;
      if (Date.now() > until) throw new NodeError(UNREACHABLE, "the contest does not answer");
      await new Promise((resolve) => setTimeout(resolve, retryMs * (0.5 + Math.random())));
    }
  }
}
