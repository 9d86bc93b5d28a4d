/**
 * `/dikast/solutions/1` asks one of the organizer's machines for published solutions, with one request and reply per
 * stream. Noise authenticates that machine. It answers only those who may read the contest.
 */
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import { SUBMITTED_BYTES_MAX } from "../../../protocol/model/messages/evaluation.ts";
import type { Libp2pHost } from "../network/host.ts";
import { peerIdOf } from "../network/peer-ids.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

/** One problem's editorial with its figures, and its reference solutions. */
export const MATERIAL_BYTES_MAX = 16 * 1024 * 1024;
export const MATERIAL_FILES_MAX = 1_000;
const PATH_CHARACTERS_MAX = 400;
export const REPLY_BYTES_MAX =
  Math.max(MATERIAL_BYTES_MAX, SUBMITTED_BYTES_MAX) + MATERIAL_FILES_MAX * 4 * PATH_CHARACTERS_MAX;

const request = codec.struct({
  contest: codec.hash,
  /** `decision` asks for no files. */
  ask: codec.oneOf(["decision", "materials", "program"]),
  /** A problem's short name, or a submission's id. */
  of: codec.text(100),
});
export type SolutionRequest = codec.ShapeOf<typeof request>;

export const filesShape = codec.list(
  codec.struct({ path: codec.text(PATH_CHARACTERS_MAX), bytes: codec.bytes(REPLY_BYTES_MAX) }),
  MATERIAL_FILES_MAX,
);
export type SolutionFiles = codec.ShapeOf<typeof filesShape>;

const PROTOCOL = {
  name: "/dikast/solutions/1",
  request,
  requestBytesMax: 512,
  timeoutMs: 20_000,
  streamsMax: 16,
};

/** `filesFor` returns undefined for what is not published, not for this peer, or not on this machine. */
export async function serveSolutions(
  host: Libp2pHost,
  contest: ContestId,
  filesFor: (wanted: SolutionRequest, peer: NodeId) => Promise<SolutionFiles | undefined>,
): Promise<void> {
  await serveRequests(host, PROTOCOL, async (wanted, peer) => {
    const files = wanted.contest === contest ? await filesFor(wanted, peer) : undefined;
    return files && codec.encode(filesShape, files);
  });
}

/** Also returns undefined if the machine is unreachable, or runs an earlier version. */
export async function askForSolutions(
  host: Libp2pHost,
  peer: NodeId,
  wanted: SolutionRequest,
): Promise<SolutionFiles | undefined> {
  return await sendRequest((...args) => host.dialProtocol(peerIdOf(peer), ...args), PROTOCOL, wanted, {
    shape: filesShape,
    bytesMax: REPLY_BYTES_MAX,
  });
}
