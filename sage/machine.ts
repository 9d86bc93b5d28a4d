/**
 * The state machine of a sage. It registers the nodes, agrees with the other sages on the member list, releases the
 * problems' keys at the start, and reveals randomness for each session. This entry point only dispatches events.
 *
 * `s` is the sage's state. `authorities` are the messages that transfer seats. A sage "listens" while it waits to hear
 * of a member list that may exist already. An admission is its signed record that a node has registered. A ballot is
 * one attempt to agree on the member list, which fields and messages call `roster`, and `s.certificate` is the agreed
 * list with its votes.
 */
import {
  contestIdOf,
  decodeMessage,
  type Instant,
  InvariantError,
  type NodeId,
  openManifest,
  randomFrom,
  REGISTER_BYTES_MAX,
  Seats,
  type SignedMessage,
  type StepResult,
  type StoredRecord,
  unreachable,
  type Validity,
  type ValidityEffect,
  withValidityEffect,
  MemberListSpace,
} from "../protocol/model/index.ts";
import type { SageConfig, SageEffect, SageEvent, SageReply } from "./types.ts";
import { hasParticipants } from "./opening.ts";
import { ADMISSION_KEY_PREFIX, askForAdmissions, merge, REMOVAL_KEY_PREFIX, sendAuthorities } from "./registration.ts";
import {
  askForMemberList,
  BALLOT_TIMER,
  openContest,
  propose,
  reopenRegistration,
  restoreAgreement,
  MEMBER_LIST_KEY,
} from "./member-list-agreement.ts";
import {
  announce,
  AUTHORITIES_KEY,
  beginListening,
  mayHaveMissed,
  publishAuthorities,
  remindFormer,
  restoreAuthorities,
} from "./authority.ts";
import { onCommand } from "./commands.ts";
import { compareAdmissions } from "./comparing.ts";
import {
  KEYS_TIMER,
  OPEN_TIMER,
  isAlone,
  isOpeningDue,
  isPostponed,
  mayLackPostponement,
  plannedStartOf,
  releaseKeys,
  RESCHEDULE_TIMER,
  REVEAL_TIMER,
  revealNext,
  scheduleContest,
  scheduleOpening,
} from "./schedule.ts";
import {
  DEFAULT_SAGE_TIMING,
  isListening,
  isSage,
  othersOf,
  everybodyOf,
  presentOf,
  type Sage,
  setTimer,
  signed,
} from "./state.ts";
import { receive } from "./routes.ts";
import { staggerMs } from "../protocol/ledger/clusters/session-clock.ts";

const SYNC_TIMER = "sage/sync";

/** Opaque to drivers. */
export type SageState = Sage;

/** The records in which a node that takes over a seat stores what it already knows. */
export const SAGE_RECORDS = { authorities: AUTHORITIES_KEY, roster: MEMBER_LIST_KEY } as const;

export interface SageView {
  /** Whether this node currently holds a seat. */
  readonly holdsSeat: boolean;
  /** The number of registered machines. */
  readonly registered: number;
  /** The same count with guests and the teams of a roster. */
  readonly everybody: number;
  /** Whether registration has closed for the member list. */
  readonly closed: boolean;
}

export function viewOfSage(s: SageState): SageView {
  return { holdsSeat: isSage(s), registered: presentOf(s), everybody: everybodyOf(s), closed: s.closed };
}

export function createSage(config: SageConfig): SageState {
  return restoreSage(config, []);
}

/**
 * Restores a sage from `records`, everything that it has stored. All their keys begin with `sage/`.
 * @throws InvariantError if the manifest is invalid or does not name this sage; the driver checks that first.
 */
