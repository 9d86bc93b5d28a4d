/** The guests' servers of a process. Contests share one, unless a contest needs another port. */
import Mutex from "p-mutex";
import { currentTime } from "../../../system/clock/index.ts";
import type { ClosedContest, ClosedContests, Desk, ServedContest } from "./contests.ts";
import { loadGuests } from "./saved.ts";
import { GuestServer, type GuestServerOptions } from "./server.ts";

/** The finished contests of the data directory. */
export interface StoredContests {
  list(): readonly { readonly contest: string; readonly name: string; readonly directory: string }[];
  open(contest: string): Promise<void>;
}

export type Listening = Pick<
  GuestServerOptions,
  "address" | "client" | "downloads" | "limits" | "tls" | "trustedProxies" | "url"
>;

export interface Guested {
  readonly desk: Desk;
  readonly token: string | null;
  readonly publicOrigin: () => string | undefined;
  readonly link?: ServedContest["link"];
  readonly reach?: ServedContest["reach"];
}

export interface Attachment {
  readonly port: number;
  detach(): Promise<void>;
}

export class GuestServers {
  /** Each server, and the kind of listener that it is. Only contests that ask for the same kind can share it. */
  readonly #servers = new Map<GuestServer, string>();
  readonly #stored: StoredContests | undefined;
  readonly #lock = new Mutex();

  constructor(stored?: StoredContests) {
    this.#stored = stored;
  }

  /**
   * Serves the contest on the first of `ports` that is possible. `shared` is the port of any running server, and 0 is
   * that or a free one. @throws the system's error for the last port
   */
  async attach(contest: Guested, listening: Listening, ports: readonly (number | "shared")[]): Promise<Attachment> {
    return await this.#lock.withLock(async () => {
      const server = await this.#serverFor(listening, ports);
      const remove = server.add(contest.desk, contest.token, contest.publicOrigin, contest.link, contest.reach);
      const detach = async (): Promise<void> => {
        remove();
        if (server.isUnused && this.#servers.delete(server)) await server.close();
      };
      return { port: server.port, detach: async () => await this.#lock.withLock(detach) };
    });
  }

  async #serverFor(listening: Listening, ports: readonly (number | "shared")[]): Promise<GuestServer> {
    const kind = JSON.stringify([listening.address, listening.url, listening.tls?.cert, listening.trustedProxies]);
    const alike = [...this.#servers].filter(([, each]) => each === kind).map(([server]) => server);
    let failure: unknown;
    for (const port of ports) {
      const running = alike.find((server) => port === "shared" || port === 0 || server.port === port);
      if (running !== undefined) return running;
      if (port === "shared") continue;
      try {
        // Requests arrive before `listen` resolves, so the server must have its name by then.
        const closed = this.#closedAt(() => server.port, listening.url !== undefined);
        const server: GuestServer = new GuestServer({ ...listening, port, closed });
        await server.listen();
        this.#servers.set(server, kind);
        return server;
      } catch (error) {
        failure = error;
      }
    }
    throw failure;
  }

  #closedAt(port: () => number, hasUrl: boolean): ClosedContests | undefined {
    const stored = this.#stored;
    if (stored === undefined) return undefined;
    // Anyone can ask for the list, so the disk is read at most once in a while.
    let listed: ReturnType<ClosedContests["list"]> = Promise.resolve([]);
    let listedAt = 0;
    const read = async (): Promise<readonly ClosedContest[]> => {
      const all = stored.list();
      const saved = await Promise.all(all.map(async ({ directory }) => await loadGuests(directory)));
      return all.flatMap(({ contest, name }, index) => {
        const guests = saved[index];
        if (guests?.port !== port() || guests.isRefused) return [];
        // 0.10.0 did not store what the command line asked for, but a server with a URL has only such contests.
        const isPublic = guests.isPublic ?? (hasUrl || guests.isElsewhere || guests.publicAddress !== null);
        return [{ contest, name, isPublic }];
      });
    };
    return {
      list: async () => {
        if (Math.abs(currentTime() - listedAt) > LIST_TTL_MS) [listed, listedAt] = [read(), currentTime()];
        return await listed;
      },
      open: async (contest) => await stored.open(contest),
    };
  }
}

const LIST_TTL_MS = 2_000;
