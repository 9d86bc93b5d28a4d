/** Entry of the peer's thread. */
import { parentPort, workerData } from "node:worker_threads";
import { ConversationSide, SIDE } from "./conversation.ts";
import { createEngines, type EngineOptions, runWith } from "./engines.ts";
import type { PeerJob, PeerReply } from "./peer.ts";

/** The interactor's exit code for a rejection, which is final. */
const REJECTED = 43;

const engines = createEngines(workerData as EngineOptions);

function carryOut(job: PeerJob): PeerReply {
  const side = new ConversationSide(job.conversation, SIDE.interactor);
  engines.usePacks(job.packs);
  side.begin();
  let settles = false;
  try {
    const outcome = runWith(engines, job.program, job.input, job.limits, side);
    settles = outcome.status.type === "exited" && outcome.status.code === REJECTED;
    return { type: "done", outcome };
  } catch (error) {
    return { type: "failed", reason: error instanceof Error ? error.message : String(error) };
  } finally {
    side.end(settles);
  }
}

parentPort?.on("message", (job: PeerJob) => parentPort?.postMessage(carryOut(job)));
parentPort?.postMessage("ready");
