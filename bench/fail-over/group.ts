/** What the bench does to either of the two systems. */
import { createServer, type AddressInfo } from "node:net";

export interface Group {
  /** Resolves when all five members are up and follow one leader. */
  readonly ready: () => Promise<void>;
  /** Kills the leader's process. @returns the milliseconds until a new leader has accepted a write. */
  readonly failOver: () => Promise<number>;
  /** Starts the killed member again. Resolves as `ready`. */
  readonly restore: () => Promise<void>;
  readonly end: () => Promise<void>;
}

export const MEMBERS = 5;
/** A system that has no leader after this long has failed. */
export const LIMIT_MS = 60_000;

/** Ports of 127.0.0.1 that nothing listens at. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = await Promise.all(
    Array.from({ length: count }, async () => {
      const server = createServer();
      await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
      return server;
    }),
  );
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => new Promise((resolve) => void server.close(resolve))));
  return ports;
}
