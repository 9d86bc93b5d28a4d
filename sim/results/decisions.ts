/** Compares what a node shows with what the organizer decided, and with the windows that the teams opened. */
import { isForWithheldSource } from "../../protocol/ledger/administration/settling.ts";
import { elapsedMs } from "../../protocol/contest/index.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { AdminCommand } from "../../sessions/index.ts";
import { EPOCH_MS } from "../world/clock.ts";
import {
  hasLoginReset,
  isBinding,
  isLostWithDisk,
  isUnauthorized,
  possibleWinners,
  restsOnRemoved,
} from "./authority.ts";
import type { History } from "./history.ts";
import { type Finding, TOLERANCE_MS } from "./promises.ts";
import type { Evidence } from "./submissions.ts";
import { correctedMs } from "./corrections.ts";

type Value = string | number | boolean | null;

/** What a command sets, to which value, and where a node shows that value. */
interface Setting {
  readonly subject: string;
  readonly value: Value;
  /** The value before any command. */
  readonly initial: Value;
  readonly read: (shown: Ledger) => Value;
}

function settingOf(command: AdminCommand): Setting | undefined {
  if (command.type === "disqualify")
    return {
      subject: `the disqualification of ${command.node}`,
      value: command.out,
      initial: false,
      read: ({ administration }) => administration.disqualified.has(command.node),
    };
  if (command.type === "extra-time")
    return {
      subject: `the extra time of ${command.node}`,
      value: command.extraMs,
      initial: 0,
      read: ({ administration }) => administration.timeline.extraMs?.[command.node] ?? 0,
    };
  if (command.type === "adjust")
    return {
      subject: `the adjustment of ${command.node}`,
      value: `${command.pointsMicros}/${command.penaltyMinutes}`,
      initial: "0/0",
      read({ standings }) {
        const { pointsMicros = 0, penaltyMinutes = 0 } = standings.rules.adjustments?.[command.node] ?? {};
        return `${pointsMicros}/${penaltyMinutes}`;
      },
    };
  if (command.type === "withdraw")
    return {
      subject: `the withdrawal of ${command.problem}`,
      value: command.out,
      initial: false,
      read: ({ standings }) => standings.rules.withdrawn?.includes(command.problem) === true,
    };
  if (command.type === "replace")
    return {
      subject: `the bundle of ${command.problem}`,
      value: command.sealedBundle,
      initial: null,
      read({ administration, basis }) {
        const last = administration.revisions.get(command.problem)?.findLast((each) => each.sealedBundle !== null);
        const isFirst = basis.manifest.problems.some(({ sealedBundle }) => sealedBundle === last?.sealedBundle);
        return isFirst ? null : (last?.sealedBundle ?? null);
      },
    };
  if (command.type !== "override") return undefined;
  return {
    subject: `the ruling on ${command.submission.slice(0, 6)}`,
    value: command.verdict ?? null,
    initial: null,
    read({ submissions }) {
      const { override, sealedOverride } = submissions.get(command.submission) ?? {};
      // The history leaves these out, and the organizer gives one only while no other ruling is in force.
      if (isForWithheldSource(override)) return null;
      return sealedOverride === undefined ? (override?.verdict ?? null) : ENCRYPTED;
    },
  };
}

/** A ruling on a frozen submission cannot be read yet. */
const ENCRYPTED = "encrypted";

export function* wrongDecisions(evidence: Evidence): Generator<Finding> {
  const { history, shown } = evidence;
  const settings = history.decisions.flatMap((decision) => {
    const setting = decision.outcome === "unsigned" ? undefined : settingOf(decision.command);
    return setting === undefined ? [] : [{ ...decision, setting }];
  });
  for (const [subject, all] of Map.groupBy(settings, ({ setting }) => setting.subject)) {
    const { read, initial } = (all[0] as (typeof all)[number]).setting;
    const right = possibleWinners(history, all).map((winner) => (winner ? winner.setting.value : initial));
    const found = read(shown);
    if (found !== ENCRYPTED && !right.includes(found))
      yield { promise: "decisions", what: `${subject} is ${found} instead of ${right.join(" or ")}` };
  }
  for (const decision of history.decisions)
    if (isBinding(history, decision) && !leftItsTrace(shown, decision.command, decision.id))
      yield { promise: "decisions", what: `the ${decision.command.type} of ${decision.givenMs} ms is undone` };
  yield* missingTeams(history, shown);
  yield* wrongClock(evidence);
  yield* lostStarts(history, shown);
}

