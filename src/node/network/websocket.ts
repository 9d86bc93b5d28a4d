/**
 * libp2p's WebSocket transport, for networks that let only web traffic out. `@libp2p/websockets` speaks the same
 * protocol but cannot use a proxy. Noise encrypts the connection, so TLS is optional and left to a reverse proxy.
 */
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import type { Connection, Upgrader } from "@libp2p/interface";
import { WebSocket, WebSocketServer } from "ws";
import { timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { hasProxyHeader } from "../../../system/platform/index.ts";
import { DIAL_TIMEOUT_MS } from "../../../sessions/peering/index.ts";
import { type Endpoint, hostAddress, websocketUrl } from "./addresses.ts";
import type { Libp2pHost } from "./host.ts";
import { connectTo } from "./http-proxy.ts";
import { bareAddress, originOf } from "./port-reach.ts";
import { type Arrival, type OpenServer, type PortSharing, SharedPorts } from "./shared-ports.ts";
import { WIRE_MESSAGE_BYTES_MAX, WireConnection, type WireOptions } from "./wire-connection.ts";

const BUFFERED_BYTES_MAX = 256 * 1024;
/** Encrypted data does not compress. */
const SOCKET_OPTIONS = { perMessageDeflate: false, maxPayload: 2 * WIRE_MESSAGE_BYTES_MAX };

/** `address` ends with the peer's id, which the handshake checks. */
export async function dialWebSocket(
  host: Libp2pHost,
  address: string,
  { signal, upgrader }: { readonly signal: AbortSignal; readonly upgrader: Pick<Upgrader, "upgradeOutbound"> },
): Promise<Connection> {
  const url = websocketUrl(address);
  if (url === undefined) throw new Error(`${address} is not a WebSocket address`);
  const connected = await connectTo(url, signal);
  const socket = new WebSocket(url, { ...SOCKET_OPTIONS, createConnection: () => connected });
  const log = host.logger.forComponent("dikast:websocket");
  try {
    const connection = wrap(socket, { remoteAddress: address, direction: "outbound", log });
    await once(socket, "open", { signal });
    return await upgrader.upgradeOutbound(connection, { signal });
  } catch (error) {
    socket.terminate();
    throw error;
  }
}

/** A request for a WebSocket that another HTTP server has received. */
export interface Upgrade {
  readonly request: IncomingMessage;
  readonly socket: Duplex;
  readonly head: Buffer;
  /** The client's IP address. Undefined if a proxy hides it. */
  readonly from: string | undefined;
}

export function acceptWebSocket(host: Libp2pHost, { request, socket: raw, head, from = "0.0.0.0" }: Upgrade): void {
  const sockets = new WebSocketServer({ ...SOCKET_OPTIONS, noServer: true, clientTracking: false });
  sockets.handleUpgrade(request, raw, head, (socket) => {
    const remoteAddress = `${hostAddress(from)}/tcp/${request.socket.remotePort ?? 0}/ws`;
    const log = host.logger.forComponent("dikast:websocket");
    const connection = wrap(socket, { remoteAddress, direction: "inbound", log });
    const signal = timeoutSignal(DIAL_TIMEOUT_MS);
    host.services
      .components()
      .upgrader.upgradeInbound(connection, { signal })
      .catch((error: unknown) => {
        logRoutine(NETWORK_ERRORS, "accept a WebSocket connection")(error);
        socket.terminate();
      });
  });
}

/** Whether a WebSocket to the URL opens. */
export async function opensWebSocket(url: URL, signal: AbortSignal): Promise<boolean> {
  const connected = await connectTo(url, signal).catch(logRoutine(NETWORK_ERRORS, "connect for a WebSocket"));
  if (connected === undefined) return false;
  const socket = new WebSocket(url, { ...SOCKET_OPTIONS, createConnection: () => connected });
  socket.on("error", () => undefined);
  const [{ status }] = await Promise.allSettled([once(socket, "open", { signal })]);
  socket.terminate();
  return status === "fulfilled";
}

export interface WebSocketListener {
  /** The listening address, with the port that was chosen for port 0. */
  readonly address: string;
  close(): Promise<void>;
}

interface Accepted {
  readonly socket: WebSocket;
  readonly remoteAddress: string;
}

export async function listenWebSocket(
  host: Libp2pHost,
  at: Pick<Endpoint, "host" | "port">,
  { ports, user }: PortSharing = { ports: new SharedPorts(), user: { name: undefined } },
): Promise<WebSocketListener> {
  const { upgrader } = host.services.components();
  const log = host.logger.forComponent("dikast:websocket");
  const stopped = new AbortController();
  const accept = ({ socket, remoteAddress }: Accepted, first: Buffer): void => {
    const connection = wrap(socket, { remoteAddress, direction: "inbound", log });
    connection.onData(first);
    upgrader.upgradeInbound(connection, { signal: stopped.signal }).catch((error: unknown) => {
      logRoutine(NETWORK_ERRORS, "accept a WebSocket connection")(error);
      socket.terminate();
    });
  };
  const open = await ports.listen({ ...at, transport: "websocket" }, { ...user, accept }, serverAt(at));
  return {
    address: `${hostAddress(at.host)}/tcp/${open.port}/ws`,
    close: async () => {
      stopped.abort();
      await open.close();
    },
  };
}

/** Accepts connections under every path, so that a reverse proxy need not rewrite it. */
function serverAt(at: Pick<Endpoint, "host" | "port">): OpenServer<Accepted> {
  return async (onArrival) => {
    const sockets = new WebSocketServer({ ...SOCKET_OPTIONS, noServer: true, clientTracking: false });
    const server: Server = createServer({ headersTimeout: DIAL_TIMEOUT_MS }, (_request, response) => {
      response.writeHead(426, { "content-type": "text/plain", upgrade: "websocket", connection: "close" });
      response.end("This address is for dikast nodes. Join with the contest's invite: dikast join INVITE\n");
    });
    server.on("upgrade", (request, raw, head) =>
      sockets.handleUpgrade(request, raw, head, (socket) => {
        const from = bareAddress(request.socket.remoteAddress ?? "0.0.0.0");
        const remoteAddress = `${hostAddress(from)}/tcp/${request.socket.remotePort ?? 0}/ws`;
        onArrival({ socket, remoteAddress }, arrivalOf(socket, request));
      }),
    );
    await once(server.listen({ ...at, ipv6Only: at.host.includes(":") }), "listening");
    // A failed accept, for example without free file descriptors, must not end the node.
    server.on("error", () => undefined);
    return { port: (server.address() as AddressInfo).port, close: () => server.close().closeAllConnections() };
  };
}

function arrivalOf(socket: WebSocket, request: IncomingMessage): Arrival {
  socket.on("error", () => undefined);
  return {
    origin: hasProxyHeader(request.headers) ? "forwarded" : originOf(request.socket),
    read(onBytes, onClosed) {
      socket.on("message", onBytes).on("close", onClosed);
      return () => void socket.off("message", onBytes).off("close", onClosed);
    },
    destroy: () => socket.terminate(),
  };
}

function wrap(socket: WebSocket, options: WireOptions): WireConnection {
  const onWritten = (): void => {
    if (connection.writableNeedsDrain && socket.bufferedAmount < BUFFERED_BYTES_MAX) connection.onMuxerDrain();
  };
  const connection = new WireConnection(
    {
      write: (bytes) => {
        socket.send(bytes, onWritten);
        return socket.bufferedAmount < BUFFERED_BYTES_MAX;
      },
      close: () => socket.terminate(),
      pause: () => socket.pause(),
      resume: () => socket.resume(),
    },
    options,
  );
  socket.on("message", (data: Buffer) => connection.onData(data));
  socket.on("error", (error) => connection.abort(error));
  socket.on("close", () => connection.onTransportClosed());
  return connection;
}
