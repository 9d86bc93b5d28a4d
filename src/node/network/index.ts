/**
 * The node's network: direct messages, gossip, and keeping connected.
 *
 * ```ts
 * const network = await createLibp2pNetwork({ secretKey, contest, listen: ["/ip4/0.0.0.0/tcp/0"] });
 * await network.start({ onMessage, onGossip, onPeerConnected, onPeerDisconnected });
 * network.remember(sage, ["/ip4/192.0.2.1/tcp/9000"], true);
 * network.send(peer, message);
 * ```
 */
export { endpointOf, entryPoints, hostAddress, isPublic, isPublicUrl, scopeOf, withoutPeer } from "./addresses.ts";
export { hostAndPort, websocketAddress } from "./addresses.ts";
export type { Entrances } from "./entrances.ts";
export type { Forwarding } from "./forwarding.ts";
export { connectionNameOf, recoveryNameOf, successorNameOf } from "./connection-name.ts";
export { Budget } from "../../../sessions/sending/index.ts";
export { sharingOf } from "./host.ts";
export { ADDRESS_CHARACTERS_MAX } from "./limits.ts";
export type { PortReach } from "./port-reach.ts";
export { SharedPorts } from "./shared-ports.ts";
export type { Connectivity } from "./connectivity.ts";
export { createLibp2pNetwork, Libp2pNetwork, type Libp2pNetworkOptions } from "./libp2p-network.ts";
export {
  type GossipValidity,
  type Network,
  type NetworkCounters,
  NetworkError,
  type NetworkHandlers,
  type PeerPath,
  type PeerStatus,
} from "./network.ts";
export type { ReachStatus, RelayUse } from "./reach.ts";
export type { ChannelEnd, OpenChannel } from "./data-channel.ts";
