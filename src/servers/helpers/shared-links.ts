/**
 * Shares the helpers' links among the organizer's machines, so that a link still works after a takeover.
 *
 * Each machine lists its own links on the desk. A revocation has a key of its own that is never written again, so a
 * machine that returns with an old list cannot bring a link back.
 */
import * as v from "valibot";
import { scopes } from "../../api/operations/serving.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { LwwMap, ValueOf } from "../../node/desk/index.ts";
import { TOKEN } from "../page/access.ts";

export const LINKS_MAX = 20;

export const savedLink = v.object({
  id: v.string(),
  name: v.string(),
  scopes,
  token: v.pipe(v.string(), v.regex(TOKEN)),
  /** Encrypts the link's calls. A link for balloons that 0.11.0 or an earlier release stored has none. */
  secret: v.optional(v.pipe(v.string(), v.regex(/^[\da-f]{64}$/))),
  /** The machines that had been removed before the link was created, and so never learned it. */
  unknownTo: v.optional(v.array(v.string())),
});
export type SavedLink = v.InferOutput<typeof savedLink>;

export interface OrganizerMachines {
  readonly current: readonly NodeId[];
  /** These have handed over or were taken over. Their links stay valid. */
  readonly replaced: readonly NodeId[];
  /** A person has removed these or locked them out. They may be in the wrong hands. */
  readonly removed: readonly NodeId[];
}

export class SharedLinks {
  readonly #self: NodeId;
  readonly #desk: LwwMap;
  readonly #machines: () => OrganizerMachines;

  constructor(self: NodeId, desk: LwwMap, machines: () => OrganizerMachines) {
    this.#self = self;
    this.#desk = desk;
    this.#machines = machines;
  }

  get removed(): readonly NodeId[] {
    return this.#machines().removed;
  }

  isValid({ id, unknownTo = [] }: SavedLink): boolean {
    if (this.#desk.section("revoked-link").has(id)) return false;
    // A removed machine has a copy of the link, with which its thief could keep reading sources.
    return this.removed.every((machine) => unknownTo.includes(machine));
  }

  /** The valid links that other machines have created. */
  linksOfOthers(): readonly SavedLink[] {
    const { current, replaced } = this.#machines();
    if (!current.includes(this.#self)) return [];
    return this.#listingsOf([...current, ...replaced])
      .flatMap(({ ids }) => ids.slice(0, LINKS_MAX))
      .map((id) => v.safeParse(savedLink, this.#desk.section("helper-link").get(id)))
      .flatMap((link) => (link.success ? [link.output] : []))
      .filter((link) => this.isValid(link));
  }

  /** Where the other machines serve the links. */
  otherOrigins(): readonly string[] {
    return this.#listingsOf(this.#machines().current).flatMap(({ origin }) => origin ?? []);
  }

  /** Writes only what has changed. `origin` is null while other machines cannot reach this one's links. */
  async publish(origin: string | null, links: readonly SavedLink[]): Promise<void> {
    const hosts = this.#desk.section("helper-host");
    if (origin === null && links.length === 0 && !hosts.has(this.#self)) return;
    await this.#desk.commit([
      ...links.map((link) => this.#desk.section("helper-link").change(link.id, v.parse(savedLink, link))),
      hosts.change(this.#self, { origin, ids: links.map(({ id }) => id) }),
    ]);
  }

  async revoke(id: string): Promise<void> {
    await this.#desk.section("revoked-link").set(id, true);
  }

  #listingsOf(machines: readonly NodeId[]): readonly ValueOf<"helper-host">[] {
    return machines.filter((id) => id !== this.#self).flatMap((id) => this.#desk.section("helper-host").get(id) ?? []);
  }
}
