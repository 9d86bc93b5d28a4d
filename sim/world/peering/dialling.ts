/** Whom a node dials, and by which path, as in `peer-manager.ts` and `routing.ts` of `src/node/network/`. */
import {
  CALLER_WAIT_MS,
  chooseRelays,
  CIRCUITS_MAX,
  CONNECTIONS_ENOUGH,
  CONNECTIONS_WANTED,
  DIAL_INTERVAL_MS,
  DIAL_TIMEOUT_MS,
  DIALS_MAX,
  isCrowd,
  MESH,
  NEIGHBOURS_DIALLED,
  REDIAL_FIRST_MS,
  REDIAL_MAX_MS,
  RELAY_AFTER_MS,
  RELAYS_WANTED,
  SAGE_REDIAL_MS,
} from "../../../sessions/peering/index.ts";
import type { Discovery } from "./discovery.ts";
import { type Connection, type Peer, type PeeringOptions, perPeer } from "./peer.ts";
import type { Switchboard } from "./switchboard.ts";

/** About how long a real node tries to punch a hole, before it looks for another relay than the sage. */
const LEAVE_SAGE_MS = 5000;
const LOOK_EVERY_MS = 50;

/** Each of a node's relays gets its share of the diallers. Undefined if this one's is a sage. */
function namedRelayFor(dialler: Peer, { index, relays }: Peer): Peer | undefined {
  const relay = relays[(dialler.index + index) % relays.length];
  return relay?.isSage === false ? relay : undefined;
}

function canRelay(relay: Peer, one: Peer, other: Peer): boolean {
  if (relay.circuits.size >= CIRCUITS_MAX[relay.isSage ? "sage" : "other"]) return false;
  return relay.isDirectlyConnected(one) && relay.isDirectlyConnected(other);
}

