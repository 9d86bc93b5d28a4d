/**
 * The entry point of a node's state machine. It is pure: a driver passes in one event at a time, such as a message, a
 * timer or a user's command, and carries out the effects that come back. This file only dispatches.
 *
 * `m` is this node's whole state. `m.live` is null until the member list is known, which happens at the contest's
 * start. A message's validity says whether it was accepted, ignored, or rejected as its sender's fault.
 *
 * The lobby holds announcements and questions from before the start. A repair is the catching up of a node that has
 * lost data, during which it ignores some kinds of message.
 */
import { setConnected } from "./liveness/state.ts";
import {
  type Instant,
  type NodeId,
  randomFrom,
  restoredFrom,
  type Restoring,
  type SignedMessage,
  type StepResult,
  type StoredRecord,
  unreachable,
  type ValidityEffect,
  withValidityEffect,
} from "../protocol/model/index.ts";
import { type Batch, mayBeCovered, messageOf } from "../protocol/model/messages/batch.ts";
import { isBatch } from "./batching/cycle.ts";
import { newBatching } from "./batching/load.ts";
import { sendLists } from "./batching/sending.ts";
import { onCommand } from "./command.ts";
import type { ParticipantConfig } from "./config.ts";
import { onReviewEvent } from "./review/alerts.ts";
import { newReview } from "./review/state.ts";
import { onConfirmationEvent } from "./confirmation/duties.ts";
import { newGuard } from "./guard/state.ts";
import { newGuests } from "./guests/state.ts";
import { onInternalEvent } from "./internal-events.ts";
import { announceKeys } from "./joining/keys.ts";
import {
  continueJoining,
  learnAuthorities,
  learnManifest,
  learnMemberList,
  onDisconnectedBeforeStart,
} from "./joining/joining.ts";
import { notifyFormerSage } from "./joining/reclaim.ts";
import { askTimeOnConnection, checkClockAtStart, hasJumped, onJump, setAheadMsOf } from "./clock/checking.ts";
import { newClock } from "./clock/state.ts";
import { readClock } from "./clock/reading.ts";
import { recordContact, onLeaderConnection } from "./liveness/heartbeats.ts";
import { onRecordsRead } from "./reads.ts";
import type { Machine, ParticipantEffect, ParticipantEvent } from "./state.ts";
import { newRunMemory } from "./evaluation/memory.ts";
import { noteSleep } from "./evaluation/running.ts";
import { onSandboxEvent } from "./sandbox-events.ts";
import { restoring } from "./restore.ts";
import { ROUTES } from "./routes.ts";
import { ACCEPT, ignore, reject, route, type Validity } from "./routing.ts";
import { onTimer } from "./timer.ts";
import { timingWith } from "./timing.ts";
import { onSecrecyEvent, onSecrecyTimer } from "./secrecy/duties.ts";
import { newSecrets } from "./secrecy/state.ts";
import { newDetailUsage } from "./submissions/details.ts";
import { noteAnswer, startRepair, SUSPENDED_KINDS } from "./repair/repair.ts";
import { noteCouncilAnswer, noteStart } from "./repair/starting.ts";
import { newStart } from "./repair/state.ts";
import { newUpgrades } from "./upgrades/state.ts";
import { Outbox } from "./submissions/state.ts";
import { offerBranchesSoon } from "./unlogged/branches.ts";
import { UnloggedFacts } from "./unlogged/state.ts";
import { offerLobby, repeatLobby } from "./lobby/exchange.ts";
import { newLobby } from "./lobby/state.ts";
import { newStamping } from "./stamps/state.ts";
import { onLineMeasured } from "./congestion.ts";
import { UNLIMITED_LINE } from "./line.ts";

export type { ParticipantEffect, ParticipantEvent } from "./state.ts";
/** Opaque to drivers: read it through the views. */
export type ParticipantState = Machine;

/** Creates the state of a new node. */
export function createParticipant(config: ParticipantConfig): ParticipantState {
  return restoreParticipant(config, []);
}

/** Restores a node from `records`, everything that it has stored, in key order. */
export function restoreParticipant(config: ParticipantConfig, records: Iterable<StoredRecord>): ParticipantState {
  return restoredFrom(participantRestoring(config), records);
}

