/** Keeps a value that is made by reading every team, for a page that asks for it every few seconds. */
import { monotonicTime } from "../../../system/clock/index.ts";
import type { ServiceNode } from "./node-info.ts";

/** A smaller contest always gets a new value. */
const LARGE_TEAMS_MIN = 1_000;

interface Kept<Value> {
  /** The caller's summary of the circumstances in which the value is valid, such as the contest's phase. */
  readonly occasion: string;
  /** When it was made, on the monotonic clock. */
  readonly madeMs: number;
  readonly value: Value;
}

/** A value lasts longer the more teams there are, so making it takes the same share of a host's time at any size. */
export class CrowdCache<Value> {
  readonly #msPerTeam: number;
  readonly #kept = new WeakMap<ServiceNode, Kept<Value>>();

  constructor(msPerTeam: number) {
    this.#msPerTeam = msPerTeam;
  }

  /** Returns the cached value, or calls `make` if that is too old or was made for another `occasion`. */
  async get(node: ServiceNode, occasion: string, make: () => Promise<Value>): Promise<Value> {
    const teams = node.state.live?.ledger.standings.teams.size ?? 0;
    const kept = this.#kept.get(node);
    const isRecent = kept !== undefined && monotonicTime() - kept.madeMs < this.#msPerTeam * teams;
    if (isRecent && kept.occasion === occasion) return kept.value;

    const value = await make();
    if (teams >= LARGE_TEAMS_MIN) this.#kept.set(node, { occasion, madeMs: monotonicTime(), value });
    return value;
  }

  forget(node: ServiceNode): void {
    this.#kept.delete(node);
  }
}