/** A team that has a receipt must be on the scoreboard, unless it is disqualified. */
function* missingTeams(history: History, { standings, administration, submissions }: Ledger): Generator<Finding> {
  for (const { id, team } of history.submissions.values()) {
    const counts = submissions.get(id)?.practice === false;
    if (counts && standings.teams.has(team) === administration.disqualified.has(team))
      yield { promise: "receipts", what: `the scoreboard is wrong about whether ${team} takes part` };
  }
}

/** For commands that no later one takes back. */
function leftItsTrace({ administration, secrecy }: Ledger, command: AdminCommand, id?: string): boolean {
  const { notices, questions, teams, deadLetters, finalized } = administration;
  if (command.type === "notice") return notices.some((notice) => notice.id === id);
  if (command.type === "answer")
    return questions.get(command.question)?.answers.some((each) => each.id === id) === true;
  if (command.type === "teams") return command.teams.every((team) => teams.has(team.id));
  if (command.type === "dismiss") return !deadLetters.has(command.submission);
  if (command.type === "finalize") return finalized !== null;
  return command.type !== "publish-keys" || secrecy.rootKeys.size > 0;
}

/** The contest's length, and the time that has run, must be those of one of the possible schedules. */
function* wrongClock({ history, schedule, shown }: Evidence): Generator<Finding> {
  const { timeline } = shown.administration;
  for (const { command, outcome, failure, givenMs } of history.decisions) {
    const wasRunning = schedule.clocks.every((clock) => clock.leftMs(givenMs) > TOLERANCE_MS);
    if (outcome === "unknown" && failure === "over" && wasRunning)
      yield { promise: "decisions", what: `the ${command.type} of ${givenMs} ms was in time, and was refused as late` };
  }
  const runMs = elapsedMs(timeline, EPOCH_MS + history.nowMs);
  const isRight = schedule.clocks.some(
    (clock) =>
      Math.abs(clock.elapsedMs(history.nowMs) - runMs) <= TOLERANCE_MS &&
      Math.abs(clock.leftMs(history.nowMs) - (timeline.durationMs - runMs)) <= TOLERANCE_MS,
  );
  if (!isRight)
    yield {
      promise: "decisions",
      what: `no commands give ${Math.round(runMs)} of ${timeline.durationMs} ms`,
      isAboutTime: true,
    };
}

function* lostStarts(history: History, { facts }: Ledger): Generator<Finding> {
  // A start that arrives after a finalization is no reason for another one, unless a submission depends on it.
  const { timeline } = facts.result;
  const signed = history.starts.filter(({ outcome }) => outcome !== "unsigned");
  for (const [team, starts] of Map.groupBy(signed, (each) => each.team)) {
    const known = starts.filter(
      ({ node, doneMs, witnesses = [] }) =>
        !isLostWithDisk(history, node, doneMs) && !restsOnRemoved(history, node, doneMs, witnesses),
    );
    const toldMs = Math.min(...known.map(({ doneMs }) => doneMs));
    const pressedMs = Math.min(...starts.map(({ givenMs }) => givenMs));
    const startMs = (timeline.starts?.[team] ?? Infinity) - EPOCH_MS;
    if (startMs === Infinity && hasLoginReset(history, team)) continue;
    const earliestMs = Math.min(pressedMs, ...correctedMs(history, { madeMs: pressedMs }));
    if (startMs < earliestMs - TOLERANCE_MS || startMs > Math.max(toldMs, ...history.announcedStartsMs) + TOLERANCE_MS)
      yield { promise: "outages", what: `a window that was opened at ${pressedMs} ms runs from ${startMs} ms` };
  }
}

export function* unauthorizedDecisions(history: History, { administration }: Ledger): Generator<Finding> {
  for (const decision of history.decisions)
    if (isUnauthorized(history, decision) && administration.orders.some(({ id }) => id === decision.id))
      yield { promise: "locking-out", what: `the removed machine's ${decision.command.type} is in force` };
}
