/**
 * The functions with which every module acts on the world: send, store, notify and set a timer. Nothing happens at
 * once. Each adds an effect to the current step, and the driver carries the effects out in order.
 *
 * `m` is this node's whole state. A busy node collects its messages for a short time, a cycle, and sends them as one
 * batch. A message that is covered has no signature of its own, because the batch's stands for it. A guest is reached
 * through hosts, which serve its page, and carriers, which only pass its messages on.
 */
import {
  type BodyOf,
  encodeBody,
  encodeBodyForSelf,
  type Instant,
  later,
  type MessageKind,
  nextFraction,
  type NodeId,
  scheduledWaitMs,
  type SignedMessage,
  signMessage,
  type StoreWrite,
} from "../protocol/model/index.ts";
import type { InternalEvent, Machine } from "./state.ts";
import type { Notice } from "./notices.ts";
import { isOverFor } from "../protocol/contest/index.ts";
import { COVERED, mayBeBatched, mayBeCovered, PART_BYTES_MAX } from "../protocol/model/messages/batch.ts";
import { addLoad, CYCLE_TIMER, cycleMs, beginCycle, holdForCycle } from "./batching/load.ts";
import { slackMs } from "./line.ts";

/** Signs a message with this node's key. */
export function signed<Kind extends MessageKind>(m: Machine, kind: Kind, body: BodyOf<Kind>): SignedMessage {
  return signMessage(m.config.signer, m.contest, kind, encodeBody(kind, body));
}

export function send<Kind extends MessageKind>(m: Machine, to: NodeId, kind: Kind, body: BodyOf<Kind>): void {
  sendAll(m, [to], kind, body);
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
  // A leader often leads the cluster too. Its tasks and verdicts then keep the hashes that it has computed for them.
  const isOwnList = (kind === "assign" || kind === "verdict") && receivers.includes(m.self);
  const encoded = (isOwnList ? encodeBodyForSelf : encodeBody)(kind, body);
  if (mayBeBatched(kind)) addLoad(m);
  const message = isLeftToBatch(m, receivers, kind, encoded)
    ? { kind, signer: m.self, body: encoded, signature: COVERED }
    : signMessage(m.config.signer, m.contest, kind, encoded);
  for (const receiver of receivers) dispatch(m, receiver, message);
}

/** Whether the batch's signature is enough. A message to a team is always signed, because its node may pass it on. */
function isLeftToBatch(m: Machine, to: readonly NodeId[], kind: MessageKind, body: Uint8Array): boolean {
  if (!mayBeCovered(kind) || m.manifest === null || !isBusy(m) || body.length > PART_BYTES_MAX) return false;
  return !to.some((node) => m.live?.ledger.attendance.mandates.has(node) === true);
}

/** Whether work waits for the end of a cycle. Once some does, the rest waits too, so that it stays in order. */
export function isBusy(m: Machine): boolean {
  return m.batching.isCycleOpen || cycleMs(m) > 0;
}

export function openCycle(m: Machine): void {
  if (beginCycle(m.batching)) setTimer(m, CYCLE_TIMER, cycleMs(m));
}

/** Sends a message that is signed already. */
export function forward(m: Machine, to: NodeId, message: SignedMessage): void {
  // It came in another node's batch without a signature of its own, so no one else could verify it.
  if (message.signature === COVERED) return;
  if (mayBeBatched(message.kind)) addLoad(m);
  dispatch(m, to, message);
}

function transmit(m: Machine, to: NodeId, message: SignedMessage): void {
  if (!mayBeBatched(message.kind) || !isBusy(m) || isNearDeadline(m, message)) {
    m.effects.push({ type: "send", to, message });
    return;
  }
  holdForCycle(m.batching, to, message);
  openCycle(m);
}

/** Long enough for one cycle and the way to the leader. */
const DEADLINE_MARGIN_MS = 1000;

/** Waiting for a cycle must not make a submission late. */
function isNearDeadline({ live, now }: Machine, { kind, signer }: SignedMessage): boolean {
  if (kind !== "submission" || live === null) return false;
  const { timeline } = live.ledger.administration;
  return isOverFor(timeline, signer, now + DEADLINE_MARGIN_MS) && !isOverFor(timeline, signer, now);
}

