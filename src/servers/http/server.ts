/** The shell of every HTTP server: limits, listening, error responses and shutdown. */
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Server as Listener } from "node:net";
import process from "node:process";
import type { Duplex } from "node:stream";
import { setTimeout } from "../../../system/clock/index.ts";
import { Connections } from "./connections.ts";
import { checkLoopbackIsFree, holdLoopback } from "./loopback.ts";
import { createServer } from "./node-http.ts";
import { notFound, sendError, tooManyRequests } from "./responses.ts";

export interface HttpLimits {
  /** How long an idle connection stays open, while less than half of the allowed ones are in use. */
  readonly idleMs?: number;
  readonly connections: number;
  readonly connectionsOfAddress?: number;
  readonly headerBytes?: number;
  /** How long a client may take to send a request's headers, and the whole request. */
  readonly headersMs: number;
  readonly requestMs: number;
}

export interface HttpServerOptions {
  readonly onConnection?: () => void;
  /** An IP address. Undefined listens on all of them. */
  readonly address: string | undefined;
  /** 0 picks a free port. */
  readonly port: number;
  /** A certificate and its key in PEM. Without them the server speaks plain HTTP. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  readonly limits: HttpLimits;
  /** A reverse proxy carries many clients, so `connectionsOfAddress` does not apply to it. */
  readonly isProxy?: (remoteAddress: string | undefined) => boolean;
  /** Who has signed the request in, if anyone. Their connections do not count for their address. */
  readonly holderOf?: (request: IncomingMessage) => string | undefined;
  /** Returns the error for a client beyond `connectionsOfAddress`. */
  readonly onCrowded?: (remoteAddress: string | undefined) => Error;
  /** Takes the requests that ask to switch protocols. Any other is answered as usual, whatever it offers. */
  readonly upgrades?: {
    wants(request: IncomingMessage): boolean;
    take(request: IncomingMessage, socket: Duplex, head: Buffer): void;
  };
  readonly handle: (url: URL, request: IncomingMessage, response: ServerResponse) => Promise<void>;
  /** Sends the response for an error that `handle` threw. */
  readonly sendError?: (response: ServerResponse, error: unknown) => void;
}

const HEADER_BYTES_MAX = 16 * 1024;
/** Gives the last responses time to reach their clients. */
const SHUTDOWN_GRACE_MS = 200;

/** Node's default. */
const SHORT_IDLE_MS = 5_000;
/** Connections that the kernel holds until they are accepted. A crowd exceeds Node's default of 511. */
const BACKLOG = 4096;

export class HttpServer {
  readonly #options: HttpServerOptions;
  readonly #server: Server;
  readonly #connections: Connections;
  readonly #forwarded = new WeakSet<Duplex>();
  #loopback: Listener | undefined;

  constructor(options: HttpServerOptions) {
    this.#options = options;
    const { limits, tls, upgrades } = options;
    const settings = {
      maxHeaderSize: limits.headerBytes ?? HEADER_BYTES_MAX,
      headersTimeout: limits.headersMs,
      requestTimeout: limits.requestMs,
      keepAliveTimeout: limits.idleMs ?? SHORT_IDLE_MS,
      // By default Node checks the timeouts only every 30 seconds.
      connectionsCheckingInterval: Math.min(1_000, limits.headersMs),
      shouldUpgradeCallback: (request: IncomingMessage) => upgrades?.wants(request) === true,
    };
    this.#server = tls
      ? process.getBuiltinModule("node:https").createServer({ ...settings, ...tls })
      : createServer(settings);
    this.#server.maxConnections = limits.connections;
    this.#connections = new Connections(limits.connectionsOfAddress);
    let total = 0;
    this.#server.on("request", (request, response) => {
      const { socket } = request;
      const holder = options.holderOf?.(request);
      if (holder !== undefined) this.#connections.assign(socket, holder);
      const isCrowded = 2 * total > limits.connections || 2 * this.#connections.loadAt(socket) > 1;
      if (isCrowded) response.on("finish", () => socket.setTimeout(SHORT_IDLE_MS));
      void this.#handle(request, response);
    });
    if (upgrades !== undefined) this.#server.on("upgrade", (...upgrade) => upgrades.take(...upgrade));
    this.#server.on("connection", (socket) => {
      if (this.#forwarded.has(socket)) return;
      options.onConnection?.();
      total += 1;
      socket.on("close", () => (total -= 1));
      if (options.isProxy?.(socket.remoteAddress) === true || this.#connections.add(socket)) return;
      options.onCrowded?.(socket.remoteAddress);
      socket.destroy();
    });
  }

  get port(): number {
    const address = this.#server.address();
    return typeof address === "object" && address !== null ? address.port : 0;
  }

  /** @throws the system's error if the port is taken */
  async listen(): Promise<void> {
    const { address, port } = this.#options;
    const isEverywhere = address === undefined || address === "0.0.0.0" || address === "::";
    if (isEverywhere && port !== 0) await checkLoopbackIsFree(port);

    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#server.once("error", reject);
    this.#server.listen(port, address, BACKLOG, resolve);
    await promise;
    this.#server.removeListener("error", reject);

    if (isEverywhere) this.#loopback = await holdLoopback(this.#server, this.port, BACKLOG);
  }

  /** Serves a connection that did not come through the port. */
  accept(connection: Duplex): void {
    this.#server.emit("connection", connection);
  }

  /** Serves a connection on which another server passes on requests. That one has done TLS, and counted its clients. */
  acceptForwarded(connection: Duplex): void {
    this.#forwarded.add(connection);
    this.#server.emit(this.#options.tls ? "secureConnection" : "connection", connection);
  }

  /** The caller ends its open streams first. */
  async close(): Promise<void> {
    const listeners = this.#loopback === undefined ? [this.#server] : [this.#server, this.#loopback];
    const closed = Promise.all(
      listeners.map(async (listener) => await new Promise((resolve) => listener.close(resolve))),
    );
    this.#server.closeIdleConnections();
    setTimeout(() => this.#server.closeAllConnections(), SHUTDOWN_GRACE_MS).unref();
    await closed;
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.on("error", () => response.destroy());
    try {
      const url = URL.parse(request.url ?? "/", "http://localhost");
      if (url === null) throw notFound();
      if (this.#connections.loadAt(request.socket) > 1) {
        response.setHeader("connection", "close");
        throw this.#options.onCrowded?.(request.socket.remoteAddress) ?? tooManyRequests("too many connections", 1);
      }
      await this.#options.handle(url, request, response);
    } catch (error) {
      (this.#options.sendError ?? sendError)(response, error);
    }
  }
}
