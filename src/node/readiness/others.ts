/**
 * The readiness of other machines: their clock error and their share of the problems. A few are asked at a time, and
 * only while an organizer is watching, over protocols that every version speaks (`/dikast/time/1`, `/dikast/bundle/2`).
 * A machine reports the rest itself (`/dikast/sage/1`).
 */
import { monotonicTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import type { ContestId, Hash, NodeId } from "../../../protocol/model/index.ts";
import { askForHolding } from "../bundles/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { readClockOf } from "../network/time-exchange.ts";
import { askForCondition, type MachineCondition } from "../sages/index.ts";

export interface OtherMachine {
  /** How far its clock is ahead of this one's, beyond the measurement error. Null if it has not answered. */
  readonly clockOffMs: number | null;
  /** The fraction of the problems' data that it has. Null if it has not answered. */
  readonly problems: number | null;
  /** The machine's own report; null if it has sent none or runs an earlier version. */
  readonly condition: MachineCondition | null;
}

export interface OthersOptions {
  readonly contest: ContestId;
  readonly host: Libp2pHost;
  /** The connected peers. */
  readonly peers: () => readonly NodeId[];
  /** The bundles that every machine needs, and the number of chunks of each. */
  readonly bundles: () => Promise<readonly { readonly id: Hash; readonly chunks: number }[]>;
}

const ASKED_AT_A_TIME = 8;
/** Downloads make progress, so they are polled. Clocks do not change. */
const AGAIN_MS = 3_000;
const SETTLED_MS = 60_000;

const UNKNOWN: OtherMachine = { clockOffMs: null, problems: null, condition: null };

export class OtherMachines {
  readonly #options: OthersOptions;
  readonly #known = new Map<NodeId, { readonly machine: OtherMachine; readonly untilMs: number }>();
  #isAsking = false;

  constructor(options: OthersOptions) {
    this.#options = options;
  }

  /** Returns the current results, and refreshes them in the background for the next call. */
  look(): ReadonlyMap<NodeId, OtherMachine> {
    if (!this.#isAsking) {
      this.#isAsking = true;
      void this.#askAround().finally(() => (this.#isAsking = false));
    }
    return new Map(Array.from(this.#known, ([id, { machine }]) => [id, machine]));
  }

  async #askAround(): Promise<void> {
    const bundles = await this.#options.bundles().catch(logFailure("list the contest's bundles", []));
    const peers = this.#options.peers();
    for (const id of this.#known.keys()) if (!peers.includes(id)) this.#known.delete(id);
    const due = peers.filter((id) => (this.#known.get(id)?.untilMs ?? 0) <= monotonicTime());
    const askNext = async (): Promise<void> => {
      for (let id = due.shift(); id !== undefined; id = due.shift()) await this.#ask(id, bundles);
    };
    await Promise.allSettled(Array.from({ length: ASKED_AT_A_TIME }, askNext));
  }

  async #ask(id: NodeId, bundles: Awaited<ReturnType<OthersOptions["bundles"]>>): Promise<void> {
    const { host, contest } = this.#options;
    const before = this.#known.get(id)?.machine ?? UNKNOWN;
    const reading = await readClockOf(host, id);
    const problems = before.problems === 1 ? 1 : await partOf(host, id, bundles);
    const condition = (await askForCondition(host, contest, id)) ?? null;
    const machine = { clockOffMs: reading === undefined ? before.clockOffMs : offBeyond(reading), problems, condition };
    // Earlier versions never report a condition.
    const isSettled = machine.clockOffMs !== null && problems === 1 && (condition === null || isReached(condition));
    this.#known.set(id, { machine, untilMs: monotonicTime() + (isSettled ? SETTLED_MS : AGAIN_MS) });
  }
}

/** A machine that cannot be dialled gets a relay a few seconds later. */
function isReached({ reach }: MachineCondition): boolean {
  return reach === "direct" || reach === "relayed";
}

function offBeyond({ offsetMs, errorMs }: { readonly offsetMs: number; readonly errorMs: number }): number {
  return Math.sign(offsetMs) * Math.max(0, Math.abs(offsetMs) - errorMs);
}

async function partOf(
  host: Libp2pHost,
  id: NodeId,
  bundles: readonly { readonly id: Hash; readonly chunks: number }[],
): Promise<number | null> {
  const total = bundles.reduce((sum, { chunks }) => sum + chunks, 0);
  if (total === 0) return null;
  const counts = await askForHolding(
    host,
    id,
    bundles.map((bundle) => bundle.id),
  );
  if (counts === undefined) return null;
  return Math.min(1, counts.reduce((sum, count) => sum + count, 0) / total);
}