/** Like {@link restoreParticipant}, for a driver that reads its store in pieces. */
export function* participantRestoring(config: ParticipantConfig): Restoring<ParticipantState> {
  const m: Machine = {
    config,
    timing: timingWith(config.timing),
    contest: config.contest,
    self: config.signer.id,
    random: randomFrom(config.seed),
    now: 0 as Instant,
    clock: newClock(),
    effects: [],
    local: [],
    pending: [],
    batching: newBatching(),
    joining: { attempt: 0, rejectedBy: new Set(), seats: null, withdrawal: null, resendTo: new Set(), admission: null },
    manifest: null,
    manifestMessage: null,
    admission: null,
    registered: 0,
    rosterCertificate: null,
    problemKeys: null,
    peers: new Map(),
    outbox: new Outbox(),
    requests: new UnloggedFacts(),
    watches: new Map(),
    line: UNLIMITED_LINE,
    congestion: {
      handedOverAt: Number.NEGATIVE_INFINITY,
      lateMs: 0,
      measuredAt: 0,
      slowLeaders: new Map(),
      votedOutAt: new Map(),
      replacements: 0,
      slowAt: 0,
      complaints: new Map(),
    },
    details: new Map(),
    detailUsage: newDetailUsage(),
    castVote: null,
    repair: null,
    start: newStart(),
    fence: -1,
    fencesPassed: new Map(),
    fencesSeen: new Map(),
    guard: newGuard(),
    stopping: null,
    guests: newGuests(),
    slots: config.capabilities.slots,
    secrets: newSecrets(),
    lobby: newLobby(),
    review: newReview(),
    stamping: newStamping(),
    upgrades: newUpgrades(),
    memory: newRunMemory(),
    live: null,
  };

  yield* restoring(m);
  // The notices from restoring are repeated at `started`, when there are listeners.
  m.effects = [];
  m.pending.length = 0;
  return m;
}

/**
 * Stands in for the list of effects between steps. A new empty list for each step would burden the garbage collector.
 */
const BETWEEN_STEPS: ParticipantEffect[] = [];
Object.freeze(BETWEEN_STEPS);

/** Handles one event; `state` is updated in place. */
export function handleEvent(state: ParticipantState, event: ParticipantEvent): StepResult<ParticipantEffect> {
  const m = state;
  m.effects = [];
  const setAheadMs = setAheadMsOf(event);
  noteSleep(m, event.at);
  if (setAheadMs > 0 || hasJumped(m, event.at)) onJump(m, event.at, setAheadMs);
  readClock(m, event.at);

  let validity: Validity | null = null;
  if (event.type === "message-received") validity = onMessageReceived(m, event);
  else dispatch(m, event);
  drainInternalQueue(m);

  const { effects } = m;
  m.effects = BETWEEN_STEPS;
  return { effects, validity };
}

/** {@link handleEvent} in the form of version 0.1. */
export function step(
  state: ParticipantState,
  event: ParticipantEvent,
): readonly (ParticipantEffect | ValidityEffect)[] {
  return withValidityEffect(handleEvent(state, event));
}

/** Every event but a peer's message. */
type LocalEvent = Exclude<ParticipantEvent, { readonly type: "message-received" }>;

function dispatch(m: Machine, event: LocalEvent): void {
  switch (event.type) {
    case "started":
      onStarted(m);
      return;
    case "timer-fired":
      onTimer(m, event.timer);
      return;
    case "clock-set-ahead":
      return; // Done before the clock was read.
    case "peer-connected":
      onConnected(m, event.peer);
      return;
    case "peer-disconnected":
      onDisconnected(m, event.peer);
      return;
    case "line-measured":
      onLineMeasured(m, event.line);
      return;
    case "evaluation-progressed":
    case "evaluation-finished":
      if (m.live !== null) onSandboxEvent(m, m.live, event);
      return;
    case "records-read":
      if (m.live !== null) onRecordsRead(m, m.live, event.read, event.records);
      return;
    case "command-received":
      onCommand(m, event.request, event.command);
      return;
    default:
      unreachable(event);
  }
}

