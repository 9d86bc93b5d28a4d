/**
 * The life of one contest in a process: it starts, runs until someone ends it, hands its work over to other nodes, and
 * cleans up however it ends. `plan` says what to run, and `shared` has what the process's contests have in common.
 */
import { delay } from "../../system/clock/index.ts";
import { handledElsewhere } from "../../system/errors/index.ts";
import { undeliveredWarning } from "../../protocol/model/undelivered.ts";
import { Activity, undeliveredAt } from "../api/service/index.ts";
import { type Membership, membershipIn } from "../node/config/index.ts";
import type { Log, RunningNode } from "../node/runtime/index.ts";
import type { Store } from "../node/store/index.ts";
import { handOver, isCleanStop } from "./hand-over.ts";
import type { PageBackend } from "../servers/page/index.ts";
import { closeParts, type Parts } from "./contest-parts.ts";
import type { ContestPlan, DaemonContext, Prepared, Served, SharedBy } from "./contest-plan.ts";
import { startContest } from "./contest-start.ts";

export type { ContestPlan, DaemonContext, Membership, Prepared, Served };
export type Shared = SharedBy<ContestRun>;

/** How long to wait for a start that was stopped. Packing the problems can take minutes, and Ctrl-C must not. */
const START_STOP_MS_MAX = 1_000;

export class ContestRun {
  readonly plan: ContestPlan;
  /** Resolves when the contest is served. If it cannot start, this rejects after {@link ended} has settled. */
  readonly ready: Promise<void>;
  /** Resolves with the reason when everything is closed. Rejects with a failure. */
  readonly ended: Promise<unknown>;
  /** Tracks whether anyone is using the contest. */
  readonly activity = new Activity();
  readonly #ending = Promise.withResolvers<unknown>();
  readonly #handedOver = Promise.withResolvers<void>();
  readonly #parts: Parts;
  readonly #stopping = new AbortController();

  constructor(plan: ContestPlan, shared: Shared) {
    this.plan = plan;
    this.#parts = { isKept: membershipIn(this.directory) !== undefined };
    const started = Promise.withResolvers<void>();
    this.ready = started.promise;
    this.ended = this.#run(shared, started.resolve);

    // Once `ready` has resolved, rejecting it has no effect.
    const stopped = new Error("the contest was stopped while it started");
    this.ended.then(() => started.reject(stopped), started.reject);
    this.ready.catch(handledElsewhere);
  }

  get directory(): string {
    return this.plan.settings.dataDirectory;
  }

  get isEnding(): boolean {
    return this.stopped.aborted;
  }

  /** Resolves when the contest begins to close its node and servers. */
  get handedOver(): Promise<void> {
    return this.#handedOver.promise;
  }

  /** Aborts when the contest begins to stop. */
  get stopped(): AbortSignal {
    return this.#stopping.signal;
  }

  /** Undefined while it starts. */
  get node(): RunningNode | undefined {
    return this.#parts.node;
  }

  /** Answers the operations of the contest's page. Undefined while the contest starts. */
  get backend(): PageBackend | undefined {
    return this.#parts.backend;
  }

  get guestsPort(): number | undefined {
    return this.#parts.guests?.port;
  }

  get servesToolsOrJury(): boolean {
    return this.#parts.tools !== undefined || this.#parts.helpers?.isListening === true;
  }

  get store(): Store | undefined {
    return this.#parts.store;
  }

  get logger(): Log["logger"] | undefined {
    return this.#parts.log?.logger;
  }

  /** Stops the contest. If the reason is an error, the contest has failed. */
  readonly end = (reason: unknown): void => {
    this.#stopping.abort();
    this.#ending.resolve(reason);
  };

  /** Its files stay when it stops, even if the contest has never answered. */
  keepFiles(): void {
    this.#parts.isKept = true;
  }

  async saveSummary(): Promise<void> {
    await this.#parts.summary?.save();
  }

  async #run(shared: Shared, onStarted: () => void): Promise<unknown> {
    const parts = this.#parts;
    const ending = this.#ending.promise;
    const starting = this.activity.during(async () => await startContest(parts, this, shared));
    try {
      // A node that is stopped while it starts does not finish starting.
      const reason = await Promise.race([starting.then(onStarted).then(async () => await ending), ending]);
      if (reason instanceof Error) throw reason;

      parts.log?.logger.info({ reason }, "the node is stopping");
      // After a clean stop, the owner is warned of any messages that are still undelivered.
      if (parts.node !== undefined && isCleanStop(reason)) {
        const outcome = await handOver(parts.node, shared.hurried, this.plan.onSlowStop ?? this.plan.onWarning);
        parts.log?.logger.info({ outcome }, "the hand-over has ended");
        const { count } = undeliveredAt({ node: parts.node, teamLogin: parts.teamLogin });
        if (count > 0 && !parts.node.isReadOnly) this.plan.onWarning?.(undeliveredWarning(count));
      }
      return reason;
    } catch (error) {
      parts.log?.logger.fatal({ err: error }, "the node is stopping");
      throw error;
    } finally {
      this.#stopping.abort();
      this.#handedOver.resolve();
      // The start may be in the middle of a step, and what to clean up depends on how far it has come.
      await Promise.race([Promise.allSettled([starting]), delay(START_STOP_MS_MAX, undefined, { ref: false })]);
      await closeParts(parts);
      // The process lives on, so whatever the start still opens must be closed too.
      const closeRest = async (): Promise<void> => await closeParts(parts);
      void starting.then(closeRest, closeRest);
    }
  }
}
