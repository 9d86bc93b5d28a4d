/**
 * Downloads a bundle (a problem's or a compiler's files) from all peers that have any of it, several at once, slow ones
 * last. The bundle's index has the hash of each chunk, so a chunk is verified on its own and offered to others at once.
 * A peer's `have` is the bitmap of its chunks.
 *
 * - Peers that have only a part are preferred, because everybody needs those that have it all.
 * - A sage is spared: it may decline a chunk that it has sent before, unless the request insists.
 * - A chunk is never fetched through a relay that has it, because the relay would carry it twice.
 * - If a peer takes much longer for a chunk than another would, that one is asked as well. This is a hedge, and the
 *   first copy counts.
 */
import { currentTime, delay } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { PeerTiming } from "../../../protocol/model/machine.ts";
import { timingOf } from "../network/direct-messages.ts";
import type { Libp2pHost } from "../network/host.ts";
import { BUNDLE_CHUNK_BYTES, BUNDLE_STREAMS_PER_PEER_MAX } from "../network/limits.ts";
import { bestConnection, routeOf } from "../network/paths.ts";
import { shuffled } from "../network/shuffled.ts";
import { type BundleFiles, openIndex, type PartialBundle } from "./bundle-files.ts";
import { sparingMs, type Swarm } from "./sparing.ts";
import { Turns } from "./turns.ts";
import { CHUNKS_WANTED_MAX, hasBit } from "./wire.ts";
import { expectedDelayMs, slowAfterMs } from "../../../sessions/sending/index.ts";
import { PeerStream } from "./peer-stream.ts";

/** Peers asked at the same time for one bundle. */
const SOURCES_MAX = 6;
/** The number of chunks per request, which leaves others to be requested from other peers. */
const WANTED_PER_QUESTION = 24;
/** A peer with nothing new is asked again after this. */
const ASK_AGAIN_MS = 120;
/**
 * After this many requests without a chunk, a peer is replaced by another; sooner if only a few are asked at a time.
 */
const EMPTY_REPLIES_MAX = 12;
const EMPTY_REPLIES_OF_FEW_MAX = 3;
/** After this long without progress, peers are also asked for the chunks that they would leave to others. */
const INSIST_MS = 1_500;
/** A sage with nothing new is left alone for this long for each contestant, because they all ask it. */
const SAGE_REST_MS = 30;
/** After this long without progress, the attempt ends. */
const STALLED_MS = 8_000;
/** A peer that failed is not asked again for this long. */
const FAILED_MS = 3_000;
/** What a chunk is assumed to take from a contestant that has not been timed yet. That is about 2 Mbit/s. */
const UNMEASURED_CHUNK_MS = 1_000;
const TICK_MS = 100;
/** A bitmap without chunks. In `#lastHave`, this very object marks a peer that has failed. */
const NOTHING = new Uint8Array();

export interface FetchOptions {
  readonly host: Libp2pHost;
  readonly files: BundleFiles;
  /** Connected peers; called again as peers come and go. */
  readonly sources: () => readonly NodeId[];
  /**
   * Says which peers are sages, and how many contestants there are. Without it, sages are asked like any other peer.
   */
  readonly swarm?: Swarm | undefined;
  /** While it holds, the bundle is not needed yet, and peers send it only if they have capacity to spare. */
  readonly isSpare?: () => boolean;
  /** The default is what the host's uplink has timed. */
  readonly timingOf?: (peer: NodeId) => PeerTiming | undefined;
  readonly signal: AbortSignal;
  readonly onProgress?: (chunksDone: number, chunksTotal: number) => void;
}

/** An attempt has one stream to each peer at most. With more attempts at once, the peers would refuse streams. */
const attempts = new WeakMap<Libp2pHost, Turns>();

/** Makes one attempt with the connected peers, and returns whether the bundle is complete. Fetched chunks are kept. */
export async function fetchBundle(id: Hash, options: FetchOptions): Promise<boolean> {
  const { files, host } = options;
  if (await files.isComplete(id)) return true;
  const turns = attempts.get(host) ?? new Turns(BUNDLE_STREAMS_PER_PEER_MAX);
  attempts.set(host, turns);
  const endTurn = await turns.take();
  return await attempt(id, options).finally(endTurn);
}

