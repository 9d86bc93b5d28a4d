/** When the contest was really open for each team, according to what the organizer and the teams did. */
import type { Manifest, NodeId } from "../../protocol/model/index.ts";
import { ContestClock, type TimedCommand } from "../checkers/scoreboard/clock.ts";
import { isBinding, isLostWithDisk, isUnauthorized, knows } from "./authority.ts";
import type { History, TrueDecision } from "./history.ts";
import { TOLERANCE_MS } from "./promises.ts";

/**
 * If organizers on both sides of a split have changed the clock, or one was never told the outcome, more than one
 * schedule is right. The judge then demands only what all of them agree on.
 */
export class Schedule {
  readonly clocks: readonly ContestClock[];
  readonly #history: History;
  readonly #manifest: Manifest;
  readonly #hasWindows: boolean;
  readonly #decisions: readonly TrueDecision[];
  readonly #certain: ReadonlySet<TrueDecision>;
  #allClocks: readonly ContestClock[] | undefined;

  constructor(history: History, manifest: Manifest) {
    this.#history = history;
    this.#hasWindows = manifest.windowMs !== undefined;
    const decisions = history
      .signed("extend", "end", "pause", "resume", "extra-time")
      .filter((each) => !isUnauthorized(history, each));
    const isCertain = (one: TrueDecision): boolean =>
      isBinding(history, one) &&
      one.doneMs <= history.nowMs - TOLERANCE_MS &&
      decisions.every((other) => !conflict(one, other) || knows(history, one, other) || knows(history, other, one));
    this.#manifest = manifest;
    this.#decisions = decisions;
    this.#certain = new Set(decisions.filter(isCertain));
    this.clocks = this.#clocksFrom(decisions, this.#certain);
  }

  /** One clock for each start, and for each choice among the decisions that are not certain. */
  #clocksFrom(decisions: readonly TrueDecision[], certain: ReadonlySet<TrueDecision>): readonly ContestClock[] {
    let choices: (readonly TimedCommand[])[] = [[]];
    for (const decision of decisions) {
      const taken = choices.map((earlier) => [...earlier, timed(decision)]);
      choices = certain.has(decision) ? taken : [...choices, ...taken];
    }
    const starts = [...this.#history.announcedStartsMs];
    return starts.flatMap((startsMs) =>
      choices
        .flatMap((commands) => withEndsCountedFrom(commands, startsMs, starts))
        .map(
          (commands) =>
            new ContestClock(
              this.#manifest,
              startsMs,
              commands.map(({ at, action }) => ({ at: Math.max(at, startsMs), action })),
            ),
        ),
    );
  }

  /** An extension that comes after the end does not turn earlier practice into submissions that count. */
  #clocksAt(atMs: number, certain = this.#certain): readonly ContestClock[] {
    const times = [atMs, ...this.#decisions.flatMap(({ givenMs }) => (givenMs > atMs ? givenMs : []))];
    const givenBy = (ms: number): readonly TrueDecision[] => this.#decisions.filter(({ givenMs }) => givenMs <= ms);
    return times.flatMap((ms) => this.#clocksFrom(givenBy(ms), certain));
  }

  /** Whether the team could submit throughout this time, under every schedule. */
  isSurelyOpen(team: NodeId, fromMs: number, untilMs: number): boolean {
    const startsMs = this.#hasWindows ? this.#possibleStarts(team, fromMs) : [undefined];
    const isOpen = (clock: ContestClock): boolean => startsMs.every((ms) => !clock.isOverFor(team, untilMs, ms));
    return startsMs.length > 0 && this.#clocksAt(fromMs - TOLERANCE_MS).every(isOpen);
  }

  /**
   * Whether the team's time was up by then, under every schedule.
   * @param mayBeCutOff a room that has not heard of an early end is told that its submissions count, and they do
   */
  isSurelyOver(team: NodeId, atMs: number, mayBeCutOff: boolean): boolean {
    const starts = this.#history.starts.filter((each) => each.team === team && each.outcome !== "unsigned");
    // A team that was never told that its window is open may have got it at any later time.
    const latest = starts.map(({ doneMs }) => Math.min(doneMs, atMs));
    const startMs = this.#hasWindows && latest.length > 0 ? Math.max(...latest) : undefined;
    const clocks = mayBeCutOff ? this.#clocksAt(atMs + 2 * TOLERANCE_MS, new Set()) : this.clocks;
    // If the later of two starts prevails, a window from before it opens with the contest.
    return clocks.every((clock) => clock.isOverFor(team, atMs, startMs && Math.max(startMs, clock.startsAt)));
  }

  /** Whether at most this much of the contest was left, whichever decisions a machine knew of. */
  hasAtMostLeft(atMs: number, leftMs: number): boolean {
    return this.#everyClock.every((clock) => clock.elapsedMs(atMs) >= 0 && clock.leftMs(atMs) <= leftMs);
  }

  /** The least time that a machine could think was left. */
  leastLeftMs(atMs: number): number {
    return Math.min(...this.#everyClock.map((clock) => clock.leftMs(atMs)));
  }

  get #everyClock(): readonly ContestClock[] {
    return (this.#allClocks ??= this.#clocksFrom(this.#decisions, new Set()));
  }

  /**
   * The window of that moment opened between the press of Start and the answer. The later time can close it sooner,
   * because a pause stops only the windows that were open when it began. Empty unless the team knew that it had one.
   */
  #possibleStarts(team: NodeId, atMs: number): readonly number[] {
    const history = this.#history;
    const starts = history.starts.filter((each) => each.team === team && each.outcome !== "unsigned");
    const known = starts.filter(({ node, doneMs }) => doneMs <= atMs && !isLostWithDisk(history, node, doneMs));
    if (known.length === 0) return [];
    const restart = history
      .signed("restart-window")
      .findLast(
        (each) =>
          each.command.node === team && isBinding(history, each) && known.some((start) => knows(history, start, each)),
      );
    const ofWindow = starts.filter(({ givenMs }) => givenMs > (restart?.givenMs ?? -1));
    const toldMs = Math.min(atMs, ...ofWindow.map(({ doneMs }) => doneMs));
    return [Math.min(...ofWindow.map(({ givenMs }) => givenMs)), toldMs];
  }
}

/** An early end "keeps its time of day if another room's start prevails", and it may have been given in any room. */
function withEndsCountedFrom(
  commands: readonly TimedCommand[],
  prevailingMs: number,
  startsMs: readonly number[],
): readonly (readonly TimedCommand[])[] {
  const index = commands.findIndex(({ action }) => action.type === "extend" && action.byMs < 0);
  const end = commands[index];
  if (end?.action.type !== "extend") return [commands];
  const { at, action } = end;
  return startsMs.map((ms) =>
    commands.with(index, { at, action: { ...action, byMs: action.byMs + ms - prevailingMs } }),
  );
}

function conflict(one: TrueDecision, other: TrueDecision): boolean {
  return one !== other && subjectOf(one) === subjectOf(other);
}

function subjectOf({ command }: TrueDecision): string {
  if (command.type === "extra-time") return command.node;
  return command.type === "pause" || command.type === "resume" ? "pause" : "end";
}

function timed({ command, givenMs: at }: TrueDecision): TimedCommand {
  // The clock never moves the end into the past, so this ends the contest at once.
  if (command.type === "end") return { at, action: { type: "extend", byMs: Number.NEGATIVE_INFINITY } };
  return { at, action: command as TimedCommand["action"] };
}
