/** When the scoreboard must be frozen, according to the schedule and to what the organizer did. */
import { hiddenFrom } from "../../protocol/ledger/administration/orders.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import { nodesFrom } from "../contest/scenario.ts";
import { EPOCH_MS } from "../world/clock.ts";
import { isBinding, possibleWinners } from "./authority.ts";
import type { History } from "./history.ts";
import { type Finding, TOLERANCE_MS } from "./promises.ts";
import type { Schedule } from "./schedule.ts";
import { type Evidence, nameOf, wasWatched } from "./submissions.ts";

export function* wrongFreeze({ history, schedule, shown }: Evidence): Generator<Finding> {
  const { freezeMs } = shown.basis.manifest.rules;
  const fromMs = (hiddenFrom(shown, EPOCH_MS + history.nowMs) ?? Infinity) - EPOCH_MS;
  const switches = history.signed("freeze", "unfreeze");
  const winners = possibleWinners(history, switches);
  // A freeze that was given beside an unfreeze may have come before it.
  const dueMs = Math.max(...winners.map((each) => (each?.command.type === "freeze" ? each.givenMs : Infinity)));
  if (fromMs > dueMs + TOLERANCE_MS) yield { promise: "secrets", what: `the freeze of ${dueMs} ms hides too little` };
  const isLifted = switches.some(({ command }) => command.type === "unfreeze");
  if (fromMs === Infinity && !isLifted && isScheduled(schedule, freezeMs, history.nowMs - TOLERANCE_MS))
    yield { promise: "secrets", what: "the scheduled freeze is missing" };
  const mayBeManual = switches.some(
    ({ command, givenMs }) => command.type === "freeze" && givenMs <= fromMs + TOLERANCE_MS,
  );
  const mayBeScheduled = freezeMs !== null && schedule.leastLeftMs(fromMs + TOLERANCE_MS) <= freezeMs;
  if (fromMs < Infinity && !mayBeManual && !mayBeScheduled)
    yield { promise: "decisions", what: `neither the schedule nor a command gives the freeze of ${fromMs} ms` };
  if (fromMs < Infinity && freezeMs === null && winners.every((each) => each?.command.type === "unfreeze"))
    yield { promise: "decisions", what: "the scoreboard was unfrozen, and is frozen again" };
}

function isScheduled(schedule: Schedule, freezeMs: number | null, atMs: number): boolean {
  return freezeMs !== null && schedule.hasAtMostLeft(atMs, freezeMs);
}

/** Without contestants' nodes, each of the organizer's machines may be a room of its own. */
function reachedAllRooms(history: History, atMs: number): boolean {
  const others = nodesFrom(1, history.contest.scenario.sages - 1);
  const isInTouch = (sage: number): boolean => history.contact.held(0, sage, atMs, atMs + TOLERANCE_MS);
  return wasWatched(history, atMs) && others.every(isInTouch);
}

/** At a secret level, a frozen verdict is encrypted until the organizer unfreezes. A leak cannot be undone. */
export function* readableVerdicts(history: History, schedule: Schedule, shown: Ledger): Generator<Finding> {
  if (!isSecretLevel(history.contest.scenario) || history.signed("unfreeze", "publish-keys").length > 0) return;
  const freezes = history.signed("freeze").filter((each) => isBinding(history, each));
  const retimed = history.decisions.flatMap(({ command }) =>
    command.type === "accept-time" ? command.submission : [],
  );
  for (const { id, submitter, verdict } of shown.submissions.values()) {
    const truth = history.submission(id, submitter);
    if (truth?.isHonest !== true || verdict === null || verdict.statement.verdict === "JE" || retimed.includes(id))
      continue;
    const sinceMs = truth.madeMs - TOLERANCE_MS;
    // A room that is cut off cannot know of a freeze that was ordered meanwhile.
    const isOrdered = freezes.some(({ doneMs }) => doneMs <= sinceMs && reachedAllRooms(history, doneMs));
    if (isOrdered || isScheduled(schedule, shown.basis.manifest.rules.freezeMs, sinceMs))
      yield { promise: "secrets", what: `${nameOf(truth)} is frozen, and its verdict can be read` };
  }
}
