/** Which connections a node closes. */
import {
  CONNECTION_IDLE_MS,
  CONNECTION_STAY_MS,
  CONNECTIONS_MAX,
  CONNECTIONS_TAKEN_SHARE,
  FULL_MESH_PEERS_MAX,
  NEIGHBOURS_DIALLED,
  SAGE_CONNECTIONS_MAX,
} from "./limits.ts";

export interface HeldConnection {
  readonly sinceMs: number;
  /** When it opened or last carried a direct message, in either direction. */
  readonly usedMs: number;
  /** This node has dialled it, and the peer is not a sage. */
  readonly isOwn: boolean;
  /**
   * - `role`: the peer is a sage, a partner, or a relay of this node.
   * - `dependent`: this node is the peer's only relay.
   * - `useful`: it carries the mesh, a circuit or a download, which could take another way.
   */
  readonly need: "role" | "dependent" | "useful" | "none";
}

export function isCrowd(knownPeers: number): boolean {
  return knownPeers > FULL_MESH_PEERS_MAX;
}

export function placesOf(isSage: boolean, clusters: number): number {
  return (isSage ? SAGE_CONNECTIONS_MAX : CONNECTIONS_MAX) + clusters;
}

/** The other places stay free for newcomers. */
export function lastingPlacesOf(places: number): number {
  return Math.max(1, Math.floor(places * CONNECTIONS_TAKEN_SHARE));
}

/** For a contestant in a crowd. Only the dialler closes a connection, because it alone knows its neighbours. */
export function idleAmong<Held extends HeldConnection>(held: readonly Held[], nowMs: number): readonly Held[] {
  return held
    .filter(({ isOwn }) => isOwn)
    .sort((a, b) => a.sinceMs - b.sinceMs)
    .slice(NEIGHBOURS_DIALLED)
    .filter(({ need, usedMs }) => need === "none" && nowMs - usedMs >= CONNECTION_IDLE_MS);
}

/** Makes room: the least recently used go first. Among dependents the newest go, so that no one is displaced. */
export function surplusAmong<Held extends HeldConnection>(
  held: readonly Held[],
  places: number,
  nowMs: number,
): readonly Held[] {
  const withNeed = (wanted: Held["need"]): Held[] => held.filter(({ need }) => need === wanted);
  const hasStayed = ({ sinceMs }: Held): boolean => nowMs - sinceMs >= CONNECTION_STAY_MS;
  const byUse = (a: Held, b: Held): number => a.usedMs - b.usedMs;
  const spare = [...withNeed("none").sort(byUse), ...withNeed("useful").sort(byUse)];
  const tooMany = Math.max(0, held.length - lastingPlacesOf(places));
  const turnedAway = withNeed("dependent")
    .sort((a, b) => b.sinceMs - a.sinceMs)
    .slice(0, Math.max(0, tooMany - spare.length));
  return [...spare, ...turnedAway].filter(hasStayed).slice(0, tooMany);
}

/** Whether a further node that depends on this one would be turned away. */
export function isFull(held: readonly HeldConnection[], places: number): boolean {
  return held.filter(({ need }) => need === "role" || need === "dependent").length >= lastingPlacesOf(places);
}
