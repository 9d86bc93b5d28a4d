/**
 * Keeps every submission's test results and compiler messages on the disk. They are not part of the protocol: the state
 * machine only collects them, and holds the recent ones in memory.
 */
import { channelFor, type DetailReport, restoreDetail } from "../../../sessions/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import {
  type Event,
  fromHex,
  type Hash,
  type StoredRecord,
  type StoreWrite,
  toHex,
} from "../../../protocol/model/index.ts";
import { withoutDetailPadding } from "../../../protocol/model/secrecy.ts";
import type { Machine } from "../driver/index.ts";
import { KEY_END, type Store } from "../store/index.ts";

/** A key continues with the submission and the attempt. Those of 0.10.0 and earlier have no attempt. */
export const RESULTS_PREFIX = "results/";

/** About what the state machine holds in memory. The Contest API lists the tests of only those submissions. */
const LOADED = { countMax: 6_000, bytesMax: 16 * 1024 * 1024 };

type State = NodeMachine["participant"];

interface StoredResult extends Omit<DetailReport, "sealed"> {
  readonly at: number;
  readonly isGuests: boolean;
  /** In hex. It is encrypted for a guest's browser. */
  readonly sealed?: string | undefined;
  /** Its full length, if its padding was cut off. The padding of 100,000 submissions would take 2 GB. */
  readonly sealedBytes?: number;
}

export class StoredResults implements Machine {
  readonly #machine: NodeMachine;

  constructor(machine: NodeMachine) {
    this.#machine = machine;
  }

  /** Call this before the first step. */
  async load(store: Store): Promise<void> {
    const state = this.#machine.participant;
    const records = await store.read({ from: RESULTS_PREFIX, to: RESULTS_PREFIX + KEY_END, ...LOADED });
    const results = records.map((record) => ({ id: record.key.split("/")[1] as Hash, ...resultIn(record) }));
    // The machine forgets the oldest first.
    for (const { id, ...result } of results.toSorted((a, b) => a.at - b.at))
      restoreDetail(state, id, result.isGuests, reportOf(result));
    state.detailUsage.unsaved = [];
  }

  /** New results are written before anyone is notified of them. */
  step(event: Event): ReturnType<NodeMachine["step"]> {
    const result = this.#machine.step(event);
    const state = this.#machine.participant;
    const unsaved = state.detailUsage.unsaved?.splice(0) ?? [];
    if (unsaved.length === 0) return result;

    const writes = unsaved.map((each) => resultWriteOf(state, event.at, each));
    return { ...result, effects: [{ type: "store", writes }, ...result.effects] };
  }

  checkInvariants(): void {
    this.#machine.checkInvariants();
  }
}

export function resultWriteOf(
  state: State,
  at: number,
  { id, isGuests, report }: { readonly id: Hash; readonly isGuests: boolean; readonly report: DetailReport },
): StoreWrite {
  const { tests, compileLog, attempt } = report;
  const stored: StoredResult = { at, isGuests, tests, compileLog, attempt, ...sealedFields(state, id, report) };
  return { key: `${RESULTS_PREFIX}${id}/${attempt}`, value: new TextEncoder().encode(JSON.stringify(stored)) };
}

/** All of a submission's records: one for each attempt that was reported. */
export async function resultRecordsOf(store: Store, id: Hash): Promise<readonly StoredRecord[]> {
  return await store.read({ from: RESULTS_PREFIX + id, to: RESULTS_PREFIX + id + KEY_END });
}

/** The report on this attempt. Failing that, an earlier one still has the compiler's messages. */
export async function storedReport(store: Store, id: Hash, attempt: number): Promise<DetailReport | undefined> {
  const result = (await resultRecordsOf(store, id))
    .map(resultIn)
    .filter((stored) => (stored.attempt ?? 0) <= attempt)
    .sort((a, b) => (a.attempt ?? 0) - (b.attempt ?? 0))
    .at(-1);
  return result && reportOf(result);
}

function resultIn({ value }: StoredRecord): StoredResult {
  return JSON.parse(new TextDecoder().decode(value)) as StoredResult;
}

function reportOf({ tests, compileLog, attempt, sealed, sealedBytes }: StoredResult): DetailReport {
  return { tests, compileLog, attempt, sealed: sealed === undefined ? undefined : fromHex(sealed), sealedBytes };
}

function sealedFields(
  state: State,
  id: Hash,
  { sealed, sealedBytes }: DetailReport,
): Pick<StoredResult, "sealed" | "sealedBytes"> {
  if (sealed === undefined) return {};
  if (sealedBytes !== undefined) return { sealed: toHex(sealed), sealedBytes };
  const channel = channelOf(state, id);
  if (channel === undefined) return { sealed: toHex(sealed) };
  return { sealed: toHex(withoutDetailPadding(channel, id, sealed)), sealedBytes: sealed.length };
}

/** Only the organizer's machines have a guest's key. */
function channelOf(state: State, id: Hash): Uint8Array | undefined {
  const submission = state.live?.ledger.submissions.get(id);
  return submission && channelFor(state, submission);
}
