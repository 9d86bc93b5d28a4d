/** Entry of the peer's thread. */
import { parentPort, workerData } from "node:worker_threads";
import { runParty } from "./communication.ts";
import { ConversationSide, SIDE } from "./conversation.ts";
import { createEngines, type EngineOptions } from "./engines.ts";
import { type PartyMessage, type PartyStart, ThreadTurns } from "./party-turns.ts";
import type { PeerJob, PeerReply } from "./peer.ts";
import { PipeNetwork } from "./pipe-network.ts";
import { blocking, runInteractor } from "./interactor.ts";

const engines = createEngines(workerData as EngineOptions);

function carryOut(job: PeerJob): PeerReply {
  const side = new ConversationSide(job.conversation, SIDE.interactor);
  try {
    return { type: "done", outcome: runInteractor(engines, job, side, blocking(side)) };
  } catch (error) {
    return { type: "failed", reason: error instanceof Error ? error.message : String(error) };
  }
}

const send = (message: PartyMessage): void => parentPort?.postMessage(message);

/** Runs one program of a communication task. If it throws, the thread ends and its owner stops the others. */
function takePart({ job, packs, turn }: PartyStart): void {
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
