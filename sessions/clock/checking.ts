/** Checks a clock against other machines after a start or a jump (liveness.md, "Clocks"). */
import { lotOrder } from "../../protocol/ledger/clusters/history.ts";
import { type BodyOf, type Event, type Instant, type NodeId, sessionOfTerm } from "../../protocol/model/index.ts";
import { notify, send, setTimer } from "../effects.ts";
import { askTime, medianOffsetMs, recordSample, sampleOf } from "../liveness/clock.ts";
import { sourcesOf } from "../log/catch-up.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { type ClockDecision, decideTime, isBeforeLog, otherSages } from "./decision.ts";
import { clockWarningOf, disputingMachinesMs } from "./doubt.ts";
import { agree, CLOCK_TIMER, type ClockCheck, keepSample, STEP_MS } from "./state.ts";
import { COUNCIL_LEAD_MS } from "../../protocol/result/times.ts";
import { setOffset } from "./stepping.ts";
import { readClock } from "./reading.ts";

/** As many as the largest council. */
export const TIME_SOURCES_MAX = 15;
/** A node waits for answers for this many `deadMs`, and a sage looks at its clock at the same interval. */
const WAIT = 2;
/** Requests are repeated this often during the wait, because the connections are still being made. */
const TRIES = 5;
/** A member of a running contest has some event at least once in this many `deadMs`. */
const QUIET = 4;

/** Commands and submissions are dated only after the wait, so it must not be longer than a time may move. */
function waitMs({ timing }: Machine): number {
  return Math.min(WAIT * timing.deadMs, COUNCIL_LEAD_MS);
}

/** Whether the driver's clock has gone back, or further ahead than any timer explains. */
export function hasJumped({ clock, live, timing }: Machine, at: Instant): boolean {
  if (clock.localMs === 0) return false;
  // The central leader dates the log, and its own heartbeats show a jump much sooner.
  const quietMs = live?.leading == null ? QUIET * timing.deadMs : timing.suspectMs;
  const dueAtMs = live === null ? clock.dueAtMs : Math.min(clock.dueAtMs, clock.localMs + quietMs);
  return at < clock.localMs - STEP_MS || at > dueAtMs + STEP_MS;
}

/** A smaller step is an ordinary correction of the system's clock. */
export function setAheadMsOf(event: Event): number {
  return event.type === "clock-set-ahead" && event.byMs > STEP_MS ? event.byMs : 0;
}

/** @param setAheadMs the part of the jump in which no time has passed, as far as the driver knows */
export function onJump(m: Machine, at: Instant, setAheadMs = 0): void {
  const { clock } = m;
  const { check } = clock;
  const byMs = at - clock.localMs;
  clock.steps += 1;
  clock.localMs = at;
  clock.askedAllAtMs = 0;
  if (byMs < 0) return keepTimeRunning(m, byMs);
  const earliestMs = Math.min(clock.targetMs, check?.earliestMs ?? clock.targetMs) - byMs;
  const steadyMs = clock.targetMs - setAheadMs;
  // A clock that was behind has most likely been set right.
  if (clock.targetMs > STEP_MS && byMs >= clock.targetMs - STEP_MS) clock.offsetMs = clock.targetMs = 0;
  const wasConfirmed = check === null || check.confirmedMs !== null;
  const confirmedMs = wasConfirmed ? (check?.confirmedMs ?? clock.targetMs) : null;
  // The contest's time cannot go back, so it follows a clock that was set only if other machines or a person agree.
  if (setAheadMs > 0 && !agree(steadyMs, clock.targetMs)) {
    clock.offsetMs += steadyMs - clock.targetMs;
    clock.targetMs = steadyMs;
  }
  readClock(m, at);
  beginCheck(m, { earliestMs, confirmedMs }, true);
}

/** Time cannot have gone back, so someone has set the clock. The contest's time continues from where it was. */
function keepTimeRunning(m: Machine, byMs: number): void {
  const { clock } = m;
  const { check } = clock;
  clock.offsetMs -= byMs;
  clock.targetMs = agree(clock.targetMs - byMs, 0) ? 0 : clock.targetMs - byMs;
  // The time since the last event is unknown, so a member measures again.
  if (!clock.isSage && m.live !== null) {
    clock.samples.clear();
    askTime(m, sourcesOf(m, m.live));
  }
  for (const sample of [...clock.samples.values(), ...clock.reports.values(), ...clock.guests.values()]) {
    sample.offsetMs -= byMs;
    sample.atMs += byMs;
  }
  if (check !== null) {
    check.sinceMs += byMs;
    check.earliestMs -= byMs;
    // A jump that the contest did not follow may just have been undone.
    if (check.confirmedMs !== null) check.confirmedMs = clock.targetMs === 0 ? 0 : check.confirmedMs - byMs;
  }
  clock.dueAtMs += byMs;
  settle(m);
}

export function checkClockAtStart(m: Machine): void {
  m.clock.isSage = holdsSeat(m);
  beginCheck(m, { earliestMs: lastBlockMs(m), confirmedMs: null }, m.clock.isSage);
}

