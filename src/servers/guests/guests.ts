/** Whether a node serves guests: its command line says so, or the switch at its organizer's page, which is remembered. */
import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { isIP } from "node:net";
import path from "node:path";
import type { GuestDesk } from "../../api/service/index.ts";
import type { GuestServingOperations } from "../../api/operations/guests.ts";
import type { PageEvent } from "../../api/operations/index.ts";
import { writeAtomic } from "../../files/index.ts";
import { GUESTS_PORT, type GuestsPlace } from "../../node/config/index.ts";
import { isPort } from "../page/access.ts";
import { HttpError } from "../http/responses.ts";
import type { CallHooks, PageBackend, PageFile } from "../page/backend.ts";
import { ownAddresses } from "../page/own-addresses.ts";
import { type GuestServer, type GuestServerOptions, serveGuests } from "./server.ts";

const FILE = "guests.json";

export interface GuestsOptions extends Pick<GuestServerOptions, "client" | "limits" | "tls"> {
  /** The node's page; it refuses what its organizer may not do. */
  readonly node: PageBackend;
  readonly desk: GuestDesk;
  /** What the invite holds where a contest needs one: guests find it in the wall's address, behind the `#`. */
  readonly token: string | null;
  /** Remembers the switch, and the port: guests' links hold after a restart. */
  readonly directory: string;
  readonly place: GuestsPlace;
  /** The command line asks for it; else it is as the switch said last. */
  readonly isAsked: boolean;
}

interface Kept {
  readonly isOn: boolean;
  readonly port: number;
}

type Reply = GuestServingOperations["guests"]["reply"];

/** The node's page, with the switch. */
export class Guests implements PageBackend {
  readonly #options: GuestsOptions;
  #server: GuestServer | undefined;
  #fault: string | null = null;
  #kept: Kept = { isOn: false, port: 0 };
  /** One change after the other. */
  #changing: Promise<unknown> = Promise.resolve();

  /** Use {@link Guests.open}. */
  constructor(options: GuestsOptions) {
    this.#options = options;
  }

  /** @throws the system's error where the command line's place is taken */
  static async open(options: GuestsOptions): Promise<Guests> {
    const guests = new Guests(options);
    guests.#kept = await load(options.directory);
    if (options.isAsked) await guests.#start();
    // A switch that does not work now is no reason to have no node.
    else if (guests.#kept.isOn) await guests.#turn(true);
    return guests;
  }

  /** What guests open, the best one first; empty: none is served. */
  get addresses(): readonly string[] {
    const { desk, token } = this.#options;
    return desk.addresses.map((each) => (token === null ? each : `${each}/#token=${encodeURIComponent(token)}`));
  }

  async call(operation: string, request: unknown, hooks: CallHooks): Promise<unknown> {
    const { node } = this.#options;
    if (operation !== "guests" && operation !== "serve-guests") return await node.call(operation, request, hooks);
    // Refused where this node does not speak for the contest.
    await node.call("contest-folder", {}, hooks);
    if (operation === "guests") return this.#told();
    const { isOn } = (request ?? {}) as { readonly isOn?: unknown };
    if (typeof isOn !== "boolean")
      throw new HttpError({ status: 400, code: "DIKAST_API_MALFORMED", reason: "`isOn` is neither true nor false" });
    const changed = this.#changing.then(async () => {
      await this.#turn(isOn);
      await this.#keep({ ...this.#kept, isOn });
    });
    this.#changing = changed.catch(() => undefined);
    await changed;
    return this.#told();
  }

  listen(listener: (event: PageEvent) => void): () => void {
    return this.#options.node.listen(listener);
  }

  async file(problem: string, file: string): Promise<PageFile | undefined> {
    return await this.#options.node.file(problem, file);
  }

  async download(file: string): Promise<string | undefined> {
    return await this.#options.node.download?.(file);
  }

  async close(): Promise<void> {
    await this.#changing;
    await this.#end();
  }

  #told(): Reply {
    const { desk } = this.#options;
    const { addresses } = this;
    const { count } = desk;
    return { type: "guests", isOn: addresses.length > 0, fault: this.#fault, addresses, count, others: desk.others() };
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
    const { desk, place, tls } = this.#options;
    desk.open(addressesOf(place.address, port, tls?.cert));
    await this.#keep({ ...this.#kept, port });
  }

  async #serve(): Promise<GuestServer> {
    const { client, desk, limits, place, tls } = this.#options;
    const { address, port } = place;
    const wanted = port === null ? new Set([this.#kept.port || GUESTS_PORT, GUESTS_PORT, 0]) : [port];
    let fault: unknown;
    for (const each of wanted) {
      try {
        const rest = { client, desk, tls, ...(limits === undefined ? {} : { limits }) };
        return await serveGuests({ ...rest, address: address ?? undefined, port: each });
      } catch (error) {
        fault = error;
      }
    }
    throw fault;
  }

  async #end(): Promise<void> {
    this.#options.desk.close();
    await this.#server?.close();
    this.#server = undefined;
  }

  async #keep(kept: Kept): Promise<void> {
    this.#kept = kept;
    await writeAtomic(path.join(this.#options.directory, FILE), `${JSON.stringify(kept)}\n`);
  }
}

async function load(directory: string): Promise<Kept> {
  const text = await readFile(path.join(directory, FILE), "utf8").catch(() => "");
  try {
    const { isOn, port } = JSON.parse(text) as Readonly<Record<keyof Kept, unknown>>;
    return { isOn: isOn === true, port: Number.isSafeInteger(port) && isPort(port as number) ? (port as number) : 0 };
  } catch {
    // None yet, or a damaged one.
    return { isOn: false, port: 0 };
  }
}

/** A browser accepts a certificate for its names only. */
export function addressesOf(address: string | null, port: number, cert?: string): readonly string[] {
  const isAll = address === null || address === "0.0.0.0" || address === "::";
  const found = isAll ? ownAddresses() : [address];
  const own = found.length === 0 ? ["127.0.0.1"] : found;
  const hosts = cert === undefined ? own : [...namesIn(cert), ...own];
  const scheme = cert === undefined ? "http" : "https";
  return [...new Set(hosts)].map((host) => `${scheme}://${isIP(host) === 6 ? `[${host}]` : host}:${port}`);
}

function namesIn(cert: string): readonly string[] {
  const names = new X509Certificate(cert).subjectAltName ?? "";
  return names.split(/, /).flatMap((each) => {
    const [, name = ""] = /^DNS:([\w.-]+)$/.exec(each) ?? [];
    return name === "" ? [] : [name];
  });
}
