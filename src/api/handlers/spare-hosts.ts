/** Where this machine's guests could go without it. */
import type { NodeId } from "../../../protocol/model/index.ts";
import type { SpareAddresses } from "../operations/standbys.ts";
import { offeredHosts } from "./guests.ts";
import type { ServiceNode } from "./node-info.ts";

/**
 * The best addresses of these hosts, or of all. A laptop at a friend's home announces a private address too, so one
 * counts only if this machine is connected to it directly.
 */
export async function spareAddressesAt(node: ServiceNode, among?: readonly NodeId[]): Promise<SpareAddresses> {
  // Commands that import the service must not load libp2p.
  const { isPublicUrl } = await import("../../node/network/index.ts");
  const peers = new Map(node.peers().map((peer) => [peer.id, peer]));
  const hosts = offeredHosts(node).filter((host) => among?.includes(host.node) ?? true);
  const outside = hosts.flatMap(({ addresses }) => addresses).find(isPublicUrl);
  const [nearby = outside] = hosts.flatMap(({ node: id, addresses }) => {
    const path = peers.get(id)?.path;
    if (path?.type !== "direct") return [];
    return addresses.filter((address) => path.address.startsWith(`${URL.parse(address)?.hostname}:`));
  });
  return { ...(nearby !== undefined && { nearby }), ...(outside !== undefined && { outside }) };
}