export function restoreSage(config: SageConfig, records: Iterable<StoredRecord>): SageState {
  const contest = contestIdOf(config.manifest);
  const manifest = openManifest(config.verifier, contest, config.manifest);
  if (manifest === undefined) throw new InvariantError("the manifest's signature is invalid");
  const s: Sage = {
    config,
    timing: { ...DEFAULT_SAGE_TIMING, ...config.timing },
    contest,
    manifest,
    self: config.signer.id,
    seats: new Seats(manifest),
    random: randomFrom(config.seed),
    now: 0 as Instant,
    effects: [],
    local: [],
    admitted: new Map(),
    guests: new Set(),
    space: new MemberListSpace(),
    removed: new Map(),
    hasSeenSummary: false,
    teamNodes: new Map(),
    names: new Map(),
    addresses: new Map(),
    heardAt: new Map(),
    stopped: new Set(),
    carriers: new Map(),
    reservedNames: new Map(),
    memberNames: new Map(),
    closed: false,
    decidedStart: null,
    guestSeenAt: Number.NEGATIVE_INFINITY,
    divisionChoices: config.divisionChoices ?? [],
    aloneAt: Number.NEGATIVE_INFINITY,
    openInMs: null,
    listenUntil: 0 as Instant,
    proposingSince: null,
    ballots: { epoch: 0, promised: -1, accepted: null, proposing: null },
    certificate: null,
    roster: null,
    listCopies: { at: 0, spentBytes: 0 },
    revealed: 0,
    keysReleased: false,
    doubtMs: 0,
  };

  const stored = [...records];
  // Transfers come first, because the signers of the other records may have received their seats through them.
  for (const { key, value } of stored) if (key === AUTHORITIES_KEY) restoreAuthorities(s, value);
  for (const message of config.authorities ?? []) s.seats.apply(message, config.verifier, contest);
  if (!s.seats.wasSage(s.self)) throw new InvariantError("the manifest does not name this sage");

  for (const { key, value } of stored) {
    restoreAgreement(s, key, value);
    const isRegistration = key.startsWith(ADMISSION_KEY_PREFIX) || key.startsWith(REMOVAL_KEY_PREFIX);
    if (!isRegistration) continue;
    const message = decodeMessage(value, REGISTER_BYTES_MAX);
    if (message !== undefined) merge(s, message, "own");
  }

  // Restoring repeats the writes and notices of the first time, which must not happen again.
  s.effects = [];
  return s;
}

/** Handles one event; `state` is updated in place. Timers begin with `sage/`. */
export function handleSageEvent(state: SageState, event: SageEvent): StepResult<SageEffect> {
  const s = state;
  s.effects = [];
  s.now = event.at > s.now ? event.at : s.now;

  let validity: Validity | null = null;
  if (event.type === "message-received") validity = onMessage(s, event.message, event.from);
  else dispatch(s, event);
  openIfFull(s);
  // The messages that this sage has sent to itself are handled in the same step.
  for (let message = s.local.shift(); message !== undefined; message = s.local.shift()) receive(s, message, "own");

  const { effects } = s;
  s.effects = [];
  return { effects, validity };
}

/** {@link handleSageEvent} in the form of version 0.1. */
export function stepSage(state: SageState, event: SageEvent): readonly (SageEffect | ValidityEffect)[] {
  return withValidityEffect(handleSageEvent(state, event));
}

function onMessage(s: Sage, message: SignedMessage, from: NodeId): Validity {
  const { signer } = message;
  // A goodbye has no date, so a node that kept one could repeat it after its signer has returned.
  if (message.kind === "goodbye" && from !== signer) return { outcome: "ignore", code: "ignored" };

  // A guest's browser cannot be dialled, so the answer goes back through the host that carried its request.
  const isCarried = message.kind === "register" && from !== signer;
  if (isCarried) s.carriers.set(signer, from);
  const code = receive(s, message);
  // The signer is not a known guest, so replies reach it without a host.
  if (isCarried && !s.guests.has(signer)) s.carriers.delete(signer);

  // Any valid message shows that its signer is alive.
  if (code === "ok") s.heardAt.set(message.signer, s.now);
  if (code === "ok" && message.kind !== "goodbye") s.stopped.delete(signer);
  return { outcome: code === "ok" ? "accept" : code === "ignored" ? "ignore" : "reject", code };
}