async function attempt(id: Hash, options: FetchOptions): Promise<boolean> {
  const { files, signal } = options;
  // Another caller may have fetched it during the wait.
  if (await files.isComplete(id)) return true;
  const stored = await files.index(id);
  const fetched = stored === undefined ? await findIndex(id, options) : undefined;
  const encoded = stored?.encoded ?? fetched?.encoded;
  if (encoded === undefined || signal.aborted) return false;
  const partial = await files.resume(id, encoded);
  if (partial === undefined) return false;
  try {
    await new Download(partial, options, fetched?.peer).run();
  } finally {
    await partial.close();
  }
  return partial.missing.size === 0;
}

/** Asks one peer after another for the index, direct ones first. A peer with the index has chunks too, or soon will. */
async function findIndex(
  id: Hash,
  options: FetchOptions,
): Promise<{ readonly encoded: Uint8Array; readonly peer: NodeId } | undefined> {
  const isRelayed = (peer: NodeId): number => Number(relayTo(options.host, peer) !== undefined);
  for (const peer of shuffled(options.sources()).sort((a, b) => isRelayed(a) - isRelayed(b))) {
    if (options.signal.aborted) return undefined;
    const source = await PeerStream.open(peer, options).catch(logRoutine(NETWORK_ERRORS, "ask a peer for a bundle"));
    try {
      const reply = await source?.ask(id, [], { index: true, insist: false });
      if (reply !== undefined && reply.index.length > 0 && openIndex(id, reply.index) !== undefined)
        return { encoded: reply.index, peer };
    } catch (error) {
      // Another peer may have it.
      logRoutine(NETWORK_ERRORS, "ask a peer for a bundle's index")(error);
    } finally {
      source?.close();
    }
  }
  return undefined;
}

class Download {
  readonly #partial: PartialBundle;
  readonly #options: FetchOptions;
  /** The peers that are being asked now. `have` is undefined until a peer's first reply. */
  readonly #active = new Map<NodeId, { have: Uint8Array | undefined }>();
  /** What each peer had when it last answered; empty if it failed. */
  readonly #lastHave = new Map<NodeId, Uint8Array>();
  /** When each peer may be asked again. */
  readonly #restUntilMs = new Map<NodeId, number>();
  /** Chunks that have been requested and have not arrived. */
  readonly #requested = new Set<number>();
  /** The requested chunks that a second contestant has been asked for. */
  readonly #hedged = new Set<number>();
  /** The chunks that each peer owes, and since when the next one is awaited. */
  readonly #awaited = new Map<NodeId, { readonly chunks: ReadonlySet<number>; readonly sinceMs: number }>();
  /** How long each peer took for its last chunk. */
  readonly #chunkMs = new Map<NodeId, number>();
  readonly #openStreams = new Set<PeerStream>();
  /** When bytes of a chunk last arrived. */
  #progressAt = currentTime();
  /** When a chunk last arrived without insisting at a sage. */
  #sharedProgressAt = currentTime();
  /** Varies how long sages are spared, so that not all nodes insist at once. */
  readonly #jitter = Math.random();
  /** An error of the disk, which ends the download. */
  #failure: Error | undefined;
  /** The peer to ask first. */
  #firstPeer: NodeId | undefined;

  constructor(partial: PartialBundle, options: FetchOptions, first: NodeId | undefined) {
    this.#partial = partial;
    this.#options = options;
    this.#firstPeer = first;
  }

