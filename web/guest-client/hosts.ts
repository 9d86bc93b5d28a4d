/** The hosts of a guest: one at a time, and the next one when it has gone. */
import { signal } from "@preact/signals-core";
import type { GuestHost } from "../../src/api/operations/guests.ts";
import { UNREACHABLE, isUnreachable, NodeError } from "../transport.ts";
import { ENTER_MS_MAX, HostConnection } from "./host.ts";
import type { GuestStore } from "./store.ts";

/** Where a guest is, and where it can go on. */
export interface HostStatus {
  /** Null: none answers; all are tried again and again. */
  readonly host: GuestHost | null;
  readonly others: readonly GuestHost[];
  /** This page came from another host, which is away: a reload would find nothing. Open `Guest.addressAt` there. */
  readonly hasSwitchedHost: boolean;
}

const NEXT_MS = 3_000;
const FIRST_WATCH_MS = 2_000;
const WATCH_MS = 30_000;
/** While it knows of no other one: hosts that have just started find each other. */
const ALONE_WATCH_MS = 4_000;

export class Hosts {
  readonly status = signal<HostStatus>({ host: null, others: [], hasSwitchedHost: false });
  /** That served the page. */
  readonly #home: string;
  readonly #store: GuestStore;
  readonly #onEntered: (connection: HostConnection) => void;
  #connecting: Promise<HostConnection> | undefined;
  #known: HostConnection | undefined;
  #last: string;

  constructor(home: string, store: GuestStore, onEntered: (connection: HostConnection) => void) {
    this.#home = home;
    this.#last = home;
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

  /** What the last host told of the contest holds, also while none answers. @throws NodeError when none ever has */
  async known(): Promise<HostConnection> {
    return this.#known ?? (await this.connect());
  }

  /** The next question enters anew. */
  disconnect(): void {
    this.#connecting = undefined;
  }

  /** It has gone; meanwhile there may be another one. */
  async lost(connection: HostConnection): Promise<void> {
    const current = await this.#connecting?.catch(() => undefined);
    if (current === connection) this.disconnect();
  }

  /** Once more at a host that lost the session, or at another one. @throws NodeError; the signal's reason */
  async ask<T>(work: (connection: HostConnection) => Promise<T>, stop?: AbortSignal): Promise<T> {
    const connection = await this.connect();
    try {
      return await work(connection);
    } catch (error) {
      stop?.throwIfAborted();
      if (!isUnreachable(error) && !isUnknown(error)) throw error;
      await this.lost(connection);
      return await work(await this.connect());
    }
  }

  /** Hosts come and go while a page is open. @returns what ends it */
  watch(connection: HostConnection, onClosed: (closed: string | null) => void): () => void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isLeft = false;
    const poll = async (): Promise<void> => {
      const { host, others, closed } = await connection.ask("hosts", {});
      this.#store.saveHosts([host, ...others]);
      this.status.value = { ...this.status.peek(), host: this.#reached(host), others };
      onClosed(closed);
    };
    const again = (inMs: number): void => {
      if (isLeft) return;
      // Not a whole classroom at the same moment.
      timer = setTimeout(() => void poll().then(next, next), inMs * (0.5 + Math.random()));
    };
    const next = (): void => again(this.status.peek().others.length === 0 ? ALONE_WATCH_MS : WATCH_MS);
    again(FIRST_WATCH_MS);
    return () => {
      isLeft = true;
      clearTimeout(timer);
    };
  }

  /** Beside the one in use; undefined: none is known. @throws NodeError when it does not answer */
  async another(): Promise<HostConnection | undefined> {
    const known = this.#store.hosts.flatMap(({ addresses }) => addresses.slice(0, 1));
    const others = known.filter((address) => address !== this.#last);
    const address = others[Math.floor(Math.random() * others.length)];
    return address === undefined
      ? undefined
      : await HostConnection.enter(address, this.#store.key(), this.#store.contest);
  }

  /** The last one, the page's own, then the others in any order, so that a classroom spreads. */
  async #enterAny(): Promise<HostConnection> {
    // A machine with two networks has an address in each: first the best one of every host, then the next ones.
    const others = this.#store.hosts.flatMap(({ addresses }) =>
      addresses.map((address, index) => ({ address, at: index + Math.random() })),
    );
    const shuffled = others.sort((a, b) => a.at - b.at);
    const attempts: Promise<HostConnection>[] = [];
    for (const address of new Set([this.#last, this.#home, ...shuffled.map((each) => each.address)])) {
      // The page is its host's: the contest that it serves is the one.
      const wanted = address === this.#home ? null : this.#store.contest;
      const attempt = HostConnection.enter(address, this.#store.key(), wanted);
      attempts.push(attempt);
      const entered = await this.#within(attempt);
      if (entered !== undefined) return this.#entered(entered);
    }
    try {
      return this.#entered(await Promise.any(attempts));
    } catch (error) {
      this.status.value = { host: null, others: this.#store.hosts, hasSwitchedHost: true };
      const [fault] = (error as AggregateError).errors as readonly unknown[];
      throw new NodeError(UNREACHABLE, fault instanceof Error ? fault.message : "no host answers");
    }
  }

  /** A machine that was switched off refuses nothing: the next one is asked soon. At first the page's own host may take its time. */
  async #within(attempt: Promise<HostConnection>): Promise<HostConnection | undefined> {
    const timeoutMs = this.#known === undefined ? ENTER_MS_MAX : NEXT_MS;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const timeout = new Promise<undefined>((resolve) => {
      timer = setTimeout(() => resolve(undefined), timeoutMs);
    });
    const entered = await Promise.race([attempt.catch(() => undefined), timeout]);
    clearTimeout(timer);
    return entered;
  }

  #entered(connection: HostConnection): HostConnection {
    const { invitation, contest, address } = connection;
    const { host, others } = invitation;
    this.#store.saveContest(contest.id);
    this.#store.saveHosts([host, ...others]);
    this.#last = address;
    this.#known = connection;
    this.status.value = { host: this.#reached(host), others, hasSwitchedHost: address !== this.#home };
    this.#onEntered(connection);
    return connection;
  }

  /** Links to it begin with the address that works here. */
  #reached(host: GuestHost): GuestHost {
    return { ...host, addresses: [...new Set([this.#last, ...host.addresses])] };
  }
}

/** The host has restarted, or forgotten the browser. */
export function isUnknown(error: unknown): boolean {
  return error instanceof NodeError && error.code === "DIKAST_GUEST_UNKNOWN";
}
