/**
 * Links for those who help: balloons, printing. Each has its token, and a server apart from the organizer's own page: what the link may do is
 * decided there, whatever its browser asks. The server runs only while there are links.
 */
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import path from "node:path";
import type { HelperOperations, HelperScope, PageEvent } from "../../api/operations/index.ts";
import { writeAtomic } from "../../files/index.ts";
import { isPort, newAccess, TOKEN } from "../page/access.ts";
import { HttpError } from "../http/responses.ts";
import type { CallHooks, PageBackend, PageFile } from "../page/backend.ts";
import type { Client } from "../page/client-build.ts";
import type { Place } from "../http/guard.ts";
import { ownAddresses } from "../page/own-addresses.ts";
import { type PageServer, servePage, type Visitor } from "../page/page-server.ts";
import { type HelperLink, ScopedBackend, SCOPES } from "./scoped-backend.ts";

const FILE = "helpers.json";
const LINKS_MAX = 20;
const NAME_CHARACTERS_MAX = 60;
const ID_BYTES = 6;

interface KeptLink extends HelperLink {
  readonly token: string;
}

interface Kept {
  readonly port: number;
  readonly place: Place;
  readonly links: readonly KeptLink[];
}

type Fields = Readonly<Record<string, unknown>>;
type Reply = HelperOperations["helpers"]["reply"];

export interface HelpersOptions {
  /** The node's service; it refuses what its organizer may not do. */
  readonly node: PageBackend;
  readonly directory: string;
  readonly client: Pick<Client, "files">;
}

/** The node's page, with the operations that make and end links. */
export class Helpers implements PageBackend {
  readonly #options: HelpersOptions;
  #kept: Kept = { port: 0, place: "machine", links: [] };
  #visitors: readonly (Visitor & { readonly id: string })[] = [];
  #server: PageServer | undefined;
  /** One change after the other. */
  #changing: Promise<unknown> = Promise.resolve();

  /** Use {@link Helpers.open}. */
  constructor(options: HelpersOptions) {
    this.#options = options;
  }

  /** With the links of the last time. */
  static async open(options: HelpersOptions): Promise<Helpers> {
    const helpers = new Helpers(options);
    const kept = await load(options.directory);
    // Links that cannot be served now are no reason to have no node.
    if (kept !== undefined) await helpers.#become(kept).catch(() => undefined);
    return helpers;
  }

  async call(operation: string, request: unknown, hooks: CallHooks): Promise<unknown> {
    const { node } = this.#options;
    if (!Object.hasOwn(ANSWERS, operation)) return await node.call(operation, request, hooks);
    // Refused where this node has no authority to share.
    await node.call("contest-folder", {}, hooks);
    const fields: Fields = { ...(typeof request === "object" ? request : null) };
    const answered = this.#changing.then(async () => {
      const next = ANSWERS[operation as keyof typeof ANSWERS](this.#kept, fields);
      if (next !== this.#kept) await this.#become(next);
      return this.#told();
    });
    this.#changing = answered.catch(() => undefined);
    return await answered;
  }

  listen(listener: (event: PageEvent) => void): () => void {
    return this.#options.node.listen(listener);
  }

  async file(problem: string, file: string): Promise<PageFile | undefined> {
    return await this.#options.node.file(problem, file);
  }

  /** Only the organizers': links for helpers have none. */
  async download(file: string): Promise<string | undefined> {
    return await this.#options.node.download?.(file);
  }

  async close(): Promise<void> {
    await this.#changing;
    await this.#server?.close();
  }

  async #become(next: Kept): Promise<void> {
    const before = this.#kept;
    const { directory, node } = this.#options;
    const known = new Map(this.#visitors.map((visitor) => [visitor.id, visitor]));
    this.#visitors = next.links.map(
      (link) => known.get(link.id) ?? { id: link.id, token: link.token, backend: new ScopedBackend(link, () => node) },
    );
    for (const { id, token } of before.links)
      if (!next.links.some((link) => link.id === id)) this.#server?.forget(token);
    const isNeeded = next.links.length > 0;
    if (this.#server !== undefined && (!isNeeded || next.place !== before.place)) {
      await this.#server.close();
      this.#server = undefined;
    }
    if (isNeeded) this.#server ??= await this.#serve(next);
    this.#kept = { ...next, port: this.#server?.port ?? next.port };
    await writeAtomic(path.join(directory, FILE), `${JSON.stringify(this.#kept)}\n`, { mode: 0o600 });
  }

  async #serve({ port, place }: Kept): Promise<PageServer> {
    return await servePage({
      // This token is secret: there are only visitors.
      access: { ...newAccess(), port },
      backend: new ScopedBackend({ id: "", name: "", scopes: [] }, () => this.#options.node),
      port: 0,
      client: this.#options.client,
      others: () => this.#visitors,
      place,
    });
  }

  #told(): Reply {
    const { place, port, links } = this.#kept;
    return { type: "helpers", place, port, hosts: place === "network" ? ownAddresses() : ["127.0.0.1"], links };
  }
}

const ANSWERS = {
  helpers: (kept: Kept): Kept => kept,
  "invite-helper": (kept: Kept, fields: Fields): Kept => {
    if (kept.links.length >= LINKS_MAX) throw malformed(`there are ${LINKS_MAX} links already; end some`);
    const { name, place } = fields;
    const scopes = Array.isArray(fields["scopes"]) ? fields["scopes"].filter(isScope) : [];
    if (typeof name !== "string" || !name.isWellFormed() || name.trim() === "" || name.length > NAME_CHARACTERS_MAX)
      throw malformed(`\`name\` is not 1 to ${NAME_CHARACTERS_MAX} characters`);
    if (scopes.length === 0) throw malformed("`scopes` names nothing that a helper may do");
    if (!isPlace(place)) throw malformed("`place` is neither machine nor network");
    const id = randomBytes(ID_BYTES).toString("hex");
    const { token } = newAccess();
    return { ...kept, place, links: [...kept.links, { id, name: name.trim(), scopes: [...new Set(scopes)], token }] };
  },
  "dismiss-helper": (kept: Kept, { id }: Fields): Kept => {
    return { ...kept, links: kept.links.filter((link) => link.id !== id) };
  },
} satisfies Record<Exclude<keyof HelperOperations, "helper">, unknown>;

function isScope(value: unknown): value is HelperScope {
  return typeof value === "string" && Object.hasOwn(SCOPES, value);
}

function isPlace(value: unknown): value is Place {
  return value === "machine" || value === "network";
}

function malformed(reason: string): HttpError {
  return new HttpError({ status: 400, code: "DIKAST_API_MALFORMED", reason });
}

async function load(directory: string): Promise<Kept | undefined> {
  const text = await readFile(path.join(directory, FILE), "utf8").catch(() => "");
  try {
    const { port, place, links } = JSON.parse(text) as Readonly<Record<keyof Kept, unknown>>;
    if (!Number.isSafeInteger(port) || !isPort(port as number) || !isPlace(place) || !Array.isArray(links))
      return undefined;
    return { port: port as number, place, links: links.filter(isLink).slice(0, LINKS_MAX) };
  } catch {
    // None yet, or a damaged file: links are made anew.
    return undefined;
  }
}

function isLink(value: unknown): value is KeptLink {
  const { id, name, scopes, token } = (value ?? {}) as Readonly<Record<keyof KeptLink, unknown>>;
  const isNamed = typeof id === "string" && typeof name === "string";
  return isNamed && Array.isArray(scopes) && scopes.every(isScope) && typeof token === "string" && TOKEN.test(token);
}
