/**
 * Who takes part in a contest, and its cluster map for each session (protocol.md §3).
 *
 * - A session is a period of the contest. Its map divides the members into clusters, the groups that judge together.
 * - The beacon is the session's random value, from which the map is drawn. It is a hash of the previous beacon and of
 *   the reveals: secret values to which the sages committed in the manifest.
 * - The inputs of a draw are the reveals and who is left out. The log records them, and an anchor keeps them here.
 * - `roster` is the member list that the sages signed at the start.
 */
import {
  type EntryOf,
  type Hash,
  hashOf,
  hashOfText,
  type Manifest,
  type NodeId,
  type MemberList,
  type ListedGuest,
  type ListedMember,
} from "../../model/index.ts";
import { majorityOf } from "../certificates/quorum.ts";
import type { ClusterRule, Reputations } from "../study-rules.ts";
import { beaconBefore, nextBeacon, revealFits } from "./beacon.ts";
import { bySortition, type ClusterMap, clusterMapOf, drawClusters } from "./cluster-map.ts";
import { noteName } from "./names.ts";

/** The logged inputs of a session. Later sessions reuse them until new ones are logged. */
interface Anchor {
  readonly session: number;
  readonly beacon: Hash;
  /** Members who were admitted after the member list and before this anchor. They take part in the draw. */
  readonly latecomers: readonly ListedMember[];
  /** A map is looked up for each submission, so its key must stay short however many have come late. */
  readonly latecomersHash: Hash;
  /** The nodes that the draw leaves out: the absent and the excluded ones. */
  readonly away: ReadonlySet<NodeId>;
  /** The hash of `away`. */
  readonly awayHash: Hash;
  /** The nodes that are left out for good. */
  readonly excluded: ReadonlySet<NodeId>;
  readonly excludedHash: Hash;
  readonly reputations?: Reputations;
  /** The latest session whose beacon was hashed. */
  readonly reached: { session: number; beacon: Hash };
}

export interface SessionMap {
  /** Equal for maps drawn from the same inputs. The objects may differ, because the cache of maps is bounded. */
  readonly key: string;
  readonly map: ClusterMap;
  /** For each cluster, the languages that a majority of its members can judge. */
  readonly languages: readonly ReadonlySet<string>[];
}

export interface MapHistory {
  readonly manifest: Manifest;
  readonly roster: MemberList;
  readonly rosterHash: Hash;
  /** Several ledgers of one process may share this map, so a change replaces it. */
  members: ReadonlyMap<NodeId, ListedMember>;
  /**
   * Guests submit, ask and dispute from browsers. They are not members, so they are never drawn, elected or counted.
   * Only {@link admitGuest} changes this map.
   */
  readonly guests: Map<NodeId, ListedGuest>;
  /** Admitted after the member list was signed, in the order of the log. */
  latecomers: readonly ListedMember[];
  /** When each of those joined. */
  joinedAt: ReadonlyMap<NodeId, number>;
  /** By session, ascending. */
  readonly anchors: Anchor[];
  /** Only in a study that forms its own clusters. */
  readonly clusterRule?: ClusterRule;
}

/** A verdict from a session older than this many logged maps is void, because its task was reassigned long ago. */
export const ANCHORS_MAX = 64;

const NO_NODES: ReadonlySet<NodeId> = new Set();
/**
 * Without new inputs, absent nodes are left out for this many sessions, and then drawn again. Otherwise a map whose
 * nodes have all died would never be replaced.
 */
const ABSENCE_SESSIONS_MAX = 2;

/** Pure results shared by all machines of a process: the simulator runs thousands of them. Emptied when full. */
export const SHARED_MAX = 64;
const sharedMaps = new Map<string, SessionMap>();
const sharedMembers = new WeakMap<MemberList, ReadonlyMap<NodeId, ListedMember>>();
/** Interns language sets. Most clusters have the same one, and there are few possible combinations. */
const languageSets = new Map<string, ReadonlySet<string>>();

export function newMapHistory(
  contest: Hash,
  manifest: Manifest,
  memberList: MemberList,
  memberListHash: Hash,
  clusterRule?: ClusterRule,
): MapHistory {
  let members = sharedMembers.get(memberList);
  if (members === undefined) {
    members = new Map(memberList.members.map((member) => [member.id, member]));
    sharedMembers.set(memberList, members);
  }
  const beacon = nextBeacon(beaconBefore(contest, memberListHash), memberList.reveals);
  const guests = new Map((memberList.guests ?? []).map((guest) => [guest.id, guest]));
  return {
    manifest,
    roster: memberList,
    rosterHash: memberListHash,
    members,
    guests,
    latecomers: [],
    joinedAt: new Map(),
    anchors: [anchorOf(0, beacon, [], memberList.absent)],
    ...(clusterRule && { clusterRule }),
  };
}

