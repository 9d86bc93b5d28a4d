/**
 * Keeps `127.0.0.1:PORT` for a server that listens on all addresses, because tunnels and proxies are pointed there.
 * macOS and Windows let one program listen on all addresses and another on 127.0.0.1 with the same port, and give the
 * local connections to the second. A tunnel would then publish that other program.
 */
import { once } from "node:events";
import { createServer, type Server } from "node:net";
import { expectError, expectSystemError } from "../../../system/errors/index.ts";

const LOOPBACK = "127.0.0.1";

/** Every system refuses a second listener on the very same address. @throws the system's error if the port is taken */
export async function checkLoopbackIsFree(port: number): Promise<void> {
  const trial = createServer((socket) => socket.destroy());
  try {
    await once(trial.listen({ host: LOOPBACK, port }), "listening");
  } catch (error) {
    // A machine may have only IPv6.
    return expectError(error, "EADDRNOTAVAIL", "EAFNOSUPPORT");
  }
  await once(trial.close(), "close");
}

/** Stops a program that starts later from taking the address. Undefined on Linux, where the first listener holds it. */
export async function holdLoopback(main: Server, port: number, backlog: number): Promise<Server | undefined> {
  // These are the options of an HTTP server's own sockets.
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => main.emit("connection", socket));
  server.maxConnections = main.maxConnections;
  try {
    await once(server.listen({ host: LOOPBACK, port, backlog }), "listening");
    return server;
  } catch (error) {
    expectSystemError(error);
    return undefined;
  }
}
