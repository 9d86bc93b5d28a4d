/** Keeps channels open to two other machines of the contest, before anything fails (guests.md, "Second paths"). */
import { signal } from "@preact/signals-core";
import { currentTime, timeoutSignal } from "../../system/clock/index.ts";
import { BROWSER_ERRORS, FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { fromBase64, toBase64 } from "../../protocol/model/base64.ts";
import { decode, encode } from "../../protocol/model/codec.ts";
import type { NodeId } from "../../protocol/model/ids.ts";
import {
  CHANNEL_ANSWER_KIND,
  CHANNEL_MESSAGE_BYTES_MAX,
  CHANNEL_OFFER_KIND,
  channelAnswer,
  channelOffer,
  CHANNELS_OF_PAGE,
  type Description,
} from "../../protocol/model/messages/channels.ts";
import {
  decodeMessage,
  encodeMessage,
  nobleVerifier,
  signMessage,
  verifyMessage,
} from "../../protocol/model/signing.ts";
import type { ChannelFault } from "../../protocol/model/second-paths.ts";
import { isCarrier, nodeOfChannel } from "./carriers.ts";
import { Channel, type PeerClass } from "./channel.ts";
import type { HostConnection, Send } from "./host.ts";
import type { GuestKey } from "./key.ts";
import { inBackground, retryWaitMs } from "./retrying.ts";
import { NodeError, UNREACHABLE } from "./transport.ts";

/** Where UDP is blocked no channel ever opens, so the attempts become rare. */
const RETRIES = { firstMs: 4_000, limitMs: 600_000 };
/** If the host knows no other machine, the schedule begins this far in. */
const ALONE_RETRIES = 5;
const REQUEST_MS_MAX = 10_000;
/**
 * The first round ends after this many failures, and later ones after one. Each attempt costs the host a few kilobytes,
 * and in a crowd most pages may find every carrier full.
 */
const FIRST_FAILURES_MAX = 4;
/** A host names at most this many. */
const OFFERED_MAX = 8;

const CHANNEL_ERRORS = [FETCH_ERRORS, BROWSER_ERRORS, UNREACHABLE];

export interface SpareOptions {
  readonly PeerConnection: PeerClass;
  readonly key: () => GuestKey;
  /** The session through which offers go. @throws NodeError */
  readonly connect: () => Promise<HostConnection>;
  readonly spreadMs: () => number;
}

export class SparePaths {
  /** The machines to which a channel is open. */
  readonly nodes = signal<readonly NodeId[]>([]);
  /** Why the last attempt has failed, unless a channel has opened since. */
  readonly fault = signal<ChannelFault | undefined>(undefined);
  readonly #options: SpareOptions;
  readonly #channels = new Map<NodeId, Channel>();
  readonly #failures = new Map<NodeId, number>();
  #stun: readonly string[] = [];
  #offered = 0;
  #state: "idle" | "waiting" | "filling" | "stale" | "stopped" = "idle";
  #timer: ReturnType<typeof setTimeout> | undefined;
  #retries = 0;

  constructor(options: SpareOptions) {
    this.#options = options;
  }

  sendTo(node: NodeId): Send | undefined {
    return this.#channels.get(node)?.send;
  }

  /** Call this when the guest has a name, or a host. */
  review(): void {
    if (this.#state === "stopped") return;
    const isAlone = this.#offered === 0;
    this.#retries = isAlone ? ALONE_RETRIES : 0;
    if (this.#state === "filling" || this.#state === "stale") this.#state = "stale";
    else this.#fillAfter(isAlone ? retryWaitMs(this.#retries, RETRIES) : this.#options.spreadMs());
  }

  /** A new machine may be a standby, which is worth more than any carrier. */
  onOffered(count: number): void {
    const isMore = count > this.#offered;
    this.#offered = count;
    if (isMore && this.#state !== "idle") this.review();
  }

  stop(): void {
    this.#state = "stopped";
    clearTimeout(this.#timer);
    for (const channel of this.#channels.values()) channel.close();
  }

  #fillAfter(waitMs: number): void {
    this.#state = "waiting";
    clearTimeout(this.#timer);
    this.#timer = inBackground(waitMs, () => {
      this.#state = "filling";
      void this.#fill()
        .catch(logRoutine(CHANNEL_ERRORS, "open a second path"))
        .then((isDone) => this.#onFilled(isDone === true));
    });
  }

  #onFilled(isDone: boolean): void {
    if (this.#state === "stopped") return;
    if (this.#state === "stale") return this.#fillAfter(retryWaitMs(0));
    // A tab that does not listen is never told of new machines, so it looks now and then.
    this.#fillAfter(retryWaitMs(isDone ? Infinity : this.#retries, RETRIES) + this.#options.spreadMs());
    this.#retries += 1;
  }

  /** Returns whether the page has all the channels that it wants. @throws NodeError */
  async #fill(): Promise<boolean> {
    const host = await this.#options.connect();
    // A channel to the machine that answers at its address again is no second path.
    if (nodeOfChannel(host.address) === undefined && this.#channels.has(host.host)) this.#drop(host.host);
    const reply = await host.ask("carriers", {}, undefined, timeoutSignal(REQUEST_MS_MAX));
    // A rival could name a third party's server.
    if (!isCarrier(host)) this.#stun = reply.stun;
    const readers = host.readers();
    const isStandby = (node: NodeId): boolean => readers.includes(node);
    const spares = (): readonly NodeId[] => [...this.#channels.keys()].filter((node) => node !== host.host);
    const isWanted = (node: NodeId): boolean =>
      (isStandby(node) ? spares().filter(isStandby) : spares()).length < CHANNELS_OF_PAGE;
    const failuresOf = (node: NodeId): number => this.#failures.get(node) ?? 0;
    const offered = reply.carriers.slice(0, OFFERED_MAX).filter((node) => !this.#channels.has(node));
    const ordered = offered.toSorted(
      (a, b) => failuresOf(a) - failuresOf(b) || Number(isStandby(b)) - Number(isStandby(a)),
    );
    let failuresLeft = this.#retries === 0 ? FIRST_FAILURES_MAX : 1;
    for (const node of ordered) {
      if (failuresLeft === 0 || !isWanted(node)) continue;
      await this.#open(host, node);
      if (!this.#channels.has(node)) failuresLeft -= 1;
    }
    const surplus = spares().length - CHANNELS_OF_PAGE;
    for (const node of spares()
      .filter((each) => !isStandby(each))
      .slice(0, Math.max(0, surplus)))
      this.#drop(node);
    return spares().length >= CHANNELS_OF_PAGE && !offered.some((node) => !this.#channels.has(node) && isWanted(node));
  }

  async #open(host: HostConnection, node: NodeId): Promise<void> {
    const channel = new Channel(this.#options.PeerConnection, this.#stun);
    try {
      await channel.open(async (offer) => await this.#exchange(host, node, offer));
    } catch (error) {
      logRoutine(CHANNEL_ERRORS, "open a channel")(error);
      this.fault.value = this.#channels.size === 0 ? channel.fault : undefined;
      if (this.#failures.size > OFFERED_MAX ** 2) this.#failures.clear();
      return void this.#failures.set(node, (this.#failures.get(node) ?? 0) + 1);
    }
    if (this.#state === "stopped") return channel.close();
    this.fault.value = undefined;
    this.#channels.set(node, channel);
    this.nodes.value = [...this.#channels.keys()];
    void channel.closed.then(() => {
      if (this.#channels.get(node) !== channel) return;
      this.#drop(node);
      this.review();
    });
  }

  #drop(node: NodeId): void {
    const channel = this.#channels.get(node);
    this.#channels.delete(node);
    this.nodes.value = [...this.#channels.keys()];
    channel?.close();
  }

  /** The host only passes the descriptions on. The node's signature binds its certificate to this very offer. */
  async #exchange(host: HostConnection, node: NodeId, description: Description): Promise<Description> {
    const contest = host.contest.id;
    const body = encode(channelOffer, { node, at: Math.round(currentTime() + host.offsetMs), description });
    const offer = toBase64(encodeMessage(signMessage(this.#options.key().signer, contest, CHANNEL_OFFER_KIND, body)));
    const { answer } = await host.ask("open-channel", { offer }, undefined, timeoutSignal(REQUEST_MS_MAX));
    const message = answer === null ? undefined : decodeMessage(fromBase64(answer), CHANNEL_MESSAGE_BYTES_MAX);
    const isSigned =
      message?.kind === CHANNEL_ANSWER_KIND &&
      message.signer === node &&
      verifyMessage(nobleVerifier, contest, message);
    const answered = isSigned ? decode(channelAnswer, message.body, CHANNEL_MESSAGE_BYTES_MAX) : undefined;
    if (answered?.offer !== description.fingerprint) throw new NodeError(UNREACHABLE, "that machine takes no channel");
    return answered.description;
  }
}