/** True for members and guests, who may submit, ask and dispute. */
export function takesPart({ members, guests }: MapHistory, node: NodeId): boolean {
  return members.has(node) || guests.has(node);
}

/** The id of a member or guest as the member list has it. A team's node has none, because it submits as the team. */
export function participantIn({ members, guests }: MapHistory, node: NodeId): NodeId | undefined {
  const member = members.get(node);
  return member?.team === undefined ? (member ?? guests.get(node))?.id : undefined;
}

/** Whether the member has a row of its own on the scoreboard. */
export function competes(member: ListedMember | undefined): boolean {
  return member?.role === "participant" && member.team === undefined;
}

/** The team that a node belongs to, whether or not it acts for that team now. Any other node is its own team. */
export function teamOf({ members }: MapHistory, node: NodeId): NodeId {
  return members.get(node)?.team ?? node;
}

/** The teams on the scoreboard, unless disqualified: participants in the order of their admission, then guests. */
export function rankedOf({ members, guests }: MapHistory): readonly ListedGuest[] {
  return [...[...members.values()].filter(competes), ...guests.values()];
}

export function displayNameOf({ members, guests }: MapHistory, node: NodeId): string | undefined {
  const member = members.get(node);
  return (guests.get(member?.team ?? node) ?? member)?.displayName;
}

/** Adds a guest, or renames one. */
export function admitGuest(history: MapHistory, guest: ListedGuest): void {
  noteName(history, history.guests.get(guest.id), guest);
  history.guests.set(guest.id, guest);
}

/** Gives members and guests new names, and admits the others as guests. */
export function setNames(history: MapHistory, names: ReadonlyMap<NodeId, string>): void {
  const renamed: [NodeId, ListedMember][] = [];
  for (const [id, displayName] of names) {
    const member = history.members.get(id);
    if (member === undefined) admitGuest(history, { id, displayName });
    else if (member.displayName !== displayName) renamed.push([id, { ...member, displayName }]);
  }
  for (const [id, member] of renamed) noteName(history, history.members.get(id), member);
  if (renamed.length > 0) history.members = new Map([...history.members, ...renamed]);
}

/** Adds a member, who joins a cluster with the next logged inputs. */
export function admitMember(history: MapHistory, member: ListedMember, at: number): void {
  noteName(history, history.members.get(member.id), member);
  history.joinedAt = new Map([...history.joinedAt, [member.id, at]]);
  history.members = new Map([...history.members, [member.id, member]]);
  history.latecomers = [...history.latecomers, member];
}

/** A member that competed becomes a team's node, and keeps its place in the draws. */
export function joinTeam(history: MapHistory, id: NodeId, team: NodeId, displayName: string): void {
  const before = history.members.get(id) as ListedMember;
  const member = { ...before, displayName, team };
  noteName(history, before, member);
  history.members = new Map([...history.members, [id, member]]);
}

/** Who takes part in a session's draw, beside the member list. */
interface Participation {
  readonly absent: readonly NodeId[];
  readonly latecomers: readonly ListedMember[];
  readonly excluded: ReadonlySet<NodeId>;
  readonly reputations?: Reputations | undefined;
}

/** Records logged inputs. Returns an error code if they are invalid. */
export function recordInputs(
  history: MapHistory,
  entry: EntryOf<"map">,
  participation: Participation,
): string | undefined {
  const fault = validateInputs(history, entry);
  if (fault !== undefined) return fault;
  // The log says who is drawn, so the entry must name no one.
  if (entry.dead.length > 0) return "dead-not-confirmed";
  return addAnchor(history, entry, participation);
}

export function validateInputs(history: MapHistory, entry: EntryOf<"map">): string | undefined {
  const newest = history.anchors.at(-1) as Anchor;
  if (entry.session <= newest.session) return "not-newer";
  if (entry.session - newest.session > SLEEP_SESSIONS_MAX) return "too-far";
  if (entry.epoch !== history.roster.epoch) return "unknown-epoch";
  for (const reveal of entry.reveals) {
    const tip = history.manifest.beacon.find((commitment) => commitment.sage === reveal.sage)?.tip;
    if (tip === undefined || reveal.session !== entry.session || !revealFits(tip, reveal.session, reveal.preimage)) {
      return "bad-reveal";
    }
  }
  return undefined;
}

