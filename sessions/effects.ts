/** Helpers with which submodules add effects to the current step. */
import {
  type BodyOf,
  encodeBody,
  type Instant,
  later,
  type MessageKind,
  type NodeId,
  nextFraction,
  type SignedMessage,
  signMessage,
  type StoreWrite,
} from "../src/model/index.ts";
import type { InternalEvent, Machine, Peer } from "./state.ts";
import type { Notice } from "./notices.ts";
import { isStillOnItsWay } from "./large-messages.ts";

/** Signs a message with this node's key. */
export function signed<Kind extends MessageKind>(m: Machine, kind: Kind, body: BodyOf<Kind>): SignedMessage {
  return signMessage(m.config.signer, m.contest, kind, encodeBody(kind, body));
}

export function send<Kind extends MessageKind>(m: Machine, to: NodeId, kind: Kind, body: BodyOf<Kind>): void {
  forward(m, to, signed(m, kind, body));
}

/** Signs once for all receivers. */
export function sendAll<Kind extends MessageKind>(
  m: Machine,
  to: Iterable<NodeId>,
  kind: Kind,
  body: BodyOf<Kind>,
): void {
  const receivers = [...to];
  if (receivers.length === 0) return;
  const message = signed(m, kind, body);
  for (const receiver of receivers) forward(m, receiver, message);
}

/** Messages to this node bypass the network. Messages to a guest go through the nodes that serve guests. */
export function forward(m: Machine, to: NodeId, message: SignedMessage): void {
  if (to !== m.self && isStillOnItsWay(m, to, message)) return;
  if (to === m.self) m.local.push(message);
  else if (m.live?.ledger.maps.guests.has(to) === true) {
    // A team's own node is its host when no other answers.
    const own = m.live.ledger.attendance.teamSeats.get(to)?.holder ?? null;
    // After a restart, a verdict can be faster than the guests' server.
    const wasHost = message.kind === "detail" && m.detailUsage.guests.count > 0;
    if (m.guests.pages.length > 0 || own === m.self || wasHost) m.local.push(message);
    for (const host of m.guests.hosts.keys()) m.effects.push({ type: "send", to: host, message });
    if (own !== null && own !== m.self && !m.guests.hosts.has(own)) m.effects.push({ type: "send", to: own, message });
  } else m.effects.push({ type: "send", to, message });
}

export function publish(m: Machine, message: SignedMessage): void {
  m.effects.push({ type: "publish", message });
}

export function store(m: Machine, ...writes: readonly StoreWrite[]): void {
  m.effects.push({ type: "store", writes });
}

export function notify(m: Machine, notice: Notice): void {
  m.effects.push({ type: "notify", notice });
}

/** Timers run on the driver's clock. */
export function setTimer(m: Machine, timer: string, inMs: number): void {
  m.effects.push({ type: "set-timer", timer, at: later(m.clock.localMs as Instant, inMs) });
}

export function setTimerAt(m: Machine, timer: string, at: Instant): void {
  m.effects.push({ type: "set-timer", timer, at: later(0 as Instant, Math.max(0, at - m.clock.offsetMs)) });
}

export function clearTimer(m: Machine, timer: string): void {
  m.effects.push({ type: "clear-timer", timer });
}

export function emit(m: Machine, event: InternalEvent): void {
  m.pending.push(event);
}

/** Whether to take the unusual path here: always false in production (`ParticipantConfig.buggify`). */
export function buggify(m: Machine, site: string): boolean {
  return m.config.buggify?.(site) === true;
}

/** Uniform in [0, boundMs). */
export function randomWait(m: Machine, boundMs: number): number {
  return nextFraction(m.random) * boundMs;
}

/** Bounded exponential back-off with jitter, for everything that is retried indefinitely. */
export function backOff(m: Machine, attempts: number): number {
  const { retryMinMs, retryMaxMs } = m.timing;
  const bound = Math.min(retryMaxMs, retryMinMs * 2 ** Math.min(attempts, 20));
  return bound / 2 + randomWait(m, bound / 2);
}

/**
 * Earlier than every instant. V8 updates a number-only field in place, whereas null would make it allocate on every
 * message.
 */
const NEVER = Number.NEGATIVE_INFINITY as Instant;

export function lastHeardAt(m: Machine, node: NodeId): Instant | null {
  const heardAt = m.peers.get(node)?.heardAt ?? NEVER;
  return heardAt === NEVER ? null : heardAt;
}

/** Returns a peer's record, creating it if needed. Only members get one, which bounds their number. */
export function peerOf(m: Machine, id: NodeId): Peer {
  let peer = m.peers.get(id);
  if (peer === undefined) {
    peer = { connected: false, heardAt: NEVER, echoedAt: NEVER, rttMs: null };
    m.peers.set(id, peer);
  }
  return peer;
}
