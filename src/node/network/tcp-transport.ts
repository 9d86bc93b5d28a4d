/** libp2p's TCP transport, changed so that it races the addresses of a host name. */
import { isIP, type Socket } from "node:net";
import { addAbortSignal } from "node:stream";
import { tcp } from "@libp2p/tcp";
import type { Multiaddr } from "@multiformats/multiaddr";
import { endpointOf } from "./addresses.ts";

/** The transport has no option for supplying a socket. */
interface Internals {
  _connect(address: Multiaddr, options: { readonly signal: AbortSignal }): Promise<Socket>;
}

export function racingTcp(): ReturnType<typeof tcp> {
  return (components) => {
    const transport = tcp()(components);
    const internals = transport as unknown as Internals;
    const connect = internals["_connect"].bind(transport);
    internals["_connect"] = async (address, options) => {
      const endpoint = endpointOf(address.toString());
      if (endpoint === undefined || isIP(endpoint.host) !== 0) return await connect(address, options);
      const { connectTcp } = await import("../../../system/http-client/index.ts");
      const socket = await connectTcp(endpoint.host, endpoint.port, options.signal);
      // libp2p sets up its own sockets in the same way.
      return addAbortSignal(options.signal, socket.setKeepAlive(true));
    };
    return transport;
  };
}
