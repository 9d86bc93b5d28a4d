/**
 * `/dikast/trace/1` asks when a node handled a submission, with one request and reply per stream. Noise authenticates
 * the requester.
 */
import type { Connection, Stream } from "@libp2p/interface";
import { codec, type ContestId, type Hash, type NodeId } from "../../model/index.ts";
import { framesOf } from "../network/frames.ts";
import type { Host } from "../network/host.ts";
import { nodeIdOf, peerIdOf } from "../network/peer-ids.ts";
import { type Step, STEPS, STEPS_MAX } from "./steps.ts";

const TRACE_PROTOCOL = "/dikast/trace/1";
const TIMEOUT_MS = 3_000;
const QUESTION_BYTES_MAX = 256;
const ANSWER_BYTES_MAX = 8 * 1024;

const question = codec.struct({ contest: codec.hash, submission: codec.hash });
const answerShape = codec.list(
  codec.struct({
    what: codec.oneOf(STEPS),
    attempt: codec.integer(0, 1_000_000),
    at: codec.integer(0, Number.MAX_SAFE_INTEGER),
  }),
  STEPS_MAX,
);

/** `stepsFor` returns undefined if the requester may not know. */
export async function serveSteps(
  host: Host,
  contest: ContestId,
  stepsFor: (client: NodeId, submission: Hash) => readonly Step[] | undefined,
): Promise<void> {
  const answer = async (stream: Stream, connection: Connection): Promise<void> => {
    try {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      const frames = framesOf(stream, { maxDataLength: QUESTION_BYTES_MAX });
      const asked = codec.decode(question, (await frames.read({ signal })).subarray(), QUESTION_BYTES_MAX);
      const client = nodeIdOf(connection.remotePeer);
      if (asked?.contest !== contest || client === undefined) throw new Error("malformed question");
      const steps = stepsFor(client, asked.submission);
      if (steps !== undefined) await frames.write(codec.encode(answerShape, steps), { signal });
      await stream.close({ signal });
    } catch (error) {
      stream.abort(error as Error);
    }
  };
  await host.handle(TRACE_PROTOCOL, answer, {
    maxInboundStreams: 4,
    maxOutboundStreams: 4,
    runOnLimitedConnection: true,
  });
}

/** Returns undefined if the peer is unreachable, runs an earlier version, or refuses this node. */
export async function askForSteps(
  host: Host,
  contest: ContestId,
  peer: NodeId,
  submission: Hash,
): Promise<readonly Step[] | undefined> {
  let stream: Stream | undefined;
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    stream = await host.dialProtocol(peerIdOf(peer), TRACE_PROTOCOL, { signal, runOnLimitedConnection: true });
    const frames = framesOf(stream, { maxDataLength: ANSWER_BYTES_MAX });
    await frames.write(codec.encode(question, { contest, submission }), { signal });
    return codec.decode(answerShape, (await frames.read({ signal })).subarray(), ANSWER_BYTES_MAX);
  } catch {
    return undefined;
  } finally {
    stream?.abort(new Error("done"));
  }
}
