/**
 * `/dikast/trace/1` asks when a node handled a submission, with one request and reply per stream. Noise authenticates
 * the requester.
 */
import { codec, type ContestId, type Hash, type NodeId } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { peerIdOf } from "../network/peer-ids.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { type Step, STEPS, STEPS_MAX } from "./steps.ts";

const PROTOCOL = {
  name: "/dikast/trace/1",
  request: codec.struct({ contest: codec.hash, submission: codec.hash }),
  requestBytesMax: 256,
  timeoutMs: 3_000,
};
const ANSWER_BYTES_MAX = 8 * 1024;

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
  host: Libp2pHost,
  contest: ContestId,
  stepsFor: (client: NodeId, submission: Hash) => readonly Step[] | undefined,
): Promise<void> {
  await serveRequests(host, PROTOCOL, (request, client) => {
    const steps = request.contest === contest ? stepsFor(client, request.submission) : undefined;
    return steps && codec.encode(answerShape, steps);
  });
}

/** Returns undefined if the peer is unreachable, runs an earlier version, or refuses this node. */
export async function askForSteps(
  host: Libp2pHost,
  contest: ContestId,
  peer: NodeId,
  submission: Hash,
): Promise<readonly Step[] | undefined> {
  const reply = { shape: answerShape, bytesMax: ANSWER_BYTES_MAX };
  return await sendRequest(
    (...args) => host.dialProtocol(peerIdOf(peer), ...args),
    PROTOCOL,
    { contest, submission },
    reply,
  );
}
