/** What the freeze must hide and may hide, according to the schedule and the admin commands (protocol.md §10). */
import type { Ledger } from "../../../src/ledger/state.ts";
import { commandsOf } from "./attempts.ts";
import { ContestClock } from "./clock.ts";

/** @param from the time from which the node hides submissions at `now`, or null */
export function* wrongFreeze(ledger: Ledger, from: number | null, now: number): Generator<string> {
  const { manifest, startsAt } = ledger.basis;
  const { freezeMs } = manifest.rules;
  const commands = commandsOf(ledger);
  const leftMs = (time: number): number =>
    new ContestClock(
      manifest,
      startsAt,
      commands.filter(({ at }) => at <= time),
    ).leftMs(time);
  const isScheduled = (time: number): boolean => freezeMs !== null && time >= startsAt && leftMs(time) <= freezeMs;
  const switches = commands.filter(({ action }) => action.type === "freeze" || action.type === "unfreeze");
  const last = switches.at(-1);
  if (last?.action.type === "freeze" && (from === null || from > last.at)) yield "a freeze hides too little";
  const wasRevealed = switches.some(({ action, at }) => action.type === "unfreeze" && leftMs(at) <= 0);
  // A node whose clock is behind the log's may already have an extension from its future.
  if (from === null && !wasRevealed && now >= ledger.blockAt && isScheduled(now))
    yield "the scheduled freeze is missing";
  // The other side of a fork may have reached the scheduled freeze by its own timeline.
  if (from === null || (freezeMs !== null && ledger.administration.merges.length > 0)) return;
  // An earlier end may move the scheduled freeze into the past only if a manual freeze has hidden that time.
  const isCovered = freezeMs !== null && new ContestClock(manifest, startsAt, commands).leftMs(from) <= freezeMs;
  const movedAt = commands.findLast(({ action }) => action.type === "extend")?.at ?? 0;
  const inForce = switches.findLast(({ at }) => at <= movedAt);
  if (isCovered && inForce?.action.type === "freeze" && inForce.at <= from) return;
  // One command can bring the freeze on, and the next one in the same block extend the contest again.
  const isReachedAfter = (count: number): boolean =>
    freezeMs !== null && new ContestClock(manifest, startsAt, commands.slice(0, count)).leftMs(from) <= freezeMs;
  if (commands.some(({ at }, index) => at === from && isReachedAfter(index + 1))) return;
  const lastLift = switches.findLastIndex(({ action }) => action.type === "unfreeze");
  if (!switches.slice(lastLift + 1).some(({ at }) => at === from) && !isScheduled(from))
    yield "the freeze begins at a time that neither the schedule nor a command gives";
}
