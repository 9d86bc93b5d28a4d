/**
 * Makes test results and compiler messages durable. They are not part of the protocol: the state machine only collects
 * them, and bounds their number and size.
 */
import { restoreDetail } from "../../../sessions/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import {
  type Event,
  fromHex,
  type Hash,
  type StoreWrite,
  type TestResult,
  toHex,
} from "../../../protocol/model/index.ts";
import type { Machine } from "../driver/index.ts";
import { KEY_END, type Store } from "../store/index.ts";

export const RESULTS_PREFIX = "results/";

interface StoredResult {
  readonly at: number;
  readonly isGuests: boolean;
  readonly tests: readonly TestResult[] | null;
  readonly compileLog: string;
  /** In hex. Only a guest's browser can decrypt it. */
  readonly sealed?: string | undefined;
  readonly attempt?: number | undefined;
}

export class StoredResults implements Machine {
  readonly #machine: NodeMachine;
  readonly #changed = new Set<Hash>();

  constructor(machine: NodeMachine) {
    this.#machine = machine;
  }

  /** Call this before the first step. */
  async load(store: Store): Promise<void> {
    const records = await store.read({ from: RESULTS_PREFIX, to: RESULTS_PREFIX + KEY_END });
    const results = records.map(({ key, value }) => ({
      id: key.slice(RESULTS_PREFIX.length) as Hash,
      ...(JSON.parse(new TextDecoder().decode(value)) as StoredResult),
    }));
    // The machine forgets the oldest first.
    for (const { id, isGuests, tests, compileLog, sealed, attempt } of results.toSorted((a, b) => a.at - b.at)) {
      const report = { tests, compileLog, attempt, sealed: sealed === undefined ? undefined : fromHex(sealed) };
      restoreDetail(this.#machine.participant, id, isGuests, report);
    }
    this.#machine.participant.detailUsage.changed = this.#changed;
  }

  /** New results are written before anyone is notified of them. */
  step(event: Event): ReturnType<NodeMachine["step"]> {
    const result = this.#machine.step(event);
    if (this.#changed.size === 0) return result;
    const writes = [...this.#changed].map((id) => this.#writeOf(id, event.at));
    this.#changed.clear();
    return { ...result, effects: [{ type: "store", writes }, ...result.effects] };
  }

  checkInvariants(): void {
    this.#machine.checkInvariants();
  }

  #writeOf(id: Hash, at: number): StoreWrite {
    const detail = this.#machine.participant.details.get(id);
    if (detail?.compileLog == null) return { key: RESULTS_PREFIX + id, value: undefined };
    const { isGuests, tests, compileLog, sealed, attempt } = detail;
    const result: StoredResult = { at, isGuests, tests, compileLog, attempt, sealed: sealed && toHex(sealed) };
    return { key: RESULTS_PREFIX + id, value: new TextEncoder().encode(JSON.stringify(result)) };
  }
}