/** Refuses unsorted reveals, because their order would give the leader a choice of beacons. */
export function addAnchor(
  history: MapHistory,
  { session, reveals }: EntryOf<"map">,
  { absent, latecomers, excluded, reputations }: Participation,
): "unsorted" | undefined {
  if (!isSortedSet(reveals.map((reveal) => reveal.sage))) return "unsorted";
  const beacon = nextBeacon(beaconAt(history.anchors.at(-1) as Anchor, session - 1), reveals);
  history.anchors.push(anchorOf(session, beacon, latecomers, absent, excluded, reputations));
  if (history.anchors.length > ANCHORS_MAX) history.anchors.shift();
  return undefined;
}

/** Returns undefined for a session that is older than the retained history, or implausibly far in the future. */
export function beaconOf(history: MapHistory, session: number): Hash | undefined {
  const anchor = anchorFor(history, session);
  return anchor === undefined ? undefined : beaconAt(anchor, session);
}

/** Returns undefined for a session that is older than the retained history, or implausibly far in the future. */
export function mapOf(history: MapHistory, session: number): SessionMap | undefined {
  const anchor = anchorFor(history, session);
  if (anchor === undefined) return undefined;
  const byLot = mapByLot(history, anchor, session);
  return history.clusterRule === undefined ? byLot : mapByRule(history, history.clusterRule, anchor, byLot);
}

/** By rule, because one process runs many studies, and their maps by lot may be the same. */
const ruledMaps = new WeakMap<ClusterRule, Map<string, SessionMap>>();
const reputationHashes = new WeakMap<Reputations, Hash>();

function mapByRule(history: MapHistory, form: ClusterRule, { reputations }: Anchor, byLot: SessionMap): SessionMap {
  if (reputations !== undefined && !reputationHashes.has(reputations))
    reputationHashes.set(reputations, hashOfText(JSON.stringify([...reputations])));
  const key = `${byLot.key}/${reputations === undefined ? "" : reputationHashes.get(reputations)}`;
  const known = ruledMaps.get(form) ?? new Map<string, SessionMap>();
  const cached = known.get(key);
  if (cached !== undefined) return cached;

  const { beacon, clusters } = byLot.map;
  const map = clusterMapOf(beacon, form({ beacon, candidates: clusters.flat(), reputations }));
  const sessionMap = { key, map, languages: map.clusters.map((cluster) => languagesOf(history, cluster)) };
  if (known.size >= SHARED_MAX) known.clear();
  ruledMaps.set(form, known.set(key, sessionMap));
  return sessionMap;
}

function mapByLot(history: MapHistory, anchor: Anchor, session: number): SessionMap {
  const beacon = beaconAt(anchor, session);
  const away = absentAt(anchor, session);

  const { latecomers, latecomersHash } = anchor;
  const awayHash = away === anchor.away ? anchor.awayHash : anchor.excludedHash;
  const key = `${history.rosterHash}/${latecomersHash}/${beacon}/${awayHash}`;
  const cached = sharedMaps.get(key);
  if (cached !== undefined) return cached;

  const { clusterSize, keepRegions, evaluators, judgeProfile } = history.manifest;
  const members = latecomers.length === 0 ? history.roster.members : withLateJoiners(history.roster, latecomers);
  const map = drawClusters({ beacon, members, away, clusterSize, keepRegions, evaluators, judgeProfile });
  const sessionMap = { key, map, languages: map.clusters.map((cluster) => languagesOf(history, cluster)) };
  if (sharedMaps.size >= SHARED_MAX) sharedMaps.clear();
  sharedMaps.set(key, sessionMap);
  return sessionMap;
}

