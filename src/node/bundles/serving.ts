/**
 * Uploads bundles to peers, a bounded number of answers at a time and in the order of the requests. Of the chunks that
 * a peer wants, it gets those that were sent least often. A chunk that was sent recently is left to the peers that got
 * it, unless a peer insists. A sage gives a crowd each chunk once, unless that takes too long (`demand.ts`).
 */
import type { Connection, Stream } from "@libp2p/interface";
import { currentTime, monotonicTime, timeoutSignal } from "../../../system/clock/index.ts";
import { codec, type Hash, type NodeId } from "../../../protocol/model/index.ts";
import { budgetOf, writeInTurn } from "../network/direct-messages.ts";
import { framePrefix, type Frames, framesOf } from "../network/frames.ts";
import type { Libp2pHost } from "../network/host.ts";
import { BUNDLE_CHUNK_BYTES, BUNDLE_READ_TIMEOUT_MS, BUNDLE_STREAMS_PER_PEER_MAX } from "../network/limits.ts";
import { isLocal } from "../network/paths.ts";
import type { BundleFiles, Holding } from "./bundle-files.ts";
import { Demand } from "./demand.ts";
import { Turns } from "./turns.ts";
import { answer, bitsOf, BUNDLE_PROTOCOL, CHUNKS_PER_ANSWER, question, QUESTION_BYTES_MAX } from "./wire.ts";
import { SpareCopies } from "./spare-copies.ts";
import { SAGE_BYTES_PER_MS } from "./sparing.ts";
import { PeerError } from "../../../system/errors/index.ts";

/** The number of concurrent uploads, which keeps memory to a few MiB and waits short. */
const UPLOADS_MAX = 6;
/** Requests that may wait for their turn. Further ones get no chunks and are repeated. */
const UPLOADS_WAITING_MAX = 256;
/** How often a chunk is uploaded in `GIVEN_WINDOW_MS`. Further peers must ask those that have received it. */
const GIVEN_MAX = 2;
const GIVEN_WINDOW_MS = 60_000;
/** After a chunk's first copy, a sage lets peers spread it for 3 s, or less if it is short, even if they insist. */
const SPREADING_BYTES_PER_MS = BUNDLE_CHUNK_BYTES / 3_000;
/** A slow receiver of the first copy holds the others up for this long at most. */
const FIRST_COPY_MS_MAX = 15_000;
/** Bundles whose chunks are counted; the counts of others are forgotten. */
const COUNTED_BUNDLES_MAX = 128;
/** A stream without a request for this long is closed. */
const IDLE_MS_MAX = 30_000;

export interface BundleCounters {
  uploadedBytes: number;
  uploadedChunks: number;
}

export async function serveBundles(
  host: Libp2pHost,
  files: BundleFiles,
  isSage = (): boolean => false,
  isLocked: (bundle: Hash) => boolean = () => false,
): Promise<BundleCounters> {
  const serving = new Serving(host, files, isSage, isLocked);
  await host.handle(BUNDLE_PROTOCOL, (stream, connection) => serving.serve(stream, connection), {
    maxInboundStreams: BUNDLE_STREAMS_PER_PEER_MAX,
    maxOutboundStreams: BUNDLE_STREAMS_PER_PEER_MAX,
    runOnLimitedConnection: true,
  });
  return serving.counters;
}

interface Given {
  readonly times: Uint32Array;
  /** Until when each chunk is left to the receiver of its first copy. */
  readonly spreadingUntilMs: Float64Array;
  readonly lately: Map<number, { count: number; sinceMs: number }>;
  askedAtMs: number;
}

class Serving {
  readonly counters: BundleCounters = { uploadedBytes: 0, uploadedChunks: 0 };
  readonly #host: Libp2pHost;
  readonly #files: BundleFiles;
  readonly #isSage: () => boolean;
  readonly #isLocked: (bundle: Hash) => boolean;
  readonly #spareCopies = new SpareCopies();
  readonly #given = new Map<Hash, Given>();
  readonly #demand = new Demand();
  readonly #turns = new Turns(UPLOADS_MAX);

  constructor(host: Libp2pHost, files: BundleFiles, isSage: () => boolean, isLocked: (bundle: Hash) => boolean) {
    this.#isLocked = isLocked;
    this.#isSage = isSage;
    this.#host = host;
    this.#files = files;
  }