/** Messages to this node bypass the network. Messages to a guest go through the nodes that serve guests. */
function dispatch(m: Machine, to: NodeId, message: SignedMessage): void {
  const isGuest = to !== m.self && m.live?.ledger.maps.guests.has(to) === true;
  for (const node of isGuest ? hostsToTell(m, to, message.kind) : [to]) {
    if (node === m.self) m.local.push(message);
    else transmit(m, node, message);
  }
}

/** The nodes that get a message for this guest. This node may be one of them. */
export function hostsToTell(m: Machine, guest: NodeId, kind: string): readonly NodeId[] {
  const { pages, isCarrying, carriers, hosts } = m.guests;
  // A team's own node is its host when no other answers.
  const teamNode = m.live?.ledger.attendance.mandates.get(guest)?.holder ?? null;
  // After a restart, a verdict can be faster than the guests' server.
  const wasHost = kind === "detail" && m.detailUsage.guests.count > 0;
  // A contestant who only carries learns that a message was refused, and nothing about a rival's tests.
  const isForCarrier = (node: NodeId): boolean => kind === "refusal" || m.joining.seats?.isHolder(node) === true;

  const nodes: NodeId[] = [];
  if (pages.length > 0 || teamNode === m.self || wasHost || (isCarrying && isForCarrier(m.self))) nodes.push(m.self);
  for (const node of carriers.keys()) if (isForCarrier(node) && node !== teamNode && !hosts.has(node)) nodes.push(node);
  nodes.push(...hosts.keys());
  if (teamNode !== null && teamNode !== m.self && !hosts.has(teamNode)) nodes.push(teamNode);
  return nodes;
}

/** Sends a message to everyone, by gossip. */
export function publish(m: Machine, message: SignedMessage): void {
  m.effects.push({ type: "publish", message });
}

export function store(m: Machine, ...writes: readonly StoreWrite[]): void {
  m.effects.push({ type: "store", writes });
}

/** Tells this node's user, and its pages and tools, what has happened. */
export function notify(m: Machine, notice: Notice): void {
  m.effects.push({ type: "notify", notice });
}

/** Timers run on the driver's clock. */
export function setTimer(m: Machine, timer: string, inMs: number): void {
  m.effects.push({ type: "set-timer", timer, at: later(m.clock.localMs as Instant, inMs) });
}

/** `at` is on the contest's clock, which differs from the driver's by an offset. */
export function setTimerAt(m: Machine, timer: string, at: Instant): void {
  m.effects.push({ type: "set-timer", timer, at: later(0 as Instant, Math.max(0, at - m.clock.offsetMs)) });
}

export function clearTimer(m: Machine, timer: string): void {
  m.effects.push({ type: "clear-timer", timer });
}

/** Raises an event for the other modules, which handle it before this step ends. */
export function emit(m: Machine, event: InternalEvent): void {
  m.pending.push(event);
}

/** Whether a simulation wants the unusual path at this site, as in FoundationDB. It is always false in production. */
export function buggify(m: Machine, site: string): boolean {
  return m.config.buggify?.(site) === true;
}

/** Uniform in [0, boundMs). */
export function randomWait(m: Machine, boundMs: number): number {
  return nextFraction(m.random) * boundMs;
}

/** Bounded exponential back-off with jitter, for everything that is retried indefinitely. */
export function backOff(m: Machine, attempts: number, baseMs: number = m.timing.retryMinMs): number {
  const schedule = { firstMs: baseMs, limitMs: m.timing.retryMaxMs };
  return scheduledWaitMs(schedule, attempts, nextFraction(m.random)) + slackMs(m);
}

/**
 * Earlier than every instant. V8 updates a number-only field in place, whereas null would make it allocate on every
 * message.
 */
export const NEVER = Number.NEGATIVE_INFINITY as Instant;

export function lastHeardAt(m: Machine, node: NodeId): Instant | null {
  const heardAt = m.peers.get(node)?.heardAt ?? NEVER;
  return heardAt === NEVER ? null : heardAt;
}