function onConnected(m: Machine, peer: NodeId): void {
  setConnected(m, peer, true);
  if (m.live !== null) {
    onLeaderConnection(m, m.live, peer, true);
    // A sage needs the losing branches of forks, to see whether the log lacks anything from them.
    if (m.joining.seats?.isHolder(peer) === true) offerBranchesSoon(m, m.live);
  }
  notifyFormerSage(m, peer);
  offerLobby(m, peer);
  askTimeOnConnection(m, peer);
}

function onDisconnected(m: Machine, peer: NodeId): void {
  setConnected(m, peer, false);
  if (m.live === null) onDisconnectedBeforeStart(m, peer);
  else onLeaderConnection(m, m.live, peer, false);
}

function onStarted(m: Machine): void {
  const { manifest, roster: memberList } = m.config;
  noteStart(m);
  if (manifest !== undefined) learnManifest(m, manifest);
  checkClockAtStart(m);
  learnAuthorities(m, m.config.authorities ?? []);

  // The member list comes from the configuration, or was restored from the store. Other nodes get it from a sage.
  if (m.live === null && memberList !== undefined) learnMemberList(m, memberList, true);
  else if (m.live !== null) m.pending.push({ type: "roster-known" });

  startRepair(m);
  announceKeys(m);
  continueJoining(m);
  if (m.live === null) onSecrecyTimer(m);
  if (m.live === null) repeatLobby(m);
}

function onMessageReceived(
  m: Machine,
  event: Extract<ParticipantEvent, { readonly type: "message-received" }>,
): Validity {
  const validity = receive(m, event.from, event.message);

  // Other nodes keep and repeat some messages long after their signer has gone.
  const isFresh = event.via === "gossip" || event.from === event.message.signer;
  const provesSignerAlive = validity.outcome === "accept" && isFresh;
  if (provesSignerAlive) recordContact(m, event.message.signer, m.now);
  if (provesSignerAlive && m.repair !== null) noteAnswer(m, m.repair, event.message);
  if (provesSignerAlive) noteCouncilAnswer(m, event.message);
  return validity;
}

/** `isCovered` means that the message is part of a batch, and the batch's signature stands for its own. */
function receive(m: Machine, from: NodeId, message: SignedMessage, isCovered = false): Validity {
  const kindRoute = isBatch(m, message) ? BATCH_ROUTE : ROUTES.get(message.kind);
  if (kindRoute === undefined) return ignore("unknown-kind");
  if (message.body.length > kindRoute.bytesMax) return reject("too-large");
  if (m.repair !== null && SUSPENDED_KINDS.has(message.kind)) return ignore("repairing");
  return kindRoute.receive(m, from, message, isCovered);
}

const BATCH_ROUTE = route("batch", { handle: onBatch });

/** Each part is checked and handled as if it had come alone. The batch counts as accepted if any part is. */
function onBatch(m: Machine, { parts }: Batch, signer: NodeId, from: NodeId): Validity {
  let batchValidity: Validity | undefined;
  for (const part of parts) {
    const validity = receive(m, from, messageOf(part, signer), part.signed === null && mayBeCovered(part.kind));
    // No honest node sends a forgery, and each one costs a verification.
    if (validity.code === "forged") return validity;
    if (batchValidity?.outcome !== "accept") batchValidity = validity;
    drainInternalQueue(m, false);
  }
  return batchValidity ?? ACCEPT;
}

/** Messages to this node itself and events between submodules belong to the same step. */
function drainInternalQueue(m: Machine, isEndOfStep = true): void {
  for (;;) {
    const event = m.pending.length === 0 ? undefined : m.pending.shift();
    if (event !== undefined) {
      onInternalEvent(m, event);
      onSecrecyEvent(m, event);
      onConfirmationEvent(m, event);
      onReviewEvent(m, event);
      continue;
    }

    // Lists are sent last, so that the tasks of one step share a message.
    if (isEndOfStep && m.local.length === 0) sendLists(m, m.batching.stepLists);
    const message = m.local.length === 0 ? undefined : m.local.shift();
    if (message === undefined) return;
    receive(m, m.self, message);
  }
}
