/**
 * Traces a submission through the contest. Each node records when it handled the submission, and shows that to the
 * submitter and the organizers.
 *
 * ```ts
 * await tracing.stepsAt(evaluator, submission); // [{ what: "began", attempt: 1, at: … }, { what: "ended", … }]
 * ```
 */
import { currentTime, delay } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { type Notice, submissionOf } from "../../../sessions/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { contestantOf } from "../../../protocol/ledger/clusters/mandates.ts";
import type { ContestId, Hash, NodeId } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { askForSteps, serveSteps } from "./exchange.ts";
import { type Step, StepBook } from "./steps.ts";

export type { Step } from "./steps.ts";

const CONNECT_MS = 1_500;

export interface TracingOptions {
  readonly contest: ContestId;
  readonly machine: Pick<NodeMachine, "participant" | "status">;
  readonly network: { readonly id: NodeId; readonly host: Libp2pHost; connect?(peer: NodeId): Promise<void> };
  /** Whether a node may issue admin commands. */
  readonly isOrganizer: (node: NodeId) => boolean;
}

export class Tracing {
  readonly #options: TracingOptions;
  readonly #book = new StepBook();

  constructor(options: TracingOptions) {
    this.#options = options;
  }

  /** Gets every notice, including those that the freeze hides. Verdicts are not recorded. */
  record(notice: { readonly type: string }): void {
    const { participant } = this.#options.machine;
    const sentAt = (id: Hash): number | null => participant.outbox.get(id)?.submission.at ?? null;
    this.#book.record(notice as Notice, currentTime(), sentAt);
  }

  async serve(): Promise<void> {
    const { network, contest, machine, isOrganizer } = this.#options;
    await serveSteps(network.host, contest, (client, id) => {
      const submitter = submissionOf(machine.participant, id)?.submitter;
      const ledger = machine.participant.live?.ledger;
      const contestant = ledger === undefined ? client : contestantOf(ledger, client);
      return contestant === submitter || isOrganizer(client) ? this.#own(id) : undefined;
    });
  }

  /** Times are by the contest's clock. Returns undefined if the node does not answer or refuses. */
  async stepsAt(node: NodeId, submission: Hash): Promise<readonly Step[] | undefined> {
    const { network, contest } = this.#options;
    if (node === network.id) return this.#own(submission);
    // In a crowd the connection may have been closed, and libp2p itself dials no relay.
    await Promise.race([
      network.connect?.(node).catch(logRoutine(NETWORK_ERRORS, "connect to a peer")),
      delay(CONNECT_MS, undefined, { ref: false }),
    ]);
    return await askForSteps(network.host, contest, node, submission);
  }

  #own(submission: Hash): readonly Step[] {
    const { offsetMs } = this.#options.machine.status().clock;
    // The time that the submitter signed is already by the contest's clock.
    return this.#book.of(submission).map((step) => (step.what === "sent" ? step : { ...step, at: step.at + offsetMs }));
  }
}
