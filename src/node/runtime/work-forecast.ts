/** Predicts whether a node will have work soon. Only then does it keep its compilers loaded and its machine awake. */
import { currentTime } from "../../../system/clock/index.ts";
import type { Status } from "../../../sessions/index.ts";

const MINUTE_MS = 60_000;
/** Enough for a slow laptop to load every language. */
const BEFORE_START_MS = 15 * MINUTE_MS;
/** A contest of the usual length is never considered quiet, and neither are the last hours of homework. */
const BEFORE_END_MS = 6 * 60 * MINUTE_MS;
const QUIET_SPELL_MS = 2 * 60 * MINUTE_MS;

export type ForecastStatus = Pick<Status, "phase" | "pending" | "final"> &
  Partial<Pick<Status, "name" | "startsAt" | "endsAt">>;

/** @param quietMs the time since anyone registered or submitted, or since the node started */
export function isWorkExpected(status: ForecastStatus, nowMs: number, quietMs: number): boolean {
  const { phase, name, startsAt, endsAt, pending, final } = status;
  const isQuiet = quietMs >= QUIET_SPELL_MS;
  if (phase === "ended") return pending > 0 && !final;
  if (phase === "running") return pending > 0 || !isQuiet || (endsAt != null && endsAt - nowMs <= BEFORE_END_MS);
  // The node has not heard from the organizer yet, so the start may be weeks away.
  if (name === null) return false;
  // Without a start time, the organizer may start the contest at any moment.
  return startsAt == null ? !isQuiet : startsAt - nowMs <= BEFORE_START_MS;
}

/** Measures the quiet spell by comparing each status with the one before. */
export class WorkForecast {
  #activity = "";
  #activeAtMs = 0;

  isWorkExpected(status: Status, machineNowMs: number = currentTime()): boolean {
    const { phase, paused, registered, guests, pending, judged, outbox, clock } = status;
    const activity = [phase, paused, registered, guests, pending, judged, outbox].join();
    if (activity !== this.#activity) this.#activeAtMs = machineNowMs;
    this.#activity = activity;
    return isWorkExpected(status, machineNowMs + clock.offsetMs, machineNowMs - this.#activeAtMs);
  }
}

/** Whether others depend on this machine, so that it is more than one contestant's laptop. */
export function servesOthers({ role, secrecy }: Pick<Status, "role" | "secrecy">): boolean {
  return role === "sage" || role === "juror" || (secrecy !== undefined && secrecy.judge !== "no");
}