function dispatch(s: Sage, event: Exclude<SageEvent, { readonly type: "message-received" }>): void {
  switch (event.type) {
    case "started":
      onStarted(s);
      return;
    case "timer-fired":
      onTimer(s, event.timer);
      return;
    case "peer-connected":
      if (s.admitted.has(event.peer)) s.heardAt.set(event.peer, s.now);
      // A former holder that was offline may still believe that it holds the seat.
      if (s.seats.wasSage(event.peer)) sendAuthorities(s, event.peer);
      // A machine that has signed itself into its seat may lack admissions that this peer has.
      if (s.seats.wasSage(event.peer) && !s.closed && s.config.authorities !== undefined) askForAdmissions(s);
      return;
    case "peer-disconnected":
    case "clock-set-ahead":
    case "line-measured":
    case "evaluation-progressed":
    case "evaluation-finished":
    case "records-read":
      return;
    case "command-received":
      reply(s, event.request, onCommand(s, event.command));
      return;
    default:
      unreachable(event);
  }
}

function reply(s: Sage, request: string, body: SageReply): void {
  s.effects.push({ type: "reply", request, body, final: true });
}

function onStarted(s: Sage): void {
  // While this sage was away, its seat may have moved, or another one may have opened the contest.
  if (mayHaveMissed(s)) beginListening(s);
  if (s.config.authorities !== undefined) announce(s);
  askForAdmissions(s);
  setTimer(s, SYNC_TIMER, s.timing.syncMs);
  scheduleOpening(s);
  scheduleContest(s);
  // A member list that was agreed before the restart is published again, and an unfinished agreement resumes.
  if (s.certificate !== null) s.effects.push({ type: "publish", message: signed(s, "roster", s.certificate) });
  else if (s.closed) setTimer(s, BALLOT_TIMER, s.timing.ballotMs);
}

function onTimer(s: Sage, timer: string): void {
  switch (timer) {
    case OPEN_TIMER:
      if (plannedStartOf(s) === null) return;
      // A machine that has been cut off may have missed a postponement, so `mustWaitToOpen` reads this time.
      if (isAlone(s)) s.aloneAt = s.now;
      if (mustWaitToOpen(s)) setTimer(s, OPEN_TIMER, s.timing.syncMs);
      else openContest(s, null);
      return;
    case BALLOT_TIMER:
      // A node that is repairing its store may have forgotten a list that it signed, so it must not propose another.
      if (s.isRepairing === true) setTimer(s, BALLOT_TIMER, s.timing.ballotMs);
      else if (s.certificate === null && s.closed) propose(s);
      return;
    case SYNC_TIMER:
      if (!s.closed) compareAdmissions(s);
      if (s.admitted.size === 0) askForAdmissions(s);
      publishAuthorities(s);
      if (s.certificate === null) for (const sage of othersOf(s)) askForMemberList(s, sage);
      remindFormer(s);
      // A crowd that has grown needs its member list earlier.
      if (!s.closed && staggerMs(presentOf(s)) > 0) scheduleOpening(s);
      setTimer(s, SYNC_TIMER, s.timing.syncMs * SYNC_INTERVALS);
      return;
    case RESCHEDULE_TIMER:
      if (isPostponed(s)) reopenRegistration(s);
      scheduleOpening(s);
      scheduleContest(s);
      return;
    case KEYS_TIMER:
      releaseKeys(s);
      return;
    case REVEAL_TIMER:
      revealNext(s);
      return;
    default:
  }
}

/** A scheduled start waits for the first participant, and until this sage is sure of its time. */
function mustWaitToOpen(s: Sage): boolean {
  return !hasParticipants(s) || isListening(s) || !isOpeningDue(s) || mayLackPostponement(s);
}

/** The sages compare their admissions this many `syncMs` apart. That only repairs losses: new ones are sent at once. */
const SYNC_INTERVALS = 10;

/** Opens the contest if enough nodes have registered with all sages together. */
function openIfFull(s: Sage): void {
  const threshold = s.config.openAtRegistered;
  if (threshold === null) return;
  const mayOpen = !isPostponed(s) && isSage(s) && !s.closed && !isListening(s) && s.ballots.proposing === null;
  if (mayOpen && presentOf(s) >= threshold) openContest(s, null);
}
