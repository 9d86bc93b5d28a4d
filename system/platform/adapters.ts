/** Tells real network adapters from those of containers, virtual machines and tunnels. */
import { existsSync } from "node:fs";
import process from "node:process";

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

/** An adapter that carries IP packets without Ethernet frames has no hardware address: tun, utun, PPP and WireGuard. */
const NO_MAC = "00:00:00:00:00:00";
/** On Windows, VPN drivers pose as Ethernet cards: those of OpenVPN, Cisco, GlobalProtect and Fortinet. */
const VPN_DRIVER_MAC = /^(?:00:ff:|00:05:9a:3c:7a|02:50:41:|00:09:0f:(?:aa|fe):)/i;

/** True for the adapter of a VPN, whatever it is called. */
export function isTunnel(
  name: string,
  mac = "",
  platform: NodeJS.Platform = process.platform,
  exists: (file: string) => boolean = existsSync,
): boolean {
  if (mac === NO_MAC) return true;
  // A tap device has a random hardware address, but Linux says which driver it belongs to.
  return platform === "linux" ? exists(`/sys/class/net/${name}/tun_flags`) : VPN_DRIVER_MAC.test(mac);
}
