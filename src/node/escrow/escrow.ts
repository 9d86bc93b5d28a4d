/** Stores a node's copy of the escrow. On the organizer's machines it also keeps the other nodes' copies current. */
import type { Connection } from "@libp2p/interface";
import { expiringToken, expiryOf } from "../../../sage/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { type Hash, hashOf, type NodeId, toHex } from "../../../protocol/model/index.ts";
import { recoveryKeyFor, standbyToken } from "../../../protocol/model/recovery-key.ts";
import type { LwwMap } from "../desk/index.ts";
import type { Libp2pNetwork } from "../network/index.ts";
import { bestConnection, directConnection } from "../network/paths.ts";
import { appearanceIn } from "../organizer/appearance.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import { KEY_END, type Store } from "../store/index.ts";
import { openEscrow, sealEscrow } from "./contents.ts";
import { type EscrowCopy, type EscrowSource, fetchEscrow, requestDigest, serveEscrow } from "./exchange.ts";
import { fetchFromNeighbour, isWorthSharing } from "./neighbours.ts";

export interface EscrowOptions {
  readonly machine: NodeMachine;
  readonly network: Libp2pNetwork;
  readonly store: Store;
  readonly desk: LwwMap;
  readonly dataDirectory: string;
  /** The recovery key can be replaced while the node runs. */
  readonly organized: () => OrganizedContest | undefined;
  readonly onStored: () => void;
  readonly onError: (error: unknown) => void;
}

/** A changed login reaches the other machines this soon. */
const DELIVERY_INTERVAL_MS = 500;
const RETRY_MS_MAX = 60_000;
/** The organizer's uplink also carries the contest. */
const DELIVERIES_MAX = 8;
const MERGED_MAX = 10_000;
/** Balloons and printouts change all the time, and the jury's links must not open with a lost recovery key. */
const LEFT_OUT = /^(?:balloon|print|jury-(?:host|link)\/)/;

interface Delivery {
  digest: Hash | null;
  failures: number;
  /** Infinite while a delivery is under way. */
  notBeforeMs: number;
  /** The peer has shown a copy that does not open, so no more are downloaded from it. */
  isUnreliable: boolean;
}

