/**
 * Looks for the machine that has replaced a lost sage. That machine has a new key and may know no node, so a node that
 * reaches no sage connects to any node at the sages' addresses, or at an address that its owner gives it.
 *
 * A sage looks too, where another key answers for a fellow sage. If both were restored, neither knows the other's key.
 */
import { delay, monotonicTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import type { Seats } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { directSteps, race } from "../network/dialer.ts";
import type { Libp2pNetwork } from "../network/index.ts";
import { nodeIdOf } from "../network/peer-ids.ts";

const INTERVAL_MS = 5_000;
const DIAL_TIMEOUT_MS = 4_000;
/** A successor shows its appointment as soon as it is connected. */
const PROOF_MS = 10_000;
/** The address belongs to another contest by now. */
const STRANGER_PAUSE_MS = 120_000;
/** A successor restarts its listener once, so the owner's address is tried for a while even if it has answered. */
const GIVEN_MS = 600_000;

export class SuccessorSearch {
  readonly #machine: NodeMachine;
  readonly #network: Libp2pNetwork;
  readonly #stopping = new AbortController();
  #given: { readonly addresses: readonly string[]; readonly untilMs: number } | undefined;

  constructor(machine: NodeMachine, network: Libp2pNetwork) {
    this.#machine = machine;
    this.#network = network;
  }

  start(): void {
    // It ends only when it is aborted.
    this.#run().catch(logFailure("search for the sage's successor"));
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** Returns whether a node answered there. */
  async connect(addresses: readonly string[]): Promise<boolean> {
    this.#given = { addresses, untilMs: monotonicTime() + GIVEN_MS };
    const connection = await this.#dial(addresses);
    const peer = connection && nodeIdOf(connection.remotePeer);
    // A standby that cannot dial this machine restarts its listener once it has the contest, and must be dialled again.
    if (peer !== undefined && this.#network.isSage(this.#network.id)) this.#network.remember(peer, addresses);
    return connection !== undefined;
  }

  async #dial(addresses: readonly string[]): ReturnType<typeof race> {
    const { host } = this.#network;
    return await race(host, directSteps(host, undefined, addresses), DIAL_TIMEOUT_MS);
  }

  #addressesToTry(seats: Seats, isPaused: boolean): readonly string[] {
    const network = this.#network;
    const sages = network.peers().filter(({ id }) => seats.isHolder(id));
    if (seats.isHolder(network.id))
      return isPaused ? [] : sages.flatMap(({ id, connected }) => (connected ? [] : network.takenAddressesOf(id)));
    if (sages.some(({ connected }) => connected)) return [];
    const given = this.#given !== undefined && monotonicTime() < this.#given.untilMs ? this.#given.addresses : [];
    return [...given, ...(isPaused ? [] : sages.flatMap((sage) => sage.addresses))];
  }

  async #run(): Promise<void> {
    const waiting = { signal: this.#stopping.signal, ref: false };
    for (let pausedUntilMs = 0; ; ) {
      await delay(INTERVAL_MS, undefined, waiting);
      const seats = this.#machine.seats();
      if (seats === null) continue;
      const addresses = this.#addressesToTry(seats, monotonicTime() < pausedUntilMs);
      const connected = this.#network.connectedPeers();
      const connection = addresses.length === 0 ? undefined : await this.#dial(addresses);
      const peer = connection && nodeIdOf(connection.remotePeer);
      if (connection === undefined || peer === undefined) continue;
      await delay(PROOF_MS, undefined, waiting);
      if ((seats.wasSage(peer) && !connected.includes(peer)) || connection.status !== "open") continue;
      connection.abort(new Error("this is not the sage's successor"));
      pausedUntilMs = monotonicTime() + STRANGER_PAUSE_MS;
    }
  }
}
