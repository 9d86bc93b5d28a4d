/**
 * Chooses the host (a node that serves guests) that a guest's browser talks to, fails over to the next one, and returns
 * to the organizer's machines when they are back.
 *
 * - A path is a web address or a WebRTC channel. The home is the address that served the page.
 * - Spares are the channels that are kept open for an outage.
 * - A carrier is a contestant's machine at the end of a channel. It only passes messages on, and is not trusted. Every
 *   other host is a full host.
 * - To enter a host is to open a session there. It answers with an invitation, which names itself and the other hosts.
 *   A connection's `readers()` are the organizer's machines.
 */
import { batch, computed, type ReadonlySignal, signal } from "@preact/signals-core";
import { currentTime, setTimeout } from "../../system/clock/index.ts";
import { FETCH_ERRORS, handledElsewhere, logRoutine } from "../../system/errors/index.ts";
import type { GuestHost } from "../api/operations/guests.ts";
import { NOT_CARRIED } from "../../protocol/model/channel-frames.ts";
import { UNREACHABLE, isUnreachable, NodeError } from "./transport.ts";
import { CarriedPeriods } from "./carried-periods.ts";
import { asOutage, channelAddress, isCarrier, nodeOfChannel, onlyCarried } from "./carriers.ts";
import { type ConnectionEvent, type ConnectionState, nextState, pathOf } from "./connection.ts";
import { ENTER_MS_MAX, HostConnection } from "./host.ts";
import type { NodeId } from "../../protocol/model/ids.ts";
import type { GuestKey } from "./key.ts";
import { inBackground, retryWaitMs } from "./retrying.ts";
import type { SparePaths } from "./spare-paths.ts";
import type { GuestStore } from "./store.ts";
import { withKnownTransfers } from "./transfers.ts";

/** The current host and the alternatives. */
export interface HostStatus {
  /** Null while no host answers. */
  readonly host: GuestHost | null;
  readonly others: readonly GuestHost[];
  /** True if the host that served this page is gone, so that a reload would fail. */
  readonly hasSwitchedHost: boolean;
}

/** How long a path gets to answer before the next one is tried too. */
const NEXT_HOST_MS = 3_000;
/** How often a page that has failed over looks for a better path. */
const RETURN_RETRIES = { firstMs: 4_000, limitMs: 16_000 };

export class Hosts {
  readonly #state = signal<ConnectionState>({ name: "connecting" });
  readonly #others = signal<readonly GuestHost[]>([]);
  readonly state: ReadonlySignal<ConnectionState> = this.#state;
  /** The limit that keeps this page out, in the words of its host. Null once events arrive. */
  readonly limit = signal<string | null>(null);
  readonly status = computed((): HostStatus => {
    const state = this.#state.value;
    const hasSwitchedHost = state.name !== "connecting" && state.name !== "home";
    return { host: pathOf(state)?.host ?? null, others: this.#others.value, hasSwitchedHost };
  });
  readonly carriedPeriods = new CarriedPeriods();
  /** Undefined without WebRTC. */
  spares: SparePaths | undefined;
  /** The host that served the page. */
  readonly #home: string;
  /** The node at that address. Unknown until it has answered there. */
  #homeHost: NodeId | undefined;
  readonly #store: GuestStore;
  readonly #onEntered: (connection: HostConnection) => void;
  /** Gives one more address to try when no known path works. */
  readonly #lastResort: (() => Promise<string>) | undefined;
  /** The connection in use, or the attempt to make one. Undefined once it is lost. */
  #connecting: Promise<HostConnection> | undefined;
  /** The last connection that worked. It is kept when it is lost. */
  #latest: HostConnection | undefined;
  /** The path that the next connection tries first. */
  #lastAddress: string;
  #spreadMs = 0;
  /** An address that the guest has typed. She vouches for it. */
  #typedAddress: string | undefined;
  /** True after leaving a host on purpose, which the page then does not return to. */
  #hasChosen = false;
  /** The host that the page left because it had no room. Behind a load balancer, the others have the same address. */
  #crowdedHost: NodeId | undefined;
  #returnTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #onReplaced = new Set<() => void>();

  /**
   * The guest's key for a contest, which may be inherited from the contests that it `replaces`. If the page's address
   * names no contest, the first host that answers decides it.
   */
  readonly #keyFor = (contest: string, replaces: readonly string[] = []): GuestKey => {
    this.#store.contest ??= contest;
    this.#store.inherit(replaces);
    return this.#store.key();
  };

