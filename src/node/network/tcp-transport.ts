/** libp2p's TCP transport, changed so that it races the addresses of a host name and shares its ports. */
import { once } from "node:events";
import { type AddressInfo, createServer, isIP, type Socket } from "node:net";
import { addAbortSignal } from "node:stream";
import type { Listener } from "@libp2p/interface";
import { tcp } from "@libp2p/tcp";
import { getThinWaistAddresses } from "@libp2p/utils";
import type { Multiaddr } from "@multiformats/multiaddr";
import { type Endpoint, endpointOf } from "./addresses.ts";
import { originOf } from "./port-reach.ts";
import type { Arrival, OpenPort, OpenServer, PortSharing } from "./shared-ports.ts";

/** The transport has no option for supplying a socket. */
interface Internals {
  _connect(address: Multiaddr, options: { readonly signal: AbortSignal }): Promise<Socket>;
}

/** The listener has no option for supplying a server. Its `listen` sets `status`, and then calls `resume`. */
interface ListenerInternals {
  readonly status: { readonly listeningAddr: Multiaddr };
  resume(): Promise<void>;
  onSocket(socket: Socket): void;
  safeDispatchEvent(type: "listening" | "close"): void;
}

export function racingTcp(sharing: PortSharing): ReturnType<typeof tcp> {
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
    const createListener = transport.createListener.bind(transport);
    transport.createListener = (options) => onSharedPort(createListener(options), sharing);
    return transport;
  };
}

function onSharedPort(listener: Listener, { ports, user }: PortSharing): Listener {
  const internals = listener as unknown as ListenerInternals;
  const closeSockets = listener.close.bind(listener);
  let open: OpenPort | undefined;
  const accept = (socket: Socket, first: Buffer): void => {
    socket.unshift(first);
    internals.onSocket(socket);
    socket.resume();
  };
  internals.resume = async () => {
    const { listeningAddr } = internals.status;
    const at = endpointOf(listeningAddr.toString());
    if (at === undefined) throw new Error(`${listeningAddr.toString()} is not a TCP address`);
    open = await ports.listen(at, { ...user, accept }, serverAt(at));
    internals.safeDispatchEvent("listening");
  };
  listener.getAddrs = () =>
    open === undefined ? [] : getThinWaistAddresses(internals.status.listeningAddr, open.port);
  listener.close = async () => {
    const leaving = open?.close();
    open = undefined;
    await leaving;
    await closeSockets();
    internals.safeDispatchEvent("close");
  };
  return listener;
}

function serverAt({ host, port }: Endpoint): OpenServer<Socket> {
  return async (onArrival) => {
    const server = createServer({ keepAlive: true, noDelay: true }, (socket) => onArrival(socket, arrivalOf(socket)));
    await once(server.listen({ host, port, ipv6Only: host.includes(":") }), "listening");
    // A failed accept, for example without free file descriptors, must not end the node.
    server.on("error", () => undefined);
    return { port: (server.address() as AddressInfo).port, close: () => void server.close() };
  };
}

function arrivalOf(socket: Socket): Arrival {
  socket.on("error", () => undefined);
  return {
    origin: originOf(socket),
    read(onBytes, onClosed) {
      socket.on("data", onBytes).on("close", onClosed);
      return () => void socket.pause().off("data", onBytes).off("close", onClosed);
    },
    destroy: () => void socket.destroy(),
  };
}