  /** @throws when the disk cannot be written. */
  async run(): Promise<void> {
    const working = new Set<Promise<void>>();
    while (!this.#isOver()) {
      const nowMs = currentTime();
      // Each pass gives the free places to peers that are neither being asked nor resting.
      const free = shuffled(this.#sources()).filter(
        (peer) => !this.#active.has(peer) && (this.#restUntilMs.get(peer) ?? 0) <= nowMs,
      );
      if (this.#firstPeer !== undefined && free.includes(this.#firstPeer)) free.unshift(this.#firstPeer);
      this.#firstPeer = undefined;

      const chosen = new Set(this.#slowLast(free).slice(0, Math.max(0, this.#sourcesMax() - this.#active.size)));
      // Slow peers may hold all the places.
      for (const peer of free) if (this.#isSage(peer) && this.#overdueFor(peer).length > 0) chosen.add(peer);
      for (const peer of chosen) {
        this.#active.set(peer, { have: undefined });
        const work = this.#fetchFrom(peer).finally(() => {
          this.#active.delete(peer);
          working.delete(work);
        });
        working.add(work);
      }

      await Promise.race([...working, delay(TICK_MS)]);
      if (working.size === 0 && this.#isNoPeerLeft()) break;
    }

    // A slow peer may still be sending what a faster one has supplied.
    if (this.#partial.missing.size === 0) for (const source of this.#openStreams) source.close();
    await Promise.all(working);
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** How long a chunk from the peer is expected to take. A sage counts as fast at first: it declines if it is busy. */
  #delayOf(peer: NodeId, untimedMs = UNMEASURED_CHUNK_MS): number {
    const timing = this.#options.timingOf?.(peer) ?? timingOf(this.#options.host, peer);
    const chunkMs = this.#chunkMs.get(peer);
    // One lost packet can spoil the rate of a peer's short bursts, so that is only a first guess.
    if (chunkMs !== undefined || this.#isSage(peer)) return expectedDelayMs(timing, 0, chunkMs);
    return expectedDelayMs(timing, BUNDLE_CHUNK_BYTES, timing?.bytesPerSecond === undefined ? untimedMs : 0);
  }

  /**
   * Moves slow peers to the end. The others keep their random order, or everyone would ask the same peer. Sages neither
   * count as slow nor set the standard.
   */
  #slowLast(peers: readonly NodeId[]): readonly NodeId[] {
    // Only slow peers may have what is missing.
    if (currentTime() - this.#progressAt > INSIST_MS) return peers;
    const delays = peers.filter((peer) => !this.#isSage(peer)).map((peer) => this.#delayOf(peer));
    // A peer that has not been timed must get its chance.
    const limitMs = Math.max(UNMEASURED_CHUNK_MS, slowAfterMs(Math.min(...delays)));
    const slow = new Set(peers.filter((peer) => !this.#isSage(peer) && this.#delayOf(peer) > limitMs));
    return [...peers.filter((peer) => !slow.has(peer)), ...slow];
  }

  /** Leaves out the peers behind a relay that has the whole bundle, or that has not been asked yet. */
  #sources(): readonly NodeId[] {
    return this.#options.sources().filter((peer) => {
      const atRelay = this.#haveAtRelay(peer);
      return atRelay !== undefined && !this.#isWhole(atRelay);
    });
  }

  /** Empty for a direct peer; undefined if its relay has not been asked yet. */
  #haveAtRelay(peer: NodeId): Uint8Array | undefined {
    const relay = relayTo(this.#options.host, peer);
    return relay === undefined ? NOTHING : this.#lastHave.get(relay);
  }

  /** A few chunks are not worth opening a stream to every peer. */
  #sourcesMax(): number {
    return Math.min(SOURCES_MAX, this.#partial.missing.size);
  }

  /** Whether the peer has sent so many replies without a chunk that another should get its place. */
  #givesTooLittle(peer: NodeId, emptyReplies: number): boolean {
    const have = this.#active.get(peer)?.have;
    const hasNothing = have !== undefined && have.every((byte) => byte === 0);
    return (
      emptyReplies >= (hasNothing || this.#sourcesMax() < SOURCES_MAX ? EMPTY_REPLIES_OF_FEW_MAX : EMPTY_REPLIES_MAX)
    );
  }

  /** Whether there are peers that could be asked instead. */
  #othersWait(): boolean {
    const nowMs = currentTime();
    return this.#sources().some((peer) => !this.#active.has(peer) && (this.#restUntilMs.get(peer) ?? 0) <= nowMs);
  }

  /** True if every peer has recently failed or disconnected. */
  #isNoPeerLeft(): boolean {
    const soonMs = currentTime() + FAILED_MS / 2;
    const hasFailed = (peer: NodeId): boolean =>
      this.#lastHave.get(peer) === NOTHING && (this.#restUntilMs.get(peer) ?? 0) > soonMs;
    return this.#options.sources().every(hasFailed);
  }

  #isOver(): boolean {
    // A bundle that is not needed yet is put off at the point where another download would insist.
    if (this.#options.isSpare?.() === true && currentTime() - this.#progressAt > INSIST_MS) return true;
    if (this.#partial.missing.size === 0 || this.#options.signal.aborted || this.#failure !== undefined) return true;
    // A stalled download ends only after insisting at the sages has had its chance.
    return currentTime() - this.#progressAt > STALLED_MS && this.#sparingLeftMs() < -FAILED_MS;
  }

  #isSage(peer: NodeId): boolean {
    return this.#options.swarm?.isSage(peer) === true;
  }

  /** How much longer to wait for other peers before insisting at a sage. Negative once that time is over. */
  #sparingLeftMs(): number {
    const { host, swarm, sources } = this.#options;
    const hasNeighbour = sources().some((peer) => !this.#isSage(peer) && relayTo(host, peer) === undefined);
    const waitMs = sparingMs(this.#partial.index.length, swarm?.knownContestants ?? 0, hasNeighbour, this.#jitter);
    return this.#sharedProgressAt + waitMs - currentTime();
  }

  #insistsAt(peer: NodeId): boolean {
    if (this.#options.isSpare?.() === true) return false;
    if (this.#isSage(peer)) return this.#sparingLeftMs() <= 0;
    return currentTime() - this.#progressAt > INSIST_MS || this.#sources().length === 1;
  }

  #restMsOf(peer: NodeId): number {
    if (!this.#isSage(peer)) return ASK_AGAIN_MS;
    const leftMs = this.#sparingLeftMs();
    return Math.min(leftMs > 0 ? leftMs : INSIST_MS, SAGE_REST_MS * (this.#options.swarm?.knownContestants ?? 0));
  }

  /** Asks one peer until it has nothing more to give or fails, and then lets it rest. */
  async #fetchFrom(peer: NodeId): Promise<void> {
    let source: PeerStream | undefined;
    try {
      source = await PeerStream.open(peer, this.#options);
      this.#openStreams.add(source);
      for (let emptyReplies = 0; !this.#isOver() && emptyReplies < EMPTY_REPLIES_MAX; ) {
        const outcome = await this.#askOnce(peer, source);
        if (outcome === "bad") return;
        if (outcome === "some") emptyReplies = 0;
        else {
          emptyReplies += 1;
          // The first request only asks which chunks the peer has.
          if (emptyReplies > 1) await delay(ASK_AGAIN_MS);
          if (emptyReplies > 1 && this.#isSage(peer)) break;
          if (this.#givesTooLittle(peer, emptyReplies) && this.#othersWait()) break;
        }
      }
      this.#restUntilMs.set(peer, currentTime() + this.#restMsOf(peer));
    } catch (error) {
      if (isDiskError(error)) this.#failure = error;
      this.#lastHave.set(peer, NOTHING);
      this.#restUntilMs.set(peer, currentTime() + FAILED_MS);
    } finally {
      if (source !== undefined) this.#openStreams.delete(source);
      source?.close();
    }
  }

  /** Sends one request, and stores the chunks that come. `bad` means that the peer has broken the protocol. */
  async #askOnce(peer: NodeId, source: PeerStream): Promise<"some" | "none" | "bad"> {
    // Chunks that no other peer was asked for come first. If there are none, the request is a hedge.
    const state = this.#active.get(peer);
    const unasked = this.#wantedFrom(peer);
    const overdue = unasked.length > 0 ? [] : this.#overdueFor(peer).filter((chunk) => this.#canGive(peer, chunk));
    const isHedge = overdue.length > 0;
    const wanted = isHedge ? overdue.slice(0, WANTED_PER_QUESTION) : unasked;

    // The chunks are marked, so that other peers are not asked for them meanwhile.
    const requested = isHedge ? this.#hedged : this.#requested;
    // The sage may turn out to be slow too, so a contestant can still be the third.
    const marked = new Set(isHedge && this.#isSage(peer) ? [] : wanted.filter((chunk) => !requested.has(chunk)));
    for (const chunk of marked) requested.add(chunk);
    // Each chunk is released only once, because another peer may have been asked for it since.
    const reserved = new Set(wanted);
    const release = (chunk: number): void => {
      reserved.delete(chunk);
      if (marked.delete(chunk)) requested.delete(chunk);
    };

    try {
      this.#awaited.set(peer, { chunks: reserved, sinceMs: currentTime() });
      const insist = !isHedge && this.#insistsAt(peer);
      const noteProgress = (): void => {
        this.#progressAt = currentTime();
        if (!insist || !this.#isSage(peer)) this.#sharedProgressAt = this.#progressAt;
      };
      const reply = await source.ask(this.#partial.index.id, wanted, { index: false, insist });
      if (reply === undefined) return this.#distrust(peer);
      if (state !== undefined) state.have = reply.have;
      this.#lastHave.set(peer, reply.have);

      // The reply names the chunks that will follow. The rest are free for other peers again.
      const coming = new Set(reply.chunks);
      if (reply.chunks.some((chunk) => !wanted.includes(chunk))) return this.#distrust(peer);
      for (const chunk of wanted) if (!coming.has(chunk)) release(chunk);

      for (const chunk of reply.chunks) {
        const sinceMs = currentTime();
        const bytes = await source.chunk(noteProgress);
        this.#chunkMs.set(peer, currentTime() - sinceMs);
        this.#awaited.set(peer, { chunks: reserved, sinceMs: currentTime() });
        const isValid = await this.#partial.put(chunk, bytes);
        release(chunk);
        if (!isValid) return this.#distrust(peer);
        noteProgress();
        const total = this.#partial.index.chunkHashes.length;
        this.#options.onProgress?.(total - this.#partial.missing.size, total);
      }
      return reply.chunks.length > 0 ? "some" : "none";
    } finally {
      this.#awaited.delete(peer);
      for (const chunk of wanted) release(chunk);
    }
  }

  /** The chunks that wait for a much slower peer. */
  #overdueFor(peer: NodeId): readonly number[] {
    const limitMs = slowAfterMs(this.#delayOf(peer));
    // The second peer may be as slow as the first, so a sage can still be the third.
    const mayAsk = (chunk: number): boolean => this.#isSage(peer) || !this.#hedged.has(chunk);
    const overdue = [...this.#awaited]
      .filter(([owing, { sinceMs }]) => Math.max(currentTime() - sinceMs, this.#delayOf(owing, 0)) > limitMs)
      .flatMap(([, { chunks }]) => [...chunks])
      .filter((chunk) => this.#partial.missing.has(chunk) && mayAsk(chunk));
    return [...new Set(overdue)];
  }

  #canGive(peer: NodeId, chunk: number): boolean {
    const atRelay = this.#haveAtRelay(peer);
    if (atRelay === undefined || hasBit(atRelay, chunk)) return false;
    return hasBit(this.#active.get(peer)?.have ?? NOTHING, chunk);
  }

  /** The peer lies or has a broken disk, so others are used for a while. */
  #distrust(peer: NodeId): "bad" {
    this.#lastHave.set(peer, NOTHING);
    this.#restUntilMs.set(peer, currentTime() + STALLED_MS);
    return "bad";
  }

  /**
   * Picks random chunks that the peer has and that no other was asked for. Picks none while its holdings are unknown,
   * or if others can supply enough.
   */
  #wantedFrom(peer: NodeId): readonly number[] {
    const have = this.#active.get(peer)?.have;
    if (have === undefined) return [];
    const atRelay = this.#haveAtRelay(peer);
    if (atRelay === undefined) return [];
    const free = [...this.#partial.missing].filter(
      (chunk) => !this.#requested.has(chunk) && hasBit(have, chunk) && !hasBit(atRelay, chunk),
    );
    // A contestant with the whole bundle is spared while partial copies keep delivering. A sage decides for itself
    // whether it has capacity to spare.
    const isSpared = this.#isWhole(have) && !this.#isSage(peer);
    if (isSpared && currentTime() - this.#progressAt < ASK_AGAIN_MS * 4 && this.#othersCanGive()) return [];
    return shuffled(free).slice(0, this.#isSage(peer) ? CHUNKS_WANTED_MAX : WANTED_PER_QUESTION);
  }

  #isWhole(have: Uint8Array): boolean {
    const chunks = this.#partial.index.chunkHashes.length;
    for (let chunk = 0; chunk < chunks; chunk += 1) if (!hasBit(have, chunk)) return false;
    return true;
  }

  /** Whether an active peer with only a part of the bundle has a missing chunk that is not requested yet. */
  #othersCanGive(): boolean {
    const missing = [...this.#partial.missing];
    return [...this.#active.values()].some(
      ({ have }) =>
        have !== undefined &&
        have.length > 0 &&
        !this.#isWhole(have) &&
        missing.some((chunk) => hasBit(have, chunk) && !this.#requested.has(chunk)),
    );
  }
}

function isDiskError(error: unknown): error is Error {
  const { code } = error as { readonly code?: unknown };
  return error instanceof Error && typeof code === "string" && /^(ENOSPC|EDQUOT|EIO|EROFS|EACCES)$/.test(code);
}

function relayTo(host: Libp2pHost, peer: NodeId): NodeId | undefined {
  const connection = bestConnection(host, peer);
  const route = connection && routeOf(connection);
  return route?.type === "relayed" ? route.relay : undefined;
}