/** A member follows its peers. Before it acts as a sage, it compares its clock as a sage does. */
export function onSeatsChanged(m: Machine): void {
  const { clock } = m;
  if (clock.isSage === holdsSeat(m)) {
    // Until it has compared its clock with a new standby's, a restart of that one with a wrong clock would be a tie.
    if (clock.isSage && clock.check !== null) askTime(m, otherSages(m));
    return;
  }
  clock.isSage = !clock.isSage;
  const earliestMs = clock.check?.earliestMs ?? clock.targetMs;
  if (clock.isSage) beginCheck(m, { earliestMs, confirmedMs: null }, true);
}

function holdsSeat({ config, joining, self }: Machine): boolean {
  return config.role === "sage" || joining.seats?.isHolder(self) === true;
}

function lastBlockMs({ live, clock }: Machine): number {
  return (live === null || live.chain.committed.head.index < 0 ? 0 : live.chain.committed.at) - clock.localMs;
}

function beginCheck(m: Machine, known: Pick<ClockCheck, "earliestMs" | "confirmedMs">, asksNow: boolean): void {
  const { clock, live } = m;
  for (const samples of [clock.samples, clock.reports, clock.guests]) samples.clear();
  clock.agreed = 0;
  clock.isVouchedFor = false;
  const timeSources = timeSourcesOf(m);
  const hasCompany = live === null ? timeSources.length > 0 : expectsOthers(m, timeSources);
  clock.check = {
    ...known,
    sinceMs: clock.localMs,
    // Any other member can do no harm alone.
    isWaiting: clock.isSage ? hasCompany : (live?.leading ?? null) !== null,
    isOutvoted: false,
    timeSources,
    expectsOthers: expectsOthers(m, timeSources),
    hasMemberList: live !== null,
  };
  if (asksNow) compareClocks(m);
}

/** The council comes first, then the members that are present, in the order of the lot. */
function timeSourcesOf(m: Machine): readonly NodeId[] {
  const { live, clock } = m;
  if (live === null) return clock.registered;
  if (!clock.isSage) return sourcesOf(m, live);
  const { maps, attendance, council, excluded, term } = live.ledger;
  const drawn = lotOrder(maps, Math.max(0, sessionOfTerm(term)));
  const ranked = new Set([...council, ...drawn.filter((node) => !attendance.absent.has(node)), ...drawn]);
  return [...ranked]
    .filter((node) => node !== m.self && maps.members.has(node) && !excluded.has(node))
    .slice(0, TIME_SOURCES_MAX);
}

function expectsOthers(m: Machine, timeSources: readonly NodeId[]): boolean {
  return [...timeSources, ...otherSages(m)].some((node) => m.live?.ledger.attendance.absent.has(node) !== true);
}

/** The sages that sign the member list set the start by their clocks, which makes those clocks the contest's. */
export function checkClockWithMembers(m: Machine, live: Live): void {
  const { clock } = m;
  const { check } = clock;
  if (!clock.isSage || check?.hasMemberList === true) return;
  if (check === null) return checkClockWithSigners(m);
  const hasSetStart =
    m.now <= live.basis.startsAt + STEP_MS && m.rosterCertificate?.votes.some(({ sage }) => sage === m.self) === true;
  if (hasSetStart && agree(clock.targetMs, 0) && disputingMachinesMs(clock) === undefined) clock.check = null;
  else if (!check.isOutvoted) beginCheck(m, { earliestMs: check.earliestMs, confirmedMs: check.confirmedMs }, true);
}

/**
 * This sage has taken a member list whose start another sage's clock has set. If both kept trusting their own
 * clocks, they would never agree on the session. The members still cannot move a clock that was confirmed.
 */
function checkClockWithSigners(m: Machine): void {
  const { clock, rosterCertificate } = m;
  const hasSigned = rosterCertificate?.votes.some(({ sage }) => sage === m.self) === true;
  if (clock.isVouchedFor || hasSigned) return;
  beginCheck(m, { earliestMs: clock.targetMs, confirmedMs: clock.targetMs }, true);
}

export function onClockTimer(m: Machine): void {
  const { clock } = m;
  // After the clock was set back, the timer is early by the time between the two events around that step.
  if (!agree(clock.targetMs, 0) && Number.isFinite(clock.dueAtMs))
    clock.targetMs += Math.max(0, clock.dueAtMs - clock.localMs);
  compareClocks(m);
}

function compareClocks(m: Machine): void {
  const { clock } = m;
  settle(m);
  const { check } = clock;
  if (check !== null) askTime(m, new Set([...otherSages(m), ...(check.isOutvoted ? [] : check.timeSources)]));
  const isWaiting = check?.isWaiting === true;
  const inMs = isWaiting ? waitMs(m) / TRIES : WAIT * m.timing.deadMs;
  clock.dueAtMs = clock.isSage || isWaiting ? clock.localMs + inMs : Number.POSITIVE_INFINITY;
  if (clock.isSage || isWaiting) setTimer(m, CLOCK_TIMER, inMs);
}