  constructor(
    home: string,
    store: GuestStore,
    onEntered: (connection: HostConnection) => void,
    lastResort?: () => Promise<string>,
  ) {
    this.#lastResort = lastResort;
    this.#home = home;
    this.#lastAddress = home;
    this.#store = store;
    this.#onEntered = onEntered;
  }

  /** @throws NodeError when none answers */
  async connect(): Promise<HostConnection> {
    this.#connecting ??= this.#enterAny().catch((error: unknown) => {
      this.#connecting = undefined;
      throw error;
    });
    return await this.#connecting;
  }

  /** Returns the last connection even if it is lost, because its contest data stays valid. @throws NodeError */
  async known(): Promise<HostConnection> {
    return this.#latest ?? (await this.connect());
  }

  /** A random wait for what every page would do at the same moment. It is zero in a class, and at most 13 s. */
  spreadMs(): number {
    return Math.random() * this.#spreadMs;
  }

  /** Treats this as the last connection until a host answers. */
  assume(connection: HostConnection): void {
    this.#latest ??= connection;
  }

  /** The next request opens a new session. */
  disconnect(): void {
    this.#connecting = undefined;
  }

  /** Drops this connection, unless it was already replaced. */
  async lost(connection: HostConnection): Promise<void> {
    const current = await this.#connecting?.catch(handledElsewhere);
    if (current === connection) this.disconnect();
  }

  /** Retries once if the session or the host was lost. @throws NodeError, or the signal's reason */
  async ask<T>(work: (connection: HostConnection) => Promise<T>, stop?: AbortSignal): Promise<T> {
    const connection = await this.connect();
    try {
      return await work(connection);
    } catch (error) {
      stop?.throwIfAborted();
      if (!isUnreachable(error) && !isUnknown(error)) throw unlessNotCarried(error);
      await this.lost(connection);
      return await work(await this.connect()).catch((retryError: unknown) => {
        throw unlessNotCarried(retryError);
      });
    }
  }

  /** Calls `listener` when the page takes a better path while the old one works. Returns a function that stops that. */
  onReplaced(listener: () => void): () => void {
    this.#onReplaced.add(listener);
    return () => this.#onReplaced.delete(listener);
  }

  /** Opens a session over each channel that is not in use. */
  enterSpares(): readonly Promise<HostConnection>[] {
    const inUse = this.#state.peek().name === "offline" ? undefined : this.#lastAddress;
    return this.#channels().flatMap((address) => (address === inUse ? [] : [this.#enter(address)]));
  }

  /** Takes the other carrier, because this one may be holding something back. */
  doubtCarrier(): void {
    if (this.#latest === undefined || !isCarrier(this.#latest)) return;
    void this.#switchToFirst(this.#channels().filter((address) => address !== this.#lastAddress));
  }

  /** Takes in what a full host says about itself and the others. `spreadMs` is the limit of {@link Hosts.spreadMs}. */
  describe(connection: HostConnection, host: GuestHost, others: readonly GuestHost[], spreadMs: number): void {
    this.#spreadMs = spreadMs;
    if (this.#isTrusted(connection)) this.#store.saveHosts([host, ...others]);
    this.#step({ type: "described", host: this.#withWorkingAddress(host) }, others);
  }

  /** The last connection, even if it is lost. Undefined until a host has answered. */
  get lastConnection(): HostConnection | undefined {
    return this.#latest;
  }

  /** Connects to a second host. Returns undefined if none is known. @throws NodeError */
  async another(): Promise<HostConnection | undefined> {
    const address = this.#otherAddress();
    return address === undefined ? undefined : await this.#enter(address, this.#latest?.host);
  }

  /** Continues at a host that none of the known ones has named. @throws NodeError */
  async switchTo(address: string): Promise<GuestHost> {
    const connection = await this.#enter(address);
    this.#typedAddress = address;
    this.#hasChosen = true;
    this.#connecting = Promise.resolve(connection);
    return this.#withWorkingAddress(this.#adopt(connection).invitation.host);
  }

  /** Shows the host's message if it has refused a request for exceeding a rate limit. */
  noteFailure(error: unknown): void {
    this.limit.value = error instanceof NodeError && error.code === "DIKAST_GUEST_PACE" ? error.message : null;
  }

  /** Makes the next connection begin with another host, because this one has no room. */
  moveOn(): void {
    const other = this.#otherAddress();
    this.#hasChosen ||= other !== undefined;
    this.#lastAddress = other ?? this.#lastAddress;
    this.#crowdedHost = this.#latest?.host;
  }

  /** Opens a session on one path, without making it the one in use. `avoided` is a host that should not answer. */
  async #enter(address: string, avoided = this.#crowdedHost): Promise<HostConnection> {
    const { contest, memory } = this.#store;
    const node = nodeOfChannel(address);
    const send = node && this.spares?.sendTo(node);
    if (node !== undefined && send === undefined) throw new NodeError(UNREACHABLE, "the channel has closed");
    const connection = await HostConnection.enter(
      address,
      this.#keyFor,
      contest,
      memory.device(),
      this.#latest?.invitation,
      send && onlyCarried(send, () => this.#isOrganizersMachine(node)),
      avoided,
    );

    if (node !== undefined && connection.host !== node)
      throw new NodeError(UNREACHABLE, "another machine has answered");
    connection.contest = withKnownTransfers(memory, connection.contest, connection.invitation.authorities);
    // A carrier's clock is not believed, because a rival could use it to make a submission look late.
    if (isCarrier(connection)) connection.offsetMs = this.#latest?.offsetMs ?? 0;
    return connection;
  }

  #otherAddress(): string | undefined {
    const others = this.#store.hosts.filter(
      ({ node, addresses }) => node !== this.#latest?.host && addresses.length > 0,
    );
    return others[Math.floor(Math.random() * others.length)]?.addresses[0];
  }

  /** Whether the node is one of the organizer's machines. */
  #isOrganizersMachine(node: NodeId | undefined): boolean {
    return node !== undefined && this.#latest?.readers().includes(node) === true;
  }

  #channels(): readonly string[] {
    return (this.spares?.nodes.peek() ?? []).map(channelAddress);
  }

  /** In random order to spread the load. Each host's best address comes before any second one. */
  #addressesOf(hosts: readonly GuestHost[]): readonly string[] {
    const ranked = hosts.flatMap(({ addresses }) =>
      addresses.map((address, index) => ({ address, rank: index + Math.random() })),
    );
    return ranked.sort((a, b) => a.rank - b.rank).map(({ address }) => address);
  }

  /** A channel comes first, because it is known to work, and an address behind a router never answers. */
  #organizersPaths(): readonly string[] {
    const channels = this.#channels().filter((address) => this.#isOrganizersMachine(nodeOfChannel(address)));
    return [...channels, ...this.#addressesOf(this.#store.hosts.filter(({ node }) => this.#isOrganizersMachine(node)))];
  }

  /** Tries the last host, the page's own, the organizer's other machines, and only then contestants'. */
  async #enterAny(): Promise<HostConnection> {
    // A carrier that has lost the page's stream once comes after the other one.
    const wasCarried =
      nodeOfChannel(this.#lastAddress) !== undefined && !this.#isOrganizersMachine(nodeOfChannel(this.#lastAddress));
    const channels = this.#channels().toSorted(
      (a, b) => Number(a === this.#lastAddress) - Number(b === this.#lastAddress),
    );
    const others = this.#addressesOf([...this.#store.hosts, ...this.#others.peek()]);
    const paths = new Set([
      ...(wasCarried ? [] : [this.#lastAddress]),
      this.#home,
      ...this.#organizersPaths(),
      ...channels,
      ...others,
    ]);

    // An attempt that is slow keeps running, and may still win after all paths have been tried.
    const attempts: Promise<HostConnection>[] = [];
    for (const address of paths) {
      const attempt = this.#enter(address);
      attempts.push(attempt);
      const entered = await this.#awaitBriefly(attempt);
      if (entered !== undefined) return this.#adopt(entered);
      this.#hasChosen = false;
    }
    if (this.#lastResort !== undefined)
      attempts.push(this.#lastResort().then(async (address) => await this.#enter(address)));
    try {
      return this.#adopt(await Promise.any(attempts));
    } catch (error) {
      this.#step({ type: "exhausted" }, this.#store.hosts);
      const [fault] = (error as AggregateError).errors as readonly unknown[];
      this.noteFailure(fault);
      throw new NodeError(UNREACHABLE, fault instanceof Error ? fault.message : "no host answers");
    }
  }

  /**
   * A host that is switched off does not refuse connections, so the next one is tried after a short wait. The first
   * connection gets more time.
   */
  async #awaitBriefly(attempt: Promise<HostConnection>): Promise<HostConnection | undefined> {
    const timeoutMs = this.#latest === undefined ? ENTER_MS_MAX : NEXT_HOST_MS;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const timeout = new Promise<undefined>((resolve) => {
      timer = setTimeout(() => resolve(undefined), timeoutMs);
    });
    const entered = await Promise.race([attempt.catch(logRoutine(FETCH_ERRORS, "connect to a host")), timeout]);
    clearTimeout(timer);
    return entered;
  }

  /** Makes this the connection in use, and learns the other hosts from it. */
  #adopt(connection: HostConnection): HostConnection {
    const { invitation, address } = connection;
    const isTrusted = this.#isTrusted(connection);
    if (isTrusted) this.#store.saveHosts([invitation.host, ...invitation.others]);
    this.#lastAddress = address;
    this.#latest = connection;

    const via = nodeOfChannel(address) === undefined ? "address" : "channel";
    const isHome = address === this.#home;
    if (isHome) this.#homeHost = connection.host;
    const isHomeHost = connection.host === this.#homeHost;
    // A carrier could name any address, and the page would offer a button that takes the guest's key there.
    const others = isCarrier(connection) ? this.#store.hosts : invitation.others;
    const host = this.#withWorkingAddress(
      isCarrier(connection) ? { ...invitation.host, addresses: [] } : invitation.host,
    );
    this.#step({ type: "entered", path: { host, via, isHomeHost }, isHome, isOrganizers: isTrusted }, others);

    this.#returnLater(0);
    this.spares?.onOffered(invitation.carriers ?? 0);
    this.#onEntered(connection);
    return connection;
  }

  /** Over HTTP any host can claim a standby's id, so its address must come from a machine that is trusted already. */
  #isTrusted(connection: HostConnection): boolean {
    const { address, host } = connection;
    if (address === this.#home) return true;
    if (!connection.readers().includes(host)) return false;
    const isListed = this.#store.hosts.some(({ node, addresses }) => node === host && addresses.includes(address));
    return isListed || address === this.#typedAddress || nodeOfChannel(address) !== undefined;
  }

  /** After a failover, looks for the home or another of the organizer's machines, at growing intervals. */
  #returnLater(retries: number): void {
    clearTimeout(this.#returnTimer);
    const connection = this.#latest;
    if (connection?.address === this.#home || this.#hasChosen) return;
    this.#returnTimer = inBackground(retryWaitMs(retries, RETURN_RETRIES) + this.spreadMs(), () => {
      const state = this.#state.peek();
      // While the page is offline, each request tries every path anyway.
      if (!("path" in state)) return;
      // At a web address the page can also reload, and show pictures.
      const addresses = this.#organizersPaths().filter((address) => nodeOfChannel(address) === undefined);
      const betterThanChannel = state.path.via === "channel" ? addresses : [];
      void this.#switchToFirst([
        this.#home,
        ...(state.name === "carried" ? this.#organizersPaths() : betterThanChannel),
      ]).then(() => {
        if (this.#latest === connection) this.#returnLater(retries + 1);
      });
    });
  }

  /** Takes the first of these paths that answers, and leaves the one in use alone until then. */
  async #switchToFirst(paths: readonly string[]): Promise<void> {
    const before = this.#latest;
    for (const address of new Set(paths)) {
      const entered = address === this.#lastAddress ? undefined : await this.#awaitBriefly(this.#enter(address));
      if (this.#latest !== before) return;
      if (entered === undefined) continue;
      this.#connecting = Promise.resolve(entered);
      this.#adopt(entered);
      for (const listener of this.#onReplaced) listener();
      return;
    }
  }

  #step(event: ConnectionEvent, others: readonly GuestHost[]): void {
    batch(() => {
      this.#state.value = nextState(this.#state.peek(), event);
      this.#others.value = others;
      this.carriedPeriods.onState(this.#state.peek(), currentTime() + (this.#latest?.offsetMs ?? 0));
    });
  }

  /** Puts the address that works from this browser first. */
  #withWorkingAddress(host: GuestHost): GuestHost {
    if (nodeOfChannel(this.#lastAddress) !== undefined) return host;
    return { ...host, addresses: [...new Set([this.#lastAddress, ...host.addresses])] };
  }
}

/** What a carrier may not do has to wait like anything else in an outage, but the path itself works. */
function unlessNotCarried(error: unknown): unknown {
  return error instanceof NodeError && error.code === NOT_CARRIED.code ? asOutage(error) : error;
}

/** True if the host has restarted or dropped the session. */
export function isUnknown(error: unknown): boolean {
  return error instanceof NodeError && error.code === "DIKAST_GUEST_UNKNOWN";
}
