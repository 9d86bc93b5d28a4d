/** Tells real network adapters from those of containers, virtual machines and tunnels. */

const UNIX_NAME = /^(?:br-|docker|veth|virbr|vmnet|vboxnet|tun|tap|utun|zt|tailscale|wg|podman|cni|bridge|lx[cd]br)/i;
const WINDOWS_NAME = /vEthernet|VirtualBox|VMware|Hamachi|Radmin|ZeroTier|WireGuard|VPN|NordLynx|Npcap|Loopback/i;
/**
 * Windows may call any adapter "Ethernet 2". These are the host's sides of VirtualBox, VMware and Parallels. The
 * adapters inside their machines have other prefixes, and are real there.
 */
const HOST_ONLY_MAC = /^(?:0a:00:27|00:50:56:c0|00:1c:42:00:00)/i;

/** True if other machines in the room cannot reach this adapter. */
export function isVirtualAdapter(name: string, mac = ""): boolean {
  return UNIX_NAME.test(name) || WINDOWS_NAME.test(name) || HOST_ONLY_MAC.test(mac);
}
