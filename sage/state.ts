/**
 * The state of one sage, called `s` everywhere, and the helpers through which it emits effects.
 *
 * Fields call the member list `roster`. A reveal is a sage's share of the randomness that draws a session's clusters.
 * An admission is a sage's signed record that a node has registered. "Its node" is the program that runs this state
 * machine.
 */
import type {
  Admission,
  BodyOf,
  ContestId,
  Instant,
  Manifest,
  MemberList,
  MemberListCertificate,
  MemberListSpace,
  MessageKind,
  NodeId,
  RandomState,
  Removal,
  Reveal,
  Seats,
  SignedMessage,
  StoreWrite,
} from "../protocol/model/index.ts";
import { encodeBody, later, nextFraction, signMessage, verifyMessage } from "../protocol/model/index.ts";
import type { SageConfig, SageEffect, SageTiming } from "./types.ts";

export interface Admitted {
  readonly admission: Admission;
  readonly message: SignedMessage;
}

/** Agreement on one epoch's member list (single-decree Paxos among the sages). */
export interface Ballots {
  readonly epoch: number;
  /** Lower ballots are not accepted. It is −1 before the first promise. */
  promised: number;
  accepted: AcceptedMemberList | null;
  /** The ballot that this sage is leading, if any. */
  proposing: Proposing | null;
}

export interface AcceptedMemberList {
  readonly ballot: number;
  readonly roster: Uint8Array;
}

export interface Proposing {
  readonly ballot: number;
  readonly promises: Map<
    NodeId,
    {
      readonly accepted: AcceptedMemberList | null;
      readonly reveal: Reveal | null;
      /** The nodes that the promising sage has heard lately. A crowd comes as `marks`, which are shortened ids. */
      readonly heard: readonly NodeId[];
      readonly marks: Uint8Array | undefined;
    }
  >;
  /** The encoded member list, once enough sages have promised. */
  proposal: Uint8Array | null;
  /** The signature of each sage that has voted for `proposal`. */
  readonly votes: Map<NodeId, Uint8Array>;
}

/**
 * A sage is an organizer's node. It admits nodes and guests, signs the member list, and releases the problems' keys at
 * the start. Its seat is its right to do so, which it can transfer.
 */
export interface Sage {
  readonly config: SageConfig;
  readonly timing: SageTiming;
  readonly contest: ContestId;
  readonly manifest: Manifest;
  readonly self: NodeId;
  readonly seats: Seats;
  readonly random: RandomState;
  now: Instant;
  /** What the current step asks its node to do, such as sending and storing. */
  effects: SageEffect[];
  /** The messages that this sage has sent to itself, and has not handled yet. */
  readonly local: SignedMessage[];
  readonly admitted: Map<NodeId, Admitted>;
  /** How much of the member list's size limit the admissions take. */
  readonly space: MemberListSpace;
  /** The admitted ids that take part from a browser. */
  readonly guests: Set<NodeId>;
  readonly removed: Map<NodeId, { readonly removal: Removal; readonly message: SignedMessage }>;
  /** Whether another sage compares admissions by their summaries (`comparing.ts`). */
  hasSeenSummary: boolean;
  /** The first admitted node of each team of the roster. */
  readonly teamNodes: Map<NodeId, NodeId>;
  /** The names that are taken, by each of their `lookAlikeKeys`. */
  readonly names: Map<string, NodeId>;
  /** The nodes for which a name is kept, by the same keys. Its node keeps this current. */
  readonly reservedNames: Map<string, readonly NodeId[]>;
  /** The same names, by node. */
  readonly memberNames: Map<NodeId, string>;
  /** The addresses of registered nodes, and when each was last heard. */
  readonly addresses: Map<NodeId, readonly string[]>;
  readonly heardAt: Map<NodeId, Instant>;
  /** The registered nodes whose last message said that they were stopping. */
  readonly stopped: Set<NodeId>;
  /** Guests cannot be dialled, so this has the host that last relayed for each. */
  readonly carriers: Map<NodeId, NodeId>;
  /** Whether registration has closed for the member list. Late joiners may still be admitted after the start. */
  closed: boolean;
  /** The start that the organizer has decided in place of the manifest's. Its node keeps this current. */
  decidedStart: number | null;
  /** The delay from proposing the member list to the start, if a command or the node count opened the contest. */
  openInMs: number | null;
  /** When a guest's page last waited for the start at this machine. */
  guestSeenAt: number;
  /** The divisions from which people choose when they register. */
  divisionChoices: readonly string[];
  /** When the start was last due while this machine reached no one. */
  aloneAt: number;
  /** Until this time the sage waits to learn of an existing member list, and does not propose one. */
  listenUntil: Instant;
  /** True while its node may have forgotten a member list that it signed. The sage keeps listening until then. */
  isRepairing?: boolean;
  /** When this sage began to wait for the other machines' promises. */
  proposingSince: Instant | null;
  ballots: Ballots;
  /** The agreed member list with the sages' votes, and the same list decoded. Both are null until then. */
  certificate: MemberListCertificate | null;
  roster: MemberList | null;
  /** How much of its allowance for copies of the member list the sage had used at that time. */
  listCopies: { readonly at: number; readonly spentBytes: number };
  /** The last session whose reveal this sage has published. */
  revealed: number;
  /** Whether the keys that open the problems have been published. */
  keysReleased: boolean;
  /** How much earlier than `now` it may really be. The start and every secret wait that much longer. */
  doubtMs: number;
}