/** Returns all members in member list order. */
function withLateJoiners(memberList: MemberList, latecomers: readonly ListedMember[]): readonly ListedMember[] {
  return [...memberList.members, ...latecomers].sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** The nodes left out in a session; they belong to no cluster. */
export function absentIn(history: MapHistory, session: number): ReadonlySet<NodeId> {
  const anchor = anchorFor(history, session);
  return anchor === undefined ? NO_NODES : absentAt(anchor, session);
}

function absentAt(anchor: Anchor, session: number): ReadonlySet<NodeId> {
  return session - anchor.session < ABSENCE_SESSIONS_MAX ? anchor.away : anchor.excluded;
}

/** The maximum number of sessions without logged inputs. Only a wrong clock can exceed it. */
const SLEEP_SESSIONS_MAX = 100_000;

export function anchorFor(history: MapHistory, session: number): Anchor | undefined {
  const latest = history.anchors.findLast((anchor) => anchor.session <= session);
  return latest === undefined || session - latest.session > SLEEP_SESSIONS_MAX ? undefined : latest;
}

/** A session without logged inputs hashes the previous beacon. The last result is cached. */
function beaconAt(anchor: Anchor, session: number): Hash {
  const { reached } = anchor;
  if (session < reached.session) {
    reached.session = anchor.session;
    reached.beacon = anchor.beacon;
  }
  for (; reached.session < session; reached.session += 1) reached.beacon = nextBeacon(reached.beacon, []);
  return reached.beacon;
}

/** Excluded nodes are left out permanently, and dead ones for as long as these inputs are used. */
export function anchorOf(
  session: number,
  beacon: Hash,
  latecomers: readonly ListedMember[],
  dead: readonly NodeId[],
  excludedNodes: ReadonlySet<NodeId> = NO_NODES,
  reputations?: Reputations,
): Anchor {
  const excluded = new Set(excludedNodes);
  const away = new Set([...dead, ...excluded]);
  const awayHash = hashOf(new TextEncoder().encode([...away].sort().join()));
  const excludedHash = hashOf(new TextEncoder().encode([...excluded].sort().join()));
  const latecomersHash = hashOf(new TextEncoder().encode(latecomers.map(({ id }) => id).join()));
  const reached = { session, beacon };
  const anchor = { session, beacon, latecomers, latecomersHash, away, awayHash, excluded, excludedHash, reached };
  return reputations === undefined ? anchor : { ...anchor, reputations };
}

export function languagesOf(history: MapHistory, cluster: readonly NodeId[]): ReadonlySet<string> {
  const counts = new Map<string, number>();
  for (const member of cluster) {
    const offered = history.members.get(member)?.capabilities.languages ?? [];
    // Any judge can check answer files.
    for (const language of offered.length === 0 ? offered : [...offered, "text"]) {
      counts.set(language, (counts.get(language) ?? 0) + 1);
    }
  }

  const majority = majorityOf(cluster.length);
  const languages = [...counts].flatMap(([language, count]) => (count >= majority ? [language] : [])).sort();
  const key = languages.join();
  const interned = languageSets.get(key) ?? new Set(languages);
  languageSets.set(key, interned);
  return interned;
}

export function isSortedSet(names: readonly string[]): boolean {
  return names.every((name, index) => index === 0 || (names[index - 1] as string) < name);
}

/** Draws a running session again from those who are present now, and the next one if it is logged. Beacons stay. */
export function redraw(
  history: MapHistory,
  session: number,
  absent: readonly NodeId[],
  excluded: ReadonlySet<NodeId>,
  reputations?: Reputations,
): void {
  const { anchors, latecomers } = history;
  const beacon = beaconOf(history, session);
  if (beacon === undefined) return;

  const later = anchors.filter((anchor) => anchor.session > session);
  anchors.length = anchors.findLastIndex((anchor) => anchor.session < session) + 1;
  for (const draw of [{ session, beacon }, ...later])
    anchors.push(anchorOf(draw.session, draw.beacon, latecomers, absent, excluded, reputations));
  if (anchors.length > ANCHORS_MAX) anchors.shift();
}

/** The members of the cluster that got a task. Undefined if that was no cluster, or too long ago. */
export function judgesOf(
  history: MapHistory,
  assigned:
    | { readonly session: number; readonly cluster: number; readonly members?: readonly NodeId[] | undefined }
    | undefined,
): readonly NodeId[] | undefined {
  return assigned && (assigned.members ?? mapOf(history, assigned.session)?.map.clusters[assigned.cluster]);
}

const sharedOrders = new Map<string, readonly NodeId[]>();

/**
 * All members in the order in which a session's council is filled. Members who joined after the draw come last,
 * because they could have chosen a key that suits the beacon.
 */
export function lotOrder(history: MapHistory, session: number): readonly NodeId[] {
  const anchor = anchorFor(history, session);
  if (anchor === undefined) return [];
  const beacon = beaconAt(anchor, session);

  const lateIds = history.latecomers.map(({ id }) => id);
  const key = `${beacon}/${anchor.latecomers.length}/${lateIds.join()}`;
  let order = sharedOrders.get(key);
  if (order === undefined) {
    // A team's nodes share one place, so it gains nothing by switching nodes once the beacon is known.
    const nodesByTeam = new Map<NodeId, NodeId[]>();
    for (const { id, team = id } of [...history.roster.members, ...anchor.latecomers])
      nodesByTeam.set(team, [...(nodesByTeam.get(team) ?? []), id]);
    const places = bySortition(hashOfText(`${beacon}/council`), [...nodesByTeam.keys()]);
    order = [...places.flatMap((team) => nodesByTeam.get(team) ?? []), ...lateIds.slice(anchor.latecomers.length)];
    if (sharedOrders.size >= ORDERS_MAX) sharedOrders.clear();
    sharedOrders.set(key, order);
  }
  return order;
}

/** Only the current session's order is needed, and each one is as long as the member list. */
const ORDERS_MAX = 8;