export class Escrow implements EscrowSource {
  readonly #options: EscrowOptions;
  readonly #deliveries = new Map<NodeId, Delivery>();
  /** The copies whose notes this machine already has. */
  readonly #merged = new Set<Hash>();
  #held: { readonly box: Uint8Array; readonly digest: Hash } | undefined;
  /** What the held copy was made from. */
  #sealedFrom = "";
  #underWay = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: EscrowOptions) {
    this.#options = options;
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
    const { store, network, onError } = this.#options;
    const [stored] = await store.read({ from: "", to: KEY_END });
    if (stored !== undefined) this.#held = { box: stored.value, digest: hashOf(stored.value) };
    await serveEscrow(network.host, this);
    if (this.#secret === undefined) return;
    await this.#seal();
    this.#timer = setInterval(() => void this.#deliverToAll().catch(onError), DELIVERY_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** How many connected machines have the current copy. */
  async copies(): Promise<number> {
    await this.#seal();
    return [...this.#deliveries.values()].filter(({ digest }) => digest === this.#held?.digest).length;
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
    return Date.now() < expiry ? secret : null;
  }

  digest(): Hash | null {
    return this.#held?.digest ?? null;
  }

  async copy(): Promise<EscrowCopy | undefined> {
    const { machine } = this.#options;
    const { manifestMessage: manifest } = machine.participant;
    await this.#seal();
    return manifest === null
      ? undefined
      : { manifest, chain: machine.seats()?.chain ?? [], box: this.#held?.box ?? null };
  }

  async pullFrom(client: NodeId, shared = ""): Promise<Hash | null> {
    const { machine, network, store, onStored } = this.#options;
    const seat = machine.manifest()?.organizer;
    // A partner's sage must not be able to replace the organizer's copy.
    const isEntitled = seat !== undefined && machine.seats()?.heldBy(client).includes(seat) === true;
    const connection = isEntitled ? bestConnection(network.host, client) : undefined;
    const box = connection && (await this.#fetch(connection, shared));
    if (box == null) return null;
    const digest = hashOf(box);
    if (this.#secret !== undefined) return (await this.#merge(box)) ? digest : null;
    await store.write([{ key: "box", value: box }]);
    this.#held = { box, digest };
    onStored();
    return digest;
  }

  async #fetch(sage: Connection, shared: string): Promise<Uint8Array | null | undefined> {
    // A standby must have a change at once.
    if (shared === "" || this.#secret !== undefined) return (await fetchEscrow(sage))?.box;
    const { network } = this.#options;
    const neighbours = network
      .peers()
      .filter(({ id, connected }) => connected && !this.#isHolder(id))
      .flatMap(({ id }) => directConnection(network.host, id) ?? []);
    return (await fetchFromNeighbour(neighbours, shared)) ?? (await fetchEscrow(sage, shared))?.box;
  }

  #isHolder(node: NodeId): boolean {
    return this.#options.machine.seats()?.isHolder(node) === true;
  }

  async #seal(): Promise<void> {
    const { desk, dataDirectory, machine } = this.#options;
    const organized = this.#options.organized();
    const hasGuests = machine.participant.guests.pages.length > 0;
    const source = (): string => `${desk.digest()} ${hasGuests} ${organized?.formerRecoveryKeys?.length}`;
    if (organized?.recoverySecret === undefined || source() === this.#sealedFrom) return;
    // Anyone can fetch the copy, and a thief could read the new logins in it.
    if (this.hasOutdatedKey) return;
    const {
      contest,
      problemKeys: keys,
      secret: beaconSecret,
      token,
      medals,
      recoverySecret,
      formerRecoveryKeys,
    } = organized;
    const looks = JSON.stringify({ medals, appearance: await appearanceIn(dataDirectory) });
    const notes = desk.entries().filter(({ key }) => !LEFT_OUT.test(key));
    notes.sort((a, b) => (a.key < b.key ? -1 : 1));
    const box = sealEscrow(recoverySecret, {
      contest,
      keys,
      beaconSecret,
      token,
      hasGuests,
      looks,
      notes,
      ...(formerRecoveryKeys && { formerRecoveryKeys }),
    });
    this.#sealedFrom = source();
    this.#held = { box, digest: hashOf(box) };
    this.#remember(this.#held.digest);
  }

  #remember(digest: Hash): void {
    if (this.#merged.size >= MERGED_MAX) this.#merged.clear();
    this.#merged.add(digest);
  }

  async #merge(box: Uint8Array): Promise<boolean> {
    const contents = this.#secret && openEscrow(this.#secret, box);
    if (contents === undefined) return false;
    await this.#options.desk.merge(contents.notes);
    this.#remember(hashOf(box));
    return true;
  }

  async #deliverToAll(): Promise<void> {
    const { network, onError } = this.#options;
    // Each guest who joins changes the notes, and encrypting them all is wasted if there is no node to take them.
    if (network.peers().some(({ connected }) => connected)) await this.#seal();
    if (!this.#isHolder(network.id) || this.hasOutdatedKey) return;
    const peers = new Set(network.peers().flatMap(({ id, connected }) => (connected ? [id] : [])));
    for (const peer of this.#deliveries.keys()) if (!peers.has(peer)) this.#deliveries.delete(peer);
    for (const peer of peers) {
      const delivery = this.#deliveries.get(peer) ?? { digest: null, failures: 0, notBeforeMs: 0, isUnreliable: false };
      this.#deliveries.set(peer, delivery);
      const hasRoom = this.#underWay < DELIVERIES_MAX || this.#isHolder(peer);
      const isCurrent = delivery.digest === this.digest();
      const isWaiting = performance.now() < delivery.notBeforeMs;
      if (!hasRoom || isCurrent || isWaiting) continue;
      const connection = bestConnection(network.host, peer);
      if (connection !== undefined) void this.#deliver(connection, delivery).catch(onError);
    }
  }

  async #deliver(peer: Connection, delivery: Delivery): Promise<void> {
    this.#underWay += 1;
    delivery.notBeforeMs = Number.POSITIVE_INFINITY;
    try {
      delivery.digest = await this.#exchange(peer, delivery);
    } finally {
      this.#underWay -= 1;
      delivery.failures = delivery.digest === this.digest() ? 0 : delivery.failures + 1;
      delivery.notBeforeMs =
        performance.now() + Math.min(RETRY_MS_MAX, DELIVERY_INTERVAL_MS * (2 ** delivery.failures - 1));
    }
  }

  /** A peer's copy may be newer than a restored machine's, so it is merged before it is replaced. */
  async #exchange(peer: Connection, delivery: Delivery): Promise<Hash | null> {
    const theirs = await requestDigest(peer, "digest");
    if (theirs === undefined || theirs === this.digest()) return theirs ?? null;
    if (theirs !== null && !this.#merged.has(theirs) && !delivery.isUnreliable) {
      const box = (await fetchEscrow(peer))?.box;
      if (box == null) return null;
      delivery.isUnreliable = !(await this.#merge(box));
    }
    const held = this.#held;
    const shared = held !== undefined && isWorthSharing(held.box.length, this.#deliveries.size) ? held.digest : "";
    return (await requestDigest(peer, "pull", shared)) ?? null;
  }
}
