/** Which of a data directory's contests a command means if it names none. */
import { currentTime } from "../../../system/clock/index.ts";
import { contestsIn, hasLeft, isOpenForGuests, type KnownContest } from "./contests.ts";
import { type Schedule, scheduleIn, stageOf } from "./schedule.ts";

/** An `announced` contest starts more than an hour from now. An `upcoming` one starts sooner, or by hand. */
export type Phase = "announced" | "upcoming" | "running" | "ended" | "final";

export interface Purpose {
  /** The phases in which a contest can take the command. */
  readonly phases: readonly Phase[];
  /** The first of `phases` that has a contest wins. Otherwise they are all equal, as they must be for a change. */
  readonly isOrdered?: true;
  readonly needsOrganizer?: true;
}

export const ANY_CHANGE: Purpose = { phases: ["announced", "upcoming", "running", "ended", "final"] };
const OPEN_CHANGE: Purpose = { phases: ["announced", "upcoming", "running", "ended"] };

const ANNOUNCED_MS = 3_600_000;
/** `contest end` takes five seconds, and the command after it is already meant for an ended contest. */
const ENDING_MS = 10_000;
/** A node writes its schedule as soon as it knows the contest. */
const JUST_ADDED: Schedule = { startsAt: null, endsAt: null, isFinal: false };

interface Candidate extends Schedule {
  readonly known: KnownContest;
  readonly phase: Phase;
  readonly isOnline: boolean;
}

/** The contests that can be meant. If there are several, the user has to choose. */
export function likelyContests(root: string, purpose = OPEN_CHANGE, nowMs = currentTime()): readonly KnownContest[] {
  const all = contestsIn(root);
  const joined = all.filter(({ directory }) => !hasLeft(directory));
  if (joined.length <= 1) return joined.length === 0 ? all : joined;
  const candidates = joined.map((known) => candidateOf(known, nowMs));
  const online = candidates.filter(({ isOnline }) => isOnline);
  if (online.length === 0) return joined;
  const canTake = (each: Candidate): boolean => takes(each, purpose, nowMs);
  // A script may try `finalize` until its running contest takes it. The one before must not take it instead.
  const successors = candidates.filter((each) => hasStarted(each) || (each.isOnline && canTake(each)));
  const isCurrent = (each: Candidate): boolean =>
    !successors.some((next) => (next.isOnline || !each.isOnline) && succeeds(next, each));
  // The process closes a finished contest that no one uses, but its results can still be exported.
  const pools = [online.filter(canTake), candidates.filter(isOver).filter(canTake)];
  const takers = pools.map((pool) => pool.filter(isCurrent)).find(({ length }) => length > 0);
  const chosen = takers === undefined ? online.filter(isCurrent) : preferred(takers, purpose);
  return chosen.map(({ known }) => known);
}

function candidateOf(known: KnownContest, nowMs: number): Candidate {
  const schedule = scheduleIn(known.directory) ?? { ...JUST_ADDED, addedAt: nowMs };
  const isOnline = known.isRunning && !isOpenForGuests(known.directory);
  return { ...schedule, known, phase: phaseOf(schedule, nowMs), isOnline };
}

export function phaseOf(schedule: Schedule, nowMs: number): Phase {
  const stage = stageOf(schedule, nowMs);
  if (stage === "finished") return schedule.isFinal ? "final" : "ended";
  return (schedule.startsAt ?? 0) > nowMs + ANNOUNCED_MS ? "announced" : stage;
}

function isOver({ phase }: Candidate): boolean {
  return phase === "ended" || phase === "final";
}

function hasStarted(each: Candidate): boolean {
  return each.phase === "running" || isOver(each);
}

function takes({ known, phase, endsAt, organizes }: Candidate, purpose: Purpose, nowMs: number): boolean {
  if (purpose.needsOrganizer === true && !(organizes ?? known.role === "sage")) return false;
  const isEnding = phase === "running" && endsAt !== null && endsAt < nowMs + ENDING_MS;
  return purpose.phases.includes(phase) || (isEnding && purpose.phases.includes("ended"));
}

/** Whether the user has moved on from `earlier` to `next`. */
function succeeds(next: Candidate, earlier: Candidate): boolean {
  if (!isOver(earlier) || earlier.endsAt === null || (next.startsAt ?? Infinity) <= earlier.endsAt) return false;
  const wasAddedLater = (next.addedAt ?? 0) >= earlier.endsAt;
  // Last week's round stays online for practice, but no longer competes once this week's has begun.
  if (earlier.isFinal) return wasAddedLater || hasStarted(next);
  // A script need not finalize a contest before it holds the next. Announcing next week's round is not moving on.
  return wasAddedLater && next.phase !== "announced";
}

function preferred(takers: readonly Candidate[], { phases, isOrdered }: Purpose): readonly Candidate[] {
  if (isOrdered !== true) return takers;
  const startsAfter = (next: Candidate, { endsAt }: Candidate): boolean => (next.startsAt ?? 0) > (endsAt ?? Infinity);
  const isNearer = (a: Candidate, b: Candidate): boolean =>
    b.phase === "announced"
      ? a.phase === "announced" && (a.startsAt ?? 0) < (b.startsAt ?? 0)
      : isOver(a) && isOver(b) && startsAfter(a, b);
  const nearest = takers.filter((each) => !takers.some((other) => isNearer(other, each)));
  const best = phases.find((phase) => nearest.some((each) => each.phase === phase));
  return nearest.filter(({ phase }) => phase === best);
}
