/**
 * Which submissions count, and with what result. From a node it takes only what other invariants check: the receipts,
 * the certified verdicts, the starts and the list of commands. What those commands mean is worked out here.
 */
import type { Ledger, LedgerSubmission } from "../../../protocol/ledger/state.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Ruling } from "../../../protocol/model/messages/jury.ts";
import { openRuling } from "../../../protocol/model/sealed-ruling.ts";
import type { LoggedCommand } from "../logged-facts.ts";
import { commandsOf, ContestClock } from "../scoreboard/clock.ts";
import { resultOf } from "../scoreboard/counted.ts";
import type { Attempt } from "../scoreboard/formulas.ts";

/** Every contestant whose last `disqualify` command, if any, let it back in. */
export function rankedTeams(ledger: Ledger): ReadonlySet<NodeId> {
  const { members, guests } = ledger.maps;
  const competing = [...members.values()].filter(({ role, team }) => role === "participant" && team === undefined);
  const isOut = new Map<NodeId, boolean>();
  for (const { action } of commandsOf(ledger)) if (action.type === "disqualify") isOut.set(action.node, action.out);
  return new Set([...competing.map(({ id }) => id), ...guests.keys()].filter((team) => isOut.get(team) !== true));
}

/** The jury's last adjustment of each team. */
export function adjustmentsOf(ledger: Ledger): ReadonlyMap<NodeId, Record<"pointsMicros" | "penaltyMinutes", number>> {
  return new Map(commandsOf(ledger).flatMap(({ action }) => (action.type === "adjust" ? [[action.node, action]] : [])));
}

/** Oldest first. */
export function attemptsOf(ledger: Ledger): readonly Attempt[] {
  const { manifest, startsAt } = ledger.basis;
  const { timeline, merges, finalized } = ledger.administration;
  const commands = commandsOf(ledger);
  const clockAt = (time: number): ContestClock =>
    new ContestClock(
      manifest,
      startsAt,
      commands.filter(({ at }) => at < time),
    );
  const clock = clockAt(Number.POSITIVE_INFINITY);
  const dismissed = new Set(commands.flatMap(({ action }) => (action.type === "dismiss" ? action.submission : [])));
  const isWithdrawn = new Map<string, boolean>();
  for (const { action } of commands) if (action.type === "withdraw") isWithdrawn.set(action.problem, action.out);
  const counts = ({ submitter, at, loggedAt, practice }: LedgerSubmission, start: number | undefined): boolean => {
    // A team that never opened its window can still practice after the end.
    if (practice && manifest.windowMs !== undefined && at < (start ?? Number.POSITIVE_INFINITY)) return false;
    // A command that is logged between a submission and its receipt may or may not apply to it.
    const later = commands.filter((command) => command.at >= at).map((command) => clockAt(command.at));
    const isLate = [...later, clock].map((each) => each.isOverFor(submitter, at, start));
    // The other side of a fork had other commands. Invariant 15 checks that what counted there still does.
    const wasSplit = merges.some((merge) => merge.at >= at);
    // An earlier time takes nothing away, even if it lies between two of the team's windows.
    const wasMovedOut = timeline.laterStarts?.[submitter]?.some((time) => at < time && time <= loggedAt) === true;
    if (!isLate.includes(false)) return (wasSplit || wasMovedOut) && !practice;
    const mayBePractice = isLate.includes(true) || (wasSplit && finalized !== null);
    return !(practice && mayBePractice);
  };
  return [...ledger.submissions.values()]
    .sort((a, b) => a.at - b.at || a.index - b.index)
    .flatMap((submission) => {
      const { id, submitter: team, problem, at } = submission;
      const start = timeline.laterStarts?.[team]?.findLast((time) => time <= at) ?? timeline.starts?.[team];
      if (dismissed.has(id) || isWithdrawn.get(problem) === true || !counts(submission, start)) return [];
      const minute = Math.max(0, Math.floor(clock.elapsedMs(at, start) / 60_000));
      return [
        {
          team,
          problem,
          at,
          minute,
          ...resultOf(ledger, submission.verdict?.statement, rulingOn(submission, commands)),
        },
      ];
    });
}

function rulingOn({ id, resultKey }: LedgerSubmission, commands: readonly LoggedCommand[]): Ruling | undefined {
  const last = commands
    .flatMap(({ action }) => (action.type === "override" && action.submission === id ? action.ruling : []))
    .at(-1);
  return last?.type === "sealed" ? resultKey && openRuling(last.box, resultKey) : last;
}
