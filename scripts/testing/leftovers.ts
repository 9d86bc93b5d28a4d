/** Whether a test file has left its process fit for another file. */
import { setTimeout as delay } from "node:timers/promises";

/** Standard input, output and error. */
const OWN_PIPES = 3;
const BYTES_MAX = 1.5 * 2 ** 30;
const POLL_MS = 20;
const POLLS_MAX = 25;

function isIdle(): boolean {
  // A node that has stopped leaves a few timeouts of its libraries, which do nothing when they fire.
  const open = process.getActiveResourcesInfo().filter((kind) => kind !== "Timeout");
  return open.length <= OWN_PIPES && open.every((kind) => kind === "PipeWrap");
}

/** A server, a connection or a child process would disturb the next file. Closing takes a moment. */
export async function becomesClean(): Promise<boolean> {
  for (let polls = 0; polls < POLLS_MAX && !isIdle(); polls += 1) await delay(POLL_MS);
  // Node reports an error outside any test only at the exit, so the process must end while its file is known.
  await delay(0);
  return isIdle() && !process.exitCode && process.memoryUsage.rss() < BYTES_MAX;
}
