/** Allows each guest one test run at a time. The runs wait in the sandbox's queue, behind the submissions. */
import type { NodeId } from "../../../protocol/model/index.ts";
import { ApiError } from "../client/errors.ts";

/** Fewer than the evaluator accepts, which leaves room for the runs of the host's owner. */
const RUNS_MAX = 500;

export class GuestRuns {
  readonly #guests = new Set<NodeId>();

  /** @throws ApiError if the guest already has a run; the signal's reason */
  async run<T>(guest: NodeId, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    if (this.#guests.has(guest))
      throw new ApiError("DIKAST_GUEST_RUNNING", "your previous run has not finished; stop it or wait for it");
    if (this.#guests.size >= RUNS_MAX)
      throw new ApiError("DIKAST_API_BUSY", "too many runs are waiting; try again in a moment");
    this.#guests.add(guest);
    try {
      return await work();
    } finally {
      this.#guests.delete(guest);
    }
  }
}
