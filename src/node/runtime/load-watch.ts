/** Tells the organizer or a trusted judge what falls behind or keeps people out, and what would help. */
import { monotonicTime, setInterval } from "../../../system/clock/index.ts";
import { judgingDelayMs, type ParticipantState } from "../../../sessions/index.ts";

const POLL_INTERVAL_MS = 5_000;
/** The warning must not flicker between two bursts. */
const STAYS_SLOW_MS = 60_000;
/** The warning ends well below the delay at which it begins, so that it does not come and go. */
const DELAY_MS = { behind: 60_000, caughtUp: 15_000 };
/** A few submissions that wait for other machines may be slow programs. So many are a queue. */
const QUEUE_LENGTH_MIN = 10;
/** A longer gap between two looks means that the machine was asleep. */
const ASLEEP_MS = 30_000;

const WARNINGS = {
  // The line is measured by round trips to pages, and a busy processor delays those as a full line does.
  pages:
    "Pages and scoreboards are slow, because your upload is full or this machine is busy. Submissions go first. Stop other uploads and programs, or serve guests from a second machine on another connection.",
  peers:
    "Your upload is full, so other machines get their messages late. Stop other uploads, or ask some contestants to join with --internet, so that they share the relaying.",
  judges:
    "The judges are falling behind, and verdicts take over a minute. Submissions keep their time. Close other programs, raise --slots if cores are idle, or add a machine with the judges' invite.",
};

export interface LoadChanged {
  readonly type: "load-changed";
  readonly warnings: readonly string[];
  /** Whether the upload or the judges were behind until now. Other warnings are about people who were kept out. */
  readonly wasBehind: boolean;
}

interface WatchedNode {
  readonly organizing: { readonly isOrganizer: boolean; readonly accounts?: { readonly warning: string | undefined } };
  stateNow(): ParticipantState;
}

function hasQueue({ live, now }: ParticipantState, delayMs: number): boolean {
  if (live === null) return false;
  const { pending, submissions, administration } = live.ledger;
  let late = 0;
  for (const id of pending.keys()) {
    // Rejudging runs in the background, and its submissions are old by nature.
    if (administration.waiting.has(id) || administration.inWork.has(id)) continue;
    if (now - (submissions.get(id)?.at ?? now) >= delayMs) late += 1;
    if (late === QUEUE_LENGTH_MIN) return true;
  }
  return false;
}

export class LoadWatch {
  warnings: readonly string[] = [];
  /** Knows who has to upgrade. */
  otherVersions: { warning(): string | undefined } | undefined;
  #slowPagesMs = Number.NEGATIVE_INFINITY;
  #turnedAway = { warning: "", atMs: Number.NEGATIVE_INFINITY };
  #timer: NodeJS.Timeout | undefined;

  start(node: WatchedNode, onChanged: (notice: LoadChanged) => void): void {
    let lookedAt = Number.POSITIVE_INFINITY;
    let wokeAt = Number.NEGATIVE_INFINITY;
    const look = (): void => {
      const state = node.stateNow();
      if (state.now - lookedAt > ASLEEP_MS) wokeAt = state.now;
      lookedAt = state.now;
      const { isOrganizer, accounts } = node.organizing;
      const wereJudgesBehind = this.warnings.includes(WARNINGS.judges);
      const delayMs = wereJudgesBehind ? DELAY_MS.caughtUp : DELAY_MS.behind;
      // A submission that waited while this machine slept says nothing about the judges' speed.
      const canTell = wereJudgesBehind || state.now - wokeAt >= delayMs;
      const warnings: string[] = [];
      if (monotonicTime() - this.#slowPagesMs < STAYS_SLOW_MS) warnings.push(WARNINGS.pages);
      if (monotonicTime() - this.#turnedAway.atMs < STAYS_SLOW_MS) warnings.push(this.#turnedAway.warning);
      const versionWarning = this.otherVersions?.warning();
      if (versionWarning !== undefined) warnings.push(versionWarning);
      if (isOrganizer && accounts?.warning !== undefined) warnings.push(accounts.warning);
      if (isOrganizer && state.line.isSlow) warnings.push(WARNINGS.peers);
      if (canTell && (judgingDelayMs(state) >= delayMs || (isOrganizer && hasQueue(state, delayMs))))
        warnings.push(WARNINGS.judges);
      if (warnings.join() === this.warnings.join()) return;
      const wasBehind = Object.values(WARNINGS).some((warning) => this.warnings.includes(warning));
      this.warnings = warnings;
      onChanged({ type: "load-changed", warnings, wasBehind });
    };
    this.#timer = setInterval(look, POLL_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** A warning stays for a minute, so that a flood of refusals does not become a flood of warnings. */
  noteTurnedAway(warning: string): void {
    const atMs = monotonicTime();
    if (atMs - this.#turnedAway.atMs >= STAYS_SLOW_MS) this.#turnedAway = { warning, atMs };
  }

  /** Call this while guests' pages or scoreboards wait long for the line. */
  noteSlowPages(): void {
    this.#slowPagesMs = monotonicTime();
  }
}
