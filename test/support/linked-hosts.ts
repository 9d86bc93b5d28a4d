/** Hosts that open libp2p streams to each other in memory, for testing the protocols above them. */
import { streamPair } from "@libp2p/utils";
import { nodeIdOf, peerIdOf } from "../../src/node/network/peer-ids.ts";

/** `opened` lists each attempt to open a stream as `[from, to, protocol]`. */
export function linkedHosts() {
  const handlers = new Map();
  const disconnected = new Set();
  const opened = [];

  async function open(from, to, protocol, options) {
    opened.push([from, to, protocol]);
    const { handle, limits } = handlers.get(`${to} ${protocol}`);
    // Machines behind a relay have only limited connections.
    if (!limits.runOnLimitedConnection || !options.runOnLimitedConnection) throw new Error("limited connection");
    const [near, far] = await streamPair({ delay: 0 });
    void handle(far, { remotePeer: peerIdOf(from) });
    return near;
  }

  function hostOf(id) {
    return {
      handle: async (protocol, handle, limits) => void handlers.set(`${id} ${protocol}`, { handle, limits }),
      dialProtocol: (peer, protocol, options) => open(id, nodeIdOf(peer), protocol, options),
      getConnections(peer) {
        const to = nodeIdOf(peer);
        const connection = { status: "open", newStream: (protocol, options) => open(id, to, protocol, options) };
        return disconnected.has(to) ? [] : [connection];
      },
    };
  }

  return { hostOf, disconnected, opened };
}
