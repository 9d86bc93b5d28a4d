/** What the freeze must hide and may hide, according to the schedule and the admin commands (protocol.md §10). */
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { supports } from "../../../protocol/model/index.ts";
import type { LoggedCommand } from "../logged-facts.ts";
import { commandsOf, ContestClock } from "../scoreboard/clock.ts";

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
  // Before protocol 5, any unfreeze cancels the schedule, and an earlier end moves the freeze into the past.
  const isOlder = !supports(manifest, "scheduledFreeze");
  const wasRevealed = switches.some(({ action, at }) => action.type === "unfreeze" && (isOlder || leftMs(at) <= 0));
  // A node whose clock is behind the log's may already have an extension from its future.
  if (from === null && !wasRevealed && now >= ledger.blockAt && isScheduled(now))
    yield "the scheduled freeze is missing";
  // The other side of a fork may have reached the scheduled freeze by its own timeline.
  if (from === null || (freezeMs !== null && ledger.administration.merges.length > 0)) return;
  // A command from a branch that started earlier is merged at this branch's start.
  const commandAt = Math.max(from, startsAt);
  // A removed machine's freeze stays although its command is held, because that room's verdicts were hidden.
  const held = ledger.administration.merges.flatMap((merge) => merge.held);
  if (held.some(({ order }) => order.action.type === "freeze" && order.at === commandAt)) return;
  const isReachedAfter = (count: number): boolean =>
    freezeMs !== null && new ContestClock(manifest, startsAt, commands.slice(0, count)).leftMs(from) <= freezeMs;
  if (isOlder && isReachedAfter(commands.length)) return;
  // An earlier end may move the scheduled freeze into the past only if a manual freeze has hidden that time.
  const isCoveredAt = (time: number): boolean => {
    const inForce = switches.findLast(({ at }) => at <= time);
    return inForce?.action.type === "freeze" && inForce.at <= from;
  };
  const isMovedBy = ({ action, at }: LoggedCommand, index: number): boolean =>
    action.type === "extend" && isCoveredAt(at) && (isReachedAfter(index + 1) || isReachedAfter(commands.length));
  if (commands.some(isMovedBy)) return;
  // One command can bring the freeze on, and the next one in the same block extend the contest again.
  if (commands.some(({ at }, index) => at === from && isReachedAfter(index + 1))) return;
  const lastLift = switches.findLastIndex(({ action }) => action.type === "unfreeze");
  if (!switches.slice(lastLift + 1).some(({ at }) => at === commandAt) && !isScheduled(from))
    yield "the freeze begins at a time that neither the schedule nor a command gives";
}
