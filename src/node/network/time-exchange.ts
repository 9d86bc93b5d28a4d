/**
 * Reads a peer's clock (`/dikast/time/1`), to warn people whose clock is wrong. The answer is eight bytes of
 * milliseconds since 1970.
 */
import type { Stream } from "@libp2p/interface";
import { currentTime, monotonicTime, timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { framesOf } from "./frames.ts";
import type { Libp2pHost } from "./host.ts";
import { bestConnection } from "./paths.ts";

export const TIME_PROTOCOL = "/dikast/time/1";
const TIMEOUT_MS = 3_000;
const QUESTION = new Uint8Array([1]);
const ANSWER_BYTES = 8;

export async function serveTime(host: Libp2pHost, now: () => number = currentTime): Promise<void> {
  const answer = async (stream: Stream): Promise<void> => {
    try {
      const signal = timeoutSignal(TIMEOUT_MS);
      const frames = framesOf(stream, { maxDataLength: QUESTION.length });
      await frames.read({ signal });
      const bytes = new Uint8Array(ANSWER_BYTES);
      new DataView(bytes.buffer).setBigUint64(0, BigInt(Math.round(now())));
      await frames.write(bytes, { signal });
      await stream.close({ signal });
    } catch (error) {
      stream.abort(error as Error);
    }
  };
  await host.handle(TIME_PROTOCOL, answer, {
    maxInboundStreams: 2,
    maxOutboundStreams: 2,
    runOnLimitedConnection: true,
  });
}

export interface ClockReading {
  /** How far the peer's clock is ahead of this node's. */
  readonly offsetMs: number;
  /** The maximum error, which is half the round trip. */
  readonly errorMs: number;
}

/** Undefined when the peer does not answer. */
export async function readClockOf(host: Libp2pHost, peer: NodeId): Promise<ClockReading | undefined> {
  const connection = bestConnection(host, peer);
  if (connection === undefined) return undefined;
  let stream: Stream | undefined;
  try {
    const signal = timeoutSignal(TIMEOUT_MS);
    stream = await connection.newStream(TIME_PROTOCOL, { signal, runOnLimitedConnection: true });
    const frames = framesOf(stream, { maxDataLength: ANSWER_BYTES });
    const askedMs = monotonicTime();
    await frames.write(QUESTION, { signal });
    const frame = (await frames.read({ signal })).subarray();
    const roundTripMs = monotonicTime() - askedMs;
    if (frame.length !== ANSWER_BYTES) return undefined;
    const told = Number(new DataView(frame.buffer, frame.byteOffset, ANSWER_BYTES).getBigUint64(0));
    return { offsetMs: Math.round(told + roundTripMs / 2 - currentTime()), errorMs: Math.ceil(roundTripMs / 2) };
  } catch (error) {
    logRoutine(NETWORK_ERRORS, "read a peer's clock")(error);
    return undefined;
  } finally {
    stream?.abort(new Error("done"));
  }
}
