/** Reports changes in how the node is connected, and puts the network's own cause into "too few machines". */
import { setInterval } from "../../../system/clock/index.ts";
import type { Connectivity } from "../network/index.ts";

const POLL_INTERVAL_MS = 2_000;

export interface NetworkChanged {
  readonly type: "network-changed";
  readonly directPeers: number;
  readonly relayedPeers: number;
  /** How many nodes are cut off if this one stops. */
  readonly dependents: number;
  readonly trouble: string | null;
}

export class NetworkWatch {
  readonly #connectivity: () => Connectivity;
  #timer: NodeJS.Timeout | undefined;

  constructor(connectivity: () => Connectivity) {
    this.#connectivity = connectivity;
  }

  start(onChanged: (notice: NetworkChanged) => void): void {
    let last = "";
    const poll = (): void => {
      const { directPeers, relayedPeers, dependents, trouble } = this.#connectivity();
      const state = { directPeers, relayedPeers, dependents: dependents.length, trouble };
      if (JSON.stringify(state) !== last) onChanged({ type: "network-changed", ...state });
      last = JSON.stringify(state);
    };
    this.#timer = setInterval(poll, POLL_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** The state machines see only that peers are missing. This rewrites a status, a submission, or a reply with them. */
  explain<T>(value: T): T {
    if (typeof value !== "object" || value === null) return value;
    const { waits, reason, status, submission, submissions } = value as Record<string, unknown>;
    if (typeof waits === "string") return { ...value, waits: this.#causeOf(waits) };
    if (typeof reason === "string" && isShortage(reason)) return { ...value, reason: this.#causeOf(reason) };
    if (typeof status === "object") return { ...value, status: this.explain(status) };
    if (typeof submission === "object") return { ...value, submission: this.explain(submission) };
    if (Array.isArray(submissions)) return { ...value, submissions: submissions.map((view) => this.explain(view)) };
    return value;
  }

  /** The first clause is the cause. The rest says what happens to the submission, and stays. */
  #causeOf(text: string): string {
    const trouble = isShortage(text) ? this.#connectivity().trouble : null;
    return trouble === null ? text : [trouble, ...text.split("; ").slice(2)].join("; ");
  }
}

/** Whether this is a sentence of `sessions/evaluation/shortage.ts`. The fields that carry it have no code. */
function isShortage(text: string): boolean {
  return text.startsWith("too few machines");
}
