/** Starts and stops the guests' server, as the command line or the stored switch on the organizer's page says. */
import { readFile } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import type { TypesOf } from "../../api/operations/operation.ts";
import { nothing } from "../../api/operations/schemas.ts";
import type { GuestService } from "../../api/service/index.ts";
import type { GuestHost } from "../../api/operations/index.ts";
import { writeAtomic } from "../../files/index.ts";
import { entryCodeOf } from "../../model/entry-code.ts";
import { GUESTS_PORT, type GuestsAddress } from "../../node/config/index.ts";
import { isPort } from "../page/access.ts";
import { backendOperation, OrganizerBackend, type PageBackend } from "../page/backend.ts";
import { addressesOf, certificateWarning } from "./addresses.ts";
import { type GuestServer, type GuestServerOptions, serveGuests } from "./server.ts";

const FILE = "guests.json";

export interface GuestsOptions extends Pick<GuestServerOptions, "client" | "limits" | "tls" | "url"> {
  readonly node: PageBackend;
  readonly desk: GuestService;
  /** The contest's registration token, if it has one. Guests get it in their URL, or for the entry code. */
  readonly token: string | null;
  /** Stores the switch and the port, so that guests' links survive a restart. */
  readonly directory: string;
  readonly place: GuestsAddress;
  /** True if the command line asks for it. Otherwise the stored switch decides. */
  readonly isAsked: boolean;
}

interface Saved {
  readonly isOn: boolean;
  readonly port: number;
}

interface Reply {
  readonly type: "guests";
  readonly isOn: boolean;
  /** Why the last attempt to switch it on failed, or null. */
  readonly fault: string | null;
  /** Why browsers will not trust the certificate, or null. */
  readonly warning: string | null;
  /** The URLs that guests open, best first. Empty while it is off. */
  readonly addresses: readonly string[];
  /** What guests enter if they type the address. Null if the contest needs no code. */
  readonly code: string | null;
  /** The number of guests that this node has seen recently. */
  readonly count: number;
  /** The other nodes that serve guests of this contest. */
  readonly others: readonly GuestHost[];
}

export type GuestServingOperations = TypesOf<Guests["operations"]>;

/** Adds the switch to the node's page. */
export class Guests extends OrganizerBackend {
  readonly #options: GuestsOptions;
  #server: GuestServer | undefined;
  #fault: string | null = null;
  #saved: Saved = { isOn: false, port: 0 };

  readonly operations = {
    guests: backendOperation({ request: nothing, allow: ["organizer"], run: (): Reply => this.#reply() }),
    "serve-guests": backendOperation({
      request: v.object({ isOn: v.boolean() }),
      allow: ["organizer"],
      run: async (_, { isOn }): Promise<Reply> => {
        await this.#turn(isOn);
        await this.#save({ ...this.#saved, isOn });
        return this.#reply();
      },
    }),
  };

  /** Use {@link Guests.open}. */
  constructor(options: GuestsOptions) {
    super(options.node);
    this.#options = options;
  }

  /** @throws the system's error if the port from the command line is taken */
  static async open(options: GuestsOptions): Promise<Guests> {
    const guests = new Guests(options);
    guests.#saved = await load(options.directory);
    if (options.isAsked) await guests.#start();
    // If the stored switch cannot be honoured, the node still starts.
    else if (guests.#saved.isOn) await guests.#turn(true);
    return guests;
  }

  /** The URLs that guests open, best first. Empty while the server is off. */
  get addresses(): readonly string[] {
    const { desk, token } = this.#options;
    return desk.addresses.map((each) => (token === null ? each : `${each}/#token=${encodeURIComponent(token)}`));
  }

  /** Why browsers will not trust the address, or null. */
  get warning(): string | null {
    const { desk, tls } = this.#options;
    const [address] = desk.addresses;
    return tls === undefined || address === undefined ? null : certificateWarning(tls.cert, address);
  }

  async close(): Promise<void> {
    await this.idle();
    await this.#end();
  }

  #reply(): Reply {
    const { desk, token } = this.#options;
    const code = token === null ? null : entryCodeOf(token);
    const { addresses, warning } = this;
    const { count } = desk;
    const isOn = addresses.length > 0;
    return { type: "guests", isOn, fault: this.#fault, warning, addresses, code, count, others: desk.others() };
  }

  async #turn(isOn: boolean): Promise<void> {
    this.#fault = null;
    if (!isOn) return await this.#end();
    try {
      await this.#start();
    } catch (error) {
      this.#fault = error instanceof Error ? error.message : String(error);
    }
  }

  async #start(): Promise<void> {
    if (this.#server !== undefined) return;
    this.#server = await this.#serve();
    const { port } = this.#server;
    const { desk, place, tls, url } = this.#options;
    desk.open(url === undefined ? addressesOf(place.address, port, tls?.cert) : [url]);
    await this.#save({ ...this.#saved, port });
  }

  async #serve(): Promise<GuestServer> {
    const { client, desk, limits, place, tls, token, url } = this.#options;
    const { address } = place;
    // A proxy forwards to one port, so there is no falling back to another.
    const port = place.port ?? (url === undefined ? null : GUESTS_PORT);
    const wanted = port === null ? new Set([this.#saved.port || GUESTS_PORT, GUESTS_PORT, 0]) : [port];
    let failure: unknown;
    for (const each of wanted) {
      try {
        const rest = { client, desk, tls, token, url, ...(limits === undefined ? {} : { limits }) };
        return await serveGuests({ ...rest, address: address ?? undefined, port: each });
      } catch (error) {
        failure = error;
      }
    }
    throw failure;
  }

  async #end(): Promise<void> {
    this.#options.desk.close();
    await this.#server?.close();
    this.#server = undefined;
  }

  async #save(saved: Saved): Promise<void> {
    this.#saved = saved;
    await writeAtomic(path.join(this.#options.directory, FILE), `${JSON.stringify(saved)}\n`);
  }
}

async function load(directory: string): Promise<Saved> {
  const text = await readFile(path.join(directory, FILE), "utf8").catch(() => "");
  try {
    const { isOn, port } = JSON.parse(text) as Readonly<Record<keyof Saved, unknown>>;
    return { isOn: isOn === true, port: Number.isSafeInteger(port) && isPort(port as number) ? (port as number) : 0 };
  } catch {
    // The file is missing or damaged.
    return { isOn: false, port: 0 };
  }
}
