/**
 * Links for the jury, and for helpers who deliver balloons and printouts. Each has its own token. They use a server
 * separate from the organizer's page, which enforces each link's scopes and runs only while there are links.
 */
import { randomBytes } from "node:crypto";
import * as v from "valibot";
import { malformed } from "../../api/client/index.ts";
import type { TypesOf } from "../../api/operations/operation.ts";
import { implement, type Routes } from "../../api/operations/router.ts";
import { integer } from "../../api/operations/schemas.ts";
import {
  exposure,
  HELPER_OPERATIONS,
  type HelpersReply,
  type LINK_OPERATIONS,
  scopes,
} from "../../api/operations/serving.ts";
import { stateFile } from "../../files/index.ts";
import { newAccess, pageKeyOf, TOKEN } from "../page/access.ts";
import { OrganizerBackend, type PageBackend, type Visitor } from "../page/backend.ts";
import type { Client } from "../page/client-build.ts";
import { ownAddresses } from "../page/own-addresses.ts";
import { type PageServer, servePage } from "../page/page-server.ts";
import { ScopedBackend } from "./scoped-backend.ts";
import { SealedBackend } from "./sealed-backend.ts";

const LINKS_MAX = 20;
const ID_BYTES = 6;

const savedLink = v.object({
  id: v.string(),
  name: v.string(),
  scopes,
  token: v.pipe(v.string(), v.regex(TOKEN)),
  /** Present if the link's calls are encrypted. */
  secret: v.optional(v.pipe(v.string(), v.regex(/^[\da-f]{64}$/))),
});
const savedFile = v.object({ port: integer(0, 65_535), place: exposure, links: v.array(savedLink) });
const FILE = stateFile("helpers.json", savedFile, { grantsAccess: true });

type Saved = v.InferOutput<typeof savedFile>;

export type HelperOperations = TypesOf<typeof HELPER_OPERATIONS & typeof LINK_OPERATIONS>;

export interface HelpersOptions {
  readonly node: PageBackend;
  readonly directory: string;
  readonly client: Pick<Client, "files">;
}

/** Adds the operations that create and revoke links to the node's page. */
export class Helpers extends OrganizerBackend {
  readonly #options: HelpersOptions;
  #saved: Saved = { port: 0, place: "machine", links: [] };
  #visitors: readonly (Visitor & { readonly id: string })[] = [];
  #server: PageServer | undefined;

  readonly operations: Routes = implement(HELPER_OPERATIONS, {
    helpers: () => this.#reply(),
    "invite-helper": async (_, { place, ...wanted }) => {
      const { links } = this.#saved;
      if (links.length >= LINKS_MAX) throw malformed(`there are already ${LINKS_MAX} links; revoke one first`);
      const id = randomBytes(ID_BYTES).toString("hex");
      const isEncrypted = wanted.isEncrypted || wanted.scopes.includes("jury");
      const link = {
        id,
        name: wanted.name,
        scopes: [...new Set(wanted.scopes)],
        token: newAccess().token,
        ...(isEncrypted && { secret: randomBytes(32).toString("hex") }),
      };
      await this.#apply({ ...this.#saved, place, links: [...links, link] });
      return this.#reply();
    },
    "dismiss-helper": async (_, { id }) => {
      await this.#apply({ ...this.#saved, links: this.#saved.links.filter((link) => link.id !== id) });
      return this.#reply();
    },
  });

  /** Use {@link Helpers.open}. */
  constructor(options: HelpersOptions) {
    super(options.node);
    this.#options = options;
  }

  /** Restores the stored links. */
  static async open(options: HelpersOptions): Promise<Helpers> {
    const helpers = new Helpers(options);
    const saved = FILE.read(options.directory);
    // If the links cannot be served, the node still starts. They stay saved, and the next change tries again.
    if (saved !== undefined) await helpers.#apply(saved).catch(() => (helpers.#saved = saved));
    return helpers;
  }

  async close(): Promise<void> {
    await this.idle();
    await this.#server?.close();
  }

  async #apply(next: Saved): Promise<void> {
    const before = this.#saved;
    const { directory, node } = this.#options;
    const known = new Map(this.#visitors.map((visitor) => [visitor.id, visitor]));
    this.#visitors = next.links.map((link) => known.get(link.id) ?? { id: link.id, ...visitorOf(link, node) });
    for (const { id, token } of before.links)
      if (!next.links.some((link) => link.id === id)) this.#server?.forget(token);
    const isNeeded = next.links.length > 0;
    if (this.#server !== undefined && (!isNeeded || next.place !== before.place)) {
      await this.#server.close();
      this.#server = undefined;
    }
    if (isNeeded) this.#server ??= await this.#serve(next);
    this.#saved = { ...next, port: this.#server?.port ?? next.port };
    await FILE.write(directory, this.#saved);
  }

  async #serve({ port, place }: Saved): Promise<PageServer> {
    return await servePage({
      // No one learns this token, because this server has only visitors.
      access: { ...newAccess(), port },
      backend: new ScopedBackend({ id: "", name: "", scopes: [] }, this.#options.node),
      port: 0,
      client: this.#options.client,
      others: () => this.#visitors,
      place,
    });
  }

  #reply(): HelpersReply {
    const { place, port, links } = this.#saved;
    const hosts = place === "network" ? ownAddresses() : ["127.0.0.1"];
    const listed = links.map(({ secret, ...link }) => {
      const fragment = secret === undefined ? "" : `#key=${pageKeyOf(link.token)}.${secret}`;
      return { ...link, url: `http://${hosts[0] ?? "127.0.0.1"}:${port}/?token=${link.token}${fragment}` };
    });
    return { type: "helpers", place, port, hosts, links: listed };
  }
}

function visitorOf({ token, secret, ...link }: Saved["links"][number], node: PageBackend): Visitor {
  const backend = new ScopedBackend(link, node);
  return secret === undefined
    ? { token, backend }
    : { token, backend: new SealedBackend(secret, backend), hasFragment: true };
}
