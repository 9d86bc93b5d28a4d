/**
 * Validates a multiaddr, which is libp2p's form of an address, such as `/ip4/192.0.2.7/tcp/9000`. It does so without
 * libp2p's parser, which short commands do not load.
 */
import { isIP } from "node:net";
import { parseNodeId } from "../../../protocol/model/ids.ts";
import { ADDRESS_CHARACTERS_MAX } from "../network/limits.ts";

/** Captures the address family, the host, the port, and the layers after it. */
const ENDPOINT = /^\/(ip4|ip6|dns|dns4|dns6)\/([^/]+)\/tcp\/(\d{1,5})(.*?)\/?$/;
/** What may follow the port, such as `/tls/ws/http-path/nodes`. */
const LAYERS = /^(?:\/(?:tls|wss?|https?|p2p-circuit|sni\/[\w.-]+|http-path\/[!-.0-~]+|p2p\/\w+))*$/;
const PORT_MAX = 65_535;

/** Whether libp2p can parse it, and an invite can carry it. */
export function isNodeAddress(address: string): boolean {
  if (address.length > ADDRESS_CHARACTERS_MAX) return false;
  const [, family, host = "", port, layers = ""] = ENDPOINT.exec(address) ?? [];
  if (family === undefined || Number(port) > PORT_MAX || !LAYERS.test(layers)) return false;

  const isHost = family.startsWith("ip") ? `ip${isIP(host)}` === family : /^[\p{L}\p{N}_.-]+$/u.test(host);
  const peers = Array.from(layers.matchAll(/\/p2p\/(\w+)/g), ([, id = ""]) => id);
  return isHost && peers.every((id) => parseNodeId(id) !== undefined);
}
