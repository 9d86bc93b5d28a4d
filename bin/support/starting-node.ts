/** Lets a command wait for a node that is still starting, instead of asking its user to try again. */
import { delay } from "../../system/clock/index.ts";
import { contestsIn } from "../../src/node/config/index.ts";
import { ifError } from "../../system/errors/index.ts";
import { withApiAt } from "./api.ts";
import { rootDirectory, runningDirectory, type SharedOptions } from "./options.ts";
import { printNote } from "./output.ts";

const POLL_MS = 200;
/** A minute is enough to read the log of a contest of many weeks. */
const POLLS_MAX = 300;

/** Also returns if the node stops or takes too long. The command's own request then reports that. */
export async function awaitStartingNode(options: SharedOptions): Promise<void> {
  const directory = runningDirectory(options);
  const isRunning = (): boolean =>
    contestsIn(rootDirectory(options)).some((each) => each.directory === directory && each.isRunning);
  for (let polls = 0; polls < POLLS_MAX && isRunning(); polls += 1) {
    if (await withApiAt(directory, async () => true).catch(ifError(["DIKAST_NOT_RUNNING"], false))) return;
    if (polls === 0 && options.json !== true) printNote("waiting for your node to start\n");
    await delay(POLL_MS);
  }
}
