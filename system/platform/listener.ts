/** The listener behind the sockets of a contest, the process and an evaluator. Only its owner can connect. */
import { once } from "node:events";
import { chmod, rm } from "node:fs/promises";
import { createServer, type Socket } from "node:net";
import { isPipe } from "./sockets.ts";

export interface LocalConnection {
  readonly socket: Socket;
  /** The requests in progress, which are cancelled when the connection closes. Delete one when it is answered. */
  readonly open: Map<number, AbortController>;
  readonly begin: (id: number) => AbortSignal;
  readonly cancel: (id: number) => void;
}

export interface LocalListener {
  readonly sockets: ReadonlySet<Socket>;
  /** Removes the socket at once, and resolves when the last connection has ended. */
  close(): Promise<void>;
}

/** Replaces an existing socket, so the caller must know that its process is dead. */
export async function listenLocally(
  address: string,
  connectionsMax: number,
  accept: (connection: LocalConnection) => void,
): Promise<LocalListener> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    const open = new Map<number, AbortController>();
    const begin = (id: number): AbortSignal => open.set(id, new AbortController()).get(id)!.signal;
    const cancel = (id: number): void => {
      open.get(id)?.abort(new Error("the client cancelled the request"));
      open.delete(id);
    };
    sockets.add(socket.on("error", () => socket.destroy()));
    socket.on("close", () => {
      sockets.delete(socket);
      for (const id of open.keys()) cancel(id);
    });
    accept({ socket, open, begin, cancel });
  });
  server.maxConnections = connectionsMax;
  // A Windows pipe is not a file: it disappears with its process.
  if (!isPipe(address)) await rm(address, { force: true });
  // The file must never be open to others, not even before chmod.
  const mask = process.umask(0o177);
  try {
    server.listen(address);
  } finally {
    process.umask(mask);
  }
  // Later errors concern one client, such as a lack of file descriptors, and must not end the process.
  await once(
    server.on("error", () => undefined),
    "listening",
  );
  if (!isPipe(address)) await chmod(address, 0o600);
  return { sockets, close: async () => await new Promise((resolve) => server.close(() => resolve())) };
}