export const DEFAULT_SAGE_TIMING: SageTiming = {
  syncMs: 1000,
  closeLeadMs: 5000,
  absentMs: 15_000,
  ballotMs: 1500,
  listenMs: 8000,
};

export function signed<Kind extends MessageKind>(s: Sage, kind: Kind, body: BodyOf<Kind>): SignedMessage {
  return signMessage(s.config.signer, s.contest, kind, encodeBody(kind, body));
}

/** Sends a message that is already signed. One for a guest goes to its host, which may be this sage's own node. */
export function forward(s: Sage, to: NodeId, message: SignedMessage): void {
  const carrier = s.carriers.get(to) ?? to;
  if (to === s.self) s.local.push(message);
  else s.effects.push({ type: "send", to: carrier, message });
}

export function send<Kind extends MessageKind>(s: Sage, to: NodeId, kind: Kind, body: BodyOf<Kind>): void {
  forward(s, to, signed(s, kind, body));
}

/** A message is `own` if this sage has just signed it, or has read it from its store. */
export type Origin = "own" | "network";

/** Anyone can name this sage as a message's signer, so that name alone does not spare the check. */
export function isAuthentic(s: Sage, message: SignedMessage, origin: Origin): boolean {
  return (origin === "own" && message.signer === s.self) || verifyMessage(s.config.verifier, s.contest, message);
}

export function store(s: Sage, ...writes: readonly StoreWrite[]): void {
  s.effects.push({ type: "store", writes });
}

export function setTimer(s: Sage, timer: string, inMs: number): void {
  s.effects.push({ type: "set-timer", timer, at: later(s.now, Math.max(0, inMs)) });
}

/** A random number from 0 up to `boundMs`. */
export function jitter(s: Sage, boundMs: number): number {
  return nextFraction(s.random) * boundMs;
}

/** Whether this is an admitted machine and not a guest. Only machines can be dialled, and count towards opening. */
export function isNode({ admitted, guests }: Sage, node: NodeId): boolean {
  return admitted.has(node) && !guests.has(node);
}

/** The number of admitted machines that are neither banned nor withdrawn. */
export function presentOf(s: Sage): number {
  let present = s.admitted.size - s.guests.size;
  for (const node of s.removed.keys()) if (isNode(s, node)) present -= 1;
  return present;
}

/** The same count including guests, for display. */
export function everybodyOf(s: Sage): number {
  let guests = s.guests.size;
  for (const guest of s.removed.keys()) if (s.guests.has(guest)) guests -= 1;
  return presentOf(s) + guests;
}

/** Whether the sage is still waiting to hear of a member list that may exist already. It proposes none meanwhile. */
export function isListening(s: Sage): boolean {
  return s.now < s.listenUntil || s.isRepairing === true;
}

/** The other machines that hold a seat. */
export function othersOf(s: Sage): readonly NodeId[] {
  return s.seats.holders().filter((sage) => sage !== s.self);
}

/** Whether this node currently holds a seat, which may have been transferred. */
export function isSage(s: Sage): boolean {
  return s.seats.heldBy(s.self).length > 0;
}