export class Dialling {
  readonly #board: Switchboard;
  readonly #discovery: Discovery;
  readonly #sages: readonly number[];
  readonly #roleOf: PeeringOptions["roleOf"];
  readonly #stateOf = perPeer(() => ({
    /** With the time from which each may be dialled. */
    wanted: new Map<number, number>(),
    dialling: new Set<number>(),
    failed: new Map<number, { readonly failures: number; readonly nextMs: number }>(),
    nextNeighbourMs: 0,
    nextSageMs: 0,
    isDue: false,
  }));

  constructor(board: Switchboard, discovery: Discovery, { sages, roleOf }: PeeringOptions) {
    this.#board = board;
    this.#discovery = discovery;
    this.#sages = sages;
    this.#roleOf = roleOf;
  }

  /** The node is dialled once, as soon as that is allowed. */
  want(peer: Peer, node: number): void {
    const state = this.#stateOf(peer);
    if (state.wanted.has(node) || state.dialling.has(node)) return;
    const { callers = [] } = isCrowd(peer.known.size) ? this.#roleOf(peer.host) : {};
    const willCall = callers.some((id) => id === this.#board.world.hosts[node]?.id);
    state.wanted.set(node, this.#board.nowMs + (willCall ? CALLER_WAIT_MS : 0));
    if (state.isDue) return;
    state.isDue = true;
    this.#board.after(peer, 0, () => this.#dialWanted(peer));
  }

  closed(peer: Peer, remote: Peer): void {
    const { nowMs, random } = this.#board;
    this.#backOff(peer, remote.index);
    if (remote.isSage && isCrowd(peer.known.size) && peer.ends.size >= CONNECTIONS_ENOUGH)
      this.#stateOf(peer).nextSageMs = nowMs + SAGE_REDIAL_MS * (0.5 + random.fraction());
  }

  tick(peer: Peer): void {
    const { nowMs, random } = this.#board;
    const state = this.#stateOf(peer);
    if (nowMs >= state.nextSageMs)
      for (const sage of this.#sages) if (this.#mayDial(peer, sage)) this.#dial(peer, sage);
    this.#dialWanted(peer);
    if (nowMs < state.nextNeighbourMs) return;
    state.nextNeighbourMs = nowMs + DIAL_INTERVAL_MS * (0.5 + random.fraction());
    if (peer.reach !== "open") this.#nameRelays(peer);
    const candidates = this.#newNeighbours(peer).filter(
      (node) => !this.#sages.includes(node) && this.#mayDial(peer, node),
    );
    if (candidates.length > 0) this.#dial(peer, random.pick(candidates));
  }

  #newNeighbours(peer: Peer): readonly number[] {
    if (!isCrowd(peer.known.size)) return [...peer.known];
    const isOwn = (other: Peer): boolean => !other.isSage && peer.hasDialled(other);
    const hasEnough = peer.neighbours().filter(isOwn).length >= NEIGHBOURS_DIALLED && peer.mesh.size >= MESH.low - 1;
    if (peer.ends.size < CONNECTIONS_WANTED && !hasEnough) return [...peer.known];
    const lacksRelays = peer.reach !== "open" && peer.relays.filter(({ isSage }) => !isSage).length < RELAYS_WANTED;
    return lacksRelays ? [...peer.known].filter((node) => this.#board.peers.get(node)?.reach === "open") : [];
  }

  #nameRelays(peer: Peer): void {
    const able = peer.neighbours().filter((other) => other.reach === "open" && peer.isDirectlyConnected(other));
    const ranked = able.map(
      (relay) => ({ relay, kind: relay.isSage ? "sage" : "reachable", isHeld: peer.relays.includes(relay) }) as const,
    );
    peer.relays = chooseRelays(ranked).map(({ relay }) => relay);
  }

  #dialWanted(peer: Peer): void {
    const state = this.#stateOf(peer);
    state.isDue = false;
    const unknown: number[] = [];
    for (const [node, fromMs] of state.wanted) {
      if (peer.ends.has(node)) state.wanted.delete(node);
      else if (fromMs > this.#board.nowMs) continue;
      else if (!peer.known.has(node)) unknown.push(node);
      else if (this.#mayDial(peer, node)) this.#dial(peer, node);
    }
    if (unknown.length > 0) this.#discovery.lookUp(peer, unknown, () => this.#dialWanted(peer));
  }

  #mayDial(peer: Peer, node: number): boolean {
    if (node === peer.index || peer.ends.has(node)) return false;
    const { dialling, failed } = this.#stateOf(peer);
    if (dialling.size >= DIALS_MAX || dialling.has(node)) return false;
    return (failed.get(node)?.nextMs ?? 0) <= this.#board.nowMs;
  }

  #backOff(peer: Peer, node: number): void {
    const { nowMs, random } = this.#board;
    const { failed } = this.#stateOf(peer);
    const failures = failed.get(node)?.failures ?? 0;
    const waitMs = Math.min(REDIAL_MAX_MS, REDIAL_FIRST_MS * 2 ** failures) * (0.5 + random.fraction() / 2);
    failed.set(node, { failures: failures + 1, nextMs: nowMs + waitMs });
  }

  #dial(peer: Peer, node: number): void {
    const board = this.#board;
    const { wanted, dialling, failed } = this.#stateOf(peer);
    wanted.delete(node);
    const target = board.peers.get(node);
    if (target === undefined || target.ends.size >= target.places) return this.#backOff(peer, node);
    dialling.add(node);
    let isOver = false;
    const finish = (connect?: () => void): void => {
      if (isOver) return;
      isOver = true;
      dialling.delete(node);
      connect?.();
      if (peer.ends.has(node)) failed.delete(node);
      else this.#backOff(peer, node);
      this.#dialWanted(peer);
    };
    const shakeHands = (relay: Peer | undefined): void =>
      board.shakeHands(peer, target, relay, () => finish(() => this.#connect(peer, target, relay)));
    board.after(peer, DIAL_TIMEOUT_MS, () => finish());
    if (target.reach === "open") return shakeHands(undefined);
    const introduce = (): void => {
      const relay = peer.ends.has(node) ? undefined : this.#relayBetween(peer, target);
      if (relay === undefined) finish();
      else shakeHands(relay);
    };
    board.after(peer, RELAY_AFTER_MS.named, () => this.#meetRelayOf(peer, target, introduce));
  }

  /** In a crowd, a node spares the sage by connecting to one of the target's relays first. */
  #meetRelayOf(peer: Peer, target: Peer, done: () => void): void {
    const relay = namedRelayFor(peer, target);
    if (relay === undefined || relay === peer || !isCrowd(peer.known.size)) return done();
    const untilMs = this.#board.nowMs + RELAY_AFTER_MS.unnamed;
    const look = (): void => {
      if (peer.isDirectlyConnected(relay) || this.#board.nowMs >= untilMs) done();
      else this.#board.after(peer, LOOK_EVERY_MS, look);
    };
    this.#dialRelay(peer, relay);
    look();
  }

  /** If there is none yet, the target's relays are dialled for the next attempt. */
  #relayBetween(peer: Peer, target: Peer): Peer | undefined {
    const sages = this.#sages.flatMap((node) => this.#board.peers.get(node) ?? []);
    const relay = [...target.relays, ...sages].find((each) => canRelay(each, peer, target));
    if (relay === undefined) for (const named of target.relays) this.#dialRelay(peer, named);
    return relay;
  }

  #dialRelay(peer: Peer, { index }: Peer): void {
    peer.learn(index);
    if (index !== peer.index) this.want(peer, index);
  }

  #connect(peer: Peer, target: Peer, relay: Peer | undefined): void {
    if (!target.isAlive || peer.ends.has(target.index) || target.ends.size >= target.places) return;
    if (relay !== undefined && !canRelay(relay, peer, target)) return;
    const connection = this.#board.open(peer, target, relay);
    if (relay === undefined) return;
    const canPunch = peer.reach === "punching" && target.reach === "punching";
    if (canPunch || peer.reach === "open") this.#move(connection, undefined);
    else if (relay.isSage) this.#board.after(peer, LEAVE_SAGE_MS, () => this.#leaveSage(connection));
  }

  #leaveSage(connection: Connection): void {
    const { dialler, listener, isOpen } = connection;
    if (!isOpen) return;
    const relay = namedRelayFor(dialler, listener);
    if (relay !== undefined) {
      if (canRelay(relay, dialler, listener)) return this.#move(connection, relay);
      this.#dialRelay(dialler, relay);
    }
    this.#board.after(dialler, RELAY_AFTER_MS.unnamed, () => this.#leaveSage(connection));
  }

  #move(connection: Connection, relay: Peer | undefined): void {
    this.#board.shakeHands(connection.dialler, connection.listener, relay, () => (connection.better = { relay }));
  }
}