export function askTimeOnConnection(m: Machine, peer: NodeId): void {
  const { check, isSage } = m.clock;
  if (isSage && check !== null && (check.timeSources.includes(peer) || otherSages(m).includes(peer)))
    askTime(m, [peer]);
}

/** Draws the conclusions from the answers so far. */
function settle(m: Machine): void {
  const { clock } = m;
  const { check } = clock;
  if (check !== null) {
    const isOverdue = !check.expectsOthers || clock.localMs - check.sinceMs >= waitMs(m);
    const decision = clock.isSage ? decideTime(m, check, isOverdue) : undefined;
    if (decision !== undefined && givesWayTooSoon(m, check, decision)) return beginCheck(m, check, true);
    const isSeconded = [...clock.samples.values()].some(({ offsetMs }) => agree(offsetMs, clock.targetMs));
    if (isOverdue || decision !== undefined || isSeconded) check.isWaiting = false;
    if (decision?.basis === "outvoted") check.isOutvoted = true;
    if (clock.isSage ? decision?.basis === "confirmed" : isSeconded) clock.check = null;
    // A sage's own clock is the reference for as long as it is about right.
    if (decision !== undefined) setOffset(m, agree(decision.offsetMs, 0) ? 0 : Math.round(decision.offsetMs));
  }
  const warning = clockWarningOf(m);
  if (warning?.cause === clock.warning?.cause && agree(warning?.aheadMs ?? 0, clock.warning?.aheadMs ?? 0)) return;
  clock.warning = warning;
  notify(m, { type: "clock-changed", warning });
}

/**
 * A sage that started before anyone registered has no time sources. It asks the nodes that have come since before it
 * takes another sage's unconfirmed time, because a start that is set by a wrong clock cannot be corrected.
 */
function givesWayTooSoon({ clock, live }: Machine, check: ClockCheck, { basis, offsetMs }: ClockDecision): boolean {
  if (live !== null || basis !== "provisional" || agree(offsetMs, clock.targetMs)) return false;
  return check.timeSources.length === 0 && clock.registered.length > 0;
}

export function onTimeRequest(m: Machine, { at }: BodyOf<"time-request">, signer: NodeId): Validity {
  const { check, isSage, localMs } = m.clock;
  if (isSage && m.joining.seats?.isHolder(signer) === true) {
    const uncheckedMs = check === null ? null : localMs - check.sinceMs;
    send(m, signer, "clock-report", { at, clock: m.now, own: localMs, uncheckedMs });
  }
  // Before the start, a member believes a single sage.
  if (check?.isWaiting !== true) send(m, signer, "time-answer", { at, clock: m.now });
  return ACCEPT;
}

export function onTimeAnswer(m: Machine, body: BodyOf<"time-answer">, signer: NodeId): Validity {
  const { clock, live } = m;
  const isMember = live === null ? clock.registered.includes(signer) : live.ledger.maps.members.has(signer);
  if (!isMember && m.joining.seats?.wasSage(signer) !== true) return ignore("stranger");
  const sample = sampleOf(m, body);
  if (sample === undefined) return ignore("too-late");
  recordSample(m, signer, sample, clock.localMs - body.at);
  if (!clock.isSage && live !== null) {
    // One of the two clocks is far off. If it is this one, the older samples were taken before it jumped.
    if (!agree(sample.offsetMs, clock.targetMs) && clock.localMs - clock.askedAllAtMs > QUIET * m.timing.deadMs) {
      clock.askedAllAtMs = clock.localMs;
      askTime(m, new Set([...clock.samples.keys(), ...sourcesOf(m, live), ...otherSages(m)]));
    }
    setOffset(m, medianOffsetMs(m, live));
  }
  settle(m);
  return ACCEPT;
}

export function onClockReport(m: Machine, body: BodyOf<"clock-report">, signer: NodeId): Validity {
  const { clock } = m;
  if (!clock.isSage || !otherSages(m).includes(signer)) return ignore("not-a-sage");
  const sample = sampleOf(m, body);
  if (sample === undefined) return ignore("too-late");
  const ownUncheckedMs = clock.localMs - (clock.check?.sinceMs ?? 0);
  const steadierMs = body.uncheckedMs === null ? null : body.uncheckedMs - ownUncheckedMs;
  keepSample(clock.reports, signer, { ...sample, correctionMs: body.clock - body.own, steadierMs });
  settle(m);
  return ACCEPT;
}

/** A guest's browser has sent the time on its own clock. The clock's timer looks at these, and they never move it. */
export function noteGuestClock({ clock }: Machine, guest: NodeId, at: number): void {
  if (clock.isSage) keepSample(clock.guests, guest, { offsetMs: at - clock.localMs, errorMs: 0, atMs: clock.localMs });
}

/** The organizer settles a dispute. Returns false if the log is already past that time. */
export function trustClock(m: Machine, which: "own" | "contest"): boolean {
  const { clock } = m;
  if (which === "own" && isBeforeLog(m, 0)) return false;
  clock.check = null;
  clock.isVouchedFor = true;
  if (which === "own") setOffset(m, 0);
  settle(m);
  return true;
}
