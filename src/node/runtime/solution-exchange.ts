/**
 * `/dikast/solutions/1` asks one of the organizer's machines for published solutions, with one request and reply per
 * stream. The connection's encryption (Noise) authenticates that machine. It answers only those who may read the
 * contest.
 */
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import { SUBMITTED_BYTES_MAX } from "../../../protocol/model/messages/evaluation.ts";
import type { Libp2pHost } from "../network/host.ts";
import { peerIdOf } from "../network/peer-ids.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

/** The limit on a problem's materials: its editorial with the figures, and its reference solutions. */
export const MATERIAL_BYTES_MAX = 16 * 1024 * 1024;
export const MATERIAL_FILES_MAX = 1_000;
const PATH_CHARACTERS_MAX = 400;
/** A reply has either materials or a contestant's program, and their paths at up to four bytes a character. */
export const REPLY_BYTES_MAX =
  Math.max(MATERIAL_BYTES_MAX, SUBMITTED_BYTES_MAX) + MATERIAL_FILES_MAX * 4 * PATH_CHARACTERS_MAX;

const request = codec.struct({
  contest: codec.hash,
  /** `decision` only asks whether the solutions are published, and gets an empty list if they are. */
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
  filesFor: (query: SolutionRequest, peer: NodeId) => Promise<SolutionFiles | undefined>,
): Promise<void> {
  await serveRequests(host, PROTOCOL, async (query, peer) => {
    const files = query.contest === contest ? await filesFor(query, peer) : undefined;
    return files && codec.encode(filesShape, files);
  });
}

/** Also returns undefined if the machine is unreachable, or runs an earlier version. */
export async function askForSolutions(
  host: Libp2pHost,
  peer: NodeId,
  query: SolutionRequest,
): Promise<SolutionFiles | undefined> {
  return await sendRequest((...args) => host.dialProtocol(peerIdOf(peer), ...args), PROTOCOL, query, {
    shape: filesShape,
    bytesMax: REPLY_BYTES_MAX,
  });
}
