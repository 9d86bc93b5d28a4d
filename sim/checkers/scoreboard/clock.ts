/** The contest's clock and its freeze, worked out from the admin commands alone (protocol.md §10). */
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { Manifest, NodeId } from "../../../protocol/model/index.ts";
import type { LoggedCommand } from "../logged-facts.ts";
import { sum } from "./formulas.ts";

export type TimedCommand = Pick<LoggedCommand, "at" | "action">;

/** The commands that took effect in a log, oldest first. */
export function commandsOf({ administration }: Ledger): readonly LoggedCommand[] {
  return administration.orders.toSorted((a, b) => a.at - b.at);
}

export class ContestClock {
  readonly #startsAt: number;
  readonly #windowMs: number;
  readonly #pauses: { readonly from: number; until: number }[] = [];
  readonly #extraMs = new Map<NodeId, number>();
  #durationMs: number;

  /** @param commands those that took effect, oldest first */
  constructor(manifest: Manifest, startsAt: number, commands: readonly TimedCommand[]) {
    const { durationMs, windowMs } = manifest;
    this.#startsAt = startsAt;
    this.#durationMs = durationMs;
    this.#windowMs = windowMs ?? Number.POSITIVE_INFINITY;
    for (const command of commands) this.#apply(command);
  }

  #apply({ action, at }: TimedCommand): void {
    const open = this.#pauses.find(({ until }) => until > at);
    if (action.type === "pause" && open === undefined) this.#pauses.push({ from: at, until: Number.POSITIVE_INFINITY });
    if (action.type === "resume" && open !== undefined) open.until = at;
    if (action.type === "extra-time") this.#extraMs.set(action.node, action.extraMs);
    // No command moves the end into its own past.
    if (action.type === "extend")
      this.#durationMs = Math.max(this.#durationMs + action.byMs, Math.min(this.#durationMs, this.elapsedMs(at)));
  }

  get startsAt(): number {
    return this.#startsAt;
  }

  /** The time that has run between `since` and `at`. */
  elapsedMs(at: number, since = this.#startsAt): number {
    // After a fork at the first block, a pause may have begun before the start that prevails.
    const pauses = this.#pauses.filter(({ from }) => (from >= since || since === this.#startsAt) && from < at);
    return at - since - sum(pauses.map(({ from, until }) => Math.min(at, until) - from));
  }

  /** Without any team's extra time. */
  leftMs(at: number): number {
    return this.#durationMs - this.elapsedMs(at);
  }

  /** @param start when the team opened its window, if it has one */
  isOverFor(team: NodeId, at: number, start: number | undefined): boolean {
    const extraMs = this.#extraMs.get(team) ?? 0;
    if (start !== undefined)
      return this.elapsedMs(at, start) >= this.#windowMs + extraMs || this.leftMs(at) + extraMs <= 0;
    const allowedMs =
      start === undefined ? this.#durationMs : Math.min(this.#windowMs, this.#durationMs - this.elapsedMs(start));
    return this.elapsedMs(at, start) >= allowedMs + extraMs;
  }
}
