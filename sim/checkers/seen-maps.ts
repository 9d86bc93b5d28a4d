/** The clusters and dispute panels that the nodes of a run have drawn. */
import type { NodeId, Hash } from "../../protocol/model/ids.ts";

/** All maps of a session that some node entered it with; usually one. */
export class SeenMaps {
  #maps = new Map<number, Map<string, readonly (readonly NodeId[])[]>>();

  /** Each branch of a fork draws its own panels. Nodes enter sessions by the clock, so the maps stay common. */
  forBranch(): SeenMaps {
    const seen = new SeenMaps();
    seen.#maps = this.#maps;
    return seen;
  }

  see(session: number, clusters: readonly (readonly NodeId[])[]): void {
    let maps = this.#maps.get(session);
    if (maps === undefined) this.#maps.set(session, (maps = new Map()));
    maps.set(JSON.stringify(clusters), clusters);
  }

  readonly #juries = new Map<string, readonly NodeId[]>();

  seePanel(submission: Hash, attempt: number, members: readonly NodeId[]): void {
    this.#juries.set(`${submission}/${attempt}`, members);
  }

  panelOf(submission: Hash, attempt: number): readonly NodeId[] | undefined {
    return this.#juries.get(`${submission}/${attempt}`);
  }

  /** The nodes that are in some cluster of the session according to every node that entered it. */
  membersOf(session: number): ReadonlySet<NodeId> {
    const lists = [...(this.#maps.get(session)?.values() ?? [])].map((clusters) => new Set(clusters.flat()));
    const [first = new Set<NodeId>(), ...others] = lists;
    return new Set([...first].filter((node) => others.every((list) => list.has(node))));
  }

  /** The member lists that cluster `index` had on some node. */
  clustersOf(session: number, index: number): readonly (readonly NodeId[])[] {
    return [...(this.#maps.get(session)?.values() ?? [])].flatMap((clusters) => {
      const members = clusters[index];
      return members === undefined ? [] : [members];
    });
  }
}
