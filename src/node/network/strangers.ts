/**
 * Closes connections that belong to another contest. Only a connection to or from an earlier release can be one,
 * because it has no name (`connection-name.ts`). Its first gossip message shows the contest.
 */
import type { PeerId } from "@libp2p/interface";
import type { Libp2pHost } from "./host.ts";
import { PeerError } from "../../../system/errors/index.ts";

interface Rpc {
  readonly subscriptions?: readonly { readonly subscribe?: boolean; readonly topic?: string }[];
}

/** gossipsub drops a subscription to another topic without an event. */
interface Internals {
  handleReceivedRpc(from: PeerId, rpc: Rpc): Promise<void>;
}

export function closeStrangers(host: Libp2pHost, topic: string, connectionName: string): void {
  const gossip = host.services.gossip as unknown as Internals;
  const handle = gossip.handleReceivedRpc.bind(gossip);
  gossip.handleReceivedRpc = async (from, rpc) => {
    if (rpc.subscriptions?.some((each) => each.subscribe === true && each.topic !== topic) !== true)
      return await handle(from, rpc);
    // The same node may also be connected for this contest. A subscription comes at once, so it is the latest's.
    const unnamed = host.getConnections(from).filter(({ encryption }) => encryption !== connectionName);
    const [latest] = unnamed.toSorted((a, b) => b.timeline.open - a.timeline.open);
    latest?.abort(new PeerError("the connection belongs to another contest"));
  };
}
