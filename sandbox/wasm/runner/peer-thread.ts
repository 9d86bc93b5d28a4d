/** Entry of the peer's thread. */
import { parentPort, workerData } from "node:worker_threads";
import { runParty } from "./communication.ts";
import { ConversationSide, SIDE } from "./conversation.ts";
import { createEngines, type EngineOptions, runWith } from "./engines.ts";
import { type PartyMessage, type PartyStart, ThreadTurns } from "./party-turns.ts";
import type { PeerJob, PeerReply } from "./peer.ts";
import { PipeNetwork } from "./pipe-network.ts";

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

/** Runs one program of a communication task. If it throws, the thread ends and its owner stops the others. */
function takePart({ job, packs, turn }: PartyStart): void {
  const send = (message: PartyMessage): void => parentPort?.postMessage(message);
  engines.usePacks(packs);
  const network = new PipeNetwork(job.buffer, job.run.rules.instances, job.party);
  const turns = new ThreadTurns(network, turn, job.party);
  const result = runParty(engines, job, network, (steps) =>
    turns.finish(steps, (party) => send({ type: "start", party })),
  );
  send({ type: "ended", result, next: turns.pass() });
}

parentPort?.on("message", (job: PeerJob | PartyStart) => {
  if ("turn" in job) takePart(job);
  else parentPort?.postMessage(carryOut(job));
});
parentPort?.postMessage("ready");