  async serve(stream: Stream, connection: Connection): Promise<void> {
    const frames = framesOf(stream, { maxDataLength: QUESTION_BYTES_MAX });
    const peer = connection.remotePeer.toString() as NodeId;
    const upload = async (chunk: Uint8Array): Promise<void> => {
      if (isLocal(connection)) return await frames.write(chunk, limited());
      stream.send(framePrefix(chunk.length));
      await writeInTurn(this.#host, peer, stream, chunk, "bulk");
    };
    try {
      for (;;) {
        const frame = await frames.read({ signal: timeoutSignal(IDLE_MS_MAX) });
        const asked = codec.decode(question, frame.subarray(), QUESTION_BYTES_MAX);
        if (asked === undefined) throw new PeerError("malformed question");
        const holding = await this.#files.holding(asked.bundle);
        const request = this.#rationed(asked, holding, connection);
        const isDownload = holding !== undefined && request.wanted.length > 0;
        const endRequest = isDownload ? this.#demand.begin(peer, holding.index) : undefined;
        await this.#answer(frames, upload, request, holding, connection).finally(endRequest);
      }
    } catch (error) {
      // The end of the stream is expected.
      stream.abort(error as Error);
    }
  }

  /** Turns a request for a spare copy of secret tests into one that gets nothing, or one that is served. */
  #rationed(
    asked: codec.ShapeOf<typeof question>,
    holding: Holding | undefined,
    connection: Connection,
  ): codec.ShapeOf<typeof question> {
    const { bundle, insist, wanted } = asked;
    if (insist || wanted.length === 0) return asked;
    if (holding === undefined || !this.#isLocked(bundle)) return asked;
    const pacer = budgetOf(this.#host)?.pacer;
    if (pacer === undefined || isLocal(connection)) return { ...asked, insist: true };
    const nowMs = monotonicTime();
    const refused = { ...asked, wanted: [] };
    if (!this.#isSage()) return pacer.isSaturated(nowMs) ? refused : asked;
    const bytes = Math.min(holding.index.length, Math.min(wanted.length, CHUNKS_PER_ANSWER) * BUNDLE_CHUNK_BYTES);
    const peer = connection.remotePeer.toString() as NodeId;
    return this.#spareCopies.take(bundle, peer, bytes, pacer, nowMs) ? { ...asked, insist: true } : refused;
  }

  async #answer(
    frames: Frames,
    upload: (chunk: Uint8Array) => Promise<void>,
    asked: codec.ShapeOf<typeof question>,
    holding: Holding | undefined,
    connection: Connection,
  ): Promise<void> {
    if (holding === undefined) {
      const nothing = { index: new Uint8Array(), have: new Uint8Array(), chunks: [] };
      return await frames.write(codec.encode(answer, nothing), limited());
    }
    const release = asked.wanted.length === 0 ? undefined : await this.#turn();
    const given = this.#givenOf(asked.bundle, holding.index.chunkHashes.length);
    const firstCopies = new Set<number>();
    try {
      // Chosen only when it is this peer's turn, to take account of what others have received meanwhile.
      const chunks = release === undefined ? [] : this.#choose(asked, holding, given, connection);
      for (const chunk of chunks) if (given.times[chunk] === 1) firstCopies.add(chunk);
      for (const chunk of firstCopies) given.spreadingUntilMs[chunk] = currentTime() + FIRST_COPY_MS_MAX;
      const index = asked.index ? holding.encodedIndex : new Uint8Array();
      const have = bitsOf(holding.index.chunkHashes.length, (chunk) => holding.has(chunk));
      await frames.write(codec.encode(answer, { index, have, chunks }), limited());
      for (const chunk of chunks) {
        const bytes = await holding.read(chunk);
        await upload(bytes);
        if (firstCopies.delete(chunk))
          given.spreadingUntilMs[chunk] = currentTime() + bytes.length / SPREADING_BYTES_PER_MS;
        this.counters.uploadedBytes += bytes.length;
        this.counters.uploadedChunks += 1;
      }
    } finally {
      // These have not arrived, so the next peer gets the first copy.
      for (const chunk of firstCopies) given.times[chunk] = 0;
      release?.();
    }
  }

  #choose(
    asked: codec.ShapeOf<typeof question>,
    holding: Holding,
    given: Given,
    connection: Connection,
  ): readonly number[] {
    const nowMs = currentTime();
    const lately = (chunk: number): number => {
      const known = given.lately.get(chunk);
      return known === undefined || nowMs - known.sinceMs > GIVEN_WINDOW_MS ? 0 : known.count;
    };
    const pacer = isLocal(connection) ? undefined : budgetOf(this.#host)?.pacer;
    const bytesPerMs = pacer === undefined ? SAGE_BYTES_PER_MS : pacer.bytesPerSecond / 1000;
    const isInFull = this.#demand.isServedInFull(connection.remotePeer.toString(), bytesPerMs);
    const mayGive = (chunk: number): boolean =>
      this.#isSage()
        ? isInFull || given.times[chunk] === 0 || (asked.insist && nowMs >= (given.spreadingUntilMs[chunk] ?? 0))
        : asked.insist || lately(chunk) < GIVEN_MAX;
    const chosen = [...new Set(asked.wanted)]
      .filter((chunk) => chunk < given.times.length && holding.has(chunk))
      .filter(mayGive)
      .map((chunk) => ({ chunk, times: given.times[chunk] ?? 0, random: Math.random() }))
      .sort((a, b) => a.times - b.times || a.random - b.random)
      .slice(0, CHUNKS_PER_ANSWER)
      .map(({ chunk }) => chunk);
    for (const chunk of chosen) {
      given.times[chunk] = (given.times[chunk] ?? 0) + 1;
      const count = lately(chunk);
      given.lately.set(chunk, {
        count: count + 1,
        sinceMs: count === 0 ? nowMs : (given.lately.get(chunk)?.sinceMs ?? nowMs),
      });
    }
    return chosen;
  }

  #givenOf(bundle: Hash, chunks: number): Given {
    const known = this.#given.get(bundle);
    const askedAtMs = currentTime();
    // Those who come after a pause are a new crowd, which must not depend on the links of the earlier one.
    const isCurrent = known?.times.length === chunks && askedAtMs - known.askedAtMs <= GIVEN_WINDOW_MS;
    if (isCurrent) return Object.assign(known, { askedAtMs });
    if (this.#given.size >= COUNTED_BUNDLES_MAX) this.#given.clear();
    const made = {
      times: new Uint32Array(chunks),
      spreadingUntilMs: new Float64Array(chunks),
      lately: new Map(),
      askedAtMs,
    };
    this.#given.set(bundle, made);
    return made;
  }

  /** Returns undefined if too many are waiting. The peer then gets an answer without chunks, and asks again. */
  async #turn(): Promise<(() => void) | undefined> {
    return this.#turns.waiting >= UPLOADS_WAITING_MAX ? undefined : await this.#turns.take();
  }
}

function limited(): { readonly signal: AbortSignal } {
  return { signal: timeoutSignal(BUNDLE_READ_TIMEOUT_MS) };
}
