/**
 * What a node knows about its clock (liveness.md, "Clocks"). Every offset is added to the machine's own clock, so an
 * offset of 0 stands for that clock.
 */
import type { NodeId } from "../../protocol/model/index.ts";

export const CLOCK_TIMER = "clock";
/** Clocks that are closer than this agree, and are corrected gradually. A larger error is corrected in one step. */
export const STEP_MS = 10_000;
/** Clocks drift, so a sample expires after this time. */
const SAMPLE_TTL_MS = 300_000;

export interface ClockState {
  /** The driver's clock at the last event. */
  localMs: number;
  /** The correction that is added to the driver's clock. */
  offsetMs: number;
  /** Where the offset is moving to. */
  targetMs: number;
  /** Other nodes' corrected clocks. */
  readonly samples: Map<NodeId, ClockSample>;
  /** The number of consecutive replies that agreed with this node's clock. */
  agreed: number;
  /** At a sage: what the other sages say about their clocks, and the clocks of its guests' browsers. */
  readonly reports: Map<NodeId, SageSample>;
  readonly guests: Map<NodeId, ClockSample>;
  /** Null once the clock is confirmed. */
  check: ClockCheck | null;
  /** Whether this node follows the rules for sages. */
  isSage: boolean;
  /** The organizer has said that the contest's time is right, whatever other machines say. */
  isVouchedFor: boolean;
  /** When the clock's timer is due. Infinite while it is not set. */
  dueAtMs: number;
  /** When a member last asked all of its sources at once. */
  askedAllAtMs: number;
  /** Counts the steps of either clock, after which timers for a time of day must be set again. */
  steps: number;
  /** The last warning that was announced. */
  warning: ClockWarning | null;
  /** Nodes that the sage on this machine had admitted. They are its time sources until there is a member list. */
  registered: readonly NodeId[];
}

export interface ClockSample {
  offsetMs: number;
  readonly errorMs: number;
  atMs: number;
}

export interface SageSample extends ClockSample {
  /** How far that sage has corrected its own clock. */
  readonly correctionMs: number;
  /** How much longer than this node's clock it has run without a break. Null if it is confirmed. */
  readonly steadierMs: number | null;
}

/** A clock is checked after a start, and after a gap that may have been either sleep or a step of the clock. */
export interface ClockCheck {
  sinceMs: number;
  /** The node does nothing that depends on the time until the first answers are in. */
  isWaiting: boolean;
  /** The members have outvoted this sage. They can do so only once in a check. */
  isOutvoted: boolean;
  /** The members that have a say. They are chosen in advance, so that answering first gains nothing. */
  timeSources: readonly NodeId[];
  /** Whether other machines were taking part when this one last knew the time. */
  expectsOthers: boolean;
  hasMemberList: boolean;
  /** The offset that is right if no time passed during the break. */
  earliestMs: number;
  /** The offset that was confirmed before a gap, and is still right if the machine only slept. */
  confirmedMs: number | null;
}

export interface ClockWarning {
  /**
   * - corrected: this machine's clock is wrong, and the contest's time is known all the same.
   * - outvoted: most members disagree with this sage, and it follows them.
   * - machines, guests: they disagree with this sage, and it does not follow them.
   * - unverified: no machine has answered since a break, and something is waiting for that.
   */
  readonly cause: "corrected" | "outvoted" | "machines" | "guests" | "unverified";
  /** How far this machine is ahead of the other side. Negative if it is behind. */
  readonly aheadMs: number;
}

export function newClock(): ClockState {
  return {
    localMs: 0,
    offsetMs: 0,
    targetMs: 0,
    samples: new Map(),
    agreed: 0,
    reports: new Map(),
    guests: new Map(),
    check: null,
    isSage: false,
    isVouchedFor: false,
    dueAtMs: Number.POSITIVE_INFINITY,
    askedAllAtMs: 0,
    steps: 0,
    warning: null,
    registered: [],
  };
}

export function agree(oneMs: number, otherMs: number): boolean {
  return Math.abs(oneMs - otherMs) <= STEP_MS;
}

export function freshOf<Sample extends ClockSample>(
  clock: ClockState,
  samples: ReadonlyMap<NodeId, Sample>,
): readonly (readonly [NodeId, Sample])[] {
  return [...samples].filter(([, sample]) => clock.localMs - sample.atMs < SAMPLE_TTL_MS);
}

export const CLOCK_SAMPLES_MAX = 64;

export function keepSample<Sample>(samples: Map<NodeId, Sample>, node: NodeId, sample: Sample): void {
  samples.delete(node);
  const [oldest] = samples.keys();
  if (samples.size >= CLOCK_SAMPLES_MAX && oldest !== undefined) samples.delete(oldest);
  samples.set(node, sample);
}

export type Reading = readonly [node: NodeId, offsetMs: number];

/**
 * The other machines' clocks. A sage that merely follows another one would be counted twice, so its own clock counts.
 */
export function readingsOf(clock: ClockState): readonly Reading[] {
  const readings = new Map(freshOf(clock, clock.samples).map(([node, { offsetMs }]) => [node, offsetMs]));
  for (const [node, { offsetMs, correctionMs, steadierMs }] of freshOf(clock, clock.reports))
    readings.set(node, steadierMs === null ? offsetMs : offsetMs - correctionMs);
  return [...readings];
}

/** The most readings that agree with one of them, and their median. */
export function largestGroup(
  readings: readonly Reading[],
  toleranceMs = STEP_MS,
): { readonly nodes: readonly NodeId[]; readonly offsetMs: number } {
  const sorted = readings.toSorted((a, b) => a[1] - b[1]);
  let largest: readonly Reading[] = [];
  for (const [, centerMs] of sorted) {
    const group = sorted.filter(([, offsetMs]) => Math.abs(offsetMs - centerMs) <= toleranceMs);
    if (group.length > largest.length) largest = group;
  }
  return { nodes: largest.map(([node]) => node), offsetMs: Math.round(largest[largest.length >> 1]?.[1] ?? 0) };
}
