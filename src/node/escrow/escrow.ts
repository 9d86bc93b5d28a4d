/** Stores a node's copy of the escrow. On the organizer's machines it also keeps the other nodes' copies current. */
import type { Connection } from "@libp2p/interface";
import Mutex from "p-mutex";
import { currentTime, setInterval } from "../../../system/clock/index.ts";
import { expiringToken, expiryOf } from "../../../sage/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import {
  type ContestId,
  contestIdOf,
  decodeBody,
  type Hash,
  hashOfText,
  type NodeId,
  toHex,
} from "../../../protocol/model/index.ts";
import { AUTHORITY_KIND } from "../../../protocol/model/messages/authority.ts";
import { recoveryKeyFor, standbyToken } from "../../../protocol/model/recovery-key.ts";
import type { LwwMap } from "../desk/index.ts";
import type { Libp2pNetwork } from "../network/index.ts";
import { bestConnection, directConnection } from "../network/paths.ts";
import { appearanceIn } from "../organizer/appearance.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import type { Store } from "../store/index.ts";
import type { EscrowHead } from "./contents.ts";
import { Deliveries, DELIVERY_INTERVAL_MS } from "./deliveries.ts";
import { type EscrowCopy, type EscrowSource, proofOfKnowing, serveEscrow } from "./exchange.ts";
import { passesOnGuests } from "./guests.ts";
import { HeldCopy } from "./held-copy.ts";
import { OwnCopy } from "./own-copy.ts";
import { type ProblemBundles, ProblemKeeper } from "./problem-keeper.ts";
import { type Pull, type RecordSource, requestSummary, serveRecords } from "./record-exchange.ts";
import type { EscrowRecord, Records } from "./records.ts";

export interface EscrowOptions {
  readonly machine: NodeMachine;
  readonly network: Libp2pNetwork;
  readonly store: Store;
  readonly desk: LwwMap;
  readonly dataDirectory: string;
  /** True if this machine serves guests at one address only, or behind a proxy. */
  readonly limitsGuests: boolean;
  /** The recovery key can be replaced while the node runs. */
  readonly organized: () => OrganizedContest | undefined;
  /** Without these, the notes alone count as a copy. */
  readonly problems?: ProblemBundles;
  readonly onStored: () => void;
  readonly onError: (error: unknown) => void;
}

interface Own {
  readonly copy: OwnCopy;
  readonly deliveries: Deliveries;
  readonly secret: string;
  /** What the head was made from. */
  headSource: string;
}

