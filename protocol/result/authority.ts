/**
 * Which stamps and decisions count.
 *
 * A machine that is in charge is believed. One that has handed over or was removed could still sign anything with any
 * date, so the message that ended its authority names its last facts, and only those and their predecessors count.
 * Suppose that a standby is stolen at 10:00 and removed at 10:05. The thief signs an override at 10:10, and dates it
 * 9:55. It is not a predecessor of the fact that the removal names, so it never counts, wherever it is logged.
 */
import type { Hash, NodeId } from "../model/index.ts";
import type { Departure } from "../model/messages/authority.ts";
import type { ChainLink } from "./facts.ts";

export type Departures = ReadonlyMap<NodeId, Departure>;

export interface Authority {
  departures: Departures;
  readonly links: Map<Hash, ChainLink>;
  /** The facts that the departures name, and their predecessors as far as they are known, as `type/id`. */
  accepted: Set<string>;
}

export function newAuthority(): Authority {
  return { departures: new Map(), links: new Map(), accepted: new Set() };
}

export function isAccepted({ accepted }: Authority, { type, id }: Pick<ChainLink, "type" | "id">): boolean {
  return accepted.size > 0 && accepted.has(`${type}/${id}`);
}

export function hasAuthority(authority: Authority, fact: ChainLink): boolean {
  const departure = authority.departures.get(fact.by);
  if (departure === undefined) return true;
  if (departure.accepts !== undefined) return isAccepted(authority, fact);
  // The successor of a lost laptop cannot name facts that it never saw. That laptop may also have run a room of its own
  // in good faith, so its stamps still count, but it no longer decides anything.
  return fact.type === "stamp" || fact.at <= departure.at;
}

/** Returns whether facts that were known before have gained authority. */
export function addLink(authority: Authority, { type, id, by, at, previous }: ChainLink): boolean {
  authority.links.set(id, { type, id, by, at, previous });
  return isAccepted(authority, { type, id }) && accept(authority, type, previous);
}

export function setDepartures(authority: Authority, departures: Departures): void {
  authority.departures = departures;
  authority.accepted = new Set();
  for (const id of [...departures.values()].flatMap(({ accepts = [] }) => accepts)) {
    accept(authority, "stamp", id);
    accept(authority, "decision", id);
  }
}

/** A chain has facts of one type. Otherwise a harmless stamp could carry a decision that no one has seen. */
function accept(authority: Authority, type: ChainLink["type"], last: Hash | null): boolean {
  let isNews = false;
  let id = last;
  while (id !== null && !isAccepted(authority, { type, id })) {
    authority.accepted.add(`${type}/${id}`);
    const link = authority.links.get(id);
    isNews ||= link?.type === type;
    id = link?.type === type ? link.previous : null;
  }
  return isNews;
}

/** The ends of the chains that count, the newest first. Naming these accepts all of them. */
export function lastFacts(authority: Authority, further: readonly ChainLink[] = []): readonly ChainLink[] {
  const known = [...authority.links.values(), ...further.filter(({ id }) => !authority.links.has(id))];
  const counted = known.filter((link) => hasAuthority(authority, link));
  const continued = new Set(counted.map(({ previous }) => previous));
  return counted.filter(({ id }) => !continued.has(id)).sort((a, b) => b.at - a.at || (a.id < b.id ? -1 : 1));
}
