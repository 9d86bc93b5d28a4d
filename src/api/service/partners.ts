/**
 * The organizer's other machines that were given the same address for guests, and so stand behind one load balancer. A
 * guest's session stays on one of them, her *home*, and each of her calls has that machine's tag.
 *
 * A request that reaches the wrong machine is passed to the guest's home through a pipe, which is a stream between the
 * two nodes. A probe is an event that a page echoes, so that its host can measure the link.
 */
import type { Duplex } from "node:stream";
import { hostsOf } from "../../../sessions/index.ts";
import { machineTagOf } from "../../../protocol/model/contest-path.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { ServiceNode } from "../handlers/node-info.ts";

export class Partners {
  /** This machine's tag, which is derived from its node id. */
  readonly tag: string;
  readonly #node: ServiceNode;
  #address: string | undefined;

  constructor(node: ServiceNode) {
    this.tag = machineTagOf(node.id);
    this.#node = node;
  }

  /** Only an address that the organizer has given counts, because two networks can have the same private one. */
  setAddress(address: string | undefined): void {
    this.#address = address;
  }

  /** Whether this machine may stand behind a load balancer, even if it is the last one there. */
  get isPossible(): boolean {
    return this.#address !== undefined && this.#node.organizing.isOrganizer;
  }

  /** The partners that answer now. */
  list(): readonly NodeId[] {
    const { guestPipes, organizing, state } = this.#node;
    if (!this.isPossible) return [];
    const organizers = organizing.organizers();
    // `pages` are the addresses at which a node serves guests, best first.
    return hostsOf(state)
      .filter(({ node, pages }) => pages[0] === this.#address && organizers.includes(node) && guestPipes.reaches(node))
      .map(({ node }) => node);
  }

  /** The partner that has given out this epoch or probe. */
  issuerOf(name: string): NodeId | undefined {
    if (name.startsWith(this.tag)) return undefined;
    return this.list().find((node) => name.startsWith(machineTagOf(node)));
  }

  /** The machines among which a page chooses its home. Undefined without a partner. */
  homes(): readonly NodeId[] | undefined {
    const partners = this.list();
    if (partners.length === 0) return undefined;
    const homes = [this.#node.id, ...partners];

    // A draft is stored only at its author's home, and the teacher reads them all on her own machine.
    const manifest = this.#node.manifest();
    if (manifest?.registration.collectDrafts !== true) return homes;
    const preferred = [manifest.organizer, ...this.#node.organizing.organizers()];
    return preferred.filter((node) => homes.includes(node)).slice(0, 1);
  }

  /** @throws if it does not answer */
  async open(partner: NodeId): Promise<Duplex> {
    return await this.#node.guestPipes.open(partner);
  }

  /** Gives `accept` the pipes that the organizer's machines open. Undefined refuses them. */
  serve(accept: ((pipe: Duplex, peer: NodeId) => void) | undefined): void {
    this.#node.guestPipes.serve(
      accept && ((peer) => (this.isTrusted(peer) ? (pipe) => accept(pipe, peer) : undefined)),
    );
  }

  /** Whether this machine believes the peer about where a request came from. */
  isTrusted(peer: NodeId): boolean {
    return this.isPossible && this.#node.organizing.organizers().includes(peer);
  }
}