export class Escrow implements EscrowSource, RecordSource {
  readonly #options: EscrowOptions;
  readonly #held: HeldCopy;
  readonly #keeper: ProblemKeeper | undefined;
  readonly #headLock = new Mutex();
  #own: Own | undefined;
  #isDelivering = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: EscrowOptions) {
    this.#options = options;
    this.#held = new HeldCopy(options.store);
    this.#keeper = options.problems && new ProblemKeeper(options.network.host, options.problems);
  }

  /** Whether a machine that starts from this escrow serves guests without being told to. */
  get passesOnGuests(): boolean {
    return passesOnGuests(this.#options.machine.participant.guests.pages, this.#options.limitsGuests);
  }

  get #secret(): Uint8Array | undefined {
    return this.#options.organized()?.recoverySecret;
  }

  /**
   * Whether this machine has only a recovery key that has been replaced. It can be in charge all the same, if it got
   * its keys back from an old backup, or its seat by a transfer.
   */
  get hasOutdatedKey(): boolean {
    const { machine, organized } = this.#options;
    const known = organized()?.formerRecoveryKeys?.length ?? 0;
    return this.#secret !== undefined && known < (machine.seats()?.keyReplacements ?? 0);
  }

  /** Call this after the shared notes are loaded. */
  async start(): Promise<void> {
    const { network, onError } = this.#options;
    await this.#held.load();
    await serveEscrow(network.host, this);
    await serveRecords(network.host, this);
    if (this.#secret === undefined) return;
    this.#timer = setInterval(() => void this.#deliverToAll().catch(onError), DELIVERY_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** How many connected machines have the current copy. Contestants' nodes count once one has the problems too. */
  async copies(): Promise<number> {
    const current = (await this.#current())?.deliveries.current ?? [];
    const nodes = this.#nodesAmong(current);
    return this.#keeper?.isAmong(nodes) === false ? current.length - nodes.size : current.length;
  }

  /** Undefined unless this machine has the recovery key. */
  inviteToken(untilMs: number): string | undefined {
    return this.#secret && standbyToken(expiringToken(toHex(recoveryKeyFor(this.#secret, "invite")), untilMs));
  }

  secretFor(proof: string): Uint8Array | null {
    const secret = this.#secret;
    if (secret === undefined) return null;
    // A machine that was removed still has the key, and must not pass it on.
    if (!this.#isHolder(this.#options.network.id)) return null;
    const expiry = expiryOf(toHex(recoveryKeyFor(secret, "invite")), proof) ?? 0;
    // An old invite that turns up in a mailbox must not give the contest away.
    return currentTime() < expiry ? secret : null;
  }

  async records(): Promise<Records | undefined> {
    return (await this.#current())?.copy.records ?? this.#held.records;
  }

  storedBoxDigest(): Hash | null {
    return this.#secret === undefined ? (this.#held.whole?.digest ?? null) : null;
  }

  async takePush(client: NodeId, keyId: Hash, records: readonly EscrowRecord[]): Promise<boolean> {
    if (!this.#mayDeliver(client)) return false;
    if (this.#secret === undefined) return await this.#held.takeChanges(keyId, records);
    return (await (await this.#current())?.copy.mergeRecords(records, client)) === true;
  }

  async pullRecords(client: NodeId, { isShared, mergedBox }: Pull): Promise<boolean> {
    const sage = this.#connectionFrom(client);
    if (sage === undefined) return false;
    if (this.#secret === undefined) {
      const isStored = await this.#held.pull(sage, isShared ? this.#neighbours() : [], mergedBox);
      if (isStored) this.#options.onStored();
      return isStored;
    }

    const [own, offered] = [(await this.#current())?.copy, await requestSummary(sage)];
    if (own === undefined || offered?.keyId !== own.records.keyId) return false;
    return (await own.mergeFrom(sage, client, offered)) === "merged";
  }

  copyFor(proof: string): EscrowCopy | undefined {
    const { machine, network } = this.#options;
    const { manifestMessage: manifest } = machine.participant;
    if (manifest === null) return undefined;
    const chain = machine.seats()?.chain ?? [];
    // A replaced key counts too, so that its owner can be told what has happened.
    const keys = [machine.manifest(), ...chain.map(({ body }) => decodeBody(AUTHORITY_KIND, body))].flatMap(
      (each) => each?.recoveryKey ?? [],
    );
    const isKnown = (known: ContestId | NodeId): boolean =>
      hashOfText(proof) === hashOfText(proofOfKnowing(known, network.id));
    if (![contestIdOf(manifest), ...keys].some(isKnown)) return undefined;
    return { manifest, chain, box: this.#secret === undefined ? (this.#held.whole?.box ?? null) : null };
  }

  /** A partner's sage must not be able to replace the organizer's copy. */
  #mayDeliver(client: NodeId): boolean {
    const { machine } = this.#options;
    const seat = machine.manifest()?.organizer;
    return seat !== undefined && machine.seats()?.heldBy(client).includes(seat) === true;
  }

  #connectionFrom(client: NodeId): Connection | undefined {
    return this.#mayDeliver(client) ? bestConnection(this.#options.network.host, client) : undefined;
  }

  #neighbours(): readonly Connection[] {
    const { network } = this.#options;
    return network
      .peers()
      .filter(({ id, connected }) => connected && !this.#isHolder(id))
      .flatMap(({ id }) => directConnection(network.host, id) ?? []);
  }

  #isApart(): boolean {
    const { machine, network } = this.#options;
    const holders = machine.seats()?.holders() ?? [];
    return holders.some((id) => id !== network.id && bestConnection(network.host, id) === undefined);
  }

  #isHolder(node: NodeId): boolean {
    return this.#options.machine.seats()?.isHolder(node) === true;
  }

  /** This machine's own copy with the latest changes, if it has the recovery key. */
  async #current(): Promise<Own | undefined> {
    // Anyone can fetch the copy, and a thief of the replaced key could read the new logins in it.
    if (this.hasOutdatedKey) return undefined;
    const own = await this.#headLock.withLock(async () => await this.#withHead());
    await own?.copy.update();
    return own;
  }

  async #withHead(): Promise<Own | undefined> {
    const { desk, network, onError } = this.#options;
    const organized = this.#options.organized();
    if (organized?.recoverySecret === undefined) return undefined;
    const { recoverySecret, formerRecoveryKeys } = organized;
    const hasGuests = this.passesOnGuests;
    const [secret, headSource] = [toHex(recoverySecret), `${hasGuests} ${formerRecoveryKeys?.length}`];

    if (this.#own?.secret !== secret) {
      const copy = new OwnCopy(recoverySecret, await this.#headOf(organized, hasGuests), desk);
      const deliveries = new Deliveries(copy, {
        connectionTo: (peer) => bestConnection(network.host, peer),
        isHolder: (peer) => this.#isHolder(peer),
        isApart: () => this.#isApart(),
        onError,
      });
      this.#own = { copy, deliveries, secret, headSource };
    } else if (this.#own.headSource !== headSource) {
      this.#own.copy.setHead(await this.#headOf(organized, hasGuests));
      this.#own.headSource = headSource;
    }
    return this.#own;
  }

  async #headOf(organized: OrganizedContest, hasGuests: boolean): Promise<EscrowHead> {
    const { contest, problemKeys: keys, secret: beaconSecret, token, medals, formerRecoveryKeys } = organized;
    const appearance = await appearanceIn(this.#options.dataDirectory);
    const looks = JSON.stringify({ medals, pointsPerTest: organized.pointsPerTest, appearance });
    return { contest, keys, beaconSecret, token, hasGuests, looks, ...(formerRecoveryKeys && { formerRecoveryKeys }) };
  }

  /** Leaves out the organizer's machines. The recovery key is for when all of those are lost. */
  #nodesAmong(peers: Iterable<NodeId>): ReadonlySet<NodeId> {
    return new Set([...peers].filter((peer) => !this.#isHolder(peer)));
  }

  async #deliverToAll(): Promise<void> {
    const { network, onError } = this.#options;
    if (this.#isDelivering || !this.#isHolder(network.id)) return;
    const peers = new Set(network.peers().flatMap(({ id, connected }) => (connected ? [id] : [])));
    this.#keeper?.lookAmong(this.#nodesAmong(peers)).catch(onError);
    // Encrypting the notes is wasted if there is no node to take them.
    if (peers.size === 0) return this.#own?.deliveries.deliverTo(peers);
    this.#isDelivering = true;
    try {
      (await this.#current())?.deliveries.deliverTo(peers);
    } finally {
      this.#isDelivering = false;
    }
  }
}
