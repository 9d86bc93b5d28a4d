/**
 * Correcting this node's clock against sages and peers (protocol.md §8). Each answer bounds the difference of two
 * clocks by half of its round trip; the median of many is right as long as most of them are honest and right. The
 * correction is gradual once the contest runs: no node is suspected because a clock jumped.
 */
import { peerOf } from "./state.ts";
import { type BodyOf, nextInteger, type NodeId } from "../../protocol/model/index.ts";
import { type ClockSample, freshOf, keepSample } from "../clock/state.ts";
import { sendAll } from "../effects.ts";
import { sourcesOf } from "../log/catch-up.ts";
import type { Live, Machine } from "../state.ts";
import { noteAgreement } from "../clock/reading.ts";
import { connectedMembers } from "./neighbours.ts";
import { isStaggered } from "./staggering.ts";

/**
 * Longer round trips are smoothed as in TCP (RFC 6298). A shorter one applies at once, because a busy process can
 * answer late but never early.
 */
const RTT_WEIGHT = 1 / 8;
/** Differences that are not worth a correction, beside the error of their measurement. */
const TOLERATED_MS = 5;

/** Sends clock and round-trip probes to these nodes. */
export function askTime(m: Machine, nodes: Iterable<NodeId>): void {
  sendAll(
    m,
    [...nodes].filter((node) => node !== m.self),
    "time-request",
    { at: m.clock.localMs },
  );
}

/**
 * Asks a node whose clock should be right: a sage or a peer in this node's scopes. A new connection costs more than
 * many requests.
 */
export function sendClockProbe(m: Machine, live: Live): void {
  const sages = live.ledger.administration.seats.holders();
  // Before the start the only other sources are the council, which thousands would dial.
  const sources = isStaggered(m, live) && m.now < live.basis.startsAt ? connectedMembers(m, live) : sourcesOf(m, live);
  const near = sources.filter((node) => m.peers.get(node)?.connected === true);
  const pool = nextInteger(m.random, 4) === 0 ? sages : near.length >= ENOUGH_NEAR ? near : sources;
  const node = pool[nextInteger(m.random, Math.max(1, pool.length))];
  if (node !== undefined) askTime(m, [node]);
}

/** With three samples, the median is right even if one is wrong. */
const ENOUGH_NEAR = 3;

/** Too few nodes in a row have agreed with this node's clock. */
export function isClockUnreliable({ clock }: Machine): boolean {
  return clock.agreed < AGREED_MIN;
}

const AGREED_MIN = 5;

/** Undefined if the answer took too long to say anything. */
export function sampleOf({ clock, timing }: Machine, answer: BodyOf<"time-answer">): ClockSample | undefined {
  const rttMs = clock.localMs - answer.at;
  if (rttMs < 0 || rttMs >= timing.deadMs) return undefined;
  // Both sides round to whole milliseconds, which adds one millisecond of uncertainty.
  return { offsetMs: answer.clock + rttMs / 2 - clock.localMs, errorMs: rttMs / 2 + 1, atMs: clock.localMs };
}

export function recordSample(m: Machine, node: NodeId, sample: ClockSample, rttMs: number): void {
  const { clock } = m;
  noteRoundTrip(m, node, rttMs);
  keepSample(clock.samples, node, sample);
  const isAgreed = Math.abs(sample.offsetMs - clock.targetMs) <= sample.errorMs + TOLERATED_MS;
  noteAgreement(m, isAgreed);
}

export function noteRoundTrip(m: Machine, node: NodeId, rttMs: number): void {
  const peer = peerOf(m, node);
  peer.rttMs = peer.rttMs === null ? rttMs : Math.min(rttMs, peer.rttMs + (rttMs - peer.rttMs) * RTT_WEIGHT);
}

/** The offset that a member should have: the median of the samples and its own clock. */
export function medianOffsetMs(m: Machine, live: Live): number {
  const { clock } = m;
  const fresh = freshOf(clock, clock.samples);
  // A single sample is trusted only from a sage, because anyone else may lie, and only until the clock is known.
  const mayTrustOne =
    fresh.some(([node]) => live.ledger.administration.seats.isHolder(node)) &&
    (m.now < live.basis.startsAt || (clock.check !== null && live.ledger.maps.members.size === 1));
  if (fresh.length === 1 && !mayTrustOne) return clock.targetMs;
  const own = fresh.length === 1 ? [] : [{ offsetMs: clock.targetMs, errorMs: 0 }];
  const sorted = [...fresh.map(([, sample]) => sample), ...own].sort((a, b) => a.offsetMs - b.offsetMs);
  const low = sorted[Math.floor((sorted.length - 1) / 2)];
  const high = sorted[Math.floor(sorted.length / 2)];
  if (low === undefined || high === undefined) return clock.targetMs;
  const median = (low.offsetMs + high.offsetMs) / 2;
  const toleranceMs = Math.max(low.errorMs, high.errorMs) + TOLERATED_MS;
  return Math.abs(median - clock.targetMs) > toleranceMs ? Math.round(median) : clock.targetMs;
}

/** Within how many milliseconds the corrected clock agrees with half of the others; null before any answer. */
export function uncertaintyMs(m: Machine): number | null {
  const { clock } = m;
  const bounds = freshOf(clock, clock.samples)
    .map(([, sample]) => Math.abs(sample.offsetMs - clock.offsetMs) + sample.errorMs)
    .sort((a, b) => a - b);
  const bound = bounds[Math.floor((bounds.length - 1) / 2)];
  return bound === undefined ? null : Math.ceil(bound);
}
