/** Takes the place of `wasm/runner/peer.ts` in a browser, where all programs of a conversation share one thread. */
import type { CommunicationOutcome, CommunicationRun, InteractionOutcome, ValidatorOutcome } from "../../engine.ts";
import type { PackReference } from "../../sandbox.ts";
import { communicationOutcome, type PartyResult, runParty } from "../../wasm/runner/communication.ts";
import { CONVERSATION_BYTES, ConversationSide, SIDE, startConversation } from "../../wasm/runner/conversation.ts";
import { createEngines, type EngineOptions, type Engines } from "../../wasm/runner/engines.ts";
import { type InteractorJob, runInteractor, type SubmissionSide } from "../../wasm/runner/interactor.ts";
import { MANAGER, NO_ONE, networkBytes, PipeNetwork } from "../../wasm/runner/pipe-network.ts";
import { type Party, ReplayedParty, takeTurns } from "./replay.ts";

export class Peer {
  /** Some engines have a single instance, which the submission may be using. */
  readonly #engines: Engines;

  constructor(options: EngineOptions) {
    this.#engines = createEngines(options);
  }

  async converse(job: InteractorJob, submission: SubmissionSide): Promise<InteractionOutcome> {
    const buffer = startConversation(new ArrayBuffer(CONVERSATION_BYTES));
    const side = new ConversationSide(buffer, SIDE.submission);
    const interactor = new ReplayedParty<ConversationSide, ValidatorOutcome>({
      view: new ConversationSide(buffer, SIDE.interactor),
      run: (view, finish) => runInteractor(this.#engines, job, view, finish),
    });
    const result = takeTurns({ view: side, run: submission }, () =>
      side.hasTurn || interactor.result !== undefined ? undefined : interactor,
    );
    return { submission: result, interactor: interactor.result!, endedFirst: side.endedFirst };
  }

  async close(): Promise<void> {}
}

export class PeerPool {
  readonly #manager: Engines;
  readonly #instances: Engines;

  constructor(options: EngineOptions) {
    this.#manager = createEngines(options);
    this.#instances = createEngines(options);
  }

  /** The manager stays on the stack, because it takes part in every exchange. */
  async communicate(run: CommunicationRun, packs: readonly PackReference[]): Promise<CommunicationOutcome> {
    for (const engines of [this.#manager, this.#instances]) engines.usePacks(packs);
    const buffer = new ArrayBuffer(networkBytes(run.rules.instances));
    const partyOf = (party: number, engines: Engines): Party<PipeNetwork, PartyResult> => ({
      view: new PipeNetwork(buffer, run.rules.instances, party),
      run: (view, finish) => runParty(engines, { run, buffer, party }, view, finish),
    });
    const manager = partyOf(MANAGER, this.#manager);
    const network = manager.view;
    const instances = new Map<number, ReplayedParty<PipeNetwork, PartyResult>>();
    network.claimStart();
    const result = takeTurns(manager, () => {
      const { turn } = network;
      if (turn === MANAGER || turn === NO_ONE) return undefined;
      if (network.claimStart()) instances.set(turn, new ReplayedParty(partyOf(turn, this.#instances)));
      return instances.get(turn);
    });
    const results = Array.from(instances, ([party, { result: ended }]) => [party, ended!] as const);
    return communicationOutcome(new Map([[MANAGER, result], ...results]));
  }

  async close(): Promise<void> {}
}
