/**
 * `/dikast/season/1`: a contestant's node has no registry, so it asks the organizers for a club's standings.
 *
 * A *season* is a club's standings over its rounds. The *registry*, on the organizer's machine, stores clubs and their
 * results.
 */
import { jsonIn } from "../../../protocol/model/decoding.ts";
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import type { Season } from "../../api/views/index.ts";
import { type ClassLink, type MemberAccess, SeasonReader } from "../../classroom/store/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { peerIdOf } from "../network/peer-ids.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

const PROTOCOL = { name: "/dikast/season/1", request: codec.hash, requestBytesMax: 128, timeoutMs: 5_000 };
/** This is enough for a hundred rows of a thousand rounds. */
const JSON_BYTES_MAX = 1024 * 1024;
const REPLY = { shape: codec.bytes(JSON_BYTES_MAX), bytesMax: JSON_BYTES_MAX + 16 };

export interface SeasonsOptions {
  readonly contest: ContestId;
  readonly machine: NodeMachine;
  readonly host: Libp2pHost;
  /** Where the registry is, and which club this contest belongs to. */
  readonly link: ClassLink;
  /** Says which person a team of this contest is. */
  readonly access: MemberAccess;
  readonly isOrganizer: () => boolean;
  readonly organizers: () => readonly NodeId[];
}

export class Seasons {
  readonly #options: SeasonsOptions;
  readonly #reader: SeasonReader;

  constructor(options: SeasonsOptions) {
    this.#options = options;
    this.#reader = new SeasonReader(options.link.root, options.contest);
  }

  async serve(): Promise<void> {
    await serveRequests(this.#options.host, PROTOCOL, async (contest, client) => {
      const season = contest === this.#options.contest ? await this.#forNode(client) : null;
      return codec.encode(REPLY.shape, new TextEncoder().encode(JSON.stringify(season)));
    });
  }

  /** The standings as a team sees them. Null unless this is an organizer's machine, and the contest is a club's. */
  async forTeam(team: NodeId): Promise<Season | null> {
    const { link, access, isOrganizer } = this.#options;
    if (link.club === undefined || !isOrganizer()) return null;
    return await this.#reader.seenBy(link.club, team, access.personOf(team));
  }

  /** The standings for this node's own user. Null without a club, or if no organizer's machine is connected. */
  async forOwner(self: NodeId): Promise<Season | null> {
    const { contest, host, isOrganizer, organizers } = this.#options;
    if (isOrganizer()) return await this.forTeam(self);

    for (const organizer of organizers()) {
      const [connection] = host.getConnections(peerIdOf(organizer));
      const reply = connection && (await sendRequest(connection.newStream.bind(connection), PROTOCOL, contest, REPLY));
      if (reply !== undefined) return (jsonIn(new TextDecoder().decode(reply)) as Season | undefined) ?? null;
    }
    return null;
  }

  /** Before the start there is no member list, and only the club's own nodes get an answer. */
  async #forNode(node: NodeId): Promise<Season | null> {
    const { link, machine } = this.#options;
    if (link.club === undefined) return null;
    const member = machine.participant.live?.ledger.maps.members.get(node);
    const mayRead = member !== undefined || this.#reader.isMember(link.club, node);
    return mayRead ? await this.forTeam(member?.team ?? node) : null;
  }
}
