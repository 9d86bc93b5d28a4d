/**
 * Asks a peer for the peers that it knows (`/dikast/peers/1`), and gives it this node's addresses. Of two nodes that
 * ask the same sage, the later one learns of the earlier one, so a small network connects in one exchange. Answers are
 * only hints, because a dialled node proves its identity.
 */
import type { Connection, Stream } from "@libp2p/interface";
import { codec, type NodeId } from "../../../protocol/model/index.ts";
import { framesOf } from "./frames.ts";
import type { Host } from "./host.ts";
import { ADDRESS_CHARACTERS_MAX, ADDRESSES_PER_PEER_MAX, PEER_LIST_MAX } from "./limits.ts";
import { bestConnection } from "./paths.ts";
import { nodeIdOf } from "./peer-ids.ts";

export const PEERS_PROTOCOL = "/dikast/peers/1";

const addressList = codec.list(codec.text(ADDRESS_CHARACTERS_MAX), ADDRESSES_PER_PEER_MAX);
const peerList = codec.list(codec.struct({ id: codec.nodeId, addresses: addressList }), PEER_LIST_MAX);
export type PeerList = codec.ShapeOf<typeof peerList>;

const ANSWER_BYTES_MAX = PEER_LIST_MAX * (100 + ADDRESSES_PER_PEER_MAX * (ADDRESS_CHARACTERS_MAX + 4));
const ASK_BYTES_MAX = 16 + ADDRESSES_PER_PEER_MAX * (ADDRESS_CHARACTERS_MAX + 4);
const ASK_TIMEOUT_MS = 5_000;

/** `learn` gets the client's addresses before `tell` is called for the answer. */
export async function answerPeerRequests(
  host: Host,
  learn: (client: NodeId, addresses: readonly string[]) => void,
  listPeers: () => PeerList,
): Promise<void> {
  const answer = async (stream: Stream, connection: Connection): Promise<void> => {
    try {
      const signal = AbortSignal.timeout(ASK_TIMEOUT_MS);
      const frames = framesOf(stream, { maxDataLength: ASK_BYTES_MAX });
      const question = codec.decode(addressList, (await frames.read({ signal })).subarray(), ASK_BYTES_MAX);
      const client = nodeIdOf(connection.remotePeer);
      if (client === undefined || question === undefined) throw new Error("malformed question");
      learn(client, question);
      await frames.write(codec.encode(peerList, listPeers().slice(0, PEER_LIST_MAX)), { signal });
      await stream.close({ signal });
    } catch (error) {
      stream.abort(error as Error);
    }
  };
  await host.handle(PEERS_PROTOCOL, answer, {
    maxInboundStreams: 4,
    maxOutboundStreams: 4,
    runOnLimitedConnection: true,
  });
}

/** Returns an empty list if the peer does not answer properly. `own` lists this node's addresses. */
export async function askForPeers(host: Host, peer: NodeId, own: readonly string[]): Promise<PeerList> {
  const signal = AbortSignal.timeout(ASK_TIMEOUT_MS);
  const connection = bestConnection(host, peer);
  if (connection === undefined) return [];
  let stream: Stream | undefined;
  try {
    stream = await connection.newStream(PEERS_PROTOCOL, { signal, runOnLimitedConnection: true });
    const frames = framesOf(stream, { maxDataLength: ANSWER_BYTES_MAX });
    const usable = own.filter((address) => address.length <= ADDRESS_CHARACTERS_MAX);
    await frames.write(codec.encode(addressList, usable.slice(0, ADDRESSES_PER_PEER_MAX)), { signal });
    const answer = await frames.read({ signal });
    await stream.close({ signal });
    return codec.decode(peerList, answer.subarray(), ANSWER_BYTES_MAX) ?? [];
  } catch (error) {
    stream?.abort(error as Error);
    return [];
  }
}
